import { KplayError } from '../../model/errors.ts';
import { durationText } from '../../app/report/duration.ts';
import { eventsIn } from '../../engine/journal/events.ts';
import { recordedRuns, findRun, readInvocations } from '../../engine/journal/read.ts';
import { journalDirectory } from '../../app/run/journal-settings.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import { viewSettings } from '../../app/settings/settings.ts';
import { withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';
import { escapeControls } from '../../model/text/controls.ts';
import { type FoundRun, type Search, searchRuns, stateOf } from '../../app/history/search.ts';

/** `kplay runs`. */
export const listRuns = async (words: readonly string[], search: Search, { env, stdout, stderr }: System): Promise<number> => {
  const found = await searchRuns(journalDirectory(env), words, search, message => void stderr.write(`[WARNING]: ${message}\n`));
  if (search.asJson) for (const run of found) stdout.write(`${JSON.stringify(summaryOf(run))}\n`);
  else if (found.length > 0) stdout.write(escapeControls(tableOf([HEADINGS, ...found.map(rowOf)])));
  else stderr.write(`No matching runs in ${journalDirectory(env)}.\n`);
  return 0;
};

const summaryOf = ({ path, head, end, state }: FoundRun): object => {
  const { run, time, command, user, controller, cwd, playbooks, check, version } = head;
  return { run, time, state, command, user, controller, cwd, playbooks, check, version, ...end, type: undefined, path };
};

const HEADINGS = ['RUN', 'STARTED (UTC)', 'STATE', 'DURATION', 'HOSTS', 'CHANGED', 'FAILED', 'PLAYBOOK'];
const rowOf = ({ head, end, state }: FoundRun): readonly string[] => [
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

/** `kplay runs show`: prints the last invocation, which replays everything that earlier ones did. */
export const showRun = async (id: string | undefined, flags: Options & { readonly open?: boolean }, system: System): Promise<number> => {
  const directory = journalDirectory(system.env);
  const [run] = id === undefined ? recordedRuns(directory) : [findRun(directory, id)];
  if (!run) throw new KplayError('E_USAGE', `no runs are recorded in ${directory}`);
  const { head, lines } = readInvocations(run).at(-1)!;
  const state = await stateOf(run);
  const page = flags.report ?? (flags.open ? run.path.replace(/\.ndjson$/, '.html') : undefined);
  const settings = viewSettings({ ...flags, ...(page !== undefined && { report: page }) }, system);
  // Disables the live view.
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
