import { randomInt } from 'node:crypto';
import { resolve } from 'node:path';
import { realClock } from '../clock.ts';
import type { Io } from '../io.ts';
import { withJournal } from '../run/journal-settings.ts';
import { loadConfig } from '../settings/config.ts';
import type { Options } from '../settings/definitions/index.ts';
import type { jobReports } from '../settings/definitions/reports.ts';
import type { job } from '../settings/definitions/run.ts';
import type { ValuesOf } from '../settings/option.ts';
import { playbookPath, runSettings } from '../settings/settings.ts';
import { refuseWorldReadable } from '../input/password.ts';
import { type ConvergeSettings, converge } from './converge.ts';
import { withReports } from '../output/reports.ts';
import type { Listener } from '../output/published-reports.ts';
import type { System } from '../system.ts';
import { passwordFilesOf, passwordSources } from '../settings/vault-passwords.ts';
import { removeOldLogs } from '../../engine/journal/retention.ts';
import { runPlaybooks } from '../run/playbooks.ts';
import { runLog } from '../output/run-logs.ts';

const DAY_MS = 86_400_000;

export type ConvergeFlags = Options & ValuesOf<typeof job.options & typeof jobReports.options>;

/** One run of `kplay converge`, with its settings, journal and logs. */
export const runJob = async (names: readonly string[], flags: ConvergeFlags, system: System, listener?: Listener): Promise<number> => {
  const config = await loadConfig(system.cwd, system.env);
  const files = [flags.becomePasswordFile ?? config.becomePasswordFile, flags.passwordFile].filter(file => file !== undefined);
  for (const file of [...files, ...passwordFilesOf(passwordSources(flags, config, system.cwd))])
    refuseWorldReadable(resolve(system.cwd, file));
  // Warnings of an unattended job go unnoticed, so an inventory source that cannot be parsed is an error.
  const given = await runSettings(names, flags, config, system);
  const run = { ...given, anyUnparsedFails: true, ...(given.inventory.length > 0 && { allUnparsedFail: true }) };
  const settings: ConvergeSettings = {
    run,
    maxChanged: flags.maxChanged ?? { percent: 10 },
    jitterMs: flags.jitterMs ?? 0,
    ...(flags.afterwards !== undefined && { afterwards: playbookPath(flags.afterwards, flags, config, system) }),
  };
  const work = async (io: Io, shared?: Listener): Promise<number> => {
    const { logDir, keepLogs = { ageMs: 30 * DAY_MS } } = flags;
    const log = logDir === undefined ? undefined : runLog(logDir, run, message => io.emit({ type: 'warning', message }));
    try {
      return await converge(settings, io, {
        run: (one, to) => {
          for (const message of config.warnings) to.emit({ type: 'warning', message });
          // Only the repair has a journal: the check changes nothing.
          return runPlaybooks(one === run ? withJournal(run, 'converge', flags, system) : one, to);
        },
        clock: realClock,
        random: most => randomInt(most + 1),
        ...(log && { log }),
        ...(shared && { shared }),
      });
    } finally {
      await log?.close();
      if (logDir !== undefined) removeOldLogs(logDir, keepLogs, realClock.now());
    }
  };
  return await withReports(run, 'changes', system, work, listener);
};
