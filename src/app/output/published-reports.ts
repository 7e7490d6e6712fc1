import { type Diagnostic, KplayError } from '../../model/errors.ts';
import type { Event } from '../../model/event.ts';
import { place, type Source } from '../../model/source.ts';
import { withoutControls } from '../../model/text/controls.ts';
import type { Report } from '../report/report.ts';
import { mapTexts, redacted } from '../report/redact.ts';
import type { Settings } from '../settings/settings.ts';
import type { System } from '../system.ts';
import { reportFileWriter } from './report-file.ts';

export type Listener = Pick<Report, 'handle'>;

/**
 * The HTML and JUnit reports and a listener, as one report. Errors reach them as a `stopped` event, so that a successful report from a
 * previous run is never left in place.
 */
export interface PublishedReports extends Report {
  diagnosed(diagnostics: readonly Diagnostic[]): void;
  failed(error: unknown): void;
}

/** All known secrets are redacted, also for the `listener`. Fails with E_FILE. */
export const openPublishedReports = async (settings: Settings, { stderr }: System, listener?: Listener): Promise<PublishedReports> => {
  const { report, junit } = settings;
  const warn = (message: string): void => void stderr.write(`[WARNING]: ${message}\n`);
  const reports = [
    ...(report === undefined ? [] : [(await import('../report/published/html.ts')).htmlReport(reportFileWriter(report, warn))]),
    ...(junit === undefined ? [] : [(await import('../report/published/junit.ts')).junitReport(reportFileWriter(junit, warn))]),
  ];
  const show = (event: Event): void => {
    // Redact again: a color code may have split a secret.
    const shown = mapTexts(event, text =>
      text.includes('\u001b') ? settings.secrets.redact(withoutControls(text)) : withoutControls(text),
    );
    for (const one of [...reports, listener]) one?.handle(shown);
  };
  const { handle } = redacted([{ handle: show, close: () => Promise.resolve() }], settings.secrets);
  return {
    handle,
    diagnosed: diagnostics => {
      const [first, ...others] = diagnostics.filter(({ severity }) => severity === 'error');
      if (first) handle(stoppedEvent({ ...first, detail: others.map(({ at, message }) => `${place(at)}: ${message}`).join('\n') }));
    },
    failed: error => handle(stoppedBy(error)),
    close: async () => {
      for (const one of reports) await one.close();
    },
  };
};

/** Omits the error's detail, which may contain the output of a password script. */
export const stoppedBy = (error: unknown): Event =>
  stoppedEvent(error instanceof KplayError ? { message: error.message, hint: error.hint, at: error.at } : { message: String(error) });

interface Reason {
  readonly message: string;
  readonly detail?: string;
  readonly hint?: string | undefined;
  readonly at?: Source | undefined;
}
const stoppedEvent = ({ message, detail = '', hint = '', at }: Reason): Event => ({
  type: 'stopped',
  time: new Date().toISOString(),
  message,
  detail,
  hint,
  ...(at && { at }),
});
