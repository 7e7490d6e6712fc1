import { hostname, uptime } from 'node:os';
import { join } from 'node:path';
import type { Entry } from '../../engine/journal/entry.ts';
import { Journal, type Resumed } from '../../engine/journal/journal.ts';
import { RunHistory, type Invocation } from '../../engine/journal/history.ts';
import { RerunPrompts } from '../../engine/journal/rerun-prompts.ts';
import type { RunOptions } from '../../engine/options.ts';
import { KplayError } from '../../model/errors.ts';
import type { Counts, Emit } from '../../model/event.ts';
import { EXIT } from '../exit-codes.ts';
import { exitCodeOf } from '../errors.ts';
import type { RunSettings } from '../settings/settings.ts';
import { userName } from './inventory-lock.ts';
import { removeOldLogs, logName } from '../../engine/journal/retention.ts';
import { eventLines } from '../../engine/journal/events.ts';
import { JournalFile } from '../../engine/journal/file.ts';
import { type End, FORMAT, type Head } from '../../engine/journal/format.ts';
import { journalKey } from '../../engine/journal/key.ts';
import { withRunLock } from '../../engine/journal/lock.ts';
import type { InvocationLines } from '../../engine/journal/read.ts';
import { isInFiles, storedFlags } from './journal-settings.ts';
import type { JournalSettings, ResumedRun } from '../settings/journal.ts';

type Journaled = RunSettings & { readonly journaling: JournalSettings };
type Run = (options: RunOptions) => Promise<number>;

/** Runs playbooks and writes their journal. If the journal cannot be written, a new run continues without one and a resumed run fails. */
export const runWithJournal = async (settings: Journaled, given: RunOptions, run: Run): Promise<number> => {
  const { run: id, resuming, directory } = settings.journaling;
  const options = { ...given, run: id };
  const warn = (message: string): void => given.emit({ type: 'warning', message });
  const resumed = resuming && resumedOf(resuming, settings, options);
  const head = headOf(settings, options);
  let file: JournalFile;
  try {
    file = new JournalFile(resuming?.path ?? join(directory, `${logName(head.time, id)}.ndjson`), !resuming, warn);
  } catch (cause) {
    if (resuming) throw new KplayError('E_FILE', `the journal ${resuming.path} cannot be written`, { cause });
    warn(
      `cannot create a journal, so this run cannot be resumed: ${(cause as Error).message} (set XDG_STATE_HOME to use another directory)`,
    );
    return await run(options);
  }
  if (resuming)
    warn(`resuming run ${id}, started ${resuming.invocations[0]!.head.time}: completed tasks are shown again but do not run again`);
  const journal = new Journal(file, given.secrets, resumed, journalKey(directory, warn));
  const work = (): Promise<number> => writing(file, head, { ...options, journal }, run);
  // A resumed run took the lock before it read the journal.
  const exitCode = await (resuming ? work() : withRunLock(id, work));
  try {
    if (!resuming) removeOldLogs(directory, settings.keepRuns, new Date());
  } catch (error) {
    warn(`cannot remove old journals: ${(error as Error).message}`);
  }
  return exitCode;
};

const writing = async (file: JournalFile, head: Head, options: RunOptions & { readonly journal: Journal }, run: Run): Promise<number> => {
  const lineOf = eventLines(options.journal.secrets, options.resultsUnread !== true);
  const began = options.clock.tick();
  let counts: readonly Counts[] = [];
  const emit: Emit = event => {
    const line = lineOf(event);
    if (line) file.write(line);
    if (event.type === 'recap') counts = Object.values(event.hosts);
    options.emit(event);
  };
  let exitCode: number = EXIT.error;
  file.write(head);
  file.flush();
  try {
    return (exitCode = await run({ ...options, emit }));
  } catch (error) {
    if (error instanceof KplayError) exitCode = exitCodeOf(error);
    throw error;
  } finally {
    file.write({
      type: 'end',
      exitCode,
      durationMs: Math.round(options.clock.tick() - began),
      hosts: counts.length,
      changed: counts.filter(({ changed }) => changed > 0).length,
      failed: counts.filter(({ failed, unreachable }) => failed + unreachable > 0).length,
    } satisfies End);
    file.close();
  }
};

const headOf = ({ journaling, playbookNames, playbooks, check }: Journaled, { version, project }: RunOptions): Head => {
  const { run, command, cwd, flags } = journaling;
  const about = { run, time: new Date().toISOString(), version, command, user: userName(), controller: hostname(), cwd };
  const extraNames = isInFiles(flags) ? [] : [...project.extraVars.keys()];
  return { type: 'journal', format: FORMAT, ...about, playbookNames, playbooks, check, flags: storedFlags(flags), extraNames };
};

const resumedOf = ({ invocations }: ResumedRun, { runAgain, takeAsDone }: RunSettings, { run, ask }: RunOptions): Resumed => ({
  past: new RunHistory(invocations.map(invocationOf)),
  questions: new RerunPrompts({ run, answers: { again: runAgain, done: takeAsDone }, ask: ask && (question => ask(question, true)) }),
});

const UNFINISHED: readonly (number | undefined)[] = [undefined, EXIT.interrupted, EXIT.refused];
const invocationOf = ({ head, lines, end }: InvocationLines): Invocation => ({
  entries: lines.filter((line): line is Entry => !('time' in line)),
  isFinished: !UNFINISHED.includes(end?.exitCode),
  mayLackEnd: !end && (head.controller !== hostname() || Date.parse(head.time) < Date.now() - uptime() * 1000),
});
