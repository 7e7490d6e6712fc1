import { integerArgument, type Method, namedMethod as of, textArgument } from '../call.ts';
import { evaluationError } from '../errors.ts';
import { Bytes, isInteger, isText, textOf } from '../kinds.ts';
import { Tuple, type Value } from '../value.ts';
import { decode } from './codecs.ts';
import { textMethods } from './methods.ts';

/**
 * The methods of bytes are those of str, except that only ASCII has letters and whitespace. So the other bytes become private use characters
 * while a method of str runs.
 */
const PRIVATE_USE = 0xe000;
const isNeutral = (byte: number, method: string): boolean =>
  byte > 127 || (byte >= 28 && byte <= 31) || (method === 'splitlines' && (byte === 11 || byte === 12));

const toText = (value: Value, method: string): Value => {
  if (Array.isArray(value)) return Tuple.fromItems(value.map(item => toText(item, method)));
  if (!isText(value)) return value;
  const bytes = value instanceof Bytes ? value.bytes : Buffer.from(textOf(value));
  return Array.from(bytes, byte => String.fromCharCode(isNeutral(byte, method) ? PRIVATE_USE + byte : byte)).join('');
};
const toBytes = (value: Value): Value => {
  if (Array.isArray(value)) return value instanceof Tuple ? Tuple.fromItems(value.map(toBytes)) : value.map(toBytes);
  // Latin-1 keeps the low byte of each character.
  return typeof value === 'string' ? new Bytes(Buffer.from(value, 'latin1')) : value;
};
/** These also take a byte as an integer. */
const SEARCHES = /^(?:r?find|r?index|count|__contains__)$/;
const byteOf = (value: number): Bytes => {
  if (value < 0 || value > 255) throw evaluationError('byte must be in range(0, 256)');
  return new Bytes(Buffer.of(value));
};
const forBytes =
  (name: string, run: Method<string>): Method<Bytes> =>
  (self, args, named) =>
    toBytes(
      run(
        String(toText(self, name)),
        args.map((arg, at) => toText(at === 0 && SEARCHES.test(name) && isInteger(arg) ? byteOf(Number(arg)) : arg, name)),
        new Map([...named].map(([key, arg]) => [key, toText(arg, name)])),
      ),
    );

/** Groups of `size` bytes are counted from the right, or from the left if it is negative. */
const toHex = (bytes: Buffer, given: Value | undefined, size: number): string => {
  const separator = given === undefined ? '' : textArgument(given, 'sep');
  if (given !== undefined && separator.length !== 1) throw evaluationError('sep must be length 1.');
  const startsGroup = (at: number): boolean => at > 0 && (size > 0 ? bytes.length - at : at) % size === 0;
  return Array.from(bytes, (byte, at) => (startsGroup(at) ? separator : '') + byte.toString(16).padStart(2, '0')).join('');
};
const fromHex = (text: string): Bytes => {
  if (!/^(?:\s|[\da-f]{2})*$/i.test(text)) throw evaluationError('non-hexadecimal number found in fromhex() arg');
  return new Bytes(Buffer.from(text.replace(/\s/g, ''), 'hex'));
};

const ONLY_TEXT = /^(?:casefold|encode|isdecimal|isidentifier|isnumeric|isprintable|maketrans|translate)$/;
export const bytesMethods: ReadonlyMap<string, Method<Bytes>> = new Map([
  ...[...textMethods].filter(([name]) => !ONLY_TEXT.test(name)).map(([name, run]) => [name, forBytes(name, run)] as const),
  of<Bytes>('isascii', [], ({ bytes }) => bytes.every(byte => byte < 128)),
  of<Bytes>('decode', ['encoding', 'errors'], ({ bytes }, [encoding = 'utf-8', errors = 'strict']) =>
    decode(bytes, textArgument(encoding, 'encoding'), textArgument(errors, 'errors')),
  ),
  of<Bytes>('hex', ['sep', 'bytes_per_sep'], ({ bytes }, [separator, size]) => toHex(bytes, separator, integerArgument(size, 1))),
  of<Bytes>('fromhex', ['string'], (_, [text]) => fromHex(textArgument(text, 'fromhex() argument')), 1),
]);
