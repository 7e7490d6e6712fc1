import type { Clock } from '../../../model/clock.ts';
import type { Connection } from '../../../model/session.ts';
import { connectionOver, type Link } from '../connection.ts';
import { forward, startProgram } from './channels.ts';
import type { Dial } from './dial.ts';
import { type JumpLogins, loginOverRoute } from './jumps.ts';
import type { Login, LoginContext } from './login.ts';
import type { Route } from './route.ts';

/** Connects along a route with ssh2. `dial` may give a connection to the first host that was started already. */
export const connectSsh = async (
  route: Route,
  jumpLogins: JumpLogins,
  context: LoginContext,
  signal?: AbortSignal,
  dial?: Dial,
): Promise<Connection> => {
  const handle = await loginOverRoute(route, jumpLogins, context, signal, dial);
  return connectionOver({ ...linkOver(route, handle.login, context.clock), end: handle.release });
};

/** What a connection needs of a login to a route's target. */
export const linkOver = ({ target, env }: Route, login: Login, clock: Clock): Omit<Link, 'end'> => ({
  host: target.identity.inventoryName,
  clock,
  timeoutMs: target.timeoutMs,
  lostReason: () => login.lostReason(),
  start: command => startProgram(login, target, command, env),
  forward: (host, port) => forward(login, target, host, port),
});
