import { isUtf8 } from 'node:buffer';
import { evaluationError, unsupportedError } from '../errors.ts';

/** Each returns what replaces the input that a codec cannot convert, or throws. Bytes are latin-1 strings throughout this file. */
type OnBadCharacter = (char: string, at: number, reason: string) => string;
type OnBadBytes = (bytes: string, at: number, reason: string) => string;
interface Codec {
  encode(text: string, onError: OnBadCharacter): string;
  decode(bytes: string, onError: OnBadBytes): string;
}

const codeOf = (char: string): number => char.codePointAt(0) ?? 0;
const hex = (code: number, width: number): string => code.toString(16).padStart(width, '0');
/** `\xe9`, `\u20ac` or `\U0001f600`. */
export const backslashEscape = (char: string): string => {
  const code = codeOf(char);
  return code < 0x100 ? `\\x${hex(code, 2)}` : code < 0x10000 ? `\\u${hex(code, 4)}` : `\\U${hex(code, 8)}`;
};
const bufferOf = (bytes: string): Buffer => Buffer.from(bytes, 'latin1');

/** `alphabet` has the character of each byte, and U+FFFD where there is none. */
const singleByte = (alphabet: string, reason = 'character maps to <undefined>'): Codec => ({
  encode: (text, onError) =>
    text.replace(/[\x80-\u{10ffff}]/gu, (char, at: number) => {
      const byte = char === '\ufffd' ? -1 : alphabet.indexOf(char);
      return byte < 0 ? onError(char, at, reason) : String.fromCharCode(byte);
    }),
  decode: (bytes, onError) =>
    bytes.replace(/[\x80-\xff]/g, (byte, at: number) => {
      const char = alphabet[codeOf(byte)] ?? '\ufffd';
      return char === '\ufffd' ? onError(byte, at, reason) : char;
    }),
});
const latin1Alphabet = (size: number): string => String.fromCharCode(...Array(size).keys());

const UNASSIGNED: Readonly<Record<string, number>> = { 'windows-1253': 0xaa, 'windows-1255': 0xca };
/** The WHATWG tables fill the gaps of Windows code pages with control characters, and read ISO 8859-9 as Windows-1254. */
const whatwgCodec = (label: string): Codec => {
  // Without `stream`, some Node.js versions decode windows-1252 as latin-1.
  const chars = [...new TextDecoder(label).decode(bufferOf(latin1Alphabet(256)), { stream: true })];
  const corrected = chars.map((char, byte) => {
    if (byte < 0x80 || (byte < 0xa0 && label.startsWith('iso'))) return String.fromCharCode(byte);
    return /[\x80-\x9f]/.test(char) || byte === UNASSIGNED[label] ? '\ufffd' : char;
  });
  // WHATWG's koi8-u is KOI8-RU.
  const alphabet = corrected.join('');
  return singleByte(label === 'koi8-u' ? alphabet.replace('\u045e', '\u255d').replace('\u040e', '\u256c') : alphabet);
};

const TAIL = '[\\x80-\\xbf]';
const THREE = `(?:\\xe0[\\xa0-\\xbf]|[\\xe1-\\xec\\xee\\xef]${TAIL}|\\xed[\\x80-\\x9f])`;
const FOUR = `(?:\\xf0[\\x90-\\xbf]|[\\xf1-\\xf3]${TAIL}|\\xf4[\\x80-\\x8f])`;
/** A valid sequence, or else the longest start of one. */
const UTF8_SEQUENCE = `([\\xc2-\\xdf]${TAIL}|${THREE}${TAIL}|${FOUR}${TAIL}{2})|${THREE}|${FOUR}${TAIL}?|[\\x80-\\xff]`;
const utf8: Codec = {
  encode: (text, onError) =>
    text.replace(/(\p{Cs})|\P{Cs}{1,4096}/gu, (run, surrogate: string | undefined, at: number) =>
      surrogate === undefined ? Buffer.from(run).toString('latin1') : onError(run, at, 'surrogates not allowed'),
    ),
  decode: (bytes, onError) => {
    if (isUtf8(bufferOf(bytes))) return bufferOf(bytes).toString();
    return bytes.replace(new RegExp(UTF8_SEQUENCE, 'g'), (found, valid: string | undefined, at: number) => {
      if (valid !== undefined) return bufferOf(valid).toString();
      if (!/^[\xc2-\xf4]/.test(found)) return onError(found, at, 'invalid start byte');
      return onError(found, at, at + found.length === bytes.length ? 'unexpected end of data' : 'invalid continuation byte');
    });
  },
};

