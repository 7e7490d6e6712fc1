import { isUtf8 } from 'node:buffer';

/** A character of several bytes in UTF-8, or a byte that is part of none, each byte as a character of its own. */
const WIDE_OR_BYTE =
  /[\xc2-\xdf][\x80-\xbf]|(?:\xe0[\xa0-\xbf]|[\xe1-\xec\xee\xef][\x80-\xbf]|\xed[\x80-\x9f])[\x80-\xbf]|(?:\xf0[\x90-\xbf]|[\xf1-\xf3][\x80-\xbf]|\xf4[\x80-\x8f])[\x80-\xbf]{2}|[\x80-\xff]/g;

/**
 * UTF-8 as text. Any other byte becomes a half surrogate, as Python's `surrogateescape` has it, so that `bytesFromText` gives the same
 * bytes again.
 */
export const textFromBytes = (bytes: Buffer): string =>
  isUtf8(bytes)
    ? bytes.toString()
    : bytes
        .toString('latin1')
        .replaceAll(WIDE_OR_BYTE, found =>
          found.length === 1 ? String.fromCharCode(0xdc00 + found.charCodeAt(0)) : Buffer.from(found, 'latin1').toString(),
        );

/** A path as Node's file functions need it: they would replace half surrogates. */
export const fsPath = (path: string): string | Buffer => (path.isWellFormed() ? path : bytesFromText(path));

export const bytesFromText = (text: string): Buffer =>
  text.isWellFormed()
    ? Buffer.from(text)
    : Buffer.from(
        text
          .replaceAll(/[\u0080-\ud7ff\ue000-\u{10ffff}]+/gu, run => Buffer.from(run).toString('latin1'))
          .replaceAll(/[\udc80-\udcff]/gu, half => String.fromCharCode(half.charCodeAt(0) - 0xdc00)),
        'latin1',
      );
