import { accessSync, constants, closeSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { KplayError } from '../../model/errors.ts';
import type { Event } from '../../model/event.ts';
import type { Secrets } from '../../model/secrets.ts';
import { escapeControls } from '../../model/text/controls.ts';
import { jsonReport } from '../report/json.ts';
import { type PlainOptions, plainReport } from '../report/plain.ts';
import { redacted } from '../report/redact.ts';
import type { Report } from '../report/report.ts';
import { openPrivately } from '../private-file.ts';
import { logName } from '../../engine/journal/retention.ts';

type LogOptions = Pick<PlainOptions, 'verbosity' | 'diff'> & { readonly secrets: Secrets };

/**
 * Logs all runs of one command: events in `<name>.ndjson` and plain output in `<name>.log`, named after the first run and readable only by
 * their owner. A full disk stops the log but not the run. Throws E_FILE if the directory is not writable.
 */
export const runLog = (dir: string, { secrets, ...options }: LogOptions, warn: (message: string) => void): Report => {
  try {
    makeDirectory(dir, 0o700);
    accessSync(dir, constants.W_OK | constants.X_OK);
  } catch (cause) {
    throw new KplayError('E_FILE', `the log directory ${dir} is not writable`, { cause, hint: 'choose another directory with --log-dir' });
  }
  const unwritten: Event[] = [];
  const files: LogFile[] = [];
  const reports: Report[] = [];
  const open = (name: string): void => {
    const [events, lines] = [logFile(join(dir, `${name}.ndjson`), warn), logFile(join(dir, `${name}.log`), warn)];
    files.push(events, lines);
    const text = withHeadAndExitCode(lines.write, plainReport(lines.write, { ...options, color: false }));
    reports.push(redacted([jsonReport(events.write), text], secrets));
  };
  return {
    handle(event) {
      unwritten.push(event);
      if (files.length === 0 && event.type === 'run-start') open(logName(event.time, event.run));
      if (files.length === 0) return;
      for (const one of unwritten.splice(0)) for (const report of reports) report.handle(one);
    },
    async close() {
      for (const report of reports) await report.close();
      for (const file of files) file.close();
    },
  };
};

/** Puts a line with the time and the playbooks before the report, and one with the exit code after it. */
const withHeadAndExitCode = (write: (text: string) => void, report: Report): Report => ({
  handle(event) {
    if (event.type === 'run-start') write(`${event.time} ${event.check ? 'check' : 'run'} of ${event.playbooks.join(', ')}\n`);
    report.handle(event);
    if (event.type === 'run-end') write(`${event.time} exit code ${event.exitCode}\n`);
  },
  close: () => report.close(),
});

interface LogFile {
  write(text: string): void;
  close(): void;
}
export const logFile = (path: string, warn: (message: string) => void, flags = 'wx'): LogFile => {
  let file: number | undefined = openPrivately(path, flags);
  const close = (): void => {
    if (file !== undefined) closeSync(file);
    file = undefined;
  };
  return {
    write(text) {
      if (file === undefined) return;
      try {
        writeSync(file, escapeControls(text));
      } catch (error) {
        close();
        warn(`stopped writing the log ${path}: ${String(error)}`);
      }
    },
    close,
  };
};
