import { evaluationError } from './errors.ts';

/** Python's float.as_integer_ratio. */
export const exactRatio = (value: number): readonly [numerator: bigint, denominator: bigint] => {
  if (!Number.isFinite(value)) throw evaluationError(`cannot convert ${value} to integer ratio`);
  let [whole, denominator] = [value, 1n];
  while (!Number.isInteger(whole)) [whole, denominator] = [whole * 2, denominator * 2n];
  return [BigInt(whole), denominator];
};

/** The nearest integer, ties to even. */
export const roundedQuotient = (up: bigint, down: bigint): bigint => {
  if (down < 0n) return roundedQuotient(-up, -down);
  if (up < 0n) return -roundedQuotient(-up, down);
  const [whole, twice] = [up / down, (up % down) * 2n];
  return twice > down || (twice === down && whole % 2n === 1n) ? whole + 1n : whole;
};

/** value * 10^digits as a whole number, rounded as Python rounds: exactly, ties to even. `value` is finite and not negative. */
export const scaled = (value: number, digits: number): bigint => {
  const [up, down] = exactRatio(value);
  return roundedQuotient(up * 10n ** BigInt(Math.max(digits, 0)), down * 10n ** BigInt(Math.max(-digits, 0)));
};

/** `digits` places after the point. */
export const fixed = (value: number, digits: number): string => {
  const text = scaled(value, digits)
    .toString()
    .padStart(digits + 1, '0');
  return digits === 0 ? text : `${text.slice(0, -digits)}.${text.slice(-digits)}`;
};

/** One digit, a point, `digits` places, and an exponent of at least two digits. */
export const exponential = (value: number, digits: number): string => {
  let power = value === 0 ? 0 : Number(value.toExponential().split('e')[1]);
  let text = scaled(value, digits - power).toString();
  if (text.length > digits + 1) {
    power++;
    text = text.slice(0, -1);
  }
  const body = text.padEnd(digits + 1, '0');
  const exponent = `${power < 0 ? '-' : '+'}${String(Math.abs(power)).padStart(2, '0')}`;
  return `${body.slice(0, 1)}${digits > 0 ? `.${body.slice(1)}` : ''}e${exponent}`;
};
