import { integer } from './arithmetic.ts';
import { integerArgument, type Method, namedMethod as of, textArgument } from './call.ts';
import { exactRatio } from './decimal.ts';
import { evaluationError, unsupportedError } from './errors.ts';
import { Bytes, isTruthy } from './kinds.ts';
import { checkLimit } from '../../model/limits/limits.ts';
import { Float, Tuple, type Value } from './value.ts';

type Integer = boolean | number | bigint;
const bitsOf = (value: Integer): string => BigInt(value).toString(2).replace(/^-?0?/, '');

const inOrder = (bytes: Buffer, order: Value = 'big'): Buffer => {
  const name = textArgument(order, 'byteorder');
  if (name !== 'big' && name !== 'little') throw evaluationError("byteorder must be either 'little' or 'big'");
  return name === 'big' ? bytes : Buffer.from(bytes.toReversed());
};
const toBytes = (value: bigint, size: number, signed: boolean): Buffer => {
  checkLimit('E_TEMPLATE', 'integerBits', 'an integer', 8 * size);
  if (size < 0) throw evaluationError('length argument must be non-negative');
  if ((signed ? BigInt.asIntN(8 * size, value) : BigInt.asUintN(8 * size, value)) !== value)
    throw evaluationError('int too big to convert');
  const digits = BigInt.asUintN(8 * size, value).toString(16);
  return Buffer.from(digits.padStart(2 * size, '0'), 'hex');
};
const fromBytes = (bytes: Value | undefined, order: Value | undefined, signed: boolean): Value => {
  if (!(bytes instanceof Bytes)) throw unsupportedError('from_bytes() of anything but bytes');
  const value = BigInt(`0x0${inOrder(bytes.bytes, order).toString('hex')}`);
  return integer(signed ? BigInt.asIntN(8 * bytes.bytes.length, value) : value);
};

export const integerMethods: ReadonlyMap<string, Method<Integer>> = new Map([
  of<Integer>('bit_length', [], value => bitsOf(value).length),
  of<Integer>('bit_count', [], value => bitsOf(value).replaceAll('0', '').length),
  of<Integer>('conjugate', [], value => integer(BigInt(value))),
  of<Integer>('as_integer_ratio', [], value => Tuple.fromItems([integer(BigInt(value)), 1])),
  of<Integer>(
    'to_bytes',
    ['length', 'byteorder', 'signed'],
    (value, [size, order, signed = false]) => new Bytes(inOrder(toBytes(BigInt(value), integerArgument(size, 1), isTruthy(signed)), order)),
  ),
  of<Integer>(
    'from_bytes',
    ['bytes', 'byteorder', 'signed'],
    (_, [bytes, order, signed = false]) => fromBytes(bytes, order, isTruthy(signed)),
    1,
  ),
]);

export const floatMethods: ReadonlyMap<string, Method<Float>> = new Map([
  of<Float>('is_integer', [], ({ value }) => Number.isInteger(value)),
  of<Float>('conjugate', [], value => value),
  of<Float>('as_integer_ratio', [], ({ value }) => Tuple.fromItems(exactRatio(value).map(integer))),
]);

/** The attributes of numbers that are not methods. */
export const numberAttribute = (value: Integer | Float, name: string): Value | undefined => {
  if (value instanceof Float) return name === 'real' ? value : name === 'imag' ? new Float(0) : undefined;
  if (name === 'real' || name === 'numerator') return integer(BigInt(value));
  return name === 'imag' ? 0 : name === 'denominator' ? 1 : undefined;
};
