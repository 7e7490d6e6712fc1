import { KplayError } from '../../../model/errors.ts';
import { evaluationError, messageOf } from '../../value/errors.ts';
import { isText, typeName } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import { type PythonRegex, pythonRegex } from '../../value/text/python-regex.ts';
import { Undefined, type Value } from '../../value/value.ts';
import type { EvaluationContext, Lookup } from '../evaluation.ts';
import type { Lookups } from './define.ts';

const notText = (term: Value, its: string): Error =>
  evaluationError(`Invalid setting identifier, "${str(term)}" is not a string, ${its} a <class '${typeName(term)}'>`);

/** ansible-core 2.18 raises where later versions return an undefined value. */
const missing = (message: string, { native }: EvaluationContext): Value => {
  if (native) return new Undefined(message);
  throw new KplayError('E_UNDEFINED', message);
};

const vars: Lookup = (terms, named, context) =>
  terms.map(term => {
    if (!isText(term)) throw notText(term, 'its');
    const value = context.scope.lookup(str(term));
    if (value !== undefined && !(value instanceof Undefined)) return value;
    return named.get('default') ?? missing(value?.message ?? `No variable found with this name: ${str(term)}`, context);
  });

const searchPattern = (text: string): PythonRegex => {
  try {
    return pythonRegex(text);
  } catch (error) {
    throw evaluationError(`Unable to use "${text}" as a search parameter: ${messageOf(error)}`);
  }
};
const varnames: Lookup = (terms, _, context) => {
  const names = [...context.scope.names()];
  return terms.flatMap(term => {
    if (!isText(term)) throw notText(term, 'it is');
    const pattern = searchPattern(str(term));
    return names.filter(name => pattern.test(name));
  });
};

const env: Lookup = (terms, named, context) =>
  terms.map(term => {
    const [name = ''] = str(term).trim().split(/\s+/);
    const value = context.io.env(name) ?? named.get('default') ?? '';
    return value instanceof Undefined ? missing(`The "env" lookup, found an undefined variable: ${name}`, context) : value;
  });

export const variableLookups: Lookups = { vars, varnames, env };
