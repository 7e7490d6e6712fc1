import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/module.ts';
import { argsOf, choice, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';
import { outputFields } from '../program.ts';

const args = argsOf(() => ({
  jid: str.describe('The `ansible_job_id` that an async task registered.'),
  mode: choice('status', 'cleanup').default('status').describe("`cleanup` removes the job's files from the host."),
}));

/** https://docs.ansible.com/ansible/latest/collections/ansible/builtin/async_status_module.html */
export const asyncStatus = defineAction({
  name: 'async_status',
  usesHost: true,
  summary: 'Return the status of a job started with `async` and `poll: 0`.',
  args,
  async run({ jid, mode }, context) {
    const directory = context.variable('ansible_async_dir') ?? '~/.ansible_async';
    const path = `${String(directory)}/${jid}`;
    // A name that leads out of the directory must not get files there removed.
    if (/^\.{0,2}$|\//.test(jid)) return status({ failed: true, msg: 'could not find job' }, jid, path);
    try {
      const { file = path, ...state } = await context.job(jid, mode);
      if (state.is === 'unknown') return status({ failed: true, msg: 'could not find job' }, jid, file);
      if (mode === 'cleanup') return { ...withOutput({}), ansible_job_id: jid, erased: file, started: 0, finished: 0 };
      if (state.is !== 'done') return { ...status({}, jid, file), finished: 0 };
      return status({ changed: state.changes.length > 0, ...state.result }, jid, file);
    } catch (error) {
      if (!(error instanceof KplayError) || error.code === 'E_INTERRUPTED' || error.code === 'E_LINK_LOST') throw error;
      return status({ failed: true, msg: error.message }, jid, path);
    }
  },
});

const withOutput = ({ stdout = '', stderr = '', ...result }: Fields): Fields => ({
  ...outputFields(String(stdout), String(stderr)),
  ...result,
});
const status = (result: Fields, jid: string, file: string): Fields => ({
  ...withOutput(result),
  ansible_job_id: jid,
  started: 1,
  results_file: file,
  finished: 1,
});
