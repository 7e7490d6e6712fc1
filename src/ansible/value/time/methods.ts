import { type BoundArguments, integerArgument, type Method, namedMethod as of, numberArgument, textArgument } from '../call.ts';
import { CalendarDate, CLOCK_FIELDS, ClockTime, DATE_FIELDS, DateTime, type Moment, MS_PER_DAY, TimeDelta, TimeZone } from '../datetime.ts';
import { exactRatio, roundedQuotient } from '../decimal.ts';
import { evaluationError, unsupportedError } from '../errors.ts';
import { NamedTuple, typeName } from '../kinds.ts';
import { Float, type Value } from '../value.ts';
import { dayOfYear, isoWeek, weekday } from './calendar.ts';
import { localZone } from './local-zone.ts';
import { strftime } from './strftime.ts';
import { parseIsoTime, strptime } from './strptime.ts';

type Methods<Self> = ReadonlyMap<string, Method<Self>>;

/** The ordinal of 1970-01-01. */
const EPOCH_ORDINAL = 719_163;
const TIMESPECS: ReadonlyMap<string, number> = new Map(
  Object.entries({ hours: 2, minutes: 5, seconds: 8, milliseconds: 12, microseconds: 15 }),
);

const isoformat = (time: Moment, separator: Value = 'T', timespec: Value = 'auto'): string => {
  const [between, spec] = [textArgument(separator, 'sep'), textArgument(timespec, 'timespec')];
  if (spec !== 'auto' && !TIMESPECS.has(spec)) throw evaluationError('Unknown timespec value');
  return time.isoformat(between, TIMESPECS.get(spec));
};

const zoneArgument = (value: Value = null): TimeZone | undefined => {
  if (value === null || value instanceof TimeZone) return value ?? undefined;
  throw evaluationError(`tzinfo argument must be None or of a tzinfo subclass, not type '${typeName(value)}'`);
};
const replacing = (names: readonly string[], convert: (time: DateTime) => Value): [string, Method<Moment>] =>
  of<Moment>('replace', names, (time, bound: BoundArguments) => {
    const given = new Map(names.flatMap((name, at) => (bound[at] === undefined ? [] : [[name, bound[at]]])));
    const zone = given.has('tzinfo') ? zoneArgument(given.get('tzinfo')) : time.zone;
    const parts = Object.entries(time.parts).map(([name, old]) => [name, integerArgument(given.get(name), old)] as const);
    return convert(DateTime.of(Object.fromEntries(parts), zone));
  });

const timeTuple = ({ fields, parts }: Moment, isDst: number): Value =>
  NamedTuple.fromRecord(
    {
      tm_year: parts.year,
      tm_mon: parts.month,
      tm_mday: parts.day,
      tm_hour: parts.hour,
      tm_min: parts.minute,
      tm_sec: parts.second,
      tm_wday: weekday(fields),
      tm_yday: dayOfYear(fields),
      tm_isdst: isDst,
    },
    'time.struct_time',
  );

const microsOf = (seconds: Value | undefined): bigint => {
  const [up, down] = exactRatio(numberArgument(seconds, 0));
  return roundedQuotient(up * 1_000_000n, down);
};
const inLocalZone = (position: bigint): DateTime => DateTime.at(position, localZone(DateTime.at(position).fields));
const fromTimestamp = (seconds: Value | undefined, zone?: TimeZone): DateTime => {
  if (zone) return DateTime.at(microsOf(seconds), zone);
  const { fields, microsecond } = inLocalZone(microsOf(seconds));
  return new DateTime(fields, undefined, microsecond);
};
const asTimeZone = (time: DateTime, zone: TimeZone | undefined): DateTime => {
  const position = time.zone ? time.position : microsOf(new Float(time.epoch()));
  return zone ? DateTime.at(position, zone) : inLocalZone(position);
};
const fromIsoFormat = (given: Value | undefined): DateTime => {
  const text = textArgument(given, 'fromisoformat: argument');
  const time = parseIsoTime(text);
  if (!time) throw unsupportedError(`the format of '${text}' in fromisoformat()`);
  return time;
};
const fromOrdinal = (ordinal: Value | undefined): Date => new Date((integerArgument(ordinal, 0) - EPOCH_ORDINAL) * MS_PER_DAY);
const clockOf = ({ fields, microsecond }: Moment, zone?: TimeZone): ClockTime => new ClockTime(fields, zone, microsecond);

