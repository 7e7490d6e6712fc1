import { KplayError } from '../../../model/errors.ts';
import { sh } from '../../shell/sh.ts';
import type { Hop } from './hop.ts';
import { describeHost } from './host-keys.ts';

/** The host closed the connection before a login was tried. */
export class ConnectionDropped extends KplayError {}

/** What ssh2 or the socket reports. `level` is ssh2's, `code` the system's. */
export type ClientError = Error & { level?: string; code?: string | number };

/** Why a host could not be logged in to. `tried` names the ways that were tried so far. */
export const connectError = (hop: Hop, error: ClientError, tried: readonly string[]): KplayError => {
  const { message, level, code } = error;
  const host = describeHost(hop.identity);
  if (level === 'client-authentication' || /authentication failures/i.test(message)) return authError(hop, tried);
  const text = message || String(code);
  if (tried.length === 0 && (code === 'ECONNRESET' || code === 'EPIPE' || /before handshake/.test(message)))
    return new ConnectionDropped('E_CONNECT', `${host} hung up: ${text}.`, {
      hint: 'sshd drops connections beyond its MaxStartups; --forks opens fewer at once.',
    });
  const reason = typeof code === 'string' ? REASONS[code] : undefined;
  return new KplayError('E_CONNECT', `${host} cannot be reached: ${reason ?? text}.`, { cause: error, ...connectHint(code) });
};

export const timeoutError = ({ identity, timeoutMs }: Hop): KplayError => {
  const hint = 'Is the host up, and is a firewall in between? --timeout allows more time.';
  return new KplayError('E_CONNECT', `${describeHost(identity)} did not answer within ${timeoutMs / 1000} s.`, { hint });
};

const connectHint = (code: unknown): { hint?: string } => {
  if (code === 'ECONNREFUSED') return { hint: 'Is sshd running, and is ansible_port right?' };
  return code === 'ENOTFOUND' ? { hint: 'Give its address in ansible_host.' } : {};
};

const REASONS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'nothing listens there (connection refused)',
  ENOTFOUND: 'its name does not resolve',
  EAI_AGAIN: 'its name does not resolve at the moment',
  EHOSTUNREACH: 'no route to it',
  ENETUNREACH: 'its network is unreachable',
  ETIMEDOUT: 'it did not answer',
};

export const authError = ({ identity, user }: Hop, tried: readonly string[]): KplayError =>
  new KplayError('E_AUTH', `${describeHost(identity)} refused every way to log in as ${user}.`, {
    detail: tried.length === 0 ? 'There was nothing to try: no key, no agent, no password.' : `Tried: ${tried.join(', ')}.`,
    hint: authHint(tried),
  });

const authHint = (tried: readonly string[]): string => {
  const locked = tried.map(label => /^key (.*) \(its passphrase is not known\)$/.exec(label)?.[1]).find(file => file !== undefined);
  return locked === undefined
    ? 'Name a key (--private-key), load it into an agent, or give a password (-k).'
    : `Open the key first: ${sh`ssh-add ${locked}`}`;
};
