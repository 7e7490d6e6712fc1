import { evaluationError } from './errors.ts';
import { PyObject, type Value } from './value.ts';

export const MS_PER_DAY = 86_400_000;
const MICROS_PER_DAY = 86_400_000_000n;

export const pad = (value: number | bigint, width = 2): string => String(value).padStart(width, '0');
/** Python's `//` for integers. */
export const floorDivide = (left: bigint, right: bigint): bigint =>
  left / right - (left % right !== 0n && left < 0n !== right < 0n ? 1n : 0n);

/** A UTC offset in minutes as `+0200`, or with a separator as `+02:00`. */
export const offsetText = (minutes: number, separator = ''): string => {
  const seconds = Math.round(Math.abs(minutes) * 60);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, ...(seconds % 60 === 0 ? [] : [seconds % 60])];
  return (minutes < 0 ? '-' : '+') + parts.map(part => pad(part)).join(separator);
};

/** An object of Python's datetime module. Two of one class are compared by `position`. */
export abstract class TimeValue extends PyObject {
  abstract readonly position: bigint;
  /** A time with a UTC offset cannot be compared with one without. */
  readonly offsetMinutes: number | undefined = undefined;
  abstract repr(): string;
  isComparableTo(other: Value): other is TimeValue {
    return (
      other instanceof TimeValue &&
      other.typeName === this.typeName &&
      (other.offsetMinutes === undefined) === (this.offsetMinutes === undefined)
    );
  }
}

