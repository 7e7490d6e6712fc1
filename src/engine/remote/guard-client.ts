import { controllerHost, controllerUser } from '../../model/identity.ts';
import type { Duplex } from 'node:stream';
import type { Clock } from '../../model/clock.ts';
import { KplayError } from '../../model/errors.ts';
import { endpointOf } from '../../model/endpoint.ts';
import type { GuardClient, Login, Question, Reply } from '../../cluster/guard/guard.ts';
import { HttpClient, type HttpRequest, type HttpResponse, type Origin } from '../../hosts/http/client.ts';
import type { Inventory } from '../../inventory/inventory.ts';
import type { Request, Response } from '../../model/session.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import { isLockedScript, lockScript, parseLocks, unlockScript } from './lock-scripts.ts';
import { hostViewScript, noViewAfter, runningScript, viewFrom } from './host-processes.ts';
import type { ExecutionContext, Target } from './targets.ts';

const ANSWER_MS = 3_000;
const SCRIPT_MS = 10_000;
/** Leaves time for the rest when both Docker and systemd hang. */
const VIEW_MS = 20_000;

export interface GuardClientOptions {
  readonly inventory: Inventory;
  /** A host's variables. */
  readonly scopeOf: (host: string) => Scope;
  /** Connects to a host as the user that the task runs as. */
  readonly contextOf: (host: string) => Promise<ExecutionContext>;
  /** Forgets a connection that broke, so that a host that was rebooted is reached again. */
  readonly reset: (target: Target) => Promise<void>;
  readonly run: string;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** How long an unreachable host is not retried, as a guard makes several requests to each host. */
const GIVEN_UP_MS = 5_000;

/** A guard's view of the run's hosts. */
export const guardClient = ({ inventory, scopeOf, contextOf: reach, reset, run, clock, signal }: GuardClientOptions): GuardClient => {
  const by = `run ${run} of ${controllerUser()}@${controllerHost()}`;
  const lost = new Map<string, { readonly error: unknown; readonly at: number }>();
  const contextOf = async (host: string): Promise<ExecutionContext> => {
    const last = lost.get(host);
    if (last && clock.tick() < last.at + GIVEN_UP_MS) throw last.error;
    try {
      return await reach(host);
    } catch (error) {
      lost.set(host, { error, at: clock.tick() });
      throw error;
    }
  };
  /** Treats an error as no answer, but rethrows an interruption. */
  const unlessInterrupted = (error: unknown): undefined => {
    signal.throwIfAborted();
    if (error instanceof KplayError && error.code === 'E_INTERRUPTED') throw error;
  };
  /** `aside`: do not wait for an action that is running on the host. */
  const runOn = async (host: string, script: string, more: Pick<Request, 'timeoutMs' | 'aside' | 'lock'> = {}): Promise<Response> => {
    const { target, become } = await contextOf(host);
    try {
      return await target.connection.run({ script, timeoutMs: SCRIPT_MS, signal, ...(become && { become }), ...more });
    } catch (error) {
      if (error instanceof KplayError && error.code === 'E_LINK_LOST') await reset(target);
      throw error;
    }
  };
  /** An inspection makes its own Login objects, so the files are read once for each inspection. */
  const credentials = new WeakMap<Login, Origin['tls']>();
  const tlsFor = async (host: string, login: Login | undefined): Promise<Origin['tls']> => {
    if (login === undefined) return { rejectUnauthorized: false };
    if (!credentials.has(login)) credentials.set(login, tlsIn(await runOn(host, loginScript(login), { aside: true })));
    return credentials.get(login);
  };
  /** What a host prints; undefined where it cannot be reached, or the script fails. */
  const runScript = async (host: string, script: string, more: Pick<Request, 'aside' | 'lock'> = {}): Promise<string | undefined> => {
    try {
      const { rc, stdout } = await runOn(host, script, more);
      return rc === 0 ? stdout.toString() : undefined;
    } catch (error) {
      return unlessInterrupted(error);
    }
  };
  return {
    hostsOf: name => {
      const group = inventory.groups.get(name);
      return group ? inventory.hostsOf(group).map(host => host.name) : [];
    },
    variable(host, name) {
      const value = scopeOf(host).lookup(name);
      return value === undefined || value === null ? undefined : String(toPlain(value));
    },
    async http(host, question): Promise<Reply> {
      try {
        const tls = question.url.startsWith('https:') ? await tlsFor(host, question.login) : undefined;
        const { status, body } = await answerTo(question, tls, await contextOf(host), signal);
        return { status, body };
      } catch (error) {
        unlessInterrupted(error);
        // Both sshd and the kernel report `refused` if nothing listens. Any other error is inconclusive.
        return { status: /refused/i.test(String(error)) ? 'refused' : 'silent', why: String(error) };
      }
    },
    async view(host, program, only) {
      try {
        return viewFrom(
          await runOn(host, (only ? runningScript : hostViewScript)(program), { timeoutMs: VIEW_MS, aside: only !== undefined }),
        );
      } catch (error) {
        unlessInterrupted(error);
        return noViewAfter(error);
      }
    },
    hasFiles: async (host, paths) =>
      (await runScript(host, sh`for path in ${paths}; do [ -e "$path" ] || exit; done`, { aside: true })) !== undefined,
    isLocked: async (host, permit) => (await runScript(host, isLockedScript(permit))) === 'yes\n',
    async lock(host, permit, acting) {
      const printed = await runScript(host, lockScript(permit, { run, by, acting }), { lock: { name: permit, isHeld: true } });
      return printed === undefined ? undefined : parseLocks(printed, run);
    },
    // A lock that cannot be removed becomes invalid with the shell that made it.
    unlock: async (host, permit, ended) =>
      void (await runScript(host, unlockScript(permit, ended), { lock: { name: permit, isHeld: false } })),
  };
};

const answerTo = async (
  { url: text, body, form }: Question,
  tls: Origin['tls'],
  where: ExecutionContext,
  signal: AbortSignal,
): Promise<HttpResponse> => {
  const url = new URL(text);
  const origin: Origin = { ...endpointOf(url), ...(tls && { tls }) };
  const { connection } = where.target;
  using client = new HttpClient(origin, async () => (await connection.forward(origin.host, origin.port)) as Duplex);
  return await client.send({
    method: body || form ? 'POST' : 'GET',
    path: url.pathname + url.search,
    signal: AbortSignal.any([signal, AbortSignal.timeout(ANSWER_MS)]),
    ...(body && written('application/json', JSON.stringify(body))),
    ...(form && written('application/x-www-form-urlencoded', new URLSearchParams(form as [string, string][]).toString())),
  });
};
const written = (type: string, body: string): Pick<HttpRequest, 'headers' | 'body'> => ({ headers: { 'content-type': type }, body });

const loginScript = ({ ca, cert, key }: Login): string =>
  sh`for file in ${[ca, cert, key]}; do cat -- "$file" && printf '\0' || exit; done`;
/** If the credential files are missing, the TLS handshake reports the error. */
const tlsIn = ({ rc, stdout }: Response): Origin['tls'] => {
  const [ca = '', cert = '', key = ''] = stdout.toString().split('\0');
  return rc === 0 ? { secureContext: process.getBuiltinModule('node:tls').createSecureContext({ ca, cert, key }) } : {};
};
