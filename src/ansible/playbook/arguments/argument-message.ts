import type { Plain } from '../../../model/module.ts';
import { isText, typeName } from '../../value/kinds.ts';
import { fromPlain } from '../../value/value.ts';

export const WRONG_MODE = 'mode must be in octal or symbolic form';

/** Why an argument was refused, in Ansible's words; `why` is what its schema says (src/tasks/arguments/args.ts). */
export const argumentMessage = (name: string, given: Plain | undefined, why: string): string => {
  const value = fromPlain(given ?? null);
  if (why.startsWith('unable to convert'))
    return `argument '${name}' is of type <class '${isText(value) ? 'str' : typeName(value)}'> and we were ${why}`;
  if (why === WRONG_MODE) return why;
  return why.startsWith('value must') ? why.replace('value', `value of ${name}`) : `argument '${name}': ${why}`;
};
