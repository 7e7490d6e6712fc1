import { type ErrorFacts, KplayError } from '../../../model/errors.ts';
import { failureReason } from '../../../model/text/reason.ts';
import { loginName } from '../ssh/hop.ts';
import { describeHost } from '../ssh/host-keys.ts';
import { LoginError } from '../ssh/login-errors.ts';
import type { Route } from '../ssh/route.ts';
import { describeCertificates } from './certificates.ts';

/** The login failed, and OpenSSH did not try a key because of its file's mode or format. The built-in client is less strict. */
export class KeyFileRefused extends KplayError {
  readonly refusal: string;
  constructor(message: string, refusal: string, facts: ErrorFacts) {
    super('E_AUTH', message, facts);
    this.refusal = refusal;
  }
}

/** Finds out from ssh's messages why it failed: its exit status is always 255. `reason` is why OpenSSH was used. */
export const explainFailure = async ({ jumps, target }: Route, messages: string, reason: string): Promise<KplayError> => {
  const host = `${describeHost(target.identity)}${jumps.length > 0 ? ' or one of its jump hosts' : ''}`;
  const lines = messages.split(/[\r\n]+/).filter(line => line !== '' && !line.startsWith('Warning: Permanently added'));
  const find = (pattern: RegExp): string | undefined => lines.find(line => pattern.test(line));
  const detail = (more: readonly string[] = []): string => [...lines, ...more, `OpenSSH was used because ${reason}.`].join('\n');
  if (find(/Host key verification failed|revoked by file|Bad server host key/i)) {
    const hint = 'For a new host, --accept-new records the key. Investigate a changed or uncertified key before you connect.';
    return new KplayError('E_HOST_KEY', `ssh does not trust the host key of ${host}.`, { detail: detail(), hint });
  }
  const denial = find(/Permission denied \(|Too many authentication/);
  if (denial !== undefined) {
    const certificates = [...new Set((await Promise.all([...jumps, target].map(describeCertificates))).flat())];
    const message = [`ssh could not log in to ${host}: ${denial.replace(/\.?$/, '.')}`, ...certificates].join(' ');
    const hint =
      certificates.length > 0
        ? 'Get a new certificate from your CA.'
        : 'Specify a key (--private-key), add one to ssh-agent, or use a password (-k).';
    const refusal = find(/^Load key .*: (bad permissions|invalid format|error in libcrypto)/);
    const facts = { detail: detail(), hint };
    return refusal === undefined ? new KplayError('E_AUTH', message, facts) : new KeyFileRefused(message, refusal, facts);
  }
  const cause = find(/^(ssh: |Unable to negotiate|channel \d+: open failed)/);
  const message = `ssh cannot reach ${host}: ${cause ?? (failureReason(lines.join('\n')) || 'it exited without a message')}`;
  if (/^(kex|ssh)_exchange_identification: /.test(lines[0] ?? '') && cause === undefined)
    return new LoginError('E_CONNECT', message, { reason: 'dropped', login: loginName(target) }, { detail: detail() });
  const hint = cause?.includes('Their offer')
    ? 'If you accept one of these algorithms, enable it in ~/.ssh/config, as in `KexAlgorithms +NAME`.'
    : undefined;
  return new KplayError('E_CONNECT', message, { detail: detail(), hint });
};
