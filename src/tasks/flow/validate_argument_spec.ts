import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { isDict } from '../../ansible/value/kinds.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Dict, Value } from '../../ansible/value/value.ts';
import { any, argsOf } from '../arguments/args.ts';
import { validationErrors, redactedSpec } from '../arguments/argument-spec.ts';
import { classOf } from '../arguments/argument-types.ts';
import { defineAction } from '../arguments/define.ts';

const value = z.custom<Value>(given => given !== undefined, { error: 'received undefined' });
const args = argsOf(() => ({
  argument_spec: value.describe("Options by name, each with its type, choices and so on, as in a role's `meta/argument_specs.yml`."),
  provided_arguments: value
    .default(() => new Map())
    .describe('Arguments to validate, by name. They take precedence over variables with the same names.'),
  validate_args_context: any.default({}).describe('Context to return in the result.'),
}));

/** https://docs.ansible.com/ansible/latest/collections/ansible/builtin/validate_argument_spec_module.html */
export const validateArgumentSpec = defineAction({
  name: 'validate_argument_spec',
  summary: 'Validate variables against an argument spec. A role that has a spec runs this check first.',
  args,
  values: ['argument_spec', 'provided_arguments'],
  run({ validate_args_context, ...params }, context) {
    const spec = dictOf('argument_spec', params.argument_spec);
    const provided = dictOf('provided_arguments', params.provided_arguments);
    const all: Dict = new Map();
    for (const name of spec.keys()) {
      const variable = context.value(str(name)) as Value | undefined;
      if (variable !== undefined) all.set(name, variable);
    }
    for (const [name, item] of provided) all.set(name, item);
    const errors = validationErrors(spec, all);
    if (errors.length === 0) return { changed: false, msg: 'The arg spec validation passed', validate_args_context };
    return {
      failed: true,
      msg: `Validation of arguments failed:\n${errors.join('\n')}`,
      argument_errors: errors,
      argument_spec_data: toPlain(redactedSpec(spec)),
      validate_args_context,
    };
  },
});

const dictOf = (name: string, option: Value): Dict => {
  if (isDict(option)) return option;
  throw new KplayError('E_ARGS', `Incorrect type for ${name}, expected dict and got ${classOf(option)}`);
};
