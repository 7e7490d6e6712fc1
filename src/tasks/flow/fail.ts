import { any, argsOf } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({ msg: any.default('Failed as requested from task').describe('Failure message.') }));

/** https://docs.ansible.com/ansible/latest/collections/ansible/builtin/fail_module.html */
export const fail = defineAction({
  name: 'fail',
  summary: 'Fail with a message.',
  args,
  run: ({ msg }) => ({ failed: true, msg }),
});
