import { TextDecoder } from 'node:util';
import { decode, encode, hasCodec } from '../../ansible/value/text/codecs.ts';
import { bytesFromText } from '../../model/text/bytes-as-text.ts';
import { KplayError } from '../../model/errors.ts';

/** For encodings that kplay can only read, such as shift_jis. */
const whatwgDecoder = (encoding: string): TextDecoder => new TextDecoder(encoding.replaceAll('_', '-'), { fatal: true, ignoreBOM: true });

export const isKnownEncoding = (encoding: string): boolean => {
  try {
    return hasCodec(encoding) || whatwgDecoder(encoding).encoding !== '';
  } catch {
    return false;
  }
};

/** Undefined if the bytes are not valid in the encoding. */
export const decodeText = (bytes: Uint8Array, encoding: string): string | undefined => {
  try {
    return hasCodec(encoding) ? decode(Buffer.from(bytes), encoding) : whatwgDecoder(encoding).decode(bytes);
  } catch {
    return undefined;
  }
};

/** Takes Python's names of encodings; none is utf-8. Throws E_ARGS for an unknown one, and E_TEMPLATE for a character that it lacks. */
export const encodeText = (text: string, encoding: string): Uint8Array => {
  if (encoding === '' || encoding === 'utf-8') return bytesFromText(text);
  if (!hasCodec(encoding)) throw new KplayError('E_ARGS', `unknown encoding: ${encoding}`);
  return encode(text, encoding, 'surrogateescape');
};
