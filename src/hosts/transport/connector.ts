import { KplayError } from '../../model/errors.ts';
import { homedir } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { unlessAborted } from '../../model/abort.ts';
import type { Clock } from '../../model/clock.ts';
import type { Address, Connection, Connector } from '../../model/session.ts';
import type { CreateDaemonClient } from './daemon-client.ts';
import { SshClients } from './clients.ts';
import { connectLocal } from './local.ts';
import { interrupted } from './shell/shell.ts';
import { parseSshArgs } from './ssh-config/args.ts';
import { sshConfig } from './ssh-config/config.ts';
import { controlPersistMs } from './ssh-config/control-persist.ts';
import { localUser } from './ssh-config/tokens.ts';
import type { AskPassphrase } from './ssh/key-ring.ts';
import { preconnect } from './ssh/dial.ts';
import { type HostKeyPolicy, HostKeys } from './ssh/host-keys.ts';
import { JumpLogins } from './ssh/jumps.ts';
import { createLoginContext, type LoginContext } from './ssh/login.ts';
import { type Route, type RouteOptions, routeTo } from './ssh/route.ts';
import { connectSsh } from './ssh/ssh.ts';
import { type SessionListener, withSessionLog } from './session-log.ts';

export interface ConnectorOptions {
  readonly clock: Clock;
  readonly hostKeyPolicy: HostKeyPolicy;
  /** Replaces ssh's own known_hosts files. New keys are written to the first one. */
  readonly knownHostsFiles?: readonly string[];
  /** Replaces ~/.ssh/config and /etc/ssh/ssh_config. With `none`, no file is read. */
  readonly sshConfigFile?: string;
  /** The agent's socket, usually SSH_AUTH_SOCK. */
  readonly agentSocket?: string;
  /** The time between keepalives. Three unanswered ones end the connection; 0 sends none. A host's ServerAliveInterval takes precedence. */
  readonly keepaliveMs: number;
  readonly askPassphrase?: AskPassphrase;
  /** Shows a prompt of OpenSSH, such as one for a PIN or a one-time password. Undefined without a terminal. */
  readonly ask?: (prompt: string) => Promise<string>;
  readonly warn?: (message: string) => void;
  readonly daemon?: DaemonOptions;
  readonly tell?: SessionListener;
  /** What `~` means. */
  readonly home?: string;
  /** The controller's environment. SendEnv of ssh_config(5) sends a part of it. */
  readonly env?: Readonly<Record<string, string | undefined>>;
}

/** Persistent connections. */
interface DaemonOptions {
  readonly createClient: CreateDaemonClient;
  /** How long to keep connections after their last use; 0 keeps none. By default, ControlPersist of each address decides. */
  readonly keepMs?: number;
}

/** Connects to the hosts of a run, and holds what their connections share: keys, known_hosts, jump hosts. */
export const connector = (options: ConnectorOptions): Connector => {
  const { clock, home = homedir(), env = process.env, sshConfigFile, daemon, tell } = options;
  const askPassphrase = options.askPassphrase && oncePerFile(options.askPassphrase);
  const hostKeys = new HostKeys();
  const jumpLogins = new JumpLogins();
  const clients = new SshClients({ ...options, home, env, hostKeys, askPassphrase });
  let routeOptions: RouteOptions | undefined;
  let loginContext: Promise<LoginContext> | undefined;
  const daemonClient = daemon?.createClient(askPassphrase);

  // ssh2 takes long to load. It is never loaded for --help, and only after the TCP connections to the first hosts were started.
  const loadSsh2 = async (): Promise<LoginContext> => {
    await setImmediate();
    const { ssh2 } = await import('./ssh/ssh2.ts');
    return createLoginContext(ssh2, clock, askPassphrase, hostKeys);
  };

  const open = async (address: Address, signal: AbortSignal | undefined): Promise<{ connection: Connection; client?: string }> => {
    if (address.connection === 'plugin') {
      const isKnown = ['ssh', 'local'].includes(address.plugin ?? '');
      throw new KplayError('E_USAGE', `kplay does not support ${isKnown ? 'this become_method' : `the connection '${address.plugin}'`}`, {
        hint: `built in: ${isKnown ? 'sudo and su' : 'ssh, local and openssh'}; Ansible's plugins require ansible-core on the controller`,
      });
    }
    if (address.connection === 'local') return { connection: await connectLocal(address, clock) };
    const user = localUser(home, env);
    routeOptions ??= { ...options, ...user, sentEnv: new Map(), config: sshConfig(user, sshConfigFile) };
    const route = await routeTo(address, routeOptions);
    const { connection, client } = await clients.connect(address, route, () => connectBuiltIn(address, route, signal), signal);
    const { needs } = route.target.openssh;
    const features = JSON.stringify([route.env, needs.length > 0 && [address.host, address.sshArgs]]);
    return { connection: { ...connection, features }, client };
  };

  const connectBuiltIn = async (address: Address, route: Route, signal: AbortSignal | undefined): Promise<Connection> => {
    const keepMs = daemon?.keepMs ?? controlPersistOf(address);
    // A ProxyCommand may depend on this run's environment, which the daemon does not have.
    const canKeep = keepMs > 0 && route.proxyCommand === undefined;
    const kept = canKeep ? await daemonClient?.connect(route, keepMs, signal) : undefined;
    if (kept) return kept;
    using early = preconnect(route);
    return await connectSsh(route, jumpLogins, await (loginContext ??= loadSsh2()), signal, early?.dial);
  };

  return {
    async connect(address, signal) {
      if (signal?.aborted) throw interrupted(address.name);
      const opening = open(address, signal).then(({ connection, client }) =>
        tell ? withSessionLog(connection, address, tell, client) : connection,
      );
      return unlessAborted(opening, signal, () => interrupted(address.name)).catch((error: unknown) => {
        // Nobody waits for the connection any more. If it still opens, it is closed.
        if (signal?.aborted) opening.then(connection => connection.close()).catch(() => undefined);
        throw error;
      });
    },
  };
};

/** Both clients may need the passphrase of the same key. */
const oncePerFile = (ask: AskPassphrase): AskPassphrase => {
  const answers = new Map<string, ReturnType<AskPassphrase>>();
  return file => answers.get(file) ?? answers.set(file, ask(file)).get(file)!;
};

/** What the address's own ssh arguments say of ControlMaster and ControlPersist. Of several values the first counts. */
const controlPersistOf = (address: Address): number => {
  const lines = parseSshArgs(address).lines.toReversed();
  return controlPersistMs(Object.fromEntries(lines.map(({ keyword, words }) => [keyword, words[0]])));
};
