import * as z from 'zod';
import { evaluationError, requireDefined } from '../../ansible/value/errors.ts';
import { iterate } from '../../ansible/value/iterate.ts';
import { isDict, typeName } from '../../ansible/value/kinds.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Value } from '../../ansible/value/value.ts';

export const textOf = (input: Value): string => str(requireDefined(input));

export const textsOf = (input: Value): readonly string[] => iterate(requireDefined(input)).map(textOf);

/** `what` names the argument in the error. */
export const entriesOf = (what: string, input: Value): readonly (readonly [string, Value])[] => {
  const dict = requireDefined(input);
  if (!isDict(dict)) throw evaluationError(`${what} must be a dictionary, not ${typeName(dict)}`);
  return [...dict].map(([key, value]) => [str(key), value]);
};

/** `what` names the argument in the error. */
export const parsed = <T>(what: string, input: Value, schema: z.ZodType<T>): T => {
  const { data, error } = schema.safeParse(toPlain(requireDefined(input)));
  if (error !== undefined) throw evaluationError(`invalid ${what}: ${z.prettifyError(error)}`);
  return data;
};
