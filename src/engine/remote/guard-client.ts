import { controllerHost, controllerUser } from '../../model/identity.ts';
import type { Duplex } from 'node:stream';
import type { Clock } from '../../model/clock.ts';
import { KplayError } from '../../model/errors.ts';
import { endpointOf } from '../../model/endpoint.ts';
import type { GuardClient, Login, Question, Reply } from '../../guard/guard.ts';
import { HttpClient, type HttpRequest, type HttpResponse, type Origin } from '../../http/client.ts';
import type { Inventory } from '../../inventory/inventory.ts';
import type { Response } from '../../model/session.ts';
import { sh } from '../../shell/sh.ts';
import { toPlain } from '../../value/plain.ts';
import type { Scope } from '../../value/scope.ts';
import { claimedScript, claimScript, readClaims, unclaimScript } from './claims.ts';
import { hostViewScript, noViewAfter, viewFrom } from './host-processes.ts';
import type { ExecutionContext } from './targets.ts';

const ANSWER_MS = 3_000;
const SCRIPT_MS = 10_000;
/** Leaves time for the rest when both Docker and systemd hang. */
const VIEW_MS = 20_000;

export interface GuardClientOptions {
  readonly inventory: Inventory;
  /** A host's variables. */
  readonly scopeOf: (host: string) => Scope;
  /** How a host is asked: as the user who is to act. */
  readonly contextOf: (host: string) => Promise<ExecutionContext>;
  readonly run: string;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** For so long an unreachable host is not tried again, as a guard asks it several things. */
const GIVEN_UP_MS = 5_000;

/** A guard's view of the run's hosts. */
export const guardClient = ({ inventory, scopeOf, contextOf: reach, run, clock, signal }: GuardClientOptions): GuardClient => {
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
  /** An error is no answer, unless the run was interrupted: then it is thrown. */
  const unlessInterrupted = (error: unknown): undefined => {
    signal.throwIfAborted();
    if (error instanceof KplayError && error.code === 'E_INTERRUPTED') throw error;
  };
  const runOn = async (host: string, script: string, timeoutMs = SCRIPT_MS): Promise<Response> => {
    const { target, become } = await contextOf(host);
    return target.connection.run({ script, timeoutMs, signal, ...(become && { become }) });
  };
  /** What a host prints; undefined where it cannot be reached, or the script fails. */
  const tell = async (host: string, script: string): Promise<string | undefined> => {
    try {
      const { rc, stdout } = await runOn(host, script);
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
        const { status, body } = await answerTo(question, await contextOf(host), signal);
        return { status, body };
      } catch (error) {
        unlessInterrupted(error);
        // Both sshd and the kernel say `refused` when nothing listens; any other error leaves that open.
        return { status: /refused/i.test(String(error)) ? 'refused' : 'silent', why: String(error) };
      }
    },
    async view(host, program) {
      try {
        return viewFrom(await runOn(host, hostViewScript(program), VIEW_MS));
      } catch (error) {
        unlessInterrupted(error);
        return noViewAfter(error);
      }
    },
    isClaimed: async (host, permit) => (await tell(host, claimedScript(permit))) === 'yes\n',
    async claim(host, permit, acting) {
      const printed = await tell(host, claimScript(permit, { run, by, acting }));
      return printed === undefined ? undefined : readClaims(printed, run);
    },
    // A claim that cannot be removed becomes invalid with the shell that made it.
    unclaim: async (host, permit, ended) => void (await tell(host, unclaimScript(permit, ended))),
  };
};

const answerTo = async (
  { url: text, login, body, form }: Question,
  where: ExecutionContext,
  signal: AbortSignal,
): Promise<HttpResponse> => {
  const url = new URL(text);
  const tls = url.protocol === 'https:' ? await proofs(where, login) : undefined;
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

/** The login's files, read in one request; where they are missing, TLS says what it needs. A server on the host's own loopback needs no matching name. */
const proofs = async ({ target, become }: ExecutionContext, login: Login | undefined): Promise<Origin['tls']> => {
  if (login === undefined) return { rejectUnauthorized: false };
  const script = sh`for file in ${[login.ca, login.cert, login.key]}; do cat -- "$file" && printf '\0' || exit; done`;
  const { rc, stdout } = await target.connection.run({ script, ...(become && { become }) });
  const [ca = '', cert = '', key = ''] = stdout.toString().split('\0');
  return rc === 0 ? { ca, cert, key } : {};
};
