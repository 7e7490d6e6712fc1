import type { ActionContext, Fields } from '../../model/module.ts';
import { argsOf, int, optional } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({
  timeout: int.default(600).describe('Total timeout in seconds, after `delay`.'),
  delay: int.default(0).describe('Seconds to wait before the first connection attempt.'),
  sleep: int.default(1).describe('Seconds between checks.'),
  connect_timeout: optional(int).describe(
    "Timeout of each connection attempt in seconds. Unset: the run's connection timeout, as in Ansible.",
  ),
}));

/** https://docs.ansible.com/ansible/latest/collections/ansible/builtin/wait_for_connection_module.html */
export const waitForConnection = defineAction({
  name: 'wait_for_connection',
  usesHost: true,
  summary: 'Wait until the host accepts a new connection and its shell responds. Skipped in check mode.',
  args,
  endsPrefetch: true,
  async run({ timeout, delay, sleep, connect_timeout }, context) {
    if (context.check) return { skipped: true, failed: false };
    const elapsedMs = stopwatch(context);
    if (delay > 0) await context.wait(delay * 1000);
    const lookedMs = stopwatch(context);
    for (;;) {
      const why = await context.reach(connect_timeout === undefined ? undefined : connect_timeout * 1000);
      if (why === undefined) return { changed: false, ...elapsed(elapsedMs) };
      await context.wait(Math.max(0, sleep) * 1000);
      if (lookedMs() >= timeout * 1000)
        return { failed: true, msg: `timed out waiting for ping module test: ${why}`, ...elapsed(elapsedMs) };
    }
  },
});

const stopwatch = ({ now }: ActionContext): (() => number) => {
  const startedAt = now().getTime();
  return () => now().getTime() - startedAt;
};
const elapsed = (durationMs: () => number): Fields => ({ elapsed: Math.floor(durationMs() / 1000) });
