import { KplayError } from '../../model/errors.ts';
import type { Options } from '../settings/definitions/index.ts';
import type { System } from '../system.ts';
import { withRunLock } from '../../engine/journal/lock.ts';
import { type RecordedRun, recordedRuns, findRun, readInvocations } from '../../engine/journal/read.ts';
import { journalDirectory } from './journal-settings.ts';
import type { JournalSettings, ResumedRun } from '../settings/journal.ts';

interface ResumeRequest {
  readonly names: readonly string[];
  readonly flags: Options;
  /** Resolves a playbook name to its file. */
  readonly pathOf: (name: string) => string;
}
type Work = (names: readonly string[], flags: Options, resuming: ResumedRun) => Promise<number>;

/** `kplay run --resume`: finds the run and calls `work` with its original command line. Options given now take precedence. */
export const resume = async ({ names: typed, flags, pathOf }: ResumeRequest, system: System, work: Work): Promise<number> => {
  const word = typeof flags.resume === 'string' ? flags.resume : undefined;
  const id = word !== undefined && /^[0-9a-f]{3,12}$/.test(word) ? word : undefined;
  // In `--resume site.yml` the word is a playbook.
  const names = word === undefined || word === id ? typed : [word, ...typed];
  const playbooks = names.map(pathOf);
  const directory = journalDirectory(system.env);
  const run = id === undefined ? latestRun(directory, system.cwd, playbooks) : findRun(directory, id);
  requireResumable(run, system.cwd, playbooks);
  return await withRunLock(run.head.run, async () => {
    const invocations = readInvocations(run);
    const { head, end } = invocations.at(-1)!;
    if (end?.exitCode !== 0) return await work(head.playbookNames, merged(head.flags as Options, flags), { path: run.path, invocations });
    system.stderr.write(
      `Run ${head.run} of ${head.playbookNames.join(', ')}, started ${run.head.time}, already succeeded: there is nothing to resume.\n`,
    );
    return 0;
  });
};

/** Prints nothing if the run cannot be resumed. */
export const printResumeHint = ({ directory, run }: JournalSettings, { stderr }: System): void => {
  const [kept] = recordedRuns(directory, run);
  if (!kept || kept.isTruncated || kept.head.check) return;
  stderr.write(`To resume this run: kplay run --resume ${run}${kept.head.extraNames.length > 0 ? ', with the same -e options' : ''}\n`);
};

const merged = (before: Options, now: Options): Options => {
  const extraVars = [...(before.extraVars ?? []).filter(file => !now.extraVars?.includes(file)), ...(now.extraVars ?? [])];
  return { ...before, ...now, extraVars };
};

const matchesPlaybooks = ({ head }: RecordedRun, playbooks: readonly string[]): boolean =>
  playbooks.length === 0 || playbooks.join('\0') === head.playbooks.join('\0');

const latestRun = (directory: string, cwd: string, playbooks: readonly string[]): RecordedRun => {
  for (const run of recordedRuns(directory)) if (run.head.cwd === cwd && !run.head.check && matchesPlaybooks(run, playbooks)) return run;
  const which = playbooks.length === 0 ? '' : ` of ${playbooks.join(', ')}`;
  throw new KplayError('E_USAGE', `nothing to resume: no run${which} was started in ${cwd}`, { hint: 'list runs with: kplay runs' });
};

const requireResumable = (run: RecordedRun, cwd: string, playbooks: readonly string[]): void => {
  const refuse = (why: string, hint: string): never => {
    throw new KplayError('E_USAGE', `run ${run.head.run} ${why}`, { hint });
  };
  if (run.head.check) refuse('used --check and cannot be resumed', 'it changed nothing: run the playbook again without --resume');
  if (run.head.command === 'plan') refuse('applied a plan and cannot be resumed', 'create a new plan with kplay plan');
  if (run.isTruncated) refuse('has an incomplete journal and cannot be resumed', 'run the playbook again without --resume');
  if (run.head.cwd !== cwd)
    refuse(`was started in ${run.head.cwd}`, 'resume it from that directory, because settings and paths are relative to it');
  if (!matchesPlaybooks(run, playbooks))
    refuse(`ran another playbook: ${run.head.playbookNames.join(', ')}`, 'omit the playbook when you resume a run by ID');
};
