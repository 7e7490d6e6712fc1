import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Algorithms, AnyAuthMethod, AuthHandlerMiddleware, Client, ConnectConfig } from 'ssh2';
import type { Clock } from '../../../model/clock.ts';
import { KplayError } from '../../../model/errors.ts';
import { interrupted } from '../shell/shell.ts';
import { isShortRsaKey } from './algorithms.ts';
import { Credentials } from './credentials.ts';
import type { Dial } from './dial.ts';
import type { Hop } from './hop.ts';
import { describeHost, type HostIdentity, HostKeys } from './host-keys.ts';
import { type AskPassphrase, KeyRing, type Ssh2 } from './key-ring.ts';
import { authError, type ClientError, closedError, connectError, LoginError, timeoutError } from './login-errors.ts';

/** What all logins of a run share. */
export interface LoginContext {
  readonly ssh2: Ssh2;
  readonly hostKeys: HostKeys;
  readonly keyRing: KeyRing;
  readonly clock: Clock;
}

export const createLoginContext = (
  ssh2: Ssh2,
  clock: Clock,
  askPassphrase: AskPassphrase | undefined,
  hostKeys = new HostKeys(),
): LoginContext => ({ ssh2, clock, hostKeys, keyRing: new KeyRing(ssh2, askPassphrase) });

/** An authenticated ssh connection. */
export interface Login {
  readonly client: Client;
  /** The host keys that were verified on the way: those of the jump hosts, then that of the host itself. */
  readonly verifiedKeys: readonly VerifiedKey[];
  /** Why the connection is lost. Undefined until the client's `close` event. */
  lostReason(): string | undefined;
  end(): void;
}

interface VerifiedKey {
  readonly identity: HostIdentity;
  readonly key: Buffer;
}

/**
 * The pauses before another attempt when sshd drops connections because too many are being opened (MaxStartups). The OpenSSH clients that Ansible runs wait
 * as long: 2ⁿ−1 s.
 */
const PAUSES_MS = [1000, 3000, 7000];

/** The pause between the attempts of ConnectionAttempts. */
const UNREACHABLE_PAUSE_MS = 1000;

/** Repeats a login that the host dropped, and one that did not reach it if `attempts` is more than 1. */
export const withRetries = async <T>(
  attempt: () => Promise<T>,
  attempts: number,
  clock: Clock,
  signal: AbortSignal | undefined,
): Promise<T> => {
  // The pause is random, because many hosts may be behind the same busy sshd.
  const afterDrop = PAUSES_MS.map(pauseMs => pauseMs * (0.5 + Math.random() / 2));
  for (let attemptsLeft = attempts; ;) {
    try {
      return await attempt();
    } catch (error) {
      const reason = error instanceof LoginError ? error.failure.reason : undefined;
      const pauseMs =
        reason === 'dropped' ? afterDrop.shift() : reason === 'unreachable' && --attemptsLeft > 0 ? UNREACHABLE_PAUSE_MS : undefined;
      if (pauseMs === undefined) throw error;
      await clock.wait(pauseMs, signal);
    }
  }
};

/** Connects and authenticates. `dial` gives the stream for the ssh connection: a TCP socket, or a channel of the host before. */
export const login = (hop: Hop, context: LoginContext, dial: Dial, signal?: AbortSignal): Promise<Login> =>
  withRetries(() => attemptLogin(hop, context, dial, signal), hop.connectionAttempts, context.clock, signal);

const attemptLogin = async (hop: Hop, context: LoginContext, dial: Dial, signal: AbortSignal | undefined): Promise<Login> => {
  const serverHostKey = await context.hostKeys.algorithms(hop.identity, hop.algorithms.serverHostKey);
  const algorithms = { ...hop.algorithms, ...(serverHostKey && { serverHostKey }) } as Algorithms;
  const stream = await dial();
  const client = new context.ssh2.Client();
  const { ready, fail, timeout, config, verifiedKeys, lostReason } = startDialogue(hop, context, client, stream);
  const onAbort = (): void => fail(interrupted(hop.identity.inventoryName));
  signal?.addEventListener('abort', onAbort, { once: true });
  try {
    client.connect({ ...config, sock: stream, algorithms });
    if (signal?.aborted) onAbort();
    timeout.start();
    await ready;
    return { client, verifiedKeys, lostReason, end: () => endClient(client, stream) };
  } catch (error) {
    stream.destroy();
    throw error;
  } finally {
    timeout.stop();
    signal?.removeEventListener('abort', onAbort);
  }
};

