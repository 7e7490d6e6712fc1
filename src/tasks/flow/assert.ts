import * as z from 'zod';
import { str } from '../../ansible/value/repr.ts';
import { fromPlain } from '../../ansible/value/value.ts';
import { any, argsOf, optional } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';
import { anyAsBool } from './any-as-bool.ts';

/** Ansible turns nothing else into text here. */
const message = optional(z.union([z.string(), z.array(z.string())], { error: 'expected a string or a list of strings' }));
const args = argsOf(() => ({
  that: any.describe('A condition, or a list of conditions that must all be true.'),
  fail_msg: message.describe('Message if a condition is false.'),
  success_msg: message.describe('Message if all conditions are true.'),
  quiet: anyAsBool.default(false).describe('Print the success message only with -v.'),
}));

/** https://docs.ansible.com/ansible/latest/collections/ansible/builtin/assert_module.html */
export const assert = defineAction({
  name: 'assert',
  aliases: { msg: 'fail_msg' },
  summary: 'Fail unless all conditions are true.',
  args,
  raw: ['that'],
  run({ that, fail_msg: failure, success_msg: success, quiet }, context) {
    const list = typeof that === 'string' && /^\s*\{[{%]/.test(that) ? context.conditionList(that) : undefined;
    for (const condition of list ?? (Array.isArray(that) ? that : [that])) {
      const holds = typeof condition === 'boolean' ? condition : context.condition(condition === null ? '' : str(fromPlain(condition)));
      if (holds) continue;
      const msg = failure ?? 'Assertion failed';
      return { failed: true, changed: false, evaluated_to: false, assertion: condition, msg };
    }
    return { msg: success ?? 'All assertions passed', changed: false, ...(quiet && { _ansible_verbose_always: false }) };
  },
});
