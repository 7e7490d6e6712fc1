import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { connector } from '../../../src/hosts/transport/connector.ts';
import { clock, isAlive } from './_shells.ts';

test('the local connection runs programs as ssh would', async () => {
  const way = connector({ clock, hostKeyPolicy: 'strict', keepaliveMs: 0, sshConfigFile: 'none' });
  const address = { name: 'localhost', connection: 'local', host: 'localhost', timeoutMs: 10_000 } as const;
  const connection = await way.connect(address);
  // Pipes, not Node's sockets: a socket cannot be opened again by its name in /dev.
  const script = 'echo out >/dev/stdout; echo err >/dev/stderr; cat; exit 6';
  const { rc, stdout, stderr } = await connection.run({ script, stdin: Buffer.from('in') });
  expect([rc, stdout.toString(), stderr.toString()]).toEqual([6, 'out\nin', 'err\n']);
  const other = await way.connect(address);
  expect(other.target).toBe(connection.target);
  await Promise.all([connection.close(), other.close()]);
  await expect(connection.run({ script: 'true' })).rejects.toMatchObject({ code: 'E_LINK_LOST', started: false });
});

test('what runs aside waits for nobody, and its shells are used again', async () => {
  const way = connector({ clock, hostKeyPolicy: 'strict', keepaliveMs: 0, sshConfigFile: 'none' });
  const connection = await way.connect({ name: 'localhost', connection: 'local', host: 'localhost', timeoutMs: 10_000 });
  const pipe = join(mkdtempSync(join(tmpdir(), 'kplay-local-')), 'pipe');
  await connection.run({ script: `mkfifo ${pipe}` });
  // Each end of a pipe is only opened when the other is.
  const ends = [`cat ${pipe}; echo "$PPID $$"`, `echo >${pipe}; echo "$PPID $$"`];
  const shells = async (): Promise<readonly string[]> => {
    const answers = await Promise.all(ends.map(script => connection.run({ script, aside: true })));
    return answers.map(({ stdout }) => stdout.toString().trim()).toSorted();
  };
  const first = await shells();
  expect(await shells()).toEqual(first);
  await connection.close();
  // Otherwise kplay would not end.
  await expect.poll(() => first.some(pids => isAlive(Number(pids.split(' ')[1])))).toBe(false);
});
