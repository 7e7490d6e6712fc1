import { randomInt } from 'node:crypto';
import type { Clock } from '../../model/clock.ts';
import type { ModuleDefinition } from '../../model/catalog.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { AsyncOptions } from '../remote/async-job.ts';
import type { Keywords } from './keywords.ts';

/** Undefined without `async`. Ansible polls every 15 seconds where `poll` is not set, and ends a job's id with the number of a process. */
export const asyncOptionsOf = (task: Task, keywords: Keywords, scope: Scope): AsyncOptions | undefined => {
  const limitSeconds = keywords.number(task.async) ?? 0;
  if (limitSeconds <= 0) return undefined;
  return {
    id: `j${randomInt(10 ** 12)}.${randomInt(2, 2 ** 15)}`,
    limitSeconds,
    pollSeconds: Math.max(0, keywords.number(task.poll) ?? 15),
    folder: jobFolder(scope),
  };
};
export const jobFolder = (scope: Scope): string => String(scope.lookup('ansible_async_dir') ?? '~/.ansible_async');

/** Modules of kplay's own whose work Ansible does on the controller, where nothing can go on by itself. */
const ON_CONTROLLER: ReadonlySet<string> = new Set(['assemble', 'copy', 'raw', 'reboot', 'script', 'template', 'unarchive']);
export const supportsAsync = ({ kind, name }: ModuleDefinition): boolean =>
  kind === 'third-party' || kind === 'action-plugin' || (kind === 'module' && !ON_CONTROLLER.has(name));

/** Tells at each poll that `work` still goes on. Nobody asks the host: it answers when it is done. */
export const withPolling = async <T>(work: Promise<T>, pollSeconds: number, clock: Clock, tell: () => void): Promise<T> => {
  const end = new AbortController();
  const polls = async (): Promise<void> => {
    for (;;) {
      await clock.wait(pollSeconds * 1000, end.signal);
      tell();
    }
  };
  polls().catch(() => undefined);
  try {
    return await work;
  } finally {
    end.abort();
  }
};
