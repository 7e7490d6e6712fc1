import { CalendarDate, DateTime, floorDivide, Moment, MS_PER_DAY, TimeDelta } from '../datetime.ts';
import { exactRatio, roundedQuotient } from '../decimal.ts';
import { evaluationError, uncaughtError } from '../errors.ts';
import { isInteger, isNumber, type PyNumber } from '../kinds.ts';
import { Float, type Value } from '../value.ts';

const shifted = (time: Value, { position: micros }: TimeDelta, sign: bigint): Value | undefined => {
  if (time instanceof TimeDelta) return new TimeDelta(time.position + sign * micros);
  if (time instanceof DateTime) return DateTime.at(time.position + sign * micros, time.zone);
  if (!(time instanceof CalendarDate)) return undefined;
  const days = sign * floorDivide(micros, BigInt(MS_PER_DAY * 1000));
  return new CalendarDate(new Date(time.fields.getTime() + Number(days) * MS_PER_DAY));
};

const difference = (left: Value, right: Value): Value | undefined => {
  if (right instanceof TimeDelta) return shifted(left, right, -1n);
  if (!(left instanceof Moment && right instanceof Moment) || left.typeName !== right.typeName || left.typeName === 'time')
    return undefined;
  if (!left.isComparableTo(right)) throw evaluationError("can't subtract offset-naive and offset-aware datetimes");
  return new TimeDelta(left.position - right.position);
};

const ratioOf = (number: PyNumber): readonly [bigint, bigint] =>
  number instanceof Float ? exactRatio(number.value) : [BigInt(number), 1n];
const product = (delta: Value, factor: Value): Value | undefined => {
  if (!(delta instanceof TimeDelta) || !isNumber(factor)) return undefined;
  const [up, down] = ratioOf(factor);
  return new TimeDelta(roundedQuotient(delta.position * up, down));
};

const quotient = (operator: string, { position: micros }: TimeDelta, by: TimeDelta | PyNumber): Value | undefined => {
  const [up, down] = by instanceof TimeDelta ? [by.position, 1n] : ratioOf(by);
  if (up === 0n) throw uncaughtError('ZeroDivisionError', 'integer division or modulo by zero');
  if (by instanceof TimeDelta) {
    if (operator === '/') return new Float(Number(micros) / Number(up));
    return operator === '%' ? new TimeDelta(micros - floorDivide(micros, up) * up) : Number(floorDivide(micros, up));
  }
  if (operator === '/') return new TimeDelta(roundedQuotient(micros * down, up));
  return operator === '//' && isInteger(by) ? new TimeDelta(floorDivide(micros, up)) : undefined;
};

/** Python's arithmetic of dates and durations; undefined where it has none. */
export const applyToTimes = (operator: string, left: Value, right: Value): Value | undefined => {
  if (operator === '+')
    return right instanceof TimeDelta ? shifted(left, right, 1n) : left instanceof TimeDelta ? shifted(right, left, 1n) : undefined;
  if (operator === '-') return difference(left, right);
  if (operator === '*') return product(left, right) ?? product(right, left);
  const isDivision = operator !== '**' && left instanceof TimeDelta && (right instanceof TimeDelta || isNumber(right));
  return isDivision ? quotient(operator, left, right) : undefined;
};
