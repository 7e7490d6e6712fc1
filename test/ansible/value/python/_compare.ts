import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { KplayError } from '../../../../src/model/errors.ts';
import { str } from '../../../../src/ansible/value/repr.ts';
import { parseYaml, parseYamlAll } from '../../../../src/ansible/yaml/parse.ts';
import { scopeOf, templar } from '../../template/_templar.ts';
import { askOracle } from '../../yaml/_oracle.ts';

/** An expression, and the expressions for its variables a, b, c and d. */
export type Case = readonly [expression: string, args: readonly string[]];
type Answer = readonly [succeeded: boolean, text: string];

/** A Jinja string literal. */
export const text = (value: string): string =>
  `'${value.replace(/[^ -~]|['\\{}]/gu, char => `\\U${(char.codePointAt(0) ?? 0).toString(16).padStart(8, '0')}`)}'`;
export const texts = (...values: readonly string[]): string[] => values.map(text);

/** The expression with every combination of the arguments. */
export const each = (expression: string, ...choices: readonly (readonly string[])[]): Case[] =>
  choices
    .reduce<string[][]>((rows, options) => rows.flatMap(row => options.map(option => [...row, option])), [[]])
    .map(args => [expression, args]);

const askKplay = (cases: readonly Case[]): Answer[] => {
  const engine = templar({
    parseYaml: source => parseYaml(source, '<from_yaml>').value,
    parseYamlAll: source => parseYamlAll(source, '<from_yaml_all>').map(({ value }) => value),
  });
  const scope = scopeOf(new Map(), engine);
  return cases.map(([expression, args]) => {
    const bindings = args.map((arg, at) => `{% set ${'abcd'[at]} = ${arg} %}`).join('');
    const source = `${bindings}{% set result = ${expression} %}={{ '%r' | format(result) if result is defined else 'undefined' }}`;
    try {
      return [true, str(engine.resolve(source, scope)).slice(1)];
    } catch (error) {
      if (!(error instanceof KplayError)) throw error;
      return [false, error.message];
    }
  });
};

export interface Comparison {
  /** Python has a result, and kplay has another one, or an error that is not an explicit refusal. */
  readonly different: string[];
  /** Python raises, and kplay has a result. */
  readonly accepted: string[];
  /** kplay names what it does not support. */
  readonly refused: string[];
  readonly equal: string[];
}

/** One Python process answers all cases. */
export const compareWithPython = (cases: readonly Case[]): Comparison => {
  // oracle.py prints exactly this.
  const theirs = askOracle(readFileSync(join(import.meta.dirname, 'oracle.py'), 'utf8'), cases) as readonly Answer[];
  const comparison: Comparison = { different: [], accepted: [], refused: [], equal: [] };
  for (const [at, [succeeded, result]] of askKplay(cases).entries()) {
    const [[expression, args], [wasValid, expected]] = [cases[at]!, theirs[at]!];
    const isEqual = succeeded === wasValid && (!succeeded || result === expected);
    const kind = isEqual ? 'equal' : !wasValid ? 'accepted' : !succeeded && /kplay does not support/.test(result) ? 'refused' : 'different';
    comparison[kind].push(`${expression} with ${args.join(', ')}: Python ${expected}; kplay ${result}`);
  }
  return comparison;
};