/** UTF-16 or UTF-32, by the bytes of a unit. */
const wide = (size: 2 | 4, order: 'LE' | 'BE'): Codec => ({
  encode: (text, onError) => {
    const valid = text.replace(/\p{Cs}/gu, (char, at: number) => onError(char, at, 'surrogates not allowed'));
    const units = (size === 2 ? valid.split('') : [...valid]).map(codeOf);
    const bytes = Buffer.alloc(units.length * size);
    for (const [at, unit] of units.entries()) bytes[`writeUInt${order}`](unit, at * size, size);
    return bytes.toString('latin1');
  },
  decode: (bytes, onError) => {
    const buffer = bufferOf(bytes);
    const unitAt = (at: number): number => (at + size > buffer.length ? -1 : buffer[`readUInt${order}`](at, size));
    let text = '';
    for (let at = 0, length; at < buffer.length; at += length) {
      const [unit, following] = [unitAt(at), unitAt(at + size)];
      const isHigh = size === 2 && unit >> 10 === 0x36;
      length = isHigh && (following < 0 || following >> 10 === 0x37) ? 4 : size;
      if (length > size && following >= 0) text += String.fromCharCode(unit, following);
      else if (unit >= 0 && unit <= 0x10ffff && unit >> 11 !== 0x1b) text += String.fromCodePoint(unit);
      else text += onError(bytes.slice(at, at + length), at, unit < 0 ? 'truncated data' : 'illegal encoding');
    }
    return text;
  },
});

/** Writes a byte order mark, and reads in the order that one selects. */
const withBom = (preferred: Codec, ...others: readonly Codec[]): Codec => ({
  encode: (text, onError) => preferred.encode(`\ufeff${text}`, onError),
  decode: (bytes, onError) => {
    for (const codec of [preferred, ...others]) {
      const bom = codec.encode('\ufeff', char => char);
      if (bytes.startsWith(bom)) return codec.decode(bytes.slice(bom.length), onError);
    }
    return preferred.decode(bytes, onError);
  },
});

const ESCAPES: Readonly<Record<string, string>> = {
  '\n': '',
  '\\': '\\',
  "'": "'",
  '"': '"',
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};
const SHORT_ESCAPES: Readonly<Record<string, string>> = { '\\': '\\\\', '\n': '\\n', '\r': '\\r', '\t': '\\t' };
const ESCAPE = /\\(?:x[\da-fA-F]{0,2}|u[\da-fA-F]{0,4}|U[\da-fA-F]{0,8}|[0-7]{1,3}|[^]|$)/g;
const HEX_DIGITS: Readonly<Record<string, number>> = { x: 2, u: 4, U: 8 };
const unescaped = (escape: string, at: number, onError: OnBadBytes): string => {
  const letter = escape.charAt(1);
  if (letter === '') return onError(escape, at, '\\ at end of string');
  if (letter === 'N') throw unsupportedError('\\N{name} in unicode_escape');
  if (/[0-7]/.test(letter)) return String.fromCharCode(Number.parseInt(escape.slice(1), 8));
  const digits = HEX_DIGITS[letter];
  if (digits === undefined) return ESCAPES[letter] ?? escape;
  const code = Number.parseInt(escape.slice(2), 16);
  if (escape.length < digits + 2) return onError(escape, at, `truncated \\${letter}${'X'.repeat(digits)} escape`);
  return code > 0x10ffff ? onError(escape, at, 'illegal Unicode character') : String.fromCodePoint(code);
};
const unicodeEscape: Codec = {
  encode: text => text.replace(/[^ -[\]-~]/gu, char => SHORT_ESCAPES[char] ?? backslashEscape(char)),
  decode: (bytes, onError) => bytes.replace(ESCAPE, (escape, at: number) => unescaped(escape, at, onError)),
};
const rawUnicodeEscape: Codec = {
  encode: text => text.replace(/[\u0100-\u{10ffff}]/gu, backslashEscape),
  decode: (bytes, onError) =>
    bytes.replace(ESCAPE, (escape, at: number) => (/^\\u/i.test(escape) ? unescaped(escape, at, onError) : escape)),
};

