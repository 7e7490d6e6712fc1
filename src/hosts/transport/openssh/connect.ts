import { execFile } from 'node:child_process';
import { existsSync, rmSync, statSync } from 'node:fs';
import { mkdtemp, writeFile } from 'node:fs/promises';
import { tmpdir, userInfo } from 'node:os';
import { delimiter, join } from 'node:path';
import type { Clock } from '../../../model/clock.ts';
import type { Address, Connection } from '../../../model/session.ts';
import { connectionOver } from '../connection.ts';
import { interrupted } from '../shell/shell.ts';
import { splitOptions } from '../ssh-config/args.ts';
import type { Hop } from '../ssh/hop.ts';
import type { HostKeys } from '../ssh/host-keys.ts';
import { withRetries } from '../ssh/login.ts';
import type { Route } from '../ssh/route.ts';
import { serveAskpass } from './askpass.ts';
import { asOptions, sshOptions } from './command.ts';
import { explainFailure } from './errors.ts';
import { type LinkOptions, OpensshLink, SshExited } from './link.ts';
import { LoginPrompts, type PromptOptions, UserPrompts } from './prompts.ts';

export interface OpensshOptions extends PromptOptions {
  readonly clock: Clock;
  readonly hostKeys: HostKeys;
  readonly home: string;
  readonly knownHostsFiles?: readonly string[];
  readonly sshConfigFile?: string;
  readonly agentSocket?: string;
}

/** A socket's path has at most 104 bytes on some systems, and ssh appends 17 to that of its master. */
const MAX_TEMP_PATH_BYTES = 60;

/** Connects with the system's `ssh`, which reads its own configuration. */
export class Openssh {
  readonly #options: OpensshOptions;
  readonly #prompts: UserPrompts;
  constructor(options: OpensshOptions) {
    this.#options = options;
    this.#prompts = new UserPrompts(options);
  }

  isInstalled({ sshExecutable = 'ssh' }: Address): boolean {
    const directories = sshExecutable.includes('/') ? [''] : (this.#options.env['PATH'] ?? '/usr/bin:/bin').split(delimiter);
    return directories.some(directory => existsSync(join(directory, sshExecutable)));
  }

  /** Logs in with a master connection of its own. `reason` is why OpenSSH is used. */
  connect(address: Address, route: Route, reason: string, signal: AbortSignal | undefined): Promise<Connection> {
    return withRetries(() => this.#open(address, route, reason, { signal }), 1, this.#options.clock, signal);
  }

  /** Connects through a master that the user has started, typically to enter a second factor once. Undefined if there is none. */
  async joinMaster(address: Address, route: Route): Promise<Connection | undefined> {
    if (!route.target.openssh.hasControlPath || !this.isInstalled(address)) return undefined;
    const { env, sshConfigFile } = this.#options;
    const socket = splitOptions([...(address.sshArgs?.before ?? []), ...(address.sshArgs?.after ?? [])]).findLast(
      ({ letter }) => letter === 'S',
    );
    const socketArgs = socket?.value === undefined ? [] : ['-S', socket.value];
    const options = sshOptions(address, route, { configFile: sshConfigFile, namesFiles: false, known: new Set(), logFile: '/dev/null' });
    const args = ['-O', 'check', ...socketArgs, ...options, address.host];
    const isRunning = await new Promise(resolve => {
      execFile(address.sshExecutable ?? 'ssh', args, { env, timeout: address.timeoutMs }, error => resolve(error === null));
    });
    return isRunning ? this.#open(address, route, 'ControlPath is set', { userMaster: socketArgs }) : undefined;
  }

  async #open(
    address: Address,
    route: Route,
    reason: string,
    { signal, userMaster }: { readonly signal?: AbortSignal | undefined; readonly userMaster?: readonly string[] },
  ): Promise<Connection> {
    const directory = await mkdtemp(join(this.#tempDirectory(), 'kplay-ssh-'));
    const prompts = new LoginPrompts(address, route, this.#prompts);
    const login = new AbortController();
    let isLoggedIn = false;
    const giveUp = (error: unknown): undefined => void (isLoggedIn || login.abort(error));
    const onAbort = (): void => giveUp(interrupted(address.name));
    signal?.addEventListener('abort', onAbort);
    const askpass = await serveAskpass(directory, prompt => prompts.answer(prompt).catch(giveUp));
    const options = await this.#linkOptions(address, route, directory, askpass.program);
    const link = new OpensshLink(userMaster ? { ...options, args: [...userMaster, ...options.args], controlPath: undefined } : options);
    try {
      if (signal?.aborted) onAbort();
      return await connectionOver({
        host: address.name,
        clock: this.#options.clock,
        timeoutMs: route.target.timeoutMs,
        lostReason: () => link.lostReason(),
        async start(command) {
          if (isLoggedIn) return link.start(command);
          const channel = await link.logIn(command, login.signal);
          isLoggedIn = true;
          prompts.loggedIn();
          return channel;
        },
        forward: (host, port) => link.forward(host, port),
        end() {
          link.end();
          askpass.close();
          rmSync(directory, { recursive: true, force: true });
        },
      });
    } catch (error) {
      login.signal.throwIfAborted();
      throw error instanceof SshExited ? await explainFailure(route, error.message, reason) : error;
    } finally {
      signal?.removeEventListener('abort', onAbort);
    }
  }

  async #linkOptions(address: Address, route: Route, directory: string, askpass: string): Promise<LinkOptions> {
    const { env, home, hostKeys, knownHostsFiles, sshConfigFile, agentSocket } = this.#options;
    const logFile = join(directory, 'log');
    const known = new Set<Hop>();
    for (const hop of [...route.jumps, route.target]) if (await hostKeys.isKnown(hop.identity)) known.add(hop);
    // ssh ignores $HOME. Both clients must read the same files, but a wrapper may have its own.
    const hasOtherHome = address.sshExecutable === undefined && existsSync(join(home, '.ssh')) && home !== userInfo().homedir;
    const configFile = sshConfigFile ?? (hasOtherHome ? await writeConfigFor(home, directory) : undefined);
    const options = sshOptions(address, route, { configFile, namesFiles: hasOtherHome || knownHostsFiles !== undefined, known, logFile });
    return {
      name: address.name,
      executable: address.sshExecutable ?? 'ssh',
      args: [...(env['DISPLAY'] ? [] : asOptions('ForwardX11=no')), ...options, address.host],
      // Without a terminal, ssh uses SSH_ASKPASS if DISPLAY is set. Forcing it would break an sshpass in ProxyCommand.
      env: { ...env, SSH_AUTH_SOCK: agentSocket, SSH_ASKPASS: askpass, SSH_ASKPASS_REQUIRE: undefined, DISPLAY: env['DISPLAY'] || 'none' },
      logFile,
      controlPath: join(directory, 'mux'),
    };
  }

  /** XDG_RUNTIME_DIR comes first, because hardened systems do not execute programs in /tmp. */
  #tempDirectory(): string {
    const usable = (path: string | undefined): boolean =>
      path !== undefined &&
      Buffer.byteLength(path) <= MAX_TEMP_PATH_BYTES &&
      statSync(path, { throwIfNoEntry: false })?.uid === process.getuid?.();
    return [this.#options.env['XDG_RUNTIME_DIR'], tmpdir()].find(usable) ?? '/tmp';
  }
}

const writeConfigFor = async (home: string, directory: string): Promise<string> => {
  const file = join(directory, 'config');
  await writeFile(file, `Include "${join(home, '.ssh/config')}"\nInclude /etc/ssh/ssh_config\n`, { mode: 0o600 });
  return file;
};
