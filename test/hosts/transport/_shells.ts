import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { afterAll } from 'vitest';
import type { Clock } from '../../../src/model/clock.ts';
import type { Input } from '../../../src/model/module.ts';
import type { Connection } from '../../../src/model/session.ts';
import { connectionOver } from '../../../src/hosts/transport/connection.ts';
import { spawnChannel } from '../../../src/hosts/transport/shell/process.ts';

export const clock: Clock = {
  now: () => new Date(),
  tick: () => performance.now(),
  wait: async (durationMs, signal) => void (await wait(durationMs, undefined, { signal })),
};

const folders: string[] = [];
afterAll(() => folders.forEach(dir => rmSync(dir, { recursive: true, force: true })));

/** A temporary folder, which is removed after the tests of the file. */
export const tempFolder = (): string => {
  const dir = mkdtempSync(join(tmpdir(), 'kplay-transport-'));
  folders.push(dir);
  return dir;
};

/** A folder with every applet of busybox, to be used as PATH. */
export const busyboxFolder = (): string => {
  const dir = tempFolder();
  spawnSync('busybox', ['--install', '-s', dir]);
  return dir;
};

/** A command that runs `argv` in a private mount namespace where /bin/sh is `file`. */
export const withShell = (file: string, path: string | undefined, argv: readonly string[]): readonly string[] => [
  'unshare',
  '-m',
  '/bin/bash',
  '-c',
  'mount --bind "$1" "$(readlink -f /bin/sh)" && [ -z "$2" ] || PATH=$2; shift 2; exec "$@"',
  'bash',
  file,
  path ?? '',
  ...argv,
];

/** Whether tests can make private namespaces on this machine. */
export const canUnshare = spawnSync('unshare', ['-m', 'true']).status === 0;

export const shells: readonly { name: string; argv: (command: string) => readonly string[] }[] = [
  { name: 'the machine', argv: command => ['/bin/sh', '-c', command] },
  ...(canUnshare
    ? [
        { name: 'bash', argv: (command: string) => withShell('/bin/bash', undefined, ['/bin/sh', '-c', command]) },
        { name: 'busybox', argv: (command: string) => withShell('/bin/busybox', busyboxFolder(), ['/bin/sh', '-c', command]) },
      ]
    : []),
];

/** A connection to this machine that starts programs with `argv`. */
export const connectBy = (argv: (command: string) => readonly string[]): Promise<Connection> =>
  connectionOver({
    host: 'here',
    clock,
    timeoutMs: 10_000,
    start: command => spawnChannel(argv(command)),
    forward: () => Promise.reject(new Error('not here')),
    end: () => undefined,
    lostReason: () => undefined,
  });

/** What a script prints, without the line break at its end. */
export const outputOf = async (connection: Connection, script: string): Promise<string> =>
  (await connection.run({ script })).stdout.toString().trim();

/** Input that never ends, and how much of it was taken so far. */
export const endlessInput = (): { readonly stdin: Input; readonly sentBytes: () => number } => {
  const chunk = Buffer.alloc(1 << 16, 7);
  let sent = 0;
  const open = async function* (): AsyncGenerator<Uint8Array> {
    for (; ; sent += chunk.length) yield chunk;
  };
  return { stdin: { sizeBytes: 2 ** 40, open }, sentBytes: () => sent };
};

/** Whether a process runs. A zombie does not. */
export const isAlive = (pid: number): boolean => {
  try {
    return !/^\d+ \(.*\) Z/.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
};
