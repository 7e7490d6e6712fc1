import { randomBytes } from 'node:crypto';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import type { Options } from '../settings/definitions/index.ts';
import type { RunSettings } from '../settings/settings.ts';
import type { Env, System } from '../system.ts';
import type { Head } from '../../engine/journal/format.ts';
import type { JournalSettings, ResumedRun } from '../settings/journal.ts';

/** https://specifications.freedesktop.org/basedir-spec/latest/ */
export const journalDirectory = ({ XDG_STATE_HOME: state = '', HOME: home }: Env): string =>
  join(isAbsolute(state) ? state : join(home || homedir(), '.local/state'), 'kplay/runs');

/** Adds a journal to the settings, unless journals are disabled. */
export const withJournal = (
  settings: RunSettings,
  command: Head['command'],
  flags: Options,
  system: System,
  resuming?: ResumedRun,
): RunSettings => {
  if (settings.isListing || (!resuming && 'runs' in settings.keepRuns && settings.keepRuns.runs === 0)) return settings;
  const run = resuming?.invocations[0]?.head.run ?? randomBytes(6).toString('hex');
  return {
    ...settings,
    journaling: { run, command, flags, cwd: system.cwd, directory: journalDirectory(system.env), ...(resuming && { resuming }) },
  };
};

/** Options that a resumed run does not inherit: output options, and decisions that the user must make each time. */
const NOT_STORED: ReadonlySet<string> = new Set([
  'resume',
  'runAgain',
  'takeAsDone',
  'overrides',
  'step',
  'flushCache',
  'json',
  'report',
  'junit',
  'profile',
  'verbosity',
  'color',
  'diff',
  'extraVars',
] satisfies (keyof Options)[]);

/** Whether every `-e` is a file that can be read again. Other values may be secret, and are not stored. */
export const isInFiles = ({ extraVars = [] }: Pick<Options, 'extraVars'>): boolean =>
  extraVars.every(given => /^@(?!\/dev\/(?!shm)|\/proc\/)/.test(given));

export const storedFlags = (flags: Options): Options => ({
  ...Object.fromEntries(Object.entries(flags).filter(([name, value]) => !NOT_STORED.has(name) && !/sshpass/.test(String(value)))),
  ...(flags.extraVars && isInFiles(flags) && { extraVars: flags.extraVars }),
});

/** Throws E_USAGE if a resumed run lacks a variable that `-e` set in the original run. */
export const requireExtraVars = ({ run, resuming }: JournalSettings, given: ReadonlyMap<string, unknown>): void => {
  const missing = resuming?.invocations.at(-1)?.head.extraNames.filter(name => !given.has(name)) ?? [];
  if (missing.length > 0)
    throw new KplayError(
      'E_USAGE',
      `run ${run} set ${missing.join(', ')} with -e; journals do not store -e values because they may be secret`,
      {
        hint: 'pass the same -e options again',
      },
    );
};
