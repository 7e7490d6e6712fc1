import { spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Clock } from '../../../model/clock.ts';
import { KplayError } from '../../../model/errors.ts';
import { failureReason } from '../../../model/text/reason.ts';
import type { Address, Connection } from '../../../model/session.ts';
import { connectionOver } from '../connection.ts';
import type { HostKeyPolicy } from '../ssh/host-keys.ts';
import { parseSshArgs } from '../ssh-config/args.ts';
import { spawnChannel, spawnStream } from '../shell/process.ts';

interface OpensshOptions {
  readonly clock: Clock;
  readonly hostKeyPolicy: HostKeyPolicy;
  readonly knownHostsFiles?: readonly string[];
  readonly sshConfigFile?: string;
  readonly keepaliveMs: number;
}

/**
 * Connects with the system's `ssh`, for what ssh2 cannot do: host certificates, GSSAPI, hardware keys. One master connection carries all channels
 * (ControlMaster of ssh_config(5)). ssh reads its own configuration. It never asks for a password or a passphrase.
 */
export const connectOpenssh = async (address: Address, options: OpensshOptions): Promise<Connection> => {
  // Fails for a word that ssh would take for the host.
  parseSshArgs(address);
  const dir = await mkdtemp(join(tmpdir(), 'kplay-ssh-'));
  // These options come first and so take precedence: a master of the user's own is not touched.
  const master = ['ControlMaster=auto', `ControlPath=${dir}/mux`, 'ControlPersist=no'].flatMap(option => ['-o', option]);
  const base = ['ssh', ...master, ...sshOptions(address, options)];
  const host = ['--', address.host];
  let lost: string | undefined;
  try {
    return await connectionOver({
      host: address.name,
      clock: options.clock,
      timeoutMs: address.timeoutMs,
      lostReason: () => lost,
      async start(command) {
        const channel = await spawnChannel([...base, '-T', ...host, command]);
        // ssh exits with 255 when it fails itself. The remote shell never does.
        void channel.closed.then(why => (why.includes('255') ? (lost ??= 'ssh ended') : undefined));
        return channel;
      },
      forward: (to, port) => Promise.resolve(spawnStream([...base, '-W', `${to}:${port}`, ...host])),
      end() {
        const [file, ...args] = base;
        spawn(file as string, [...args, '-O', 'exit', ...host], { stdio: 'ignore' })
          .on('error', () => undefined)
          .on('close', () => void rm(dir, { recursive: true, force: true }));
      },
    });
  } catch (error) {
    throw error instanceof KplayError ? explainError(address, error) : error;
  }
};

/** The address and kplay's settings as options of ssh. Everything else comes from ssh's own configuration. */
const sshOptions = (
  address: Address,
  { hostKeyPolicy, knownHostsFiles, sshConfigFile, keepaliveMs }: OpensshOptions,
): readonly string[] => {
  const { user, port, privateKeyFile, sshArgs, timeoutMs } = address;
  const checking = { strict: 'yes', 'accept-new': 'accept-new', off: 'no' }[hostKeyPolicy];
  const seconds = (ms: number): number => Math.max(1, Math.ceil(ms / 1000));
  return [
    ...(sshConfigFile === undefined ? [] : ['-F', sshConfigFile]),
    ...['BatchMode=yes', `StrictHostKeyChecking=${checking}`, `ConnectTimeout=${seconds(timeoutMs)}`].flatMap(option => ['-o', option]),
    ...(sshArgs?.before ?? []),
    ...(knownHostsFiles === undefined ? [] : ['-o', `UserKnownHostsFile=${knownHostsFiles.map(file => `"${file}"`).join(' ')}`]),
    ...(keepaliveMs > 0 ? ['-o', `ServerAliveInterval=${seconds(keepaliveMs)}`] : []),
    ...(privateKeyFile === undefined ? [] : ['-i', privateKeyFile]),
    ...(port === undefined ? [] : ['-p', String(port)]),
    ...(user === undefined ? [] : ['-l', user]),
    ...(sshArgs?.after ?? []),
  ];
};

/** Finds out from ssh's messages why it failed. */
const explainError = ({ name, host, password }: Address, error: KplayError): KplayError => {
  const output = error.detail ?? '';
  const facts = { detail: output, cause: error };
  if (/host key|HOST IDENTIFICATION/i.test(output)) {
    const hint = 'For a new host, --accept-new records the key. Investigate a changed or uncertified key before you connect.';
    return new KplayError('E_HOST_KEY', `ssh does not trust the host key of ${name} (${host}).`, { ...facts, hint });
  }
  if (/Permission denied|Too many authentication/i.test(output)) {
    const hint =
      password === undefined
        ? 'Specify a key (--private-key) or add one to ssh-agent.'
        : 'The openssh connection does not support passwords: use a key.';
    return new KplayError('E_AUTH', `ssh could not log in to ${name} (${host}).`, { ...facts, hint });
  }
  return new KplayError('E_CONNECT', `ssh cannot reach ${name} (${host}): ${failureReason(output) || error.message}`, facts);
};
