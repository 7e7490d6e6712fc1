import { isUtf8 } from 'node:buffer';

const SECRET_NAME = /(?:(?<!update_|by)pass(?:word|wd|phrase)?|secret|token|credentials|shadow|(?:private|secret|api|access)_?key)$/i;
const POSSIBLE_SECRET_NAME =
  /pass(?:word|wd|phrase)|(?:^|_)pass$|secret|token|credential|(?:private|api|access)[_-]?key|authorization|cookie/i;

export const namesSecret = (name: string): boolean => SECRET_NAME.test(name);
/** Also `password_hash`, `tokens` and `Authorization`. */
export const mayNameSecret = (name: string): boolean => POSSIBLE_SECRET_NAME.test(name);

const CREDENTIAL = /PRIVATE KEY-----|AGE-SECRET-KEY-|client-key-data|:\/\/[^\s/:@]*:[^\s/@]+@/;
/** A private key, or a URL with a password. */
export const hasCredential = (text: string): boolean => CREDENTIAL.test(text);

/** Up to the last `@`, as URL parsers read it. */
const URL_PASSWORD = /:\/\/[^\s/:@]*:([^\s/]+)@/g;
const KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----([^-]*)|(AGE-SECRET-KEY-\w+)|client-key-data"?: *"?([\w+/=]+)/g;

/** The private keys in a text, and the passwords of its URLs, as written and percent-decoded. */
export const credentialsIn = (text: string): readonly string[] => {
  const { unescape } = process.getBuiltinModule('node:querystring');
  const passwords = Array.from(text.matchAll(URL_PASSWORD), ([, password = '']) => password);
  const keys = Array.from(text.matchAll(KEY), ([, ...groups]) => groups.join(''));
  // Neither a template nor what was redacted before is a password.
  return [...new Set([...passwords.filter(one => !/^\*+$|\{\{/.test(one)).flatMap(one => [one, unescape(one)]), ...keys])];
};

/** `name=value`, `name: value` or `"name": "value"`. */
const PAIR = /\b(\w+)["']?[ \t]*[=:][ \t]*(?:"([^"\n]*)"|'([^'\n]*)'|(?=([^\s}]+)))/g;
const MAX_PAIRS_TEXT = 1 << 20;

/** The values that a command line, a configuration file or a JSON document gives to names such as `password`. */
export const namedValuesIn = (text: string): readonly string[] => {
  if (text.length > MAX_PAIRS_TEXT || !POSSIBLE_SECRET_NAME.test(text.replaceAll(/pass\b/gi, 'password'))) return [];
  const values: string[] = [];
  for (const [, name = '', double, single, bare = ''] of text.replaceAll(/\S{4096}/g, '$& ').matchAll(PAIR))
    if (mayNameSecret(name)) values.push(double ?? single ?? bare.replace(/,$/, ''));
  return values;
};

/** The decoded text, if the whole text is base64. */
export const decodedBase64 = (text: string): string | undefined => {
  // A pattern that matches the whole text would overflow the stack on megabytes.
  const end = text.search(/[^\w+/\n]/);
  const isBase64 = end < 0 ? text.length >= 8 : end >= 8 && ['=', '=='].includes(text.slice(end));
  if (!isBase64) return undefined;
  const bytes = Buffer.from(text, 'base64');
  return bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1');
};
