import type { Secrets } from '../../model/secrets.ts';
import type { Event, Outcome, TaskInfo, Untimed } from '../../model/event.ts';
import type { Plain } from '../../model/module.ts';

/** They tell of the moment, and are many. */
const PASSING: ReadonlySet<Event['type']> = new Set(['host-start', 'spent', 'session']);
/** Fields of events in which a playbook or a host has a say. */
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
 * Makes events into lines of a journal: without secrets and contents of files, and with a task's number for a task that was told of. `tellsResults`: otherwise
 * only failures and messages keep theirs, as on the screen.
 */
export const eventLines = (secrets: Secrets, tellsResults: boolean): ((event: Untimed<Event>) => object | undefined) => {
  const known = new Set<number>();
  const shortened = (task: TaskInfo): TaskInfo | number => {
    if (known.has(task.id)) return task.id;
    known.add(task.id);
    return { ...task, name: secrets.mask(task.name), ...(task.tags && { tags: secrets.masked(task.tags) }) };
  };
  const kept = ({ result, changes, durationMs, ...outcome }: Outcome): object => ({
    ...outcome,
    durationMs: Math.round(durationMs),
    ...((tellsResults || !QUIET.has(outcome.status) || ['debug', 'assert'].includes(outcome.task.action)) && { result }),
    ...(changes.length > 0 && {
      changes: changes.map(change => (tellsResults && change.key !== 'content' ? change : { ...change, before: null, after: null })),
    }),
  });
  const line = (told: object): object => {
    const fields: Record<string, unknown> = { ...told };
    for (const [key, value] of Object.entries(fields))
      if (key === 'task') fields[key] = shortened(value as TaskInfo);
      else if (key === 'outcome') fields[key] = line(kept(value as Outcome));
      else if (TEXTS.has(key)) fields[key] = secrets.masked(value as Plain);
    return fields;
  };
  return event => (PASSING.has(event.type) ? undefined : line({ ...event, time: new Date().toISOString() }));
};

/** The events again, among the lines of one sitting. */
export function* eventsIn(lines: Iterable<object>): Iterable<Event> {
  const tasks = new Map<number, TaskInfo>();
  const withTask = <Told extends object>(told: Told): Told => {
    if (!('task' in told)) return told;
    const task = told.task as TaskInfo | number;
    if (typeof task !== 'number') tasks.set(task.id, task);
    return typeof task === 'number' ? { ...told, task: tasks.get(task) } : told;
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
