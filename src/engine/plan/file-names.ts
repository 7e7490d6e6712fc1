import { globSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { fileAt } from '../../model/files/file-at.ts';
import { VerbatimText } from '../../ansible/value/kinds.ts';

/* Finds the names of files in templates that cannot be evaluated yet. In a name, `*` stands for a part that only the run will know. */

/** Evaluates a template; undefined where that is not possible yet. */
export type Evaluate = (template: string) => unknown;

/** A lookup, or a template's `include` and its like. */
export interface Reference {
  /** The lookup's name, or `template`. */
  readonly lookup: string;
  /** The whole lookup as an expression. */
  readonly call?: string;
  /** Expressions for the files. */
  readonly terms: readonly string[];
}

const LOOKUP = /\b(?:lookup|query|q)\s*\(\s*['"](?:ansible\.\w+\.)?([\w.]+)['"]\s*,/g;
const STATEMENT = /\{%[-+]?\s*(?:include|import|from|extends)\s+(.*?)(?:\s+(?:as|import|ignore|with|without)\s.*?)?\s*[-+]?%\}/gs;
const TOKEN = /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|[^]/g;

export const referencesIn = (text: string): readonly Reference[] => [
  ...[...text.matchAll(LOOKUP)].map(({ 0: start, 1: lookup = '', index }) => {
    const args = splitExpression(text.slice(index + start.length), ',');
    return { lookup, call: `${start}${args.join(',')})`, terms: args.filter(arg => !/^\s*\w+\s*=(?!=)/.test(arg)) };
  }),
  ...[...text.matchAll(STATEMENT)].map(([, term = '']) => ({ lookup: 'template', terms: [term] })),
];

/** At separators outside of brackets and strings, up to the bracket that closes what it is in. */
const splitExpression = (text: string, separators: string): readonly string[] => {
  const parts = [''];
  let depth = 0;
  for (const [token] of text.matchAll(TOKEN)) {
    if ('([{'.includes(token)) depth += 1;
    if (')]}'.includes(token) && (depth -= 1) < 0) break;
    parts.push(depth === 0 && separators.includes(token) ? '' : parts.pop()! + token);
  }
  return parts;
};

/** `'conf/' ~ result.stdout ~ '.j2'` is `conf/*.j2`. */
export const namesOfExpression = (expression: string, evaluate: Evaluate): readonly string[] => {
  const whole = evaluate(`{{ ${expression} }}`);
  if (whole !== undefined) return stringsIn(whole);
  if (/^\s*\[/.test(expression)) return splitExpression(expression.trim().slice(1), ',').flatMap(one => namesOfExpression(one, evaluate));
  return [splitExpression(expression, '+~').reduce((name, part) => name + String(evaluate(`{{ ${part} }}`) ?? '*'), '')];
};

/** `conf/{{ result.stdout }}.j2` is `conf/*.j2`. */
export const namesOfTemplate = (template: string, evaluate: Evaluate): readonly string[] => {
  const whole = evaluate(template);
  if (whole !== undefined) return stringsIn(whole);
  const known = (_all: string, expression: string): string => {
    const names = namesOfExpression(expression, evaluate);
    return names.length === 1 ? names[0]! : '*';
  };
  return [template.replace(/\{%.*%\}/s, '*').replaceAll(/\{\{(.*?)\}\}/gs, known)];
};

export const stringsIn = (value: unknown): readonly string[] => {
  if (Array.isArray(value) || value instanceof Map) return [...value.values()].flatMap(stringsIn);
  if (value instanceof VerbatimText) return [value.text];
  return typeof value === 'object' ? [] : [String(value)];
};

export interface Matches {
  readonly certain: readonly string[];
  /** Files directly beside a playbook that match only because the whole name is unknown. Unrelated files come and go there. */
  readonly loose: readonly string[];
}

/** The paths in the project that a name with `*` may stand for. `kind`: `files`, `templates` … */
export const filesMatching = (name: string, kind: string, directories: readonly string[]): Matches => {
  const pattern = name.replaceAll(/\*+/g, '*').replace(/\/+$/, '');
  const atAnyDepth = pattern.replace(/^\*\//, '').replace(/[^/]*\*/, '**/$&');
  const patterns = isAbsolute(pattern)
    ? [pattern].filter(() => directories.some(directory => pattern.startsWith(`${directory}/`)))
    : directories.flatMap(directory => [join(directory, kind, atAnyDepth), join(directory, pattern)]);
  const [loose, certain] = [[], []] as [string[], string[]];
  for (const path of globSync(patterns)) (basename(pattern) === '*' && directories.includes(dirname(path)) ? loose : certain).push(path);
  return { certain, loose: loose.filter(mayBeSource) };
};

/** The plan's own output may be going to a file that is still empty, or to a log. */
const mayBeSource = (path: string): boolean => {
  const found = fileAt(path);
  return found?.isFile() === true && found.size > 0 && !path.endsWith('.log');
};
