import type { Input } from './module.ts';

/** How to reach a host: the outcome of inventory variables, command line and ~/.ssh/config. Secrets are never logged. */
export interface Address {
  /** inventory_hostname: what messages call it. */
  readonly name: string;
  /** `plugin`: kplay has no such connection type, but Ansible may have a connection plugin for it. */
  readonly connection: 'ssh' | 'local' | 'openssh' | 'plugin';
  readonly plugin?: string;
  readonly host: string;
  readonly port?: number;
  readonly user?: string;
  readonly password?: string;
  readonly privateKeyFile?: string;
  readonly passphrase?: string;
  readonly sshArgs?: SshArgs;
  /** A program to run instead of `ssh`. */
  readonly sshExecutable?: string;
  /** A part of the prompt that the password answers, if that is not the host's password prompt. */
  readonly passwordPrompt?: string;
  /** Overrides the run's setting. */
  readonly hostKeyChecking?: boolean;
  readonly timeoutMs: number;
}

/** Arguments for ssh. The first occurrence of an option wins, so those in `before` override the address and those in `after` do not. */
export interface SshArgs {
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** Another user on the same target. Password is for sudo (the caller's) or su (the other user's). */
export interface Become {
  readonly method: 'sudo' | 'su';
  readonly user: string;
  readonly password?: string;
  /** Shell text, as in Ansible: the arguments, and what runs instead of sudo or su. */
  readonly flags?: string;
  readonly exe?: string;
}

/**
 * One program for a shell: read on stdin, answered with stdout, stderr and status apart. `$$` is not its own process but the shell's that
 * runs them all.
 */
export type Request = Script & (Fed | Quiet);
interface Script {
  readonly script: string;
  readonly become?: Become;
  /**
   * The program changes this account, which can only be done while nothing runs as that user: shells that `become` has opened for it end
   * first.
   */
  readonly account?: string;
  /** At the limit the program and its children are killed, and the request fails with E_TIMEOUT. */
  readonly timeoutMs?: number;
  /** On abort the program and its children are killed, and the request fails with E_INTERRUPTED. */
  readonly signal?: AbortSignal;
  /** Runs concurrently with other requests, in an idle shell. */
  readonly aside?: boolean;
  /** Identifies the task execution that sends it. A stale shell is replaced before the first request of each. */
  readonly task?: object;
  /** For a later task. A stale shell neither runs it nor is replaced for it: the status is STALE_STATUS. */
  readonly speculative?: boolean;
  /** Takes or releases a lock that is valid as long as its shell runs. That shell is not replaced meanwhile. */
  readonly lock?: { readonly name: string; readonly isHeld: boolean };
}
interface Fed {
  readonly stdin?: Input;
  /** The same bytes compressed, for a host that has gzip; undefined where that does not pay. */
  readonly gzipped?: () => Uint8Array | undefined;
  readonly quiet?: false;
}
/** A request without stdin, whose stderr is discarded on the host. */
interface Quiet {
  readonly stdin?: never;
  readonly gzipped?: never;
  readonly quiet: true;
}
export interface Response {
  readonly rc: number;
  readonly stdout: Buffer;
  readonly stderr: Buffer;
}

/**
 * One connection to a target. Requests of one identity run in the order they were given, the next one already on the wire; shells for
 * other identities open when first needed. Fails with E_LINK_LOST (outcome unknown), E_BECOME, E_TIMEOUT, E_LIMIT, E_INTERRUPTED.
 */
export interface Connection {
  /** Identifies the machine, whatever name leads to it: machine-id, boot id and root file system. */
  readonly target: string;
  /** What programs get from this login, such as variables or a forwarded agent. Logins are interchangeable only if it is equal. */
  readonly features?: string;
  run(request: Request): Promise<Response>;
  /** A TCP stream opened from the target (ssh's direct-tcpip). */
  forward(host: string, port: number): Promise<NodeJS.ReadWriteStream>;
  /** With `keep`, the connection daemon may keep the connection for the next run. Otherwise the next connect logs in again. */
  close(keep?: boolean): Promise<void>;
}

/** Fails with E_ROUTE, E_CONNECT, E_AUTH or E_HOST_KEY. */
export interface Connector {
  connect(address: Address, signal?: AbortSignal): Promise<Connection>;
}
