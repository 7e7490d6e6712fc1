import { type Diagnostic, KplayError } from '../../model/errors.ts';
import type { Event } from '../../model/event.ts';
import { Secrets } from '../../model/secrets.ts';
import { place, type Source } from '../../model/source.ts';
import type { Report } from '../../report/report.ts';
import { mayNameSecret, withoutSecrets } from '../../report/published/secrets.ts';
import type { Settings } from '../options/settings.ts';
import type { System } from '../system.ts';
import { atomicFileWriter } from '../run/atomic-file.ts';
import { withVault } from '../run/known-secrets.ts';

export type Listener = Pick<Report, 'handle'>;

/** The reports that others read, as one. They learn of errors as a `stopped` event, lest yesterday's green file stand for today's run. */
export interface SharedReports extends Report {
  diagnosed(diagnostics: readonly Diagnostic[]): void;
  failed(error: unknown): void;
}

/** Neither they nor the `listener` see a secret that kplay knows. Fails with E_FILE. */
export const openSharedReports = async (settings: Settings, { stderr }: System, listener?: Listener): Promise<SharedReports> => {
  const { report, junit } = settings;
  const warn = (message: string): void => void stderr.write(`[WARNING]: ${message}\n`);
  const reports = [
    ...(report === undefined ? [] : [(await import('../../report/published/html.ts')).htmlReport(atomicFileWriter(report, warn))]),
    ...(junit === undefined ? [] : [(await import('../../report/published/junit.ts')).junitReport(atomicFileWriter(junit, warn))]),
  ];
  const secrets = secretsOf(settings);
  const handle = (event: Event): void => {
    const shown = secrets.isEmpty ? event : withoutSecrets(event, secrets.redact);
    for (const one of [...reports, listener]) one?.handle(shown);
  };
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

/** `name=value` or `"name": "value"`. */
const PAIR = /(\w+)["']?\s*[=:]\s*(?:"([^"]*)"|'([^']*)'|([^\s}]+?)(?=,?(?:[\s}]|$)))/g;

/** Login passwords, what `-e` calls a password or a token, and what the vault decrypts. */
const secretsOf = ({ vault, password = '', becomePassword = '', extraVars }: Settings): Secrets => {
  const pairs = extraVars.flatMap(option => [...option.matchAll(PAIR)]);
  const named = pairs.flatMap(([, name = '', ...values]) => (mayNameSecret(name) ? [values.join('')] : []));
  const secrets = withVault(new Secrets(), vault);
  secrets.add('typed', [password, becomePassword, ...named], 'given');
  return secrets;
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
