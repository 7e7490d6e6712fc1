import { KplayError } from '../../model/errors.ts';
import type { Options } from '../settings/definitions/index.ts';
import type { System } from '../system.ts';
import { withRunLock } from '../../engine/journal/lock.ts';
import { type RecordedRun, recordedRuns, findRun, readInvocations } from '../../engine/journal/read.ts';
import { journalDirectory } from './journal-settings.ts';
import type { JournalSettings, ResumedRun } from '../settings/journal.ts';

interface Typed {
  readonly names: readonly string[];
  readonly flags: Options;
  /** The file of a playbook. */
  readonly pathOf: (name: string) => string;
}
type Work = (names: readonly string[], flags: Options, resuming: ResumedRun) => Promise<number>;

/** `kplay run --resume`: finds the run, and does the work with the command line that it had. What is typed now beats that. */
export const resume = async ({ names: typed, flags, pathOf }: Typed, system: System, work: Work): Promise<number> => {
  const word = typeof flags.resume === 'string' ? flags.resume : undefined;
  const id = word !== undefined && /^[0-9a-f]{3,12}$/.test(word) ? word : undefined;
  // In `--resume site.yml` the word is a playbook.
  const names = word === undefined || word === id ? typed : [word, ...typed];
  const playbooks = names.map(pathOf);
  const folder = journalDirectory(system.env);
  const run = id === undefined ? latestRun(folder, system.cwd, playbooks) : findRun(folder, id);
  refuseUnfit(run, system.cwd, playbooks);
  return await withRunLock(run.head.run, async () => {
    const invocations = readInvocations(run);
    const { head, end } = invocations.at(-1)!;
    if (end?.exitCode !== 0) return await work(head.playbookNames, merged(head.flags as Options, flags), { path: run.path, invocations });
    system.stderr.write(
      `Run ${head.run} of ${head.playbookNames.join(', ')}, begun ${run.head.time}, ended well: nothing is left to do.\n`,
    );
    return 0;
  });
};

/** Unless the run ended before it began a journal. */
export const printResumeHint = ({ folder, run }: JournalSettings, { stderr }: System): void => {
  const [kept] = recordedRuns(folder, run);
  if (!kept || kept.isTruncated || kept.head.check) return;
  stderr.write(`To go on from here: kplay run --resume ${run}${kept.head.extraNames.length > 0 ? ', with the same -e' : ''}\n`);
};

const merged = (before: Options, now: Options): Options => {
  const extraVars = [...(before.extraVars ?? []).filter(file => !now.extraVars?.includes(file)), ...(now.extraVars ?? [])];
  return { ...before, ...now, extraVars };
};

const isOf = ({ head }: RecordedRun, playbooks: readonly string[]): boolean =>
  playbooks.length === 0 || playbooks.join('\0') === head.playbooks.join('\0');

const latestRun = (folder: string, cwd: string, playbooks: readonly string[]): RecordedRun => {
  for (const run of recordedRuns(folder)) if (run.head.cwd === cwd && !run.head.check && isOf(run, playbooks)) return run;
  const which = playbooks.length === 0 ? '' : ` of ${playbooks.join(', ')}`;
  throw new KplayError('E_USAGE', `there is no run${which} to resume that was begun in ${cwd}`, { hint: 'kplay runs lists all' });
};

const refuseUnfit = (run: RecordedRun, cwd: string, playbooks: readonly string[]): void => {
  const refuse = (why: string, hint: string): never => {
    throw new KplayError('E_USAGE', `run ${run.head.run} ${why}`, { hint });
  };
  if (run.head.check) refuse('was a check', 'it changed nothing: run it anew');
  if (run.head.command === 'plan') refuse('was held to a plan', 'kplay plan tells what is left to do');
  if (run.isTruncated)
    refuse('went on when its journal could not be written any more', 'nobody knows what it did then: run the playbook anew');
  if (run.head.cwd !== cwd) refuse(`was begun in ${run.head.cwd}`, 'settings and paths are found from there: resume it there');
  if (!isOf(run, playbooks)) refuse(`is one of ${run.head.playbookNames.join(', ')}`, 'leave the playbook out');
};