const formatting = of<Moment>('strftime', ['format'], (time, [format]) => strftime(textArgument(format, 'strftime() argument 1'), time), 1);
const calendarMethods = [
  formatting,
  of<Moment>('ctime', [], time => strftime(`%a %b %e %H:%M:%S %4Y`, time)),
  of<Moment>('weekday', [], ({ fields }) => weekday(fields)),
  of<Moment>('isoweekday', [], ({ fields }) => weekday(fields) + 1),
  of<Moment>('isocalendar', [], ({ fields }) =>
    NamedTuple.fromRecord({ ...isoWeek(fields), weekday: weekday(fields) + 1 }, 'datetime.IsoCalendarDate'),
  ),
  of<Moment>('toordinal', [], ({ fields }) => Math.floor(fields.getTime() / MS_PER_DAY) + EPOCH_ORDINAL),
  of<Moment>('timetuple', [], time => timeTuple(time, -1)),
];
const zoneMethods = [
  of<Moment>('utcoffset', [], ({ zone }) => (zone ? new TimeDelta(zone.position) : null)),
  of<Moment>('tzname', [], ({ zone }) => zone?.toString() ?? null),
  of<Moment>('dst', [], () => null),
];

export const dateMethods: Methods<CalendarDate> = new Map<string, Method<CalendarDate>>([
  ...calendarMethods,
  replacing(DATE_FIELDS, ({ fields }) => new CalendarDate(fields)),
  of<CalendarDate>('isoformat', [], date => date.isoformat()),
  of('fromordinal', ['ordinal'], (_, [ordinal]) => new CalendarDate(fromOrdinal(ordinal)), 1),
  of('fromtimestamp', ['timestamp'], (_, [seconds]) => new CalendarDate(fromTimestamp(seconds).fields), 1),
]);

export const clockMethods: Methods<ClockTime> = new Map<string, Method<ClockTime>>([
  formatting,
  ...zoneMethods,
  replacing([...CLOCK_FIELDS, 'tzinfo'], time => clockOf(time, time.zone)),
  of<ClockTime>('isoformat', ['timespec'], (time, [timespec]) => isoformat(time, undefined, timespec)),
]);

export const dateTimeMethods: Methods<DateTime> = new Map<string, Method<DateTime>>([
  ...calendarMethods,
  ...zoneMethods,
  replacing([...DATE_FIELDS, ...CLOCK_FIELDS, 'tzinfo'], time => time),
  of<DateTime>('isoformat', ['sep', 'timespec'], (time, [separator, timespec]) => isoformat(time, separator, timespec)),
  of<DateTime>('timestamp', [], time => new Float(time.epoch())),
  of<DateTime>('date', [], ({ fields }) => new CalendarDate(fields)),
  of<DateTime>('time', [], time => clockOf(time)),
  of<DateTime>('timetz', [], time => clockOf(time, time.zone)),
  of<DateTime>('utctimetuple', [], time => timeTuple(DateTime.at(time.position), 0)),
  of<DateTime>('astimezone', ['tz'], (time, [zone]) => asTimeZone(time, zoneArgument(zone))),
  of('fromordinal', ['ordinal'], (_, [ordinal]) => new DateTime(fromOrdinal(ordinal)), 1),
  of('fromtimestamp', ['timestamp', 'tz'], (_, [seconds, zone]) => fromTimestamp(seconds, zoneArgument(zone)), 1),
  of('utcfromtimestamp', ['timestamp'], (_, [seconds]) => DateTime.at(microsOf(seconds)), 1),
  of('fromisoformat', ['date_string'], (_, [text]) => fromIsoFormat(text), 1),
  of(
    'strptime',
    ['string', 'format'],
    (_, [text, format]) => strptime(textArgument(text, 'argument 1'), textArgument(format, 'argument 2')),
    2,
  ),
]);

export const deltaMethods: Methods<TimeDelta> = new Map([
  of<TimeDelta>('total_seconds', [], ({ position }) => new Float(Number(position) / 1e6)),
]);
