import { harmless, type Line, lineText } from '../../cluster/logs/line.ts';
import type { LogReader } from '../../cluster/logs/reader.ts';
import { KplayError } from '../../model/errors.ts';
import { realClock } from '../../app/clock.ts';
import { EXIT } from '../../app/exit-codes.ts';
import type { Io } from '../../app/io.ts';
import { loadConfig } from '../../app/settings/config.ts';
import { hostSettings } from '../../app/settings/settings.ts';
import { withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';
import { type LogFlags, TAIL, warn, withLogReader } from '../../app/logs/open-reader.ts';

/** Shorter than for runs: the user is waiting, and hosts may be down. */
const CONNECT_MS = 5000;
const PAUSE_MS = 1000;

/** `kplay logs`. It changes nothing, so it takes no lock. */
export const printLogs = async (name: string, flags: LogFlags, system: System): Promise<number> => {
  if (!/^\w[\w.:@-]*$/.test(name))
    throw new KplayError('E_USAGE', `'${harmless(name)}' is not a valid name of an application, host or component`, {
      hint: 'to search for text, use --grep',
    });
  const config = await loadConfig(system.cwd, system.env);
  const settings = await hostSettings({ ...flags, timeoutMs: flags.timeoutMs ?? config.timeoutMs ?? CONNECT_MS }, config, system);
  return await withReports(settings, 'none', system, async io => {
    try {
      return await withLogReader({ name, flags, settings, cwd: system.cwd }, io, reader => print(reader, flags, io));
    } catch (error) {
      // The usual end of --follow.
      if (io.signal.aborted) return EXIT.interrupted;
      throw error;
    }
  });
};

const print = async (reader: LogReader, { follow, asJson, tail, sinceMs }: LogFlags, io: Io): Promise<number> => {
  const write = (lines: readonly Line[]): void => {
    for (const line of lines) io.write(`${asJson ? harmless(JSON.stringify(line)) : lineText(line)}\n`);
  };
  const history = await reader.history();
  write(history);
  if (follow)
    for (;;) {
      await realClock.wait(PAUSE_MS, io.signal);
      write(await reader.news());
    }
  if (history.length === 0) warn(io, 'no matching log lines were found');
  if (history.length === TAIL && tail === undefined && sinceMs !== undefined)
    warn(io, `showing only the last ${TAIL} lines: use --tail for more`);
  return reader.unreached.size > 0 ? EXIT.unreachable : 0;
};
