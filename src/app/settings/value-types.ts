import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { InvalidArgumentError } from 'commander';
import type * as zod from 'zod';
import { guardNames } from '../../cluster/guard/required-permits.ts';
import { KplayError } from '../../model/errors.ts';
import type { Retention } from '../../engine/journal/retention.ts';

/**
 * The part of zod that the schemas below use. Importing all of zod would bundle, and load at every start, its messages in all languages.
 */
export type SchemaBuilder = Pick<
  typeof zod,
  'array' | 'boolean' | 'enum' | 'int' | 'number' | 'preprocess' | 'record' | 'string' | 'union'
>;

/** How an option's value is parsed from each source. */
export interface ValueType<T> {
  /** Parses a command-line argument. `before` is the value so far of a repeated option. By default the value is the text itself. */
  fromArgument?(text: string, before: T | undefined, cwd: string): T;
  /** Parses a value from ansible.cfg or the environment. Paths are relative to `dir`; `name` is for messages. Fails with E_USAGE. */
  fromText?(text: string, dir: string, name: string): T;
  /** The schema for kplay.config.yaml. zod is passed in, so that it is loaded only if that file exists. */
  schema?(z: SchemaBuilder, dir: string): zod.ZodType<T>;
  /** The type's description in docs/reference/settings.md. */
  readonly inConfig?: string;
  /** Formats a value for kplay.config.yaml, if it is stored in another unit. */
  toConfig?(value: T): string;
  /** The allowed values. */
  readonly choices?: readonly string[];
}

export const fromHome = (path: string): string => path.replace(/^~(?=\/|$)/, homedir());
/** `~`, `$VAR` and Ansible's `{{CWD}}`, then relative to `dir`. */
export const expandPath = (text: string, dir: string): string =>
  resolve(
    dir,
    fromHome(text.trim())
      .replaceAll(/\$\{?(\w+)\}?/g, (_whole, name: string) => process.env[name] ?? '')
      .replaceAll('{{CWD}}', process.cwd()),
  );
const commaSeparated = (text: string): readonly string[] => text.split(',').map(part => part.trim());

