import { resolve } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import type { Value } from '../value/value.ts';
import { parseYaml, type YamlOptions } from '../yaml/parse.ts';
import { readVarsFile, varsOf } from './files.ts';
import type { Vars } from './layered.ts';
import { mergedVars } from './merge.ts';

/** `k=v` text in pairs, split like a shell does; undefined when a quote is left open. */
type SplitPairs = (text: string) => ReadonlyMap<string, string> | undefined;
interface ExtraOptions extends YamlOptions {
  readonly splitPairs: SplitPairs;
  /** What relative `@file`s are taken from. */
  readonly cwd: string;
  /** Dicts that are given twice are merged. */
  readonly merges?: boolean;
}

/** What `-e` gives, later ones winning: `k=v …` (texts), YAML or JSON text, or `@file`. Throws E_USAGE, E_FILE, E_VAULT or E_YAML. */
export const readExtraVars = (options: readonly string[], how: ExtraOptions): Vars =>
  mergedVars(
    options.filter(option => option !== '').map(option => readOne(option, how)),
    how.merges === true,
  );

const readOne = (option: string, { splitPairs, cwd, ...reading }: ExtraOptions): Vars => {
  if (option.startsWith('@')) return readVarsFile(resolve(cwd, option.slice(1)), reading);
  if (/^[./]/.test(option)) throw new KplayError('E_USAGE', `-e ${option} looks like a file`, { hint: `write -e @${option}` });
  if (option.startsWith('{')) return varsOf(parseYaml(option, '-e', reading));
  if (option.startsWith('[')) throw new KplayError('E_USAGE', '-e expects a mapping of variables, not a list');
  const pairs = splitPairs(option);
  if (!pairs) throw new KplayError('E_USAGE', `-e ${option} has an unclosed quote or template`);
  return new Map<string, Value>(pairs);
};
