import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Writable } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import { KplayError } from '../../model/errors.ts';
import { failureReason } from '../../model/text/reason.ts';
import { urlCredentials, withoutUrlCredentials } from './url-credentials.ts';
import type { FetchContext } from './download.ts';

/** A clone of a repository, with one of its versions checked out. It goes when it is disposed of. */
export interface Checkout extends Disposable {
  readonly folder: string;
  readonly commit: string;
  /** That version as `git archive` packs it. */
  archive(): Promise<Buffer>;
}

/**
 * Clones by the machine's own git, which knows the user's keys and proxies. `version` is a branch, a tag or a commit; without it, what the repository itself
 * checks out. Fails with E_GALAXY.
 */
export const checkOut = async (
  url: string,
  version: string | undefined,
  { cwd, signal, stallSeconds }: FetchContext,
): Promise<Checkout> => {
  const address = withoutUrlCredentials(url);
  // Git takes what begins with a dash for an option.
  if (version?.startsWith('-')) throw new KplayError('E_GALAXY', `"${version}" is not a valid version for ${address}`);
  const folder = mkdtempSync(join(tmpdir(), 'kplay-git-'));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  const git = async (args: readonly string[]): Promise<Buffer> => {
    const { failure, stdout } = await runGit(args, loginLines(url), cwd, signal);
    if (failure === undefined) return stdout;
    throw new KplayError('E_GALAXY', `git cannot fetch ${version ?? 'the default branch'} from ${address}: ${failureReason(failure)}`, {
      detail: failure,
    });
  };
  try {
    await git(['-c', 'http.lowSpeedLimit=1', '-c', `http.lowSpeedTime=${stallSeconds}`, 'clone', '--quiet', '--', address, folder]);
    if (version !== undefined) await git(['-C', folder, 'checkout', '--quiet', version, '--']);
    const commit = (await git(['-C', folder, 'rev-parse', 'HEAD'])).toString().trim();
    return { folder, commit, archive: () => git(['-C', folder, 'archive', '--format=tar', 'HEAD']), [Symbol.dispose]: remove };
  } catch (error) {
    remove();
    throw error;
  }
};

/** As git's helpers tell a login (gitcredentials(7)). */
const loginLines = (url: string): string | undefined => {
  const login = urlCredentials(url);
  return login && `username=${login.name}\npassword=${login.password}\n`;
};

/** The login goes through a pipe, which git's helper reads: command lines and environments can be seen by others. */
const runGit = async (
  args: readonly string[],
  login: string | undefined,
  cwd: string,
  signal: AbortSignal,
): Promise<{ readonly stdout: Buffer; readonly failure?: string }> => {
  signal.throwIfAborted();
  const helper = login === undefined ? [] : ['-c', 'credential.helper=', '-c', 'credential.helper=!login() { cat <&3; }; login'];
  const child = spawn('git', [...helper, ...args], { cwd, signal, stdio: ['ignore', 'pipe', 'pipe', 'pipe'] });
  (child.stdio[3] as Writable).on('error', () => undefined).end(login);
  try {
    const [stdout, stderr, [code]] = await Promise.all([buffer(child.stdout!), text(child.stderr!), once(child, 'close')]);
    return code === 0 ? { stdout } : { stdout, failure: stderr || `exit status ${code}` };
  } catch (cause) {
    signal.throwIfAborted();
    throw new KplayError('E_GALAXY', 'git cannot be started', { cause, hint: 'install git on the controller' });
  }
};
