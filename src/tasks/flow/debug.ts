import { KplayError } from '../../model/errors.ts';
import type { Plain } from '../../model/module.ts';
import { isTruthy } from '../../ansible/value/kinds.ts';
import { str } from '../../ansible/value/repr.ts';
import { fromPlain } from '../../ansible/value/value.ts';
import { any, argsOf, int, optional } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({
  msg: any.optional().describe('Message to print. Default: Hello world!'),
  var: optional(any).describe('Expression whose value is printed.'),
  verbosity: int.default(0).describe('Print only at this -v level or above.'),
}));

const UNDEFINED = 'VARIABLE IS NOT DEFINED!';
/** What Ansible calls a value that is no name. */
const pythonType = (value: Plain): string =>
  Array.isArray(value) ? "<class 'list'>" : value !== null && typeof value === 'object' ? "<class 'dict'>" : str(fromPlain(value));

/** https://docs.ansible.com/ansible/latest/collections/ansible/builtin/debug_module.html */
export const debug = defineAction({
  name: 'debug',
  summary: 'Print a message or the value of an expression.',
  args,
  raw: ['var'],
  facts: 'none',
  run({ msg, var: expression, verbosity }, context) {
    if (msg !== undefined && expression !== undefined) throw new KplayError('E_ARGS', 'parameters are mutually exclusive: msg|var');
    if (verbosity > Number(context.variable('ansible_verbosity') ?? 0))
      return { skipped: true, skipped_reason: 'Verbosity threshold not met.' };
    if (expression === undefined || !isTruthy(fromPlain(expression))) return { msg: msg === undefined ? 'Hello world!' : msg };
    const isComputed = typeof expression !== 'string' || /\{[{%]/.test(expression);
    const name = isComputed ? context.template(expression) : expression;
    if (typeof name !== 'string') return { [pythonType(name)]: UNDEFINED };
    // It may have come from a host: then it is shown as Ansible shows it, and not evaluated.
    if (isComputed && name.includes('(')) return { [name]: `{{${name}}}` };
    try {
      return { [name]: context.template(`{{ ${name} }}`) };
    } catch (error) {
      if (error instanceof KplayError && error.code === 'E_UNDEFINED')
        return { [name]: Number(context.variable('ansible_verbosity') ?? 0) > 0 ? `${UNDEFINED}: ${error.message}` : UNDEFINED };
      throw error;
    }
  },
});
