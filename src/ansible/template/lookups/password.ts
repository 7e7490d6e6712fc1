import { isAbsolute, join } from 'node:path';
import { checkItems } from '../budget.ts';
import { integerArgument, type NamedArguments } from '../../value/call.ts';
import { evaluationError } from '../../value/errors.ts';
import { isSequence, isTruthy } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import type { Value } from '../../value/value.ts';
import { cryptPassword, randomSalt, usualIdent, usualSaltSize } from '../crypt/index.ts';
import { randomBelow } from '../random.ts';
import type { EvaluationContext } from '../evaluation.ts';
import type { Lookup } from '../evaluation.ts';

const LOWER = 'abcdefghijklmnopqrstuvwxyz';
const UPPER = LOWER.toUpperCase();
const DIGITS = '0123456789';
const PUNCTUATION = '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~';
/** The classes of Python's string module. */
const CLASSES: Readonly<Record<string, string>> = {
  ascii_letters: LOWER + UPPER,
  ascii_lowercase: LOWER,
  ascii_uppercase: UPPER,
  digits: DIGITS,
  hexdigits: `${DIGITS}abcdefABCDEF`,
  octdigits: '01234567',
  punctuation: PUNCTUATION,
  letters: LOWER + UPPER,
};
const DEFAULT_LENGTH = 20;

const candidates = (chars: Value | undefined): string => {
  if (chars === undefined) return `${LOWER}${UPPER}${DIGITS}.,:-_`;
  const parts = isSequence(chars)
    ? chars.map(str)
    : [...(str(chars).includes(',,') ? [','] : []), ...str(chars).replaceAll(',,', ',').split(',').filter(Boolean)];
  return parts
    .map(part => CLASSES[part] ?? part)
    .join('')
    .replace(/["']/g, '');
};
/** `path key=value …`; a path may hold blanks. Options inside the term leave nothing of those beside it. */
const parameters = (term: string, named: NamedArguments): { path: string; given: NamedArguments } => {
  const inner = new Map<string, Value>();
  const path = term.replace(/\s+(length|encrypt|chars|ident|seed)=(\S*)/g, (_, name: string, value: string) => {
    inner.set(name, value.replace(/^(['"])(.*)\1$/, '$2'));
    return '';
  });
  return { path, given: inner.size > 0 ? inner : named };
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
const made = (given: NamedArguments, context: EvaluationContext): string => {
  const chars = candidates(given.get('chars'));
  const draw = randomBelow(given.get('seed') ?? null, 'the password lookup', context);
  const wanted = given.get('length');
  const size =
    wanted === undefined ? DEFAULT_LENGTH : typeof wanted === 'string' ? Number(wanted) : integerArgument(wanted, DEFAULT_LENGTH);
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
  const algorithm = textOption(given.get('encrypt'));
  const file = isAbsolute(path) ? path : join(context.searchPath[0] ?? '.', path);
  const keeps = file !== '/dev/null';
  const content = keeps && context.io.kind(file, true) !== undefined ? context.io.readFile(file).toString('utf8').trimEnd() : undefined;
  const before: Stored = content === undefined ? { password: made(given, context) } : parsed(content);
  const stored = salted(before, algorithm, textOption(given.get('ident')), context);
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
