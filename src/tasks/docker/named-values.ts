import { KplayError } from '../../model/errors.ts';
import type { Plain } from '../../model/module.ts';
import { str } from '../arguments/args.ts';

type Named = Readonly<Record<string, Plain>>;

/** Options of a driver as docker takes them: texts, with Go's words for yes and no. */
export const optionsOf = (values: Named): readonly (readonly [string, string])[] =>
  Object.entries(values).map(([name, value]) => [
    name,
    value === null ? 'None' : typeof value === 'boolean' ? String(value) : str.parse(value),
  ]);

/** Labels are texts: what YAML took for a number with a point or for yes was meant as something else. */
export const labelsOf = (values: Named): readonly (readonly [string, string])[] => {
  for (const [name, value] of Object.entries(values))
    if (typeof value === 'boolean' || (typeof value === 'number' && !Number.isInteger(value)))
      throw new KplayError('E_ARGS', `the value of the label ${name} is not a string: ${String(value)}`, { hint: 'quote the value' });
  return optionsOf(values);
};
