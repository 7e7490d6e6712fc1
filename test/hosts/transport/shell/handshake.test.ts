import { PassThrough } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Become } from '../../../../src/model/session.ts';
import { startShell } from '../../../../src/hosts/transport/shell/handshake.ts';

const PASSWORD = 'right one';
const ROOT: Become = { method: 'sudo', user: 'root' };
const clock = { now: () => new Date(0), tick: () => 0, wait: () => new Promise<void>(() => undefined) };

/** What an implementation of sudo prints on stderr. */
interface Sudo {
  readonly asks: (prompt: string) => string;
  readonly retries: string;
  readonly givesUp: string;
  readonly mayNotAsk: string;
}
const SUDO_RS: Sudo = {
  asks: prompt => `[sudo: ${prompt}] Password: `,
  retries: '\nsudo-rs: Authentication failed, try again.\n',
  givesUp: '\nsudo-rs: Maximum 1 incorrect authentication attempts\n',
  mayNotAsk: 'sudo-rs: interactive authentication is required\n',
};
const SUDOS: Readonly<Record<string, Sudo>> = {
  sudo: {
    asks: prompt => prompt,
    retries: 'Sorry, try again.\n',
    givesUp: 'sudo: 1 incorrect password attempt\n',
    mayNotAsk: 'sudo: a password is required\n',
  },
  'sudo-rs': SUDO_RS,
  'sudo-rs with a Japanese PAM': {
    ...SUDO_RS,
    asks: prompt => `[sudo: ${prompt}] パスワード:`,
    mayNotAsk: 'sudo: Interaction is required\n',
  },
};

interface Behaviour {
  /** Bytes per packet. */
  readonly packet?: number;
  readonly attempts?: number;
  /** Printed instead of starting the shell, after the right password. */
  readonly denial?: string;
}

/** Starts a shell through an imitation of sudo, and returns the lines that sudo read. */
const through = async (sudo: Sudo, become: Become, { packet = 4096, attempts = 3, denial }: Behaviour = {}): Promise<string[]> => {
  const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()];
  const input = stdin[Symbol.asyncIterator]() as AsyncIterator<Buffer>;
  const read: string[] = [];
  const print = async (text: string): Promise<void> => {
    for (let rest = Buffer.from(text); rest.length > 0; rest = rest.subarray(packet)) {
      stderr.write(rest.subarray(0, packet));
      await nextTurn();
    }
  };
  const exit = (text: string): Promise<string> => print(text).then(() => 'exit status 1');
  const run = async (command: string): Promise<string> => {
    const prompt = / -p ['"]+([^'"]+)'/.exec(command)?.[1];
    if (prompt === undefined) return exit(sudo.mayNotAsk);
    while (read.at(-1) !== `${PASSWORD}\n`) {
      if (read.length === attempts) return exit(sudo.givesUp);
      await print((read.length > 0 ? sudo.retries : '') + sudo.asks(prompt));
      read.push(String((await input.next()).value));
    }
    if (denial !== undefined) return exit(denial);
    stdout.write(`\n${/kplay-[0-9a-f]{18}/.exec(command)?.[0]} ready 1 machine:boot:1:2\n`);
    return new Promise(() => undefined);
  };
  const start = async (command: string) => ({ stdin, stdout, stderr, closed: run(command), close: () => undefined });
  await startShell({ host: 'h1', clock, timeoutMs: 10_000, start }, become);
  return read;
};

describe.each(Object.entries(SUDOS))('become through %s', (_name, sudo) => {
  const packets = fc.integer({ min: 1, max: 80 });

  test('sends the password once, however the prompt is split into packets', () =>
    fc.assert(
      fc.asyncProperty(packets, async packet => {
        expect(await through(sudo, { ...ROOT, password: PASSWORD }, { packet })).toEqual([`${PASSWORD}\n`]);
      }),
    ));

  test('reports a wrong password, whether or not sudo asks again', () =>
    fc.assert(
      fc.asyncProperty(packets, fc.constantFrom(1, 3), async (packet, attempts) => {
        await expect(through(sudo, { ...ROOT, password: 'wrong' }, { packet, attempts })).rejects.toMatchObject({
          code: 'E_BECOME',
          message: 'The become password for root was not accepted.',
        });
      }),
    ));

  test('reports a missing password with the option that gives it', async () => {
    await expect(through(sudo, ROOT)).rejects.toMatchObject({
      message: 'sudo to root requires a password.',
      hint: expect.stringContaining('-K'),
    });
  });

  test('leaves the prompt out of another failure', async () => {
    await expect(through(sudo, { ...ROOT, password: PASSWORD }, { denial: 'account is locked\n' })).rejects.toMatchObject({
      message: 'sudo to root failed: account is locked',
    });
  });
});

test.each([
  ['sudo: Interaktive Authentifizierung erforderlich\n', '-K'],
  ["sudo-rs: I'm sorry app. I'm afraid I can't do that\n", 'sudoers'],
])('a refusal such as %j is quoted, with a hint', async (mayNotAsk, hint) => {
  await expect(through({ ...SUDO_RS, mayNotAsk }, ROOT)).rejects.toMatchObject({
    message: `sudo to root failed: ${mayNotAsk.trim()}`,
    hint: expect.stringContaining(hint),
  });
});
