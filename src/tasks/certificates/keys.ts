import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { KplayError } from '../../model/errors.ts';

export const KEY_TYPES = ['ECDSA-P256', 'RSA-2048'] as const;
type KeyType = (typeof KEY_TYPES)[number];

/** A new private key. */
export const makeKey = (type: KeyType): KeyObject =>
  type === 'RSA-2048'
    ? generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey
    : generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey;

/** The name in KEY_TYPES, or Node's if it has none there. */
export const typeOf = ({ asymmetricKeyType: type, asymmetricKeyDetails: details }: KeyObject): string => {
  if (type === 'rsa') return `RSA-${details?.modulusLength}`;
  if (type !== 'ec') return String(type);
  return details?.namedCurve === 'prime256v1' ? 'ECDSA-P256' : `ECDSA-${details?.namedCurve}`;
};

/** Parses a PEM private key; undefined if the text is not one. E_STATE if it has a passphrase, so that it is not replaced as invalid. */
export const readKey = (pem: Buffer | string | undefined, path: string): KeyObject | undefined => {
  if (pem === undefined) return undefined;
  if (pem.includes('ENCRYPTED'))
    throw new KplayError('E_STATE', `${path} is a private key with a passphrase`, {
      hint: 'remove the passphrase, or move the file away',
    });
  try {
    return createPrivateKey(pem);
  } catch {
    return undefined;
  }
};

export const privatePem = (key: KeyObject): Buffer => Buffer.from(key.export({ type: 'pkcs8', format: 'pem' }));
export const publicPem = (key: KeyObject): Buffer => Buffer.from(createPublicKey(key).export({ type: 'spki', format: 'pem' }));