/** The part of ISO 8859 that each `latinN` is. */
const LATIN_PARTS = [0, 1, 2, 3, 4, 9, 10, 13, 14, 15, 16];
const CODECS: readonly (readonly [names: RegExp, make: (part: string, order: string | undefined) => Codec])[] = [
  [/^(?:utf_?8|u8|utf|cp65001)$/, () => utf8],
  [/^utf_8_sig$/, () => withBom(utf8)],
  [/^(?:ascii|us_ascii|us|646)$/, () => singleByte(latin1Alphabet(128), 'ordinal not in range(128)')],
  [/^(?:latin|latin_1|iso_?8859_1|8859|cp819)$/, () => singleByte(latin1Alphabet(256), 'ordinal not in range(256)')],
  [/^u(?:tf_?)?(16|32)$/, bits => withBom(wide(bits === '16' ? 2 : 4, 'LE'), wide(bits === '16' ? 2 : 4, 'BE'))],
  [/^utf_(16|32)_?([lb])e$/, (bits, order) => wide(bits === '16' ? 2 : 4, order === 'l' ? 'LE' : 'BE')],
  [/^(?:latin|l)([1-9])$/, number => codecOf(`iso8859_${LATIN_PARTS[Number(number)]}`)],
  [/^iso_?8859_([2-9]|1[0345])$/, part => whatwgCodec(`iso-8859-${part}`)],
  [/^(?:cp|windows_)?(125[0-8])$/, page => whatwgCodec(`windows-${page}`)],
  [/^koi8_([ru])$/, variant => whatwgCodec(`koi8-${variant}`)],
  [/^(?:cp|ibm)?866$/, () => whatwgCodec('ibm866')],
  [/^mac_?roman$/, () => whatwgCodec('macintosh')],
  [/^unicode_escape$/, () => unicodeEscape],
  [/^raw_unicode_escape$/, () => rawUnicodeEscape],
];

const findCodec = (encoding: string): Codec | undefined => {
  const name = encoding.toLowerCase().replace(/[^a-z\d.]+/g, '_');
  for (const [names, make] of CODECS) {
    const found = names.exec(name);
    if (found) return make(found[1] ?? '', found[2]);
  }
  return undefined;
};
const codecOf = (encoding: string): Codec => {
  const codec = findCodec(encoding);
  if (!codec)
    throw evaluationError(`unknown encoding: ${encoding} (kplay does not support it; use a UTF, ISO 8859 or Windows-125x encoding)`);
  return codec;
};
export const hasCodec = (encoding: string): boolean => findCodec(encoding) !== undefined;

const checkHandler = (errors: string): void => {
  if (errors !== 'strict' && errors !== 'surrogateescape') throw unsupportedError(`the error handler '${errors}' here`);
};

/** Python's str.encode. Throws E_TEMPLATE. */
export const encode = (text: string, encoding: string, errors = 'strict'): Buffer =>
  bufferOf(
    codecOf(encoding).encode(text, (char, at, reason) => {
      const code = codeOf(char);
      if (errors === 'ignore') return '';
      if (errors === 'replace') return '?';
      if (errors === 'backslashreplace') return backslashEscape(char);
      if (errors === 'xmlcharrefreplace') return `&#${code};`;
      if (errors === 'surrogateescape' && code >> 7 === 0xdc80 >> 7 && !/^u.*(?:16|32)/i.test(encoding))
        return String.fromCharCode(code & 0xff);
      checkHandler(errors);
      throw evaluationError(`'${encoding}' codec can't encode character '${backslashEscape(char)}' in position ${at}: ${reason}`);
    }),
  );

/** Python's bytes.decode. Throws E_TEMPLATE. */
export const decode = (bytes: Buffer, encoding: string, errors = 'strict'): string =>
  codecOf(encoding).decode(bytes.toString('latin1'), (bad, at, reason) => {
    if (errors === 'ignore') return '';
    if (errors === 'replace') return '\ufffd';
    if (errors === 'backslashreplace') return [...bad].map(backslashEscape).join('');
    if (errors === 'surrogateescape' && /^[\x80-\xff]+$/.test(bad))
      return String.fromCharCode(...[...bad].map(byte => 0xdc00 + codeOf(byte)));
    if (errors === 'surrogateescape' && codeOf(bad) > 127) throw unsupportedError(`escaping a part of an invalid ${encoding} sequence`);
    checkHandler(errors);
    throw evaluationError(`'${encoding}' codec can't decode byte 0x${hex(codeOf(bad), 2)} in position ${at}: ${reason}`);
  });
