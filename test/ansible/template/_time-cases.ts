import type { Case } from './_oracle.ts';

const expression = (text: string): Case => ['s', `{{ ${text} }}`];

/** Single-digit fields, noon, and a day whose ISO week belongs to the next year. */
const EPOCHS = [97_445, 1_709_294_400, 1_735_603_199];
const CODES = [
  ...[...'aAbBcCdDeFgGhHIjklmMpPrRSTuUVwWxXyY'].map(letter => `%${letter}`),
  ...[...'-_0'].flatMap(flag => [...'CdeGgHIjklmMSUuVWwYy'].map(letter => `%${flag}${letter}`)),
  ...[...'AaBbhp'].map(letter => `%^${letter}`),
];

const aware = (offset: string): string => `('2024-03-01T10:00:00${offset}' | to_datetime('%Y-%m-%dT%H:%M:%S%z'))`;
const TIMES = [...['Z', '+0200', '-05:30'].map(aware), "('2024-03-01 10:00:00' | to_datetime)"];

/** Every strftime code with the common flags, and every pair of times with and without a UTC offset. */
export const TIME_CASES: readonly Case[] = [
  ...EPOCHS.flatMap(epoch => CODES.map(code => `'<${code}>' | strftime(${epoch}, utc=true)`)),
  ...TIMES.flatMap(time => [`'at ' ~ ${time}`, `${time}.isoformat()`, `${time}.strftime('<%H %z>')`, `'at ' ~ ${time}.time()`]),
  `${aware('+0200')}.timestamp()`,
  ...TIMES.flatMap(a => TIMES.flatMap(b => [`(${a} - ${b}).total_seconds()`, `${a} < ${b}`, `${a} == ${b}`])),
  `'at ' ~ (${aware('+0200')} + (${aware('Z')} - ${aware('+0100')}))`,
].map(expression);