export class TimeDelta extends TimeValue {
  override readonly typeName = 'timedelta';
  /** Microseconds. */
  override readonly position: bigint;
  readonly #parts: Readonly<Record<'days' | 'seconds' | 'microseconds', number>>;
  constructor(micros: bigint) {
    super();
    const days = floorDivide(micros, MICROS_PER_DAY);
    const rest = Number(micros - days * MICROS_PER_DAY);
    if (Math.abs(Number(days)) > 999_999_999) throw evaluationError(`days=${days}; must have magnitude <= 999999999`);
    this.position = micros;
    this.#parts = { days: Number(days), seconds: Math.floor(rest / 1e6), microseconds: rest % 1e6 };
  }
  static ofMinutes(minutes: number): TimeDelta {
    return new TimeDelta(BigInt(Math.round(minutes * 60e6)));
  }
  override toString(): string {
    const { days, seconds, microseconds } = this.#parts;
    const clock = `${Math.floor(seconds / 3600)}:${pad(Math.floor(seconds / 60) % 60)}:${pad(seconds % 60)}`;
    const prefix = days === 0 ? '' : `${days} day${Math.abs(days) === 1 ? '' : 's'}, `;
    return `${prefix}${clock}${microseconds === 0 ? '' : `.${pad(microseconds, 6)}`}`;
  }
  override repr(): string {
    const parts = Object.entries(this.#parts).flatMap(([name, count]) => (count === 0 ? [] : [`${name}=${count}`]));
    return `datetime.timedelta(${parts.join(', ') || 0})`;
  }
  override attribute(name: string): Value | undefined {
    return new Map(Object.entries(this.#parts)).get(name);
  }
}

/** A fixed UTC offset. */
export class TimeZone extends TimeValue {
  override readonly typeName = 'timezone';
  override readonly position: bigint;
  override readonly offsetMinutes: number;
  /** Called when needed, as the name of the controller's zone may be unavailable. */
  readonly #name: (() => string) | undefined;
  constructor(offsetMinutes: number, name?: () => string) {
    super();
    if (Math.abs(offsetMinutes) >= 24 * 60) throw evaluationError('a time zone offset must be less than 24 hours');
    this.offsetMinutes = offsetMinutes + 0;
    this.position = TimeDelta.ofMinutes(offsetMinutes).position;
    this.#name = name;
  }
  override toString(): string {
    return this.#name?.() ?? `UTC${this.offsetMinutes === 0 ? '' : offsetText(this.offsetMinutes, ':')}`;
  }
  override repr(): string {
    if (!this.#name && this.offsetMinutes === 0) return 'datetime.timezone.utc';
    return `datetime.timezone(${new TimeDelta(this.position).repr()}${this.#name ? `, '${this.#name()}'` : ''})`;
  }
}

export const DATE_FIELDS = ['year', 'month', 'day'] as const;
export const CLOCK_FIELDS = ['hour', 'minute', 'second', 'microsecond'] as const;
export type TimeFields = Readonly<Record<(typeof DATE_FIELDS)[number] | (typeof CLOCK_FIELDS)[number], number>>;

/** What date, time and datetime share. A date is at midnight, and a time is on 1900-01-01. */
export abstract class Moment extends TimeValue {
  override readonly position: bigint;
  override readonly offsetMinutes: number | undefined;
  /** The wall clock time, as the UTC fields of this Date. */
  readonly fields: Date;
  readonly microsecond: number;
  readonly zone: TimeZone | undefined;
  protected abstract readonly fieldNames: readonly (keyof TimeFields)[];
  /** `zone` may be an offset in minutes. Without one the time is naive, and counts as the controller's local time. */
  constructor(fields: Date, zone?: TimeZone | number, microsecond = fields.getUTCMilliseconds() * 1000) {
    super();
    if (!(fields.getUTCFullYear() >= 1 && fields.getUTCFullYear() <= 9999)) throw evaluationError('date value out of range');
    this.fields = new Date(fields.getTime() - fields.getUTCMilliseconds() + Math.floor(microsecond / 1000));
    this.microsecond = microsecond;
    this.zone = typeof zone === 'number' ? new TimeZone(zone) : zone;
    this.offsetMinutes = this.zone?.offsetMinutes;
    this.position = BigInt(this.fields.getTime()) * 1000n + BigInt(microsecond % 1000) - (this.zone?.position ?? 0n);
  }
  get parts(): TimeFields {
    const { fields: of, microsecond } = this;
    const [year, month, day] = [of.getUTCFullYear(), of.getUTCMonth() + 1, of.getUTCDate()];
    return { year, month, day, hour: of.getUTCHours(), minute: of.getUTCMinutes(), second: of.getUTCSeconds(), microsecond };
  }
  /** Seconds since the epoch. */
  epoch(): number {
    if (this.zone) return Number(this.position) / 1e6;
    return new Date(this.fields.toISOString().slice(0, 19)).getTime() / 1000 + this.microsecond / 1e6;
  }
  /** `length` cuts the time of day, as isoformat's `timespec` does. */
  abstract isoformat(separator?: string, length?: number): string;
  override toString(): string {
    return this.isoformat(' ');
  }
  override repr(): string {
    const numbers = this.fieldNames.map(name => this.parts[name]);
    if (this.fieldNames.includes('second') && this.microsecond === 0) numbers.length -= this.parts.second === 0 ? 2 : 1;
    return `datetime.${this.typeName}(${numbers.join(', ')}${this.zone ? `, tzinfo=${this.zone.repr()}` : ''})`;
  }
  override attribute(name: string): Value | undefined {
    const field = this.fieldNames.find(known => known === name);
    if (field) return this.parts[field];
    if (!this.fieldNames.includes('hour')) return undefined;
    return name === 'tzinfo' ? (this.zone ?? null) : name === 'fold' ? 0 : undefined;
  }
}

const dateText = ({ fields }: Moment): string => fields.toISOString().slice(0, 10);
const clockText = ({ fields, microsecond, zone }: Moment, length = microsecond === 0 ? 8 : 15): string =>
  `${fields.toISOString().slice(11, 19)}.${pad(microsecond, 6)}`.slice(0, length) + (zone ? offsetText(zone.offsetMinutes, ':') : '');

export class CalendarDate extends Moment {
  override readonly typeName = 'date';
  protected override readonly fieldNames = DATE_FIELDS;
  constructor(fields: Date) {
    super(new Date(Math.floor(fields.getTime() / MS_PER_DAY) * MS_PER_DAY));
  }
  override isoformat(): string {
    return dateText(this);
  }
}

export class ClockTime extends Moment {
  override readonly typeName = 'time';
  protected override readonly fieldNames = CLOCK_FIELDS;
  constructor(fields: Date, zone: TimeZone | undefined, microsecond: number) {
    super(new Date(Date.UTC(1900, 0, 1, fields.getUTCHours(), fields.getUTCMinutes(), fields.getUTCSeconds())), zone, microsecond);
  }
  override isoformat(_separator?: string, length?: number): string {
    return clockText(this, length);
  }
}

export class DateTime extends Moment {
  override readonly typeName = 'datetime';
  protected override readonly fieldNames = [...DATE_FIELDS, ...CLOCK_FIELDS];
  /** The wall clock in the controller's zone. */
  static local(instant: Date, microsecond?: number): DateTime {
    return new DateTime(new Date(instant.getTime() - instant.getTimezoneOffset() * 60_000), undefined, microsecond);
  }
  /** The inverse of `position`. */
  static at(position: bigint, zone?: TimeZone): DateTime {
    const wall = position + (zone?.position ?? 0n);
    const seconds = floorDivide(wall, 1_000_000n);
    return new DateTime(new Date(Number(seconds) * 1000), zone, Number(wall - seconds * 1_000_000n));
  }
  /** Throws E_TEMPLATE for a date or time that does not exist. */
  static of({ year, month, day, hour = 0, minute = 0, second = 0, microsecond = 0 }: Partial<TimeFields>, zone?: TimeZone): DateTime {
    const ranges = { year: [year, 1, 9999], month: [month, 1, 12], hour: [hour, 0, 23], minute: [minute, 0, 59], second: [second, 0, 59] };
    for (const [name, [value = -1, min = 0, max = 0]] of Object.entries({ ...ranges, microsecond: [microsecond, 0, 999_999] }))
      if (value < min || value > max)
        throw evaluationError(name === 'year' ? `year ${value} is out of range` : `${name} must be in ${min}..${max}`);
    const fields = new Date(Date.UTC(2000, 0, 1, hour, minute, second));
    fields.setUTCFullYear(year ?? 0, (month ?? 0) - 1, day);
    if (fields.getUTCDate() !== day) throw evaluationError('day is out of range for month');
    return new DateTime(fields, zone, microsecond);
  }
  override isoformat(separator = 'T', length?: number): string {
    return dateText(this) + separator + clockText(this, length);
  }
}

/** Where Python wants a string and would reject a date, kplay takes the date's text: its first release read YAML dates as strings. */
export const dateAsText = (value: Value): Value => (value instanceof Moment ? value.toString() : value);
