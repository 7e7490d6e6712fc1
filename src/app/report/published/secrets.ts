import { isFields } from '../../../model/json.ts';
import type { Fields, Plain } from '../../../model/module.ts';
import { HIDDEN } from '../../../model/secrets.ts';
import { mayNameSecret } from '../../../model/secrets/patterns.ts';

/** Redacts secrets that are recognizable by their format: private keys, and passwords in URLs. */
export const withoutKeysAndPasswords = (text: string): string =>
  text
    .replaceAll(/(-----BEGIN [A-Z ]*PRIVATE KEY-----)[^]*?(-----END [A-Z ]*PRIVATE KEY-----|$)/g, `$1${HIDDEN}$2`)
    .replaceAll(/(:\/\/[^\s/:@]*:)[^\s/]+@/g, `$1${HIDDEN}@`);

/** Without the texts below keys such as `password` or `token`, and without the data of Kubernetes' Secrets, which an annotation may repeat. */
export const withoutNamedSecrets = (value: Plain): Plain => {
  if (Array.isArray(value)) return value.map(withoutNamedSecrets);
  if (!isFields(value)) return value;
  const isSecret = (key: string): boolean =>
    mayNameSecret(key) || (value['kind'] === 'Secret' && ['data', 'stringData', 'metadata'].includes(key));
  return mapFields(value, (item, key) => (isSecret(key) ? mapTexts(item, () => HIDDEN) : withoutNamedSecrets(item)));
};

/** Numbers too, where `map` changes their digits. */
const mapTexts = (value: Plain, map: (text: string) => string): Plain => {
  if (typeof value === 'string') return map(value);
  if (typeof value === 'number') return map(String(value)) === String(value) ? value : HIDDEN;
  if (Array.isArray(value)) return value.map((item: Plain) => mapTexts(item, map));
  return isFields(value) ? mapFields(value, item => mapTexts(item, map)) : value;
};
const mapFields = (fields: Fields, map: (item: Plain, key: string) => Plain): Fields =>
  Object.fromEntries(Object.entries(fields).map(([key, item]) => [key, map(item, key)]));
