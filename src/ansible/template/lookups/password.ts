import { resolve } from 'node:path';
import { checkItems } from '../budget.ts';
import type { NamedArguments } from '../../value/call.ts';
import { evaluationError } from '../../value/errors.ts';
import { isTruthy } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import type { Value } from '../../value/value.ts';
import { cryptPassword, randomSalt, usualIdent, usualSaltSize } from '../crypt/index.ts';
import { randomBelow } from '../random.ts';
import type { EvaluationContext } from '../evaluation.ts';
import type { Lookup } from '../evaluation.ts';
import { unquote } from '../../value/text/split-arguments.ts';
import { inlineOptions, LookupOptions } from './options.ts';
import { baseDirectory, expandPath } from './search.ts';

const LOWER = 'abcdefghijklmnopqrstuvwxyz';
const UPPER = LOWER.toUpperCase();
const DIGITS = '0123456789';
const PUNCTUATION = '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~';
const WHITESPACE = ' \t\n\r\v\f';
/** The classes of Python's string module. */
const CLASSES: Readonly<Record<string, string>> = {
  ascii_letters: LOWER + UPPER,
  ascii_lowercase: LOWER,
  ascii_uppercase: UPPER,
  digits: DIGITS,
  hexdigits: `${DIGITS}abcdefABCDEF`,
  octdigits: '01234567',
  punctuation: PUNCTUATION,
  whitespace: WHITESPACE,
  printable: DIGITS + LOWER + UPPER + PUNCTUATION + WHITESPACE,
};
const DEFAULT_LENGTH = 20;

const DEFAULT_CHARS: readonly Value[] = ['ascii_letters', 'digits', '.,:-_'];
const PARAMETERS: readonly string[] = ['length', 'encrypt', 'chars', 'ident', 'seed'];

const candidates = (parts: readonly Value[]): readonly string[] => [
  ...parts
    .map(str)
    .map(part => (Object.hasOwn(CLASSES, part) ? CLASSES[part] : part))
    .join('')
    .replace(/["']/g, ''),
];
/** `path key=value …`; a path may contain spaces. Options in the term replace all keyword arguments. */
const parameters = (term: string, named: NamedArguments): { path: string; given: LookupOptions } => {
  const [first = '', ...rest] = term.split(' ');
  const inline = new Map<string, Value>(inlineOptions(rest.join(' ')));
  const path = inline.has('_raw_params') ? `${first} ${str(inline.get('_raw_params')!)}` : first;
  inline.delete('_raw_params');
  if (!term.startsWith(path)) throw evaluationError('Unrecognized value after key=value parameters given to password lookup');
  const unknown = [...inline.keys()].filter(name => !PARAMETERS.includes(name));
  if (unknown.length > 0) throw evaluationError(`Unrecognized parameter(s) given to password lookup: ${unknown.join(', ')}`);
  const chars = inline.get('chars');
  if (typeof chars === 'string') inline.set('chars', [...(chars.includes(',,') ? [','] : []), ...chars.split(',')]);
  return { path, given: new LookupOptions('password', inline.size > 0 ? inline : named) };
};

/** Relative to the playbook. Earlier versions of kplay started from the current directory, and their passwords must not be replaced. */
const fileOf = (path: string, context: EvaluationContext): string => {
  const name = unquote(path);
  const file = resolve(expandPath(/^[/~]/.test(name) ? name : `${baseDirectory(context)}/${name}`, context));
  const previous = resolve(path);
  if (previous === file || context.io.kind(file, true) !== undefined || context.io.kind(previous, true) !== 'file') return file;
  context.onWarning?.(`the password lookup uses ${previous}; move it to ${file}, where Ansible looks for it`);
  return previous;
};

/** What a password's file holds: the password, and what its hash was made with. */
interface Stored {
  readonly password: string;
  readonly salt?: string | undefined;
  readonly ident?: string | undefined;
}
const parsed = (content: string): Stored => {
  const [, password = content, salt, ident] = /^(.*) salt=(.*?)(?: ident=(.*))?$/s.exec(content) ?? [];
  return { password, salt, ident };
};
const written = ({ password, salt, ident }: Stored): string =>
  `${password}${salt === undefined ? '' : ` salt=${salt}${ident === undefined ? '' : ` ident=${ident}`}`}\n`;

const textOption = (value: Value | undefined): string | undefined => (value === undefined || !isTruthy(value) ? undefined : str(value));
const made = (given: LookupOptions, context: EvaluationContext): string => {
  const chars = candidates(given.list('chars') ?? DEFAULT_CHARS);
  if (chars.length === 0) throw evaluationError('the password lookup has no characters to choose from: chars is empty');
  const draw = randomBelow(given.text('seed') ?? null, 'the password lookup', context);
  const size = given.integer('length') ?? DEFAULT_LENGTH;
  checkItems('the length of the password', size);
  return Array.from({ length: size }, () => chars[draw(chars.length)] ?? '').join('');
};
/** With a salt and a variant for the algorithm that is asked for. */
const salted = (stored: Stored, algorithm: string | undefined, ident: string | undefined, context: EvaluationContext): Stored => {
  if (stored.ident !== undefined && ident !== undefined && ident !== stored.ident)
    throw evaluationError(`The ident parameter provided (${stored.ident}) does not match the stored one (${ident}).`);
  if (algorithm === undefined) return { ...stored, ident: stored.ident ?? ident };
  return {
    password: stored.password,
    salt: stored.salt ?? randomSalt(usualSaltSize(algorithm), randomBelow(null, 'the password lookup', context)),
    ident: stored.ident ?? ident ?? usualIdent(algorithm),
  };
};

const one = (term: Value, named: NamedArguments, context: EvaluationContext): string => {
  const { path, given } = parameters(str(term), named);
  const algorithm = textOption(given.raw('encrypt'));
  const file = fileOf(path, context);
  const keeps = file !== '/dev/null';
  const content = keeps && context.io.kind(file, true) !== undefined ? context.io.readFile(file).toString('utf8').trimEnd() : undefined;
  const before: Stored = content === undefined ? { password: made(given, context) } : parsed(content);
  const stored = salted(before, algorithm, textOption(given.raw('ident')), context);
  const changed = content === undefined || (algorithm !== undefined && (before.salt !== stored.salt || before.ident !== stored.ident));
  if (keeps && changed) context.io.writeSecret(file, written(stored));
  return algorithm === undefined
    ? stored.password
    : cryptPassword(algorithm, stored.password, stored, randomBelow(null, 'the password lookup', context));
};

/** Reads a password from a file, or makes one up and keeps it there, with the salt of its hash where that is asked for. */
export const password: Lookup = (terms, named, context) => {
  context.rejectIfSpeculative('the password lookup');
  return terms.map(term => one(term, named, context));
};
