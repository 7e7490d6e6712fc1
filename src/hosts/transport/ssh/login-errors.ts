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
    return new ConnectionDropped('E_CONNECT', `${host} closed the connection: ${text}.`, {
      hint: 'sshd drops connections beyond MaxStartups; lower --forks to open fewer at once.',
    });
  const reason = typeof code === 'string' ? REASONS[code] : undefined;
  return new KplayError('E_CONNECT', `${host} cannot be reached: ${reason ?? text}.`, { cause: error, ...connectHint(code) });
};

export const timeoutError = ({ identity, timeoutMs }: Hop): KplayError => {
  const hint = 'Check that the host is up and that no firewall blocks SSH, or raise --timeout.';
  return new KplayError('E_CONNECT', `${describeHost(identity)} did not respond within ${timeoutMs / 1000} s.`, { hint });
};

const connectHint = (code: unknown): { hint?: string } => {
  if (code === 'ECONNREFUSED') return { hint: 'Check that sshd is running and that ansible_port is correct.' };
  return code === 'ENOTFOUND' ? { hint: "Set ansible_host to the host's IP address." } : {};
};

const REASONS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ENOTFOUND: 'the host name does not resolve',
  EAI_AGAIN: 'temporary failure in name resolution',
  EHOSTUNREACH: 'no route to host',
  ENETUNREACH: 'network is unreachable',
  ETIMEDOUT: 'connection timed out',
};

export const authError = ({ identity, user }: Hop, tried: readonly string[]): KplayError =>
  new KplayError('E_AUTH', `SSH authentication to ${describeHost(identity)} as ${user} failed.`, {
    detail: tried.length === 0 ? 'No key, agent or password was available.' : `Tried: ${tried.join(', ')}.`,
    hint: authHint(tried),
  });

const authHint = (tried: readonly string[]): string => {
  const locked = tried.map(label => /^key (.*) \(passphrase required\)$/.exec(label)?.[1]).find(file => file !== undefined);
  return locked === undefined
    ? 'Specify a key (--private-key), add one to ssh-agent, or use a password (-k).'
    : `Unlock the key first: ${sh`ssh-add ${locked}`}`;
};