/** A time limit for the host's answers. It is stopped while our own side takes its time, such as when a user types a passphrase. */
interface Timeout {
  start(): void;
  stop(): void;
}

const createTimeout = (clock: Clock, limitMs: number, onTimeout: () => void): Timeout => {
  let waiting = new AbortController();
  // Without a reason it would make an error, whose stack keeps all that is on it as long as the connection lasts.
  const stop = (): void => waiting.abort('stopped');
  const start = (): void => {
    stop();
    waiting = new AbortController();
    clock.wait(limitMs, waiting.signal).then(onTimeout, () => undefined);
  };
  return { start, stop };
};

interface LoginDialogue extends Pick<Login, 'verifiedKeys' | 'lostReason'> {
  readonly ready: Promise<void>;
  readonly fail: (error: unknown) => void;
  readonly timeout: Timeout;
  readonly config: ConnectConfig;
}

/** Our side of a login: whether to trust the host, which credentials to offer, and what to make of errors and silence. */
const startDialogue = (hop: Hop, { ssh2, hostKeys, keyRing, clock }: LoginContext, client: Client, stream: Duplex): LoginDialogue => {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const credentials = new Credentials(hop, keyRing, ssh2);
  const { progress } = credentials;
  const timeout = createTimeout(clock, hop.timeoutMs, () => reject(timeoutError(hop, !(stream instanceof Socket && stream.connecting))));
  const verifiedKeys: VerifiedKey[] = [];
  let lostReason: string | undefined;

  client.on('ready', resolve);
  client.on('error', (error: ClientError) => {
    // After an error of the agent, ssh2 continues with the next credential.
    if (error.level === 'agent') return void progress.attempts.push({ label: 'agent', note: error.message });
    lostReason ??= error.message || 'connection failed';
    reject(connectError(hop, error, progress));
  });
  client.on('close', () => {
    lostReason ??= 'closed by the host';
    reject(closedError(hop, 'the login was not complete', progress));
  });
  client.on('change password', () => {
    const attempts = [...progress.attempts, { label: 'password', note: 'expired: change it first' }];
    reject(authError(hop, { ...progress, attempts, isPasswordRejected: true }));
  });

  const verifyHostKey = async (key: Buffer): Promise<void> => {
    if (isShortRsaKey(key, hop.minRsaBits))
      throw new KplayError(
        'E_HOST_KEY',
        `The RSA host key of ${describeHost(hop.identity)} is shorter than RequiredRSASize (${hop.minRsaBits}).`,
        {
          hint: 'Generate a longer key on the host.',
        },
      );
    await hostKeys.verify(hop.identity, key);
  };
  const hostVerifier = (key: Buffer, verify: (trusted: boolean) => void): void => {
    // ssh2 asks again at each rekeying. It must be answered at once: what ssh2 sends while it waits for an answer is garbled.
    if (verifiedKeys.some(each => each.key.equals(key))) return verify(true);
    verifyHostKey(key).then(
      () => {
        verifiedKeys.push({ identity: hop.identity, key });
        verify(true);
      },
      (error: unknown) => {
        reject(error);
        verify(false);
      },
    );
  };
  const authHandler: AuthHandlerMiddleware = (offered, isPartial, next) => {
    timeout.stop();
    credentials.next(offered, isPartial === true).then(method => {
      timeout.start();
      // `false` ends the login; the types do not know that.
      next(method ?? (false as unknown as AnyAuthMethod));
    }, reject);
  };
  const { user: username, keepaliveMs: keepaliveInterval, keepaliveCountMax } = hop;
  const config = { username, readyTimeout: 0, keepaliveInterval, keepaliveCountMax, hostVerifier, authHandler };
  return { ready: promise, fail: reject, verifiedKeys, lostReason: () => lostReason, timeout, config };
};

/** Says goodbye to the host, but does not wait for one that no longer reads. */
const endClient = (client: Client, stream: Duplex): void => {
  client.end();
  if ('destroySoon' in stream && typeof stream.destroySoon === 'function') stream.destroySoon();
  else stream.end();
};
