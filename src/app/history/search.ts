import { KplayError } from '../../model/errors.ts';
import type { Event } from '../../model/event.ts';
import { EXIT } from '../exit-codes.ts';
import { eventsIn } from '../../engine/journal/events.ts';
import { isRunActive } from '../../engine/journal/lock.ts';
import { type RecordedRun, recordedRuns, readInvocations } from '../../engine/journal/read.ts';
import type { runsView } from '../settings/definitions/run.ts';
import type { ValuesOf } from '../settings/option.ts';

export type Search = ValuesOf<typeof runsView.options> & { readonly most: number };
export type FoundRun = RecordedRun & { readonly state: string };

/** The matching runs, newest first. A journal that cannot be read is skipped with a warning. */
export const searchRuns = async (
  directory: string,
  words: readonly string[],
  search: Search,
  warn: (message: string) => void,
): Promise<readonly FoundRun[]> => {
  const found: FoundRun[] = [];
  for (const run of recordedRuns(directory)) {
    if (found.length === search.most || Date.parse(run.head.time) < Date.now() - (search.sinceMs ?? Infinity)) break;
    try {
      if (matches(run, words, search)) found.push({ ...run, state: await stateOf(run) });
    } catch (error) {
      if (!(error instanceof KplayError)) throw error;
      warn(`skipped a journal: ${error.message}`);
    }
  }
  return found;
};

const STATES: Readonly<Record<number, string>> = { 0: 'ok', [EXIT.refused]: 'stopped', [EXIT.interrupted]: 'interrupted' };
export const stateOf = async ({ head, end, isTruncated }: RecordedRun): Promise<string> => {
  if (end) return STATES[end.exitCode] ?? 'failed';
  return (await isRunActive(head.run)) ? 'running' : isTruncated ? 'unknown' : 'killed';
};

/** Words that are not in the run's ID, user or playbooks must all occur in one task result: in its host, task, status or message. */
const matches = (run: RecordedRun, words: readonly string[], { host, failed, changed }: Search): boolean => {
  if (failed && run.end?.exitCode === 0) return false;
  const about = [run.head.run, run.head.user, ...run.head.playbooks].join('\n').toLowerCase();
  const others = words.map(word => word.toLowerCase()).filter(word => !about.includes(word));
  if (others.length === 0 && host === undefined && !changed) return true;
  const fits = (event: Event): boolean => {
    if (event.type !== 'outcome' || (host ?? event.outcome.host) !== event.outcome.host) return false;
    const { host: name, task, status, message, changes, result } = event.outcome;
    const text = [name, task.role, task.name, task.action, status, message, result['stderr'], ...changes.map(({ path }) => path)];
    return (!changed || status === 'changed') && others.every(word => text.join('\n').toLowerCase().includes(word));
  };
  return readInvocations(run).some(({ lines }) => [...eventsIn(lines)].some(fits));
};
