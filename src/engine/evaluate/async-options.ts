import { randomInt } from 'node:crypto';
import type { Clock } from '../../model/clock.ts';
import type { ModuleDefinition } from '../../model/catalog.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { AsyncOptions } from '../remote/async-job.ts';
import type { Keywords } from './keywords.ts';

/** Undefined without `async`. As in Ansible, `poll` defaults to 15 seconds and a job id ends in something like a process id. */
export const asyncOptionsOf = (task: Task, keywords: Keywords, scope: Scope): AsyncOptions | undefined => {
  const limitSeconds = keywords.number(task.async) ?? 0;
  if (limitSeconds <= 0) return undefined;
  return {
    id: `j${randomInt(10 ** 12)}.${randomInt(2, 2 ** 15)}`,
    limitSeconds,
    pollSeconds: Math.max(0, keywords.number(task.poll) ?? 15),
    folder: jobDirectory(scope),
  };
};
export const jobDirectory = (scope: Scope): string => String(scope.lookup('ansible_async_dir') ?? '~/.ansible_async');

/** Modules that Ansible implements on the controller, and therefore cannot run asynchronously. */
const ON_CONTROLLER: ReadonlySet<string> = new Set(['assemble', 'copy', 'raw', 'reboot', 'script', 'template', 'unarchive']);
export const supportsAsync = ({ kind, name }: ModuleDefinition): boolean =>
  kind === 'third-party' || kind === 'action-plugin' || (kind === 'module' && !ON_CONTROLLER.has(name));

/** Calls `report` at each poll interval until `work` ends. The host is not actually polled: it answers when it is done. */
export const withPolling = async <T>(work: Promise<T>, pollSeconds: number, clock: Clock, report: () => void): Promise<T> => {
  const end = new AbortController();
  const polls = async (): Promise<void> => {
    for (;;) {
      await clock.wait(pollSeconds * 1000, end.signal);
      report();
    }
  };
  polls().catch(() => undefined);
  try {
    return await work;
  } finally {
    end.abort();
  }
};
