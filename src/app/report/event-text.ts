import type { Event, Outcome, TaskInfo } from '../../model/event.ts';
import { place } from '../../model/source.ts';
import { taskTitle } from './failure.ts';

export const hasFailed = ({ status }: Pick<Outcome, 'status'>): boolean => status === 'failed' || status === 'unreachable';

/** Identifies one task on one host. */
export const taskHostKey = ({ task, host }: Pick<Outcome, 'task' | 'host'>): string => `${task.id} ${host}`;

export const warningText = ({ message, at }: Pick<Extract<Event, { type: 'warning' }>, 'message' | 'at'>): string =>
  at === undefined ? message : `${message} (${place(at)})`;

export const interruptedText = (task: TaskInfo): string =>
  `${taskTitle(task)} was interrupted and its result is unknown (${place(task.at)})`;

/** `3 hosts`, `1 host`. */
export const counted = (count: number, thing: string): string => `${count} ${thing}${count === 1 ? '' : 's'}`;

export const fileName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
