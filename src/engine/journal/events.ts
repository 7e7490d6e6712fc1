import type { Secrets } from '../../model/secrets.ts';
import type { Event, Outcome, TaskInfo, Untimed } from '../../model/event.ts';
import type { Plain } from '../../model/module.ts';

/** Frequent progress events, which are not stored. */
const TRANSIENT: ReadonlySet<Event['type']> = new Set(['host-start', 'spent', 'session']);
/** Event fields that can contain text from a playbook or a host, and so may contain secrets. */
const TEXTS: ReadonlySet<string> = new Set([
  'name',
  'message',
  'detail',
  'hint',
  'reason',
  'item',
  'handler',
  'custom',
  'result',
  'changes',
  'file',
  'skipReason',
]);
const QUIET: ReadonlySet<Outcome['status']> = new Set(['ok', 'changed', 'skipped']);

/**
 * Converts events to journal lines: without secrets or file contents, and with a task's ID in place of a repeated task. Unless
 * `keepsResults` is set, only failures and messages keep their results, as on the screen.
 */
export const eventLines = (secrets: Secrets, keepsResults: boolean): ((event: Untimed<Event>) => object | undefined) => {
  const known = new Set<number>();
  const shortened = (task: TaskInfo): TaskInfo | number => {
    if (known.has(task.id)) return task.id;
    known.add(task.id);
    return { ...task, name: secrets.mask(task.name), ...(task.tags && { tags: secrets.masked(task.tags) }) };
  };
  const kept = ({ result, changes, durationMs, ...outcome }: Outcome): object => ({
    ...outcome,
    durationMs: Math.round(durationMs),
    ...((keepsResults || !QUIET.has(outcome.status) || ['debug', 'assert'].includes(outcome.task.action)) && { result }),
    ...(changes.length > 0 && {
      changes: changes.map(change => (keepsResults && change.key !== 'content' ? change : { ...change, before: null, after: null })),
    }),
  });
  const line = (event: object): object => {
    const fields: Record<string, unknown> = { ...event };
    for (const [key, value] of Object.entries(fields))
      if (key === 'task') fields[key] = shortened(value as TaskInfo);
      else if (key === 'outcome') fields[key] = line(kept(value as Outcome));
      else if (TEXTS.has(key)) fields[key] = secrets.masked(value as Plain);
    return fields;
  };
  return event => (TRANSIENT.has(event.type) ? undefined : line({ ...event, time: new Date().toISOString() }));
};

/** Restores the events from the lines of one invocation. */
export function* eventsIn(lines: Iterable<object>): Iterable<Event> {
  const tasks = new Map<number, TaskInfo>();
  const withTask = <Line extends object>(event: Line): Line => {
    if (!('task' in event)) return event;
    const task = event.task as TaskInfo | number;
    if (typeof task !== 'number') tasks.set(task.id, task);
    return typeof task === 'number' ? { ...event, task: tasks.get(task) } : event;
  };
  for (const line of lines) {
    if (!('time' in line) || 'format' in line) continue;
    if (!('outcome' in line)) {
      yield withTask(line) as Event;
      continue;
    }
    const outcome = withTask(line.outcome as Partial<Outcome>);
    yield { ...line, outcome: { result: { changed: outcome.status === 'changed' }, changes: [], ...outcome } } as Event;
  }
}
