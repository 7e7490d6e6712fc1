import { execFile, spawn } from 'node:child_process';
import { type HostConfig, type ConfigLine, type LinePosition, configError, isNone } from './line.ts';

/** A program that runs longer is ended. */
const TIMEOUT_MS = 30_000;

const RESOLVED = new Set(
  `batchmode connecttimeout forkafterauthentication hostkeyalias hostname port proxycommand proxyjump remotecommand serveraliveinterval sessiontype
  stdinnull stricthostkeychecking user`.split(/\s+/),
);

/** The shell that ssh runs commands with. */
export const userShell = (): string => process.env['SHELL'] || '/bin/sh';

/** Programs that help to read a configuration: the installed ssh, and commands of `Match exec`. The answers are cached for all hosts. */
export class ConfigPrograms {
  readonly #answers = new Map<string, Promise<unknown>>();

  /** Whether a command of `Match exec` succeeds. */
  succeeds(command: string): Promise<boolean> {
    return this.#once(`exec ${command}`, () => succeeds(command));
  }

  /** Fails unless the installed ssh accepts a line that kplay does not know. */
  async checkLine({ keyword, words, at }: ConfigLine): Promise<void> {
    await this.#once(`${keyword} ${words.join(' ')}`, () => runSshG(new Map([[keyword, words]]), 'host', at));
  }

  /** The settings that kplay needs to start ssh for a host, as ssh itself reads them. Undefined if ssh rejects the configuration or is missing. */
  resolve(host: string, lines: readonly ConfigLine[], file: string | undefined): Promise<HostConfig | undefined> {
    const options = lines.flatMap(({ keyword, words }) => [
      '-o',
      `${keyword} ${keyword === 'proxycommand' ? words[0] : words.map(quoted).join(' ')}`,
    ]);
    const args = ['-G', ...(file === undefined ? [] : ['-F', file]), ...options, '--', host];
    return new Promise(resolve => {
      execFile('ssh', args, { timeout: TIMEOUT_MS }, (error, stdout) => {
        const settings = [...stdout.matchAll(/^(\S+) (.*)$/gm)].map(([, keyword = '', value = '']) => [keyword, [value]] as const);
        resolve(error ? undefined : new Map(settings.filter(([keyword]) => RESOLVED.has(keyword))));
      });
    });
  }

  /** The name that CanonicalizeHostname gives a host. */
  async canonicalName(host: string, config: HostConfig): Promise<string> {
    const settings = new Map([...config].filter(([keyword]) => /^(canonical|addressfamily$)/.test(keyword)));
    const isProxied = ['proxycommand', 'proxyjump'].some(keyword => !isNone(config.get(keyword) ?? ['none']));
    if (isProxied) settings.set('proxycommand', ['true']);
    const output = await this.#once(JSON.stringify([host, ...settings]), () => runSshG(settings, host));
    return /^hostname (.*)$/m.exec(output)?.[1] ?? host;
  }

  /** A failure is not cached, because it may be temporary. */
  #once<T>(key: string, run: () => Promise<T>): Promise<T> {
    const known = this.#answers.get(key) as Promise<T> | undefined;
    if (known) return known;
    const answer = run().catch((error: unknown) => {
      this.#answers.delete(key);
      throw error;
    });
    this.#answers.set(key, answer);
    return answer;
  }
}

/** What the installed ssh makes of these settings alone (`ssh -G`), without any configuration file. */
const runSshG = (settings: HostConfig, host: string, at?: LinePosition): Promise<string> => {
  const options = [...settings].flatMap(([keyword, words]) => ['-o', `${keyword} ${words.map(quoted).join(' ')}`]);
  const names = [...settings.keys()].join(', ');
  return new Promise((resolve, reject) => {
    execFile('ssh', ['-G', '-F', 'none', ...options, '--', host], { timeout: TIMEOUT_MS }, (cause, stdout, detail) => {
      if (!cause) return resolve(stdout);
      const isMissing = cause.code === 'ENOENT';
      const message = isMissing ? `evaluating ${names} requires the ssh program, which is not installed` : `ssh rejects ${names}`;
      const hint = isMissing ? 'Install openssh-client.' : 'If the keyword is not a typo, add it to IgnoreUnknown.';
      reject(configError(message, at, { detail, hint, cause }));
    });
  });
};

const quoted = (word: string): string => (/\s/.test(word) ? `"${word}"` : word);

const succeeds = (command: string): Promise<boolean> =>
  new Promise((resolve, reject) => {
    const fail = (why: string, cause?: unknown): void => reject(configError(`Match exec "${command}" ${why}`, undefined, { cause }));
    spawn(userShell(), ['-c', command], { stdio: 'ignore', timeout: TIMEOUT_MS })
      .once('error', error => fail('cannot be run', error))
      .once('close', (code, signal) => (code === null ? fail(`was killed by ${signal}`) : resolve(code === 0)));
  });
