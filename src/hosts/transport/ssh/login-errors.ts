import { type ErrorCode, type ErrorFacts, KplayError } from '../../../model/errors.ts';
import { sh } from '../../shell/sh.ts';
import type { AuthProgress } from './credentials.ts';
import { type Hop, loginName } from './hop.ts';
import { describeHost } from './host-keys.ts';

/** Why a login failed. It is plain data, because the connection daemon passes it on to the run. */
export type LoginFailure = { /** The `loginName` of the hop. */ readonly login: string } & (
  | {
      /**
       * `unreachable`: there was no TCP connection. `dropped`: the host closed it before authentication. `negotiation`: client and host have
       * no algorithm in common.
       */
      readonly reason: 'unreachable' | 'dropped' | 'negotiation';
    }
  | { readonly reason: 'authentication'; readonly progress: AuthProgress }
);

export class LoginError extends KplayError {
  readonly failure: LoginFailure;
  constructor(code: ErrorCode, message: string, failure: LoginFailure, facts?: ErrorFacts) {
    super(code, message, facts);
    this.failure = failure;
  }
}

/** What ssh2 or the socket reports. `level` is ssh2's. `code` is the system's, or the number in the host's disconnect message. */
export type ClientError = Error & { level?: string; code?: string | number };

/** SSH_DISCONNECT_KEY_EXCHANGE_FAILED and SSH_DISCONNECT_NO_MORE_AUTH_METHODS_AVAILABLE (RFC 4253, 11.1). */
const KEY_EXCHANGE_FAILED = 3;
const NO_MORE_AUTH_METHODS = 14;

/** Classifies an error of ssh2. Where ssh2 or sshd gives no code, their message is all there is. */
export const connectError = (hop: Hop, error: ClientError, progress: AuthProgress): KplayError => {
  const { message, level, code } = error;
  if (level === 'client-authentication' || code === NO_MORE_AUTH_METHODS || /authentication failures/i.test(message))
    return authError(hop, progress);
  if ((level === 'handshake' && message.includes('no matching')) || code === KEY_EXCHANGE_FAILED)
    return new LoginError(
      'E_CONNECT',
      `${describeHost(hop.identity)} has no algorithm in common with the built-in SSH client: ${message}.`,
      {
        reason: 'negotiation',
        login: loginName(hop),
      },
    );
  const text = message || String(code);
  if (code === 'ECONNRESET' || code === 'EPIPE' || message.includes('before handshake')) return closedError(hop, text, progress);
  const reason = typeof code === 'string' ? REASONS[code] : undefined;
  const summary = `${describeHost(hop.identity)} cannot be reached: ${reason ?? text}.`;
  const facts = { cause: error, hint: typeof code === 'string' ? HINTS[code] : undefined };
  return reason === undefined || code === 'ENOTFOUND'
    ? new KplayError('E_CONNECT', summary, facts)
    : new LoginError('E_CONNECT', summary, { reason: 'unreachable', login: loginName(hop) }, facts);
};

/** The host closed the connection during the login. Dropbear does that without a message after too many attempts. */
export const closedError = (hop: Hop, text: string, { attempts }: AuthProgress): KplayError => {
  const message = `${describeHost(hop.identity)} closed the connection: ${text}.`;
  if (attempts.length > 0) return new KplayError('E_CONNECT', message, { detail: describeAttempts(attempts) });
  const hint = 'sshd drops connections beyond MaxStartups; lower --forks to open fewer at once.';
  return new LoginError('E_CONNECT', message, { reason: 'dropped', login: loginName(hop) }, { hint });
};

export const timeoutError = (hop: Hop, isConnected: boolean): KplayError => {
  const message = `${describeHost(hop.identity)} did not respond within ${hop.timeoutMs / 1000} s.`;
  const facts = { hint: 'Check that the host is up and that no firewall blocks SSH, or raise --timeout.' };
  return isConnected
    ? new KplayError('E_CONNECT', message, facts)
    : new LoginError('E_CONNECT', message, { reason: 'unreachable', login: loginName(hop) }, facts);
};

const HINTS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'Check that sshd is running and that ansible_port is correct.',
  ENOTFOUND: "Set ansible_host to the host's IP address.",
};

const REASONS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ENOTFOUND: 'the host name does not resolve',
  EAI_AGAIN: 'temporary failure in name resolution',
  EHOSTUNREACH: 'no route to host',
  ENETUNREACH: 'network is unreachable',
  ETIMEDOUT: 'connection timed out',
};

export const authError = (hop: Hop, progress: AuthProgress): LoginError =>
  new LoginError(
    'E_AUTH',
    `SSH authentication to ${describeHost(hop.identity)} as ${hop.user} failed.`,
    { reason: 'authentication', login: loginName(hop), progress },
    { detail: describeAttempts(progress.attempts), hint: authHint(progress) },
  );

const describeAttempts = (attempts: AuthProgress['attempts']): string =>
  attempts.length === 0
    ? 'No key, agent or password was available.'
    : `Tried: ${attempts.map(({ label, note }) => (note === undefined ? label : `${label} (${note})`)).join(', ')}.`;

const authHint = ({ attempts, isPasswordRejected, isPartial, offered }: AuthProgress): string => {
  if (isPasswordRejected) return 'Check the password from -k or ansible_password.';
  if (isPartial) return `The host accepted one credential and requires another${offered ? `: ${offered.join(' or ')}` : ''}.`;
  const locked = attempts.find(({ problem }) => problem?.kind === 'locked')?.problem;
  return locked === undefined
    ? 'Specify a key (--private-key), add one to ssh-agent, or use a password (-k).'
    : `Unlock the key first: ${sh`ssh-add ${locked.file}`}`;
};
