import { existsSync, readFileSync } from '../../../model/files/reads.ts';
import { TimeZone } from '../datetime.ts';
import { unsupportedError } from '../errors.ts';

const NAME = '<?((?<=<)[^>]+|[A-Za-z]+)>?';
const OFFSET = '([-+]?\\d+(?::\\d+)?)';
/** A TZif file ends with the zone's current rule, such as `CET-1CEST,M3.5.0,M10.5.0/3` (RFC 8536, section 3.3). */
const RULE = `\\n${NAME}${OFFSET}(?:${NAME}${OFFSET}?,.*)?\\n$`;

/** POSIX counts westward. */
const minutesOf = (offset: string): number => {
  const [hours = 0, minutes = 0] = offset.split(':').map(part => Math.abs(Number(part)));
  return (offset.startsWith('-') ? 1 : -1) * (hours * 60 + minutes);
};

/** JavaScript has no abbreviations such as CEST, so they come from the system's zone file. */
const abbreviation = (offsetMinutes: number): string => {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  if (timeZone === 'UTC') return 'UTC';
  const file = `/usr/share/zoneinfo/${timeZone}`;
  const [, standard, offset = '', summer, summerOffset] = (existsSync(file) && new RegExp(RULE).exec(readFileSync(file, 'utf8'))) || [];
  if (standard !== undefined && minutesOf(offset) === offsetMinutes) return standard;
  if (summer !== undefined && (summerOffset === undefined ? minutesOf(offset) + 60 : minutesOf(summerOffset)) === offsetMinutes)
    return summer;
  throw unsupportedError(`the abbreviation of the time zone ${timeZone} at that date`);
};

/** The controller's zone at an instant. */
export const localZone = (instant: Date): TimeZone => {
  const offsetMinutes = -instant.getTimezoneOffset();
  return new TimeZone(offsetMinutes, () => abbreviation(offsetMinutes));
};
