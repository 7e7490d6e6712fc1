import { randomBytes } from 'node:crypto';
import { unlessAborted } from '../../model/abort.ts';
import type { Clock } from '../../model/clock.ts';
import { KplayError } from '../../model/errors.ts';
import type { Become, Connection, Request, Response } from '../../model/session.ts';
import { STALE_STATUS } from '../shell/startup-files.ts';
import { type ChangeCounter, ReplaceableShell } from './replaceable-shell.ts';
import { type ShellLauncher, startShell } from './shell/handshake.ts';
import { LinkLost } from './shell/link-lost.ts';
import { forwardThroughProgram, isForwardingForbidden } from './shell/tcp-relay.ts';
import { interrupted, Shell } from './shell/shell.ts';
import { SpareShells } from './spare-shells.ts';

/** What carries a connection: it starts programs on the target and opens TCP streams from there. */
export interface Link extends ShellLauncher {
  forward(host: string, port: number): Promise<NodeJS.ReadWriteStream>;
  /** With `keep`, another run may use the link: nothing runs over it, and no shell was given up. */
  end(keep: boolean): void;
  /** How many requests may run beside the others. sshd lets ten programs run over one login, unless its MaxSessions says otherwise. */
  readonly mostAside?: number;
  /** Why nothing can be started any more; undefined while the link is up. */
  lostReason(): string | undefined;
}

/** A connection that may serve one run after another. */
export interface ReusableConnection extends Connection {
  /** Ends what belongs to one run: the shells of other users. Returns whether another run may use the rest. */
  prepareForReuse(): Promise<boolean>;
  /** Ends all shells, but not the link. */
  closeShells(): Promise<void>;
}

/** The shell of one user, from when it is first needed. */
interface ShellSlot {
  readonly become: Become | undefined;
  readonly opening: Promise<ReplaceableShell>;
  opened?: ReplaceableShell;
}

const keyOf = (become: Become | undefined): string =>
  JSON.stringify([become?.method, become?.user, become?.password, become?.flags, become?.exe]);
const LOGIN_USER = keyOf(undefined);
const DECLINED: Response = { rc: STALE_STATUS, stdout: Buffer.alloc(0), stderr: Buffer.alloc(0) };