export const text: ValueType<string> = {
  fromText: value => value.trim().replace(/^(["'])(.*)\1$/, '$2'),
  schema: z => z.string(),
  inConfig: 'text',
};
/** Each time the option is given adds one. */
export const texts: ValueType<readonly string[]> = {
  fromArgument: (value, before = []) => [...before, value],
};
export const list: ValueType<readonly string[]> = {
  fromArgument: (value, before = []) => [...before, ...commaSeparated(value).filter(Boolean)],
  fromText: commaSeparated,
};

export const yesNo: ValueType<boolean> = {
  fromText(value, _dir, name) {
    const word = value.trim().toLowerCase();
    if (['1', 'yes', 'y', 'true', 't', 'on'].includes(word)) return true;
    if (['0', 'no', 'n', 'false', 'f', 'off', ''].includes(word)) return false;
    throw new KplayError('E_USAGE', `${name} must be yes or no, not ${JSON.stringify(value)}`);
  },
  schema: z => z.boolean(),
  inConfig: '`true` or `false`',
};

export const oneOf = <const T extends string>(choices: readonly T[]): ValueType<T> => ({
  choices,
  fromText(value, _dir, name) {
    const choice = choices.find(one => one === value.trim());
    if (choice !== undefined) return choice;
    throw new KplayError('E_USAGE', `${name} must be one of ${choices.join(', ')}, not ${JSON.stringify(value)}`);
  },
  // Written without quotes, 2.18 is a number.
  schema: z => z.preprocess(value => (typeof value === 'number' ? String(value) : value), z.enum(choices)) as zod.ZodType<T>,
  inConfig: choices.map(choice => `\`"${choice}"\``).join(' or '),
});

const wholeNumber = (value: string, least: number): number => {
  if (!/^\d+$/.test(value) || Number(value) < least) throw new InvalidArgumentError(`It must be a whole number, at least ${least}.`);
  return Number(value);
};
export const atLeast = (least: number): ValueType<number> & Required<Pick<ValueType<number>, 'fromArgument' | 'fromText'>> => ({
  fromArgument: value => wholeNumber(value, least),
  fromText(value, _dir, name) {
    if (!/^\d+$/.test(value.trim())) throw new KplayError('E_USAGE', `${name} must be a whole number, not ${JSON.stringify(value)}`);
    return Number(value);
  },
  schema: z => z.int().min(least),
  inConfig: `a whole number, at least ${least}`,
});
/** How often a flag is given. */
export const times: ValueType<number> = {
  fromArgument: (_value, before = 0) => before + 1,
  fromText: atLeast(0).fromText,
};

const inSeconds = { inConfig: 'seconds', toConfig: (valueMs: number): string => String(valueMs / 1000) };
/** Written in seconds, kept in milliseconds. */
export const seconds: ValueType<number> = {
  fromArgument: value => wholeNumber(value, 1) * 1000,
  fromText: (...given) => atLeast(0).fromText(...given) * 1000,
  schema: z =>
    z
      .number()
      .positive()
      .transform(value => value * 1000),
  ...inSeconds,
};
const UNITS_MS = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const;
const inMs = (value: string): number | undefined => {
  const [, count = '', unit] = /^(\d+)([smhd])$/.exec(value) ?? [];
  return unit === undefined ? undefined : Number(count) * UNITS_MS[unit as keyof typeof UNITS_MS];
};
/** On the command line with its unit, in a file in seconds; kept in milliseconds. */
export const duration: ValueType<number> = {
  fromArgument(value) {
    const ms = inMs(value);
    if (ms === undefined) throw new InvalidArgumentError('It must be a duration such as 90s, 10m or 2h.');
    return ms;
  },
  schema: z =>
    z
      .number()
      .min(0)
      .transform(value => value * 1000),
  ...inSeconds,
};

/** A duration before now, or an ISO 8601 timestamp; stored as milliseconds since 1970. */
export const moment: ValueType<number> = {
  fromArgument(value) {
    const ms = /^\d{4}-\d\d-\d\d/.test(value) ? Date.parse(value) : Date.now() - (inMs(value) ?? Number.NaN);
    if (Number.isNaN(ms))
      throw new InvalidArgumentError('It must be a duration such as 10m or 2h, or a timestamp such as 2026-05-01T03:00Z.');
    return ms;
  },
};

/** Kept as absolute paths, like all of the following. */
export const path: ValueType<string> = {
  fromArgument: (value, _before, cwd) => resolve(cwd, value),
  fromText: expandPath,
  schema: (z, dir) => z.string().transform(value => resolve(dir, fromHome(value))),
  inConfig: 'a path',
};
export const repeatedPath: ValueType<readonly string[]> = { fromArgument: (value, before = [], cwd) => [...before, resolve(cwd, value)] };
/** On the command line `-` is stdin. */
export const passwordFile: ValueType<string> = {
  ...path,
  fromArgument: (value, _before, cwd) => (value === '-' ? value : resolve(cwd, value)),
};
export const paths = (separator: string): ValueType<readonly string[]> => ({
  fromText: (value, dir) =>
    value
      .split(separator)
      .filter(part => part.trim() !== '')
      .map(part => expandPath(part, dir)),
  schema: (z, dir) => z.union([z.string(), z.array(z.string())]).transform(value => [value].flat().map(one => resolve(dir, fromHome(one)))),
  inConfig: 'a path, or a list of paths',
});
/** A value with a comma is a host list, not a path. */
export const inventories: ValueType<readonly string[]> = {
  ...paths(','),
  fromArgument: (value, before = [], cwd) => [...before, value.includes(',') ? value : resolve(cwd, value)],
};

/** `@FILE` stands for what is in the file. */
const withPath = (value: string, cwd: string): string => (value.startsWith('@') ? `@${resolve(cwd, value.slice(1))}` : value);
export const textOrFile: ValueType<string> = { fromArgument: (value, _before, cwd) => withPath(value, cwd) };
export const textsOrFiles: ValueType<readonly string[]> = {
  fromArgument: (value, before = [], cwd) => [...before, withPath(value, cwd)],
};

/** `LABEL@FILE`, `FILE` or `LABEL@prompt`. */
export const vaultIds: ValueType<readonly string[]> = {
  ...texts,
  fromText: (value, dir) =>
    value.split(',').flatMap(part => {
      const [, label = '', from = ''] = /^\s*([^@]*@)?(.*?)\s*$/s.exec(part) ?? [];
      return from === '' ? [] : [label + (from === 'prompt' ? from : expandPath(from, dir))];
    }),
};
/** `~` and `$VAR` are expanded on the command line too. */
export const vaultPasswordFile: ValueType<string> = { fromArgument: (value, _before, cwd) => expandPath(value, cwd) };
export const vaultPasswordFiles: ValueType<readonly string[]> = {
  fromArgument: (value, before = [], cwd) => [...before, expandPath(value, cwd)],
  fromText: (value, dir) => [expandPath(value, dir)],
};

export const inventoryPlugins: ValueType<readonly string[]> = {
  fromText: value => commaSeparated(value).map(name => name.replace(/^ansible\.builtin\./, '')),
};

const withoutCollection = (name: string): string => name.trim().replace(/^(?:ansible\.(?:builtin|legacy|posix)|community\.general)\./, '');
export const pluginName: ValueType<string> = { fromText: withoutCollection };
export const strategy: ValueType<string> = { fromText: value => withoutCollection(value).replace(/^mitogen_/, '') };
export const pluginNames: ValueType<readonly string[]> = {
  fromText: value => commaSeparated(value).filter(Boolean).map(withoutCollection),
};

/** Guards by group. */
export const guards: ValueType<Readonly<Record<string, string>>> = {
  schema: z => z.record(z.string(), z.enum(guardNames())),
  inConfig: `a mapping of group to one of ${guardNames().join(', ')}`,
  toConfig: value =>
    Object.entries(value)
      .map(([group, guard]) => `${group}: ${guard}`)
      .join(', '),
};
export const guardedHosts: ValueType<readonly string[]> = {
  fromArgument(value, before = []) {
    if (!new RegExp(`^(${guardNames().join('|')})@[^@\\s,*]+$`).test(value))
      throw new InvalidArgumentError(`It must name one guard and one host, such as etcd_quorum@h1; guards are ${guardNames().join(', ')}.`);
    return [...before, value];
  },
};

/** How many hosts may change at once. A percentage other than 0 always allows at least one host. */
export type MaxChanged = { readonly hosts: number } | { readonly percent: number };
export const maxChanged: ValueType<MaxChanged> = {
  fromArgument(value) {
    const [, count = '', percent] = /^(\d+)(%?)$/.exec(value) ?? [];
    if (count === '') throw new InvalidArgumentError('It must be a number of hosts, or a percentage such as 10%.');
    return percent === '%' ? { percent: Number(count) } : { hosts: Number(count) };
  },
};

export const retention: ValueType<Retention> = {
  fromArgument(value) {
    const ageMs = inMs(value);
    return ageMs === undefined ? { runs: wholeNumber(value, 1) } : { ageMs };
  },
};
export const runRetention: ValueType<Retention> = {
  schema: z =>
    z.union([
      z
        .int()
        .min(0)
        .transform(runs => ({ runs })),
      z
        .string()
        .regex(/^\d+[smhd]$/)
        .transform(time => ({ ageMs: inMs(time)! })),
    ]),
  inConfig: 'a duration such as `30d`, or a number of runs',
  toConfig: keep => ('runs' in keep ? String(keep.runs) : `${keep.ageMs / UNITS_MS.d}d`),
};

/** For an option whose argument is optional. */
export const textOrNone: ValueType<string | true> = {};
export const taskPlaces: ValueType<readonly string[]> = {
  fromArgument(value, before = []) {
    if (!/^.+:\d+(?:@.+)?$/.test(value))
      throw new InvalidArgumentError('It must be the location of a task, such as site.yml:12 or site.yml:12@h1.');
    return [...before, value];
  },
};
