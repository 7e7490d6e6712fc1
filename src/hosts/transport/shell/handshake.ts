import { randomBytes } from 'node:crypto';
import type { Clock } from '../../../model/clock.ts';
import { KplayError } from '../../../model/errors.ts';
import type { Become } from '../../../model/session.ts';
import type { Channel } from '../../shell/channel.ts';
import { findReady, type ShellGreeting, remoteShellCommand } from '../../shell/remote-shell.ts';
import { asksPassword, becomeCommand, becomeFailure, needsTerminal, readsPasswordFromStdin, withoutPrompts } from './become.ts';

/** What is needed to start a remote shell. */
export interface ShellLauncher {
  /** What messages call the host. */
  readonly host: string;
  readonly clock: Clock;
  readonly timeoutMs: number;
  readonly start: (command: string) => Promise<Channel>;
}

interface StartedShell {
  readonly channel: Channel;
  readonly ready: ShellGreeting;
  readonly hasTerminal: boolean;
}

/**
 * Starts the remote shell of one user and waits until it is ready. If sudo asks for a terminal, it is run again with one; `hasTerminal` skips the first
 * attempt. Fails with E_BECOME, or with E_CONNECT for the login user.
 */
export const startShell = (launcher: ShellLauncher, become: Become | undefined, hasTerminal = false): Promise<StartedShell> =>
  attempt(launcher, become, hasTerminal).catch((error: unknown) => {
    const isRefused = error instanceof KplayError && error.code === 'E_BECOME';
    if (hasTerminal || !isRefused || !needsTerminal(error.detail ?? '')) throw error;
    return attempt(launcher, become, true);
  });

const attempt = async (launcher: ShellLauncher, become: Become | undefined, hasTerminal: boolean): Promise<StartedShell> => {
  const marker = `kplay-${randomBytes(9).toString('hex')}`;
  const prompt = `[kplay ${randomBytes(9).toString('hex')}] password: `;
  const channel = await launcher.start(become ? becomeCommand(become, prompt, marker, hasTerminal) : remoteShellCommand(marker));
  try {
    const ready = await waitUntilReady(launcher, channel, become, { marker, prompt, hasTerminal });
    if (ready.missing.length === 0) return { channel, ready, hasTerminal };
    const message = `${launcher.host} lacks programs that kplay requires: ${ready.missing.join(', ')}.`;
    throw new KplayError('E_CONNECT', message, { hint: 'Install coreutils and util-linux, or busybox.' });
  } catch (error) {
    channel.close();
    throw error;
  }
};

const NOTHING = Buffer.alloc(0);

/** Reads until the shell announces that it is ready, and answers one password prompt on the way. */
const waitUntilReady = async (
  { host, clock, timeoutMs }: ShellLauncher,
  channel: Channel,
  become: Become | undefined,
  { marker, prompt, hasTerminal }: { readonly marker: string; readonly prompt: string; readonly hasTerminal: boolean },
): Promise<ShellGreeting> => {
  const { promise, resolve, reject } = Promise.withResolvers<ShellGreeting>();
  const stop = new AbortController();
  const output: Record<'out' | 'err', Buffer> = { out: NOTHING, err: NOTHING };
  /** Where the output after the answered prompt begins. */
  const answeredAt = { out: 0, err: 0 };
  let isAnswered = false;
  const fail = (reason: string, isPasswordRefused = become?.method === 'su' && isAnswered): void => {
    const text = withoutPrompts(Buffer.concat([output.err, output.out]).toString(), prompt);
    reject(startError(host, become, text, reason, isPasswordRefused));
  };
  // sudo asks on stderr, and so does su. Only busybox's su asks on stdout.
  const onData = (stream: 'out' | 'err', chunk: Buffer): void => {
    output[stream] = Buffer.concat([output[stream], chunk]);
    const ready = stream === 'out' ? findReady(output.out, marker) : undefined;
    // The first line of input is for the terminal (terminal.ts).
    if (ready && hasTerminal && !isAnswered) channel.stdin.write('\n');
    if (ready) return resolve(ready);
    const printed = output[stream].toString('utf8', answeredAt[stream]);
    if (become === undefined || !asksPassword(become, prompt, printed)) return;
    if (become.password === undefined) return /password[^\n]*: ?$/i.test(printed) ? fail('a password was requested') : undefined;
    if (isAnswered) return fail('the password was requested again', true);
    isAnswered = true;
    answeredAt[stream] = output[stream].length;
    channel.stdin.write(`${hasTerminal && readsPasswordFromStdin(become) ? '\n' : ''}${become.password}\n`);
  };
  const onStdout = (chunk: Buffer): void => onData('out', chunk);
  const onStderr = (chunk: Buffer): void => onData('err', chunk);
  const onError = (error: Error): void => fail(error.message);
  channel.stdout.on('data', onStdout);
  channel.stderr.on('data', onStderr);
  channel.stdin.on('error', onError);
  void channel.closed.then(reason => fail(reason));
  clock.wait(timeoutMs, stop.signal).then(
    () => fail(`no response within ${timeoutMs / 1000} s`),
    () => undefined,
  );
  try {
    return await promise;
  } finally {
    // The callback on `channel.closed` above keeps this scope alive as long as the channel: the output, and the error that an abort without a reason makes.
    stop.abort('answered');
    output.out = output.err = NOTHING;
    channel.stdout.pause().off('data', onStdout);
    channel.stderr.pause().off('data', onStderr);
    channel.stdin.off('error', onError);
  }
};

const startError = (host: string, become: Become | undefined, output: string, reason: string, isPasswordRefused: boolean): KplayError => {
  if (!become) {
    const hint = 'The login user needs a POSIX shell at /bin/sh and a login shell that runs commands.';
    return new KplayError('E_CONNECT', `Logged in to ${host}, but the shell did not start (${reason}).`, { detail: output, hint });
  }
  const { message, hint } = becomeFailure(become, output || reason, isPasswordRefused);
  return new KplayError('E_BECOME', message, { detail: output || reason, ...(hint === undefined ? {} : { hint }) });
};