/** A connection over a link. The login user's shell is started at once, because it tells which machine this is; the others when they are needed. */
export const connectionOver = async (link: Link): Promise<ReusableConnection> => {
  const { host, clock } = link;
  const slots = new Map<string, ShellSlot>();
  const needTerminal = new Set<string>();
  const changes: ChangeCounter = { count: 0 };
  let target = '';
  let closed: string | undefined;
  let hasLostShell = false;

  const start = async (become: Become | undefined): Promise<Shell> => {
    const { channel, ready, hasTerminal } = await startShell(link, become, needTerminal.has(keyOf(become))).catch((error: unknown) => {
      const lost = target === '' ? undefined : link.lostReason();
      throw lost === undefined ? error : new LinkLost(host, lost, false);
    });
    target ||= ready.target;
    if (hasTerminal) needTerminal.add(keyOf(become));
    const runInNewShell = async (script: () => string): Promise<string> => {
      const shell = await start(become);
      try {
        const { stdout, stderr } = await shell.run({ script: script() });
        return Buffer.concat([stdout, stderr]).toString();
      } finally {
        await shell.close();
      }
    };
    return new Shell({ host, clock, channel, ready, nonce: randomBytes(16).toString('hex'), runInNewShell });
  };

  const startReplaceable = async (become: Become | undefined): Promise<ReplaceableShell> =>
    new ReplaceableShell(await start(become), become, changes);

  const replace = async (stale: ReplaceableShell, become: Become | undefined): Promise<ReplaceableShell> => {
    await stale.shell.retire();
    // sshd counts a closed session toward MaxSessions until it has handled all the packets that arrived with the last one.
    return startReplaceable(become).catch((error: unknown) => {
      if (error instanceof KplayError && error.code === 'E_CONNECT') return startReplaceable(become);
      throw error;
    });
  };

  /** `stale` is replaced, unless another request has already done that. */
  const shellOf = async (become: Become | undefined, stale?: ReplaceableShell): Promise<ReplaceableShell> => {
    const key = keyOf(become);
    const known = slots.get(key);
    const replaces = stale !== undefined && known?.opened === stale;
    if (known && !replaces && !known.opened?.shell.isLost) return known.opening;
    hasLostShell ||= known !== undefined && !replaces;
    const lost = closed ?? link.lostReason();
    if (lost !== undefined) throw new LinkLost(host, lost, false);
    const slot: ShellSlot = {
      become,
      opening: (replaces ? replace(stale, become) : startReplaceable(become)).then(
        opened => (slot.opened = opened),
        (error: unknown) => {
          if (slots.get(key) === slot) slots.delete(key);
          throw error;
        },
      ),
    };
    slots.set(key, slot);
    return slot.opening;
  };

  const spares = new SpareShells(startReplaceable, link.mostAside);
  const closeSlots = async (keys: readonly string[]): Promise<void> => {
    const closing = keys.map(key => slots.get(key)!.opening);
    for (const key of keys) slots.delete(key);
    await Promise.allSettled(closing.map(async opening => (await opening).shell.close()));
  };

  const run = async (request: Request, stale?: ReplaceableShell): Promise<Response> => {
    if (request.aside === true && request.speculative !== true && closed === undefined)
      return spares.run(keyOf(request.become), request, () => run({ ...request, aside: false }));
    const { account } = request;
    if (account !== undefined && account !== request.become?.user)
      await Promise.all([
        spares.closeIdle(),
        closeSlots([...slots].filter(([, { become }]) => become?.user === account).map(([key]) => key)),
      ]);
    // Opening a shell may wait for sudo, which the user does not want to wait for after an interrupt.
    const shell = await unlessAborted(shellOf(request.become, stale), request.signal, () => interrupted(host));
    const response = await shell.run(request, stale !== undefined).catch((error: unknown) => {
      // The shell ended before it was sent any of this request, and the link is still up: another shell runs it.
      if (error instanceof LinkLost && !error.started && (closed ?? link.lostReason()) === undefined) return run(request);
      throw error;
    });
    return response ?? (request.speculative === true ? DECLINED : run(request, shell));
  };

  try {
    await shellOf(undefined);
  } catch (error) {
    link.end(false);
    throw error;
  }

  const isReusable = (): boolean =>
    !hasLostShell && !spares.hasLostOne && [...slots.values()].every(({ opened }) => opened?.shell.isLost === false);
  const end = async (keys: readonly string[]): Promise<void> => void (await Promise.all([spares.close(), closeSlots(keys)]));

  return {
    target,
    forward: (to, port) =>
      link.forward(to, port).catch((error: unknown) => {
        if (isForwardingForbidden(error)) return forwardThroughProgram(host, link.start, to, port);
        throw error;
      }),
    run: request => run(request),
    async prepareForReuse() {
      const reusable = isReusable();
      await end([...slots.keys()].filter(key => key !== LOGIN_USER));
      return reusable && link.lostReason() === undefined;
    },
    async closeShells() {
      closed = 'closed';
      await end([...slots.keys()]);
    },
    async close(keep = false) {
      closed = 'closed';
      const reusable = isReusable();
      await end([...slots.keys()]);
      link.end(keep && reusable);
    },
  };
};

/** Does some work over a login that was kept. Its host may have disappeared silently, so `onTimeout` gives the login up if the work takes too long. */
export const withTimeout = async <T>(clock: Clock, timeoutMs: number, onTimeout: () => void, work: () => Promise<T>): Promise<T> => {
  const done = new AbortController();
  clock.wait(timeoutMs, done.signal).then(onTimeout, () => undefined);
  try {
    return await work();
  } finally {
    done.abort();
  }
};
