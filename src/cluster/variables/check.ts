import { didYouMean } from '../../model/text/nearest.ts';
import type { VariableSchema } from './schema.ts';
import type { VariableType } from './types.ts';

/** Stands for a template or a vaulted string anywhere in a value: what it holds is known only during the run. */
export const UNKNOWN = Symbol('unknown');

export interface Mistake {
  readonly message: string;
  readonly hint?: string | undefined;
}

const partAt = (value: unknown, path: readonly PropertyKey[]): unknown =>
  path.reduce((part, key) => (typeof part === 'object' && part !== null ? (Reflect.get(part, key) as unknown) : part), value);

/** Validates a value. The message never quotes it, as it may be a secret or come from an encrypted file. */
export const mistakeIn = (name: string, { schema, expected, choices = [] }: VariableType, value: unknown): Mistake | undefined => {
  const issues = (schema.safeParse(value).error?.issues ?? []).filter(({ path }) => partAt(value, path) !== UNKNOWN);
  if (issues.length === 0) return undefined;
  const paths = issues.flatMap(issue => (issue.code === 'unrecognized_keys' ? issue.keys.map(key => [...issue.path, key]) : [issue.path]));
  const parts = paths.filter(path => path.length > 0).map(path => [name, ...path.map(String)].join('.'));
  const given = partAt(value, paths[0] ?? []);
  return {
    message: `invalid value${parts.length === 0 ? '' : ` at ${parts.join(', ')}`}: ${name} is ${expected}`,
    hint: typeof given === 'string' ? didYouMean(given, choices) : undefined,
  };
};

/** Long enough that two wrong letters do not make another plausible name. */
const LONG_NAME = 16;
const SHORTEST_NAME = 4;

/**
 * The variable of which `name` is a misspelling. Far stricter than `nearest`, because inventories are shared with other tools whose variables have the
 * same prefixes, and with `kube_defaults: 2` a match stops the run.
 */
export const intendedName = (name: string, schema: VariableSchema): string | undefined =>
  schema.has(name) ? undefined : schema.keys().find(known => known.length >= SHORTEST_NAME && isTypo(name.toLowerCase(), known));

const isTypo = (name: string, known: string): boolean => {
  if (Math.abs(name.length - known.length) > 2) return false;
  const shorter = Math.min(name.length, known.length);
  let start = 0;
  while (start < shorter && name[start] === known[start]) start += 1;
  let end = 0;
  while (start + end < shorter && name.at(-1 - end) === known.at(-1 - end)) end += 1;
  const [typed, meant] = [name.slice(start, name.length - end), known.slice(start, known.length - end)];
  // kube_vip6, registry2 and _kube_vip are deliberate.
  if (meant === '' && (/^_?\d+$/.test(typed) || (start === 0 && typed.endsWith('_')))) return false;
  const isSwap = typed.length === 2 && meant === `${typed[1]}${typed[0]}`;
  return isSwap || Math.max(typed.length, meant.length) <= (known.length >= LONG_NAME ? 2 : 1);
};
