import { isUtf8 } from 'node:buffer';
import { textFromBytes } from './bytes-as-text.ts';
import { KplayError } from '../errors.ts';

/** Detected by the byte order mark, or by the zero bytes of a leading ASCII character, as in YAML 1.2, section 5.2. */
const WIDE: readonly (readonly [RegExp, string])[] = [
  [/^(?:\xff\xfe\0\0|[^\0]\0{3}|\0\0\xfe\xff|\0{3}[^\0])/, 'utf-32'],
  [/^(?:\xff\xfe|[^\0]\0)/, 'utf-16le'],
  [/^(?:\xfe\xff|\0[^\0])/, 'utf-16be'],
];

/**
 * Decodes a user's file: UTF-8 or UTF-16, with any line endings, without the byte order mark. Throws E_FILE for other encodings, as most
 * cannot be distinguished.
 */
export const decodeText = (bytes: Uint8Array, file: string): string => {
  const encoding = encodingOf(bytes);
  if (encoding === 'utf-32')
    throw new KplayError('E_FILE', `${file} is encoded as UTF-32, which is not supported`, { hint: 'save it as UTF-8' });
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    const good = new TextDecoder(encoding).decode(bytes).split('\ufffd', 1)[0] ?? '';
    const lines = good.split(/\r\n|[\r\n]/);
    const at = { file, line: lines.length, col: (lines.at(-1)?.length ?? 0) + 1 };
    throw new KplayError('E_FILE', `${file} is not valid ${encoding.toUpperCase()}`, { at, hint: 'save it as UTF-8' });
  }
  return text.includes('\n') ? text : text.replaceAll('\r', '\n');
};

const encodingOf = (bytes: Uint8Array): string => {
  const start = Buffer.from(bytes.subarray(0, 4)).toString('latin1');
  return WIDE.find(([pattern]) => pattern.test(start))?.[1] ?? 'utf-8';
};

/** Decodes a template. As in Ansible, a UTF-8 byte order mark and bytes in a legacy encoding reach the host unchanged. */
export const decodeTemplate = (bytes: Buffer, file: string): string => {
  if (encodingOf(bytes) === 'utf-8' && !isUtf8(bytes)) return textFromBytes(bytes);
  return (bytes.subarray(0, 3).toString() === '\ufeff' ? '\ufeff' : '') + decodeText(bytes, file);
};

/** Decodes an INI file. As in Ansible, comments may be in any encoding. */
export const decodeIni = (bytes: Uint8Array, file: string): string => decodeText(isUtf8(bytes) ? bytes : asciiComments(bytes), file);
const asciiComments = (bytes: Uint8Array): Buffer => {
  const text = Buffer.from(bytes).toString('latin1');
  return Buffer.from(
    text.replaceAll(/^[#;].*$/gm, comment => comment.replaceAll(/[\x80-\xff]/g, '?')),
    'latin1',
  );
};
