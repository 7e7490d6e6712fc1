import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/module.ts';
import { argsOf, choice, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({
  jid: str.describe('The `ansible_job_id` that an async task registered in this run.'),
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
    const about = { ansible_job_id: jid, started: 1, results_file: `${String(directory)}/${jid}` };
    const told = (result: Fields): Fields => ({ stdout: '', stderr: '', stdout_lines: [], stderr_lines: [], ...result });
    try {
      const state = await context.job(jid, mode);
      if (state.is === 'unknown') return { ...told({ failed: true, msg: 'could not find job' }), ...about, finished: 1 };
      if (mode === 'cleanup') return { ...told({}), ansible_job_id: jid, erased: about.results_file, started: 0, finished: 0 };
      if (state.is !== 'done') return { ...told({}), ...about, finished: 0 };
      return { ...told({ changed: state.changes.length > 0, ...state.result }), ...about, finished: 1 };
    } catch (error) {
      if (!(error instanceof KplayError) || error.code === 'E_INTERRUPTED' || error.code === 'E_LINK_LOST') throw error;
      return { ...told({ failed: true, msg: error.message }), ...about, finished: 1 };
    }
  },
});
