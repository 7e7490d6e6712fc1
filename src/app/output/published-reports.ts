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

/** The reports that others read, as one. They learn of errors as a `stopped` event, lest yesterday's green file stand for today's run. */
export interface PublishedReports extends Report {
  diagnosed(diagnostics: readonly Diagnostic[]): void;
  failed(error: unknown): void;
}

/** Neither they nor the `listener` see a secret that kplay knows. Fails with E_FILE. */
export const openPublishedReports = async (settings: Settings, { stderr }: System, listener?: Listener): Promise<PublishedReports> => {
  const { report, junit } = settings;
  const warn = (message: string): void => void stderr.write(`[WARNING]: ${message}\n`);
  const reports = [
    ...(report === undefined ? [] : [(await import('../report/published/html.ts')).htmlReport(reportFileWriter(report, warn))]),
    ...(junit === undefined ? [] : [(await import('../report/published/junit.ts')).junitReport(reportFileWriter(junit, warn))]),
  ];
  const show = (event: Event): void => {
    // Once more: a colour code may have stood in the middle of a secret.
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

/** Without its detail, which may be all that a password program printed. */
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
