import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/module.ts';
import { shellAnswers } from '../../hosts/probes/shell.ts';
import { argsOf, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';

const args = argsOf(() => ({ data: str.default('pong').describe('Value to return. `crash` fails, as in Ansible.') }));

export const ping = defineModule<string>()({
  name: 'ping',
  summary: "Check that the host's shell responds.",
  args,
  reach: 'host',
  observe: ({ data }) => ({ kind: shellAnswers, subject: data }),
  analyze({ data }, answer) {
    if (data === 'crash') throw new KplayError('E_STATE', 'boom', { fields: crashed('boom') });
    if (answer !== data) throw new KplayError('E_PROBE', 'the host returned an unexpected response', { detail: answer });
    return [];
  },
  act: () => [],
  result: (_, answer) => ({ ping: answer }),
});

/** What Ansible says of a module that ended with an exception. */
const crashed = (why: string): Fields => ({
  msg: 'MODULE FAILURE: No start of json char found\nSee stdout/stderr for the exact error',
  module_stdout: '',
  module_stderr: `Traceback (most recent call last):\nException: ${why}\n`,
  exception: `Traceback (most recent call last):\nException: ${why}\n`,
  rc: 1,
});
