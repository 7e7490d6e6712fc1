import { spawnStream } from '../shell/process.ts';
import { userShell } from '../ssh-config/program.ts';
import { forward } from './channels.ts';
import { type Dial, dialTcp } from './dial.ts';
import type { Hop } from './hop.ts';
import { type Login, login, type LoginContext } from './login.ts';
import type { Route } from './route.ts';

/** A login, and how to end it together with everything that was opened for it. */
export interface LoginHandle {
  readonly login: Login;
  release(): void;
}

/** Logins to jump hosts. All hosts behind one share its login, which ends with the last of them. */
export class JumpLogins {
  readonly #logins = new Map<string, { readonly login: Promise<Login>; users: number }>();

  /** `way` holds the hosts, and the command that leads to the first one. The same address behind another jump host is another host. */
  async acquire(way: readonly [hops: readonly Hop[], proxyCommand: string | undefined], open: () => Promise<Login>): Promise<LoginHandle> {
    const key = JSON.stringify(way);
    const known = this.#logins.get(key);
    const shared = known && (await isAlive(known.login)) ? known : { login: open(), users: 0 };
    this.#logins.set(key, shared);
    shared.users += 1;
    const release = (): void => {
      shared.users -= 1;
      if (shared.users > 0) return;
      if (this.#logins.get(key) === shared) this.#logins.delete(key);
      void shared.login.then(
        each => each.end(),
        () => undefined,
      );
    };
    try {
      return { login: await shared.login, release };
    } catch (error) {
      release();
      throw error;
    }
  }
}

const isAlive = (opening: Promise<Login>): Promise<boolean> =>
  opening.then(
    each => each.lostReason() === undefined,
    () => false,
  );

/** Logs in to a route's target. */
export const loginOverRoute = (
  route: Route,
  jumpLogins: JumpLogins,
  context: LoginContext,
  signal?: AbortSignal,
  dial?: Dial,
): Promise<LoginHandle> =>
  loginThroughJumps(
    { jumps: route.jumps, target: route.target, proxyCommand: route.proxyCommand },
    { dial: dial ?? dialFirst(route), jumpLogins, context },
    signal,
  );

const dialFirst = ({ jumps: [first], target, proxyCommand }: Route): Dial =>
  proxyCommand === undefined ? dialTcp(first ?? target) : () => Promise.resolve(spawnStream([userShell(), '-c', `exec ${proxyCommand}`]));

type Way = Pick<Route, 'jumps' | 'target'> & { readonly proxyCommand: string | undefined };

interface WayContext {
  /** Dials the first host. */
  readonly dial: Dial;
  readonly jumpLogins: JumpLogins;
  readonly context: LoginContext;
}

/** Logs in to the last jump host, through those before it, and from there to the target. */
const loginThroughJumps = async (
  { jumps, target, proxyCommand }: Way,
  wayContext: WayContext,
  signal: AbortSignal | undefined,
): Promise<LoginHandle> => {
  const { dial, jumpLogins, context } = wayContext;
  const lastJump = jumps.at(-1);
  if (lastJump === undefined) {
    const direct = await login(target, context, dial, signal);
    return { login: direct, release: () => direct.end() };
  }
  const via = await jumpLogins.acquire([jumps, proxyCommand], async () => {
    const way = { jumps: jumps.slice(0, -1), target: lastJump, proxyCommand };
    // No signal: other hosts may wait for this login as well.
    const { login: jump, release } = await loginThroughJumps(way, wayContext, undefined);
    return { ...jump, end: release };
  });
  try {
    const last = await login(target, context, () => forward(via.login, lastJump, target.host, target.port), signal);
    const release = (): void => {
      last.end();
      via.release();
    };
    return { login: { ...last, verifiedKeys: [...via.login.verifiedKeys, ...last.verifiedKeys] }, release };
  } catch (error) {
    via.release();
    throw error;
  }
};
