import { matchesPatterns } from '../../../model/host-names.ts';
import type { OpensshNeed } from '../ssh-config/keywords.ts';
import type { HostConfig } from '../ssh-config/line.ts';
import { ALGORITHMS } from './host-keys.ts';

/** What ssh2 offers by default, in its order of preference, and the keyword that restricts each list. */
const OFFERS = {
  kex: {
    keyword: 'KexAlgorithms',
    names:
      `curve25519-sha256@libssh.org curve25519-sha256 ecdh-sha2-nistp256 ecdh-sha2-nistp384 ecdh-sha2-nistp521 diffie-hellman-group-exchange-sha256
      diffie-hellman-group14-sha256 diffie-hellman-group15-sha512 diffie-hellman-group16-sha512 diffie-hellman-group17-sha512
      diffie-hellman-group18-sha512`.split(/\s+/),
  },
  serverHostKey: { keyword: 'HostKeyAlgorithms', names: ALGORITHMS },
  cipher: {
    keyword: 'Ciphers',
    names: 'aes128-gcm@openssh.com aes256-gcm@openssh.com aes128-ctr aes192-ctr aes256-ctr chacha20-poly1305@openssh.com'.split(' '),
  },
  hmac: {
    keyword: 'MACs',
    names:
      'hmac-sha2-256-etm@openssh.com hmac-sha2-512-etm@openssh.com hmac-sha1-etm@openssh.com hmac-sha2-256 hmac-sha2-512 hmac-sha1'.split(
        ' ',
      ),
  },
} as const;

/** The lists that the configuration restricts. */
export type AllowedAlgorithms = { readonly [K in keyof typeof OFFERS]?: readonly string[] };

/**
 * Restricts ssh2's offer to what the configuration allows. A list that starts with `+` or `^` restricts nothing: if the host insists on an
 * algorithm that it adds, negotiation fails, and OpenSSH takes over.
 */
export const allowedAlgorithms = (
  config: HostConfig,
): { readonly algorithms: AllowedAlgorithms; readonly needs: readonly OpensshNeed[] } => {
  const algorithms: Record<string, readonly string[]> = {};
  const needs: OpensshNeed[] = [];
  for (const [kind, { keyword, names }] of Object.entries(OFFERS)) {
    const list = config.get(keyword.toLowerCase())?.[0];
    if (list === undefined || /^[+^]/.test(list)) continue;
    const patterns = list.replace(/^-/, '').split(',');
    const allowed = names.filter(name => matchesPatterns(name, patterns) !== list.startsWith('-'));
    if (allowed.length > 0) algorithms[kind] = allowed;
    else needs.push({ reason: `${keyword} allows no algorithm of the built-in client` });
  }
  return { algorithms, needs };
};

/** Whether a public key in wire format is an RSA key with fewer bits than RequiredRSASize. */
export const isShortRsaKey = (key: Buffer, minBits: number | undefined): boolean => {
  if (minBits === undefined || key.toString('latin1', 0, 11) !== '\0\0\0\x07ssh-rsa') return false;
  const modulus = key.subarray(19 + key.readUInt32BE(11));
  return BigInt(`0x0${modulus.toString('hex')}`).toString(2).length < minBits;
};
