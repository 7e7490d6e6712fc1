import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { ConnectorOptions } from '../../../src/hosts/transport/connector.ts';
import type { Address, Connection } from '../../../src/model/session.ts';
import { keygen } from './_keys.ts';
import { addressOf, connectorTo, type Sshd, type SshdOptions, startAgent, startSshd } from './_sshd.ts';

export interface LoginOptions extends Partial<ConnectorOptions> {
  /** The text of ssh_config. */
  readonly config?: string;
  /** Without `privateKeyFile`, the address has no key. */
  readonly address?: Partial<Address>;
  /** The jump hosts, whose keys are trusted too. */
  readonly via?: readonly Sshd[];
}

export interface LoggedIn {
  readonly connection: Connection;
  /** What `-vv` prints about the SSH client. */
  readonly client: string | undefined;
  readonly warnings: readonly string[];
  run(script: string): Promise<string>;
}

/** Logs in for the rest of the test. */
export const logIn = async (sshd: Sshd, { config = '', address, via = [], ...options }: LoginOptions = {}): Promise<LoggedIn> => {
  const sshConfigFile = scratchFile(sshd);
  writeFileSync(sshConfigFile, `${config}\n`);
  const { privateKeyFile: _none, ...plain } = addressOf(sshd);
  const warnings: string[] = [];
  let client: string | undefined;
  const connection = await connectorTo([sshd, ...via], {
    sshConfigFile,
    env: { PATH: process.env['PATH'] },
    tell: (_host, _command, used) => (client ??= used),
    warn: message => warnings.push(message),
    ...options,
  }).connect({ ...plain, ...address });
  onTestFinished(() => connection.close());
  return { connection, client, warnings, run: async script => (await connection.run({ script })).stdout.toString().trim() };
};

export const scratchFile = ({ dir }: Pick<Sshd, 'dir'>): string => join(mkdtempSync(join(dir, 'file-')), 'file');
export const withArgs = (...after: readonly string[]): Pick<Address, 'sshArgs'> => ({ sshArgs: { before: [], after } });

/** An sshd for the rest of the test. */
export const sshdWith = async (config: readonly string[], options: SshdOptions = {}): Promise<Sshd> => {
  const sshd = await startSshd({ ...options, config });
  onTestFinished(() => sshd.stop());
  return sshd;
};

/** An agent with these keys and their certificates, for the rest of the test. */
export const agentWith = async (sshd: Pick<Sshd, 'dir'>, ...keys: readonly string[]): Promise<string> => {
  const { socket, stop } = await startAgent(scratchFile(sshd));
  onTestFinished(stop);
  execFileSync('ssh-add', ['-q', ...keys], { env: { ...process.env, SSH_AUTH_SOCK: socket } });
  return socket;
};

/** A new key, and with `ca` its certificate. `options` are those of ssh-keygen. */
export const newKey = (sshd: Pick<Sshd, 'dir'>, ca?: string, options: readonly string[] = ['-n', 'root']): string => {
  const file = scratchFile(sshd);
  keygen(file);
  if (ca !== undefined) execFileSync('ssh-keygen', ['-q', '-s', ca, '-I', 'test', ...options, `${file}.pub`]);
  return file;
};

export const authorize = ({ dir }: Pick<Sshd, 'dir'>, publicKey: string): void =>
  writeFileSync(join(dir, 'authorized_keys'), `${publicKey}\n`, { flag: 'a' });
export const publicKeyOf = (file: string): string => readFileSync(`${file}.pub`, 'utf8').trim();
