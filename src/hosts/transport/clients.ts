import { extendError, KplayError } from '../../model/errors.ts';
import type { Address, Connection } from '../../model/session.ts';
import { Openssh, type OpensshOptions } from './openssh/connect.ts';
import { KeyFileRefused } from './openssh/errors.ts';
import { OpensshReasons } from './openssh/reasons.ts';
import { loginName } from './ssh/hop.ts';
import { LoginError, type LoginFailure } from './ssh/login-errors.ts';
import type { Route } from './ssh/route.ts';

/** `client` names the SSH client, and why it is used. */
interface Connected {
  readonly connection: Connection;
  readonly client: string;
}

const INSTALL = 'Install the OpenSSH client (openssh-client).';

/**
 * Chooses the SSH client for each host of a run: the built-in one, unless the configuration or the host needs OpenSSH. A host key that one of
 * them rejects is never shown to the other.
 */
export class SshClients {
  readonly #options: OpensshOptions;
  readonly #openssh: Openssh;
  readonly #reasons: OpensshReasons;
  /** Why the built-in client failed for a login. Remembering it spares a jump host one failed login for each host behind it. */
  readonly #failed = new Map<string, string>();
  readonly #warned = new Set<string>();

  constructor(options: OpensshOptions) {
    this.#options = options;
    this.#openssh = new Openssh(options);
    this.#reasons = new OpensshReasons(options.hostKeys, options.ask !== undefined || options.env['SSH_ASKPASS'] !== undefined);
  }

  async connect(address: Address, route: Route, builtIn: () => Promise<Connection>, signal: AbortSignal | undefined): Promise<Connected> {
    try {
      return await this.#logIn(address, route, builtIn, signal);
    } catch (error) {
      const isDenied = error instanceof KplayError && error.code === 'E_AUTH';
      const connection = isDenied ? await this.#openssh.joinMaster(address, route) : undefined;
      if (!connection) throw error;
      return { connection, client: 'OpenSSH, because only the master connection at ControlPath is logged in' };
    }
  }

  async #logIn(address: Address, route: Route, builtIn: () => Promise<Connection>, signal: AbortSignal | undefined): Promise<Connected> {
    const known = [...route.jumps, route.target].flatMap(hop => this.#failed.get(loginName(hop)) ?? []);
    const needs = [...(await this.#reasons.beforeLogin(address, route)), ...known.map(reason => ({ reason }))];
    if (needs.length > 0) {
      const reasons = [...new Set(needs.map(({ reason }) => reason))].join(', and ');
      const isRequired = needs.some(need => 'isRequired' in need);
      const connected = await this.#tryOpenssh(address, route, reasons, isRequired, signal);
      if (connected) return connected;
    }
    try {
      return { connection: await builtIn(), client: 'built-in' };
    } catch (error) {
      if (!(error instanceof LoginError)) throw error;
      return this.#fallBack(address, route, error, signal);
    }
  }

  /** Undefined, after a warning, if OpenSSH cannot be used and the built-in client may still log in. */
  async #tryOpenssh(
    address: Address,
    route: Route,
    reasons: string,
    isRequired: boolean,
    signal?: AbortSignal,
  ): Promise<Connected | undefined> {
    if (!this.#openssh.isInstalled(address)) {
      const missing = `${address.sshExecutable ?? 'ssh'} is not installed`;
      if (isRequired)
        throw new KplayError('E_CONNECT', `${address.name} needs OpenSSH because ${reasons}, but ${missing}.`, { hint: INSTALL });
      return this.#warn(`${reasons}, but ${missing}: connecting without this feature. ${INSTALL}`);
    }
    try {
      return await this.#connectOpenssh(address, route, reasons, signal);
    } catch (error) {
      if (isRequired || !(error instanceof KeyFileRefused)) throw error;
      return this.#warn(`${reasons}, but OpenSSH refuses a key: connecting without this feature. ${error.refusal}`);
    }
  }

  async #fallBack(address: Address, route: Route, error: LoginError, signal: AbortSignal | undefined): Promise<Connected> {
    const { failure } = error;
    const reason = await this.#reasons.afterFailure(route, failure);
    if (reason === undefined) throw error;
    if (!this.#openssh.isInstalled(address)) throw extendError(error, { hint: `OpenSSH may succeed, because ${reason}. ${INSTALL}` });
    try {
      const connected = await this.#connectOpenssh(rejectedPassword(failure) ? withoutPassword(address) : address, route, reason, signal);
      if (!rejectedPassword(failure)) this.#failed.set(failure.login, reason);
      return connected;
    } catch (second) {
      if (!(second instanceof KplayError) || second.code !== 'E_AUTH' || error.code !== 'E_AUTH') throw second;
      throw extendError(error, { detail: `${error.detail}\n${second.message}\n${second.detail}` });
    }
  }

  async #connectOpenssh(address: Address, route: Route, reason: string, signal: AbortSignal | undefined): Promise<Connected> {
    return { connection: await this.#openssh.connect(address, route, reason, signal), client: `OpenSSH, because ${reason}` };
  }

  #warn(message: string): undefined {
    if (!this.#warned.has(message)) this.#options.warn?.(message);
    this.#warned.add(message);
    return undefined;
  }
}

const rejectedPassword = (failure: LoginFailure): boolean => failure.reason === 'authentication' && failure.progress.isPasswordRejected;

/** A wrong password is sent once, and no prompt for it is started, because a few failures lock the account. */
const withoutPassword = ({ password: _rejected, sshArgs, ...address }: Address): Address => ({
  ...address,
  sshArgs: { before: ['-o', 'KbdInteractiveAuthentication=no', ...(sshArgs?.before ?? [])], after: sshArgs?.after ?? [] },
});
