import { MS_PER_DAY } from '../datetime.ts';

export const DAYS: readonly string[] = 'Monday Tuesday Wednesday Thursday Friday Saturday Sunday'.split(' ');
export const MONTHS: readonly string[] = 'January February March April May June July August September October November December'.split(' ');

/** Monday is 0. */
export const weekday = (fields: Date): number => (fields.getUTCDay() + 6) % 7;
export const plusDays = (fields: Date, days: number): Date => new Date(fields.getTime() + days * MS_PER_DAY);
/** January 1 is 1. */
export const dayOfYear = (fields: Date): number => (fields.getTime() - new Date(fields).setUTCMonth(0, 1)) / MS_PER_DAY + 1;

/** The ISO 8601 week and its year, which are those of the week's Thursday. */
export const isoWeek = (fields: Date): { readonly year: number; readonly week: number } => {
  const thursday = plusDays(fields, 3 - weekday(fields));
  return { year: thursday.getUTCFullYear(), week: Math.ceil(dayOfYear(thursday) / 7) };
};

/** The format codes that stand for others in the C locale. */
export const COMPOSED: Readonly<Record<string, string>> = {
  F: '%Y-%m-%d',
  T: '%H:%M:%S',
  R: '%H:%M',
  D: '%m/%d/%y',
  x: '%m/%d/%y',
  X: '%H:%M:%S',
  c: '%a %b %e %H:%M:%S %Y',
  r: '%I:%M:%S %p',
};
