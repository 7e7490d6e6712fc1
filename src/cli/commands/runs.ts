import { KplayError } from '../../model/errors.ts';
import type { Event } from '../../model/event.ts';
import { durationText } from '../../app/report/duration.ts';
import { EXIT } from '../../app/exit-codes.ts';
import { eventsIn } from '../../engine/journal/events.ts';
import { isRunActive } from '../../engine/journal/lock.ts';
import { type RecordedRun, recordedRuns, findRun, readInvocations } from '../../engine/journal/read.ts';
import { journalDirectory } from '../../app/run/journal-settings.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { runsView } from '../../app/settings/definitions/run.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { viewSettings } from '../../app/settings/settings.ts';
import { withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';
import { escapeControls } from '../../model/text/controls.ts';

type Search = ValuesOf<typeof runsView.options> & { readonly most: number };

/** `kplay runs`. */
export const listRuns = async (words: readonly string[], search: Search, { env, stdout, stderr }: System): Promise<number> => {
  const found: (RecordedRun & { readonly state: string })[] = [];
  for (const run of recordedRuns(journalDirectory(env))) {
    if (found.length === search.most || Date.parse(run.head.time) < Date.now() - (search.sinceMs ?? Infinity)) break;
    try {
      if (matches(run, words, search)) found.push({ ...run, state: await stateOf(run) });
    } catch (error) {
      if (!(error instanceof KplayError)) throw error;
      stderr.write(`[WARNING]: skipped a journal: ${error.message}\n`);
    }
  }
  if (search.asJson) for (const run of found) stdout.write(`${JSON.stringify(summaryOf(run))}\n`);
  else if (found.length > 0) stdout.write(escapeControls(tableOf([HEADINGS, ...found.map(rowOf)])));
  else stderr.write(`No matching runs in ${journalDirectory(env)}.\n`);
  return 0;
};

const STATES: Readonly<Record<number, string>> = { 0: 'ok', [EXIT.refused]: 'stopped', [EXIT.interrupted]: 'interrupted' };
const stateOf = async ({ head, end, isTruncated }: RecordedRun): Promise<string> => {
  if (end) return STATES[end.exitCode] ?? 'failed';
  return (await isRunActive(head.run)) ? 'running' : isTruncated ? 'unknown' : 'killed';
};

/** Each word is in a playbook's path, or all the others are in one outcome: in its host, task, status or message. */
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

const summaryOf = ({ path, head, end, state }: RecordedRun & { readonly state: string }): object => {
  const { run, time, command, user, controller, cwd, playbooks, check, version } = head;
  return { run, time, state, command, user, controller, cwd, playbooks, check, version, ...end, type: undefined, path };
};

const HEADINGS = ['RUN', 'STARTED (UTC)', 'STATE', 'DURATION', 'HOSTS', 'CHANGED', 'FAILED', 'PLAYBOOK'];
const rowOf = ({ head, end, state }: RecordedRun & { readonly state: string }): readonly string[] => [
  head.run,
  head.time.slice(0, 16).replace('T', ' '),
  state,
  end ? durationText(end.durationMs) : '',
  ...[end?.hosts, end?.changed, end?.failed].map(count => String(count ?? '')),
  `${head.playbookNames.join(' ')}${head.check ? ' (check)' : head.command === 'run' ? '' : ` (${head.command})`}`,
];
const tableOf = (rows: readonly (readonly string[])[]): string => {
  const widths = HEADINGS.map((_, column) => Math.max(...rows.map(row => row[column]!.length)));
  return rows
    .map(
      row =>
        `${row
          .map((cell, column) => cell.padEnd(widths[column]!))
          .join('  ')
          .trimEnd()}\n`,
    )
    .join('');
};

/** `kplay runs show`: the last sitting, which tells all that the ones before it did. */
export const showRun = async (id: string | undefined, flags: Options & { readonly open?: boolean }, system: System): Promise<number> => {
  const folder = journalDirectory(system.env);
  const [run] = id === undefined ? recordedRuns(folder) : [findRun(folder, id)];
  if (!run) throw new KplayError('E_USAGE', `no runs are recorded in ${folder}`);
  const { head, lines } = readInvocations(run).at(-1)!;
  const state = await stateOf(run);
  const page = flags.report ?? (flags.open ? run.path.replace(/\.ndjson$/, '.html') : undefined);
  const settings = viewSettings({ ...flags, ...(page !== undefined && { report: page }) }, system);
  // Nothing is live about it.
  const still = { ...system, env: { ...system.env, CI: 'true' } };
  await withReports(settings, page === undefined ? 'lines' : 'none', still, async io => {
    if (!settings.json)
      io.write(`Run ${head.run} of ${head.playbookNames.join(', ')} by ${head.user} in ${head.cwd}, started ${run.head.time}: ${state}\n`);
    for (const event of eventsIn(lines)) io.emit(event);
    return 0;
  });
  if (flags.open) await (await import('../../app/history/browser.ts')).openInBrowser(page!, system);
  return 0;
};
