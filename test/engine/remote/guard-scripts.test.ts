import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { isLockedScript, lockScript, parseLocks, unlockScript } from '../../../src/engine/remote/lock-scripts.ts';
import { readHostView, hostViewScript } from '../../../src/engine/remote/host-processes.ts';
import type { Locks, HostView } from '../../../src/cluster/guard/guard.ts';
import type { Connection } from '../../../src/model/session.ts';
import { ScriptCache } from '../../../src/hosts/shell/script-cache.ts';
import { requestFrame, remoteShellCommand } from '../../../src/hosts/shell/remote-shell.ts';
import { connectBy, tempFolder, shells } from '../../hosts/transport/_shells.ts';

const WAITS = 'echo up; read line';
/** A program that is called etcd. */
const etcd = async (args: readonly string[], env: NodeJS.ProcessEnv = {}, script = WAITS): Promise<ChildProcess> => {
  const file = join(tempFolder(), 'etcd');
  copyFileSync('/bin/dash', file);
  const child = spawn(file, ['-c', script, ...args], { env, stdio: ['pipe', 'pipe', 'inherit'] });
  onTestFinished(() => void child.kill());
  await once(child.stdout, 'data');
  return child;
};

describe.each(shells)('what a host shows on $name', ({ argv }) => {
  const look = async (program: string): Promise<HostView> => {
    const connection = await connectBy(argv);
    const { rc, stdout, stderr } = await connection.run({ script: hostViewScript(program) });
    await connection.close();
    expect([rc, stderr.toString()]).toEqual([0, '']);
    return readHostView(stdout.toString());
  };

  test('a program with its words, its variables and its file', async () => {
    const config = join(tempFolder(), 'etcd.yml');
    writeFileSync(config, 'name: h1\nlisten-client-urls: http://127.0.0.1:2379\n');
    const { pid } = await etcd(['--name', 'a b\nc', `--config-file=${config}`], { ETCD_NAME: 'h=1', OTHER: 'x' });
    expect((await look('etcd')).processes.find(process => process.pid === pid)).toEqual({
      pid,
      words: [expect.stringMatching('/etcd$'), '-c', WAITS, '--name', 'a b c', `--config-file=${config}`],
      environment: new Map([['ETCD_NAME', 'h=1']]),
      config: 'name: h1\nlisten-client-urls: http://127.0.0.1:2379',
      ports: expect.any(Set),
      hostPaths: expect.arrayContaining([config]),
    });
  });

  test('a database that was deleted beneath it', async () => {
    const dir = join(tempFolder(), 'member/snap');
    mkdirSync(dir, { recursive: true });
    writeFileSync(join(dir, 'db'), '');
    const child = await etcd([], {}, `exec 7<${dir}/db; ${WAITS}`);
    const hasLost = async (): Promise<unknown> => (await look('etcd')).processes.find(({ pid }) => pid === child.pid)?.hasLostData;
    expect(await hasLost()).toBe(undefined);
    rmSync(dir, { recursive: true });
    expect(await hasLost()).toBe(true);
  });

  test('ports on which something listens, and its own addresses', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const { ports, addresses, processes } = await look('no-such-program');
    expect([ports.has(port), addresses.has('127.0.0.1'), processes]).toEqual([true, true, []]);
    server.close();
    await once(server, 'close');
    expect((await look('no-such-program')).ports.has(port)).toBe(false);
  });
});

describe.each(shells)('locks of runs on $name', ({ argv }) => {
  const PERMIT = `test${process.pid}`;
  const asked = async (connection: Connection, run: string, acting = 'h1'): Promise<Locks> => {
    const { rc, stdout, stderr } = await connection.run({ script: lockScript(PERMIT, { run, by: `run ${run}`, acting }) });
    expect([rc, stderr.toString()]).toEqual([0, '']);
    return parseLocks(stdout.toString(), run);
  };

  test('are kept while their run is connected, and known as dead afterwards', async () => {
    const [one, other] = [await connectBy(argv), await connectBy(argv)];
    expect(await asked(one, 'a')).toEqual({ isKept: false, live: [], dead: [] });
    expect(await asked(one, 'a')).toEqual({ isKept: true, live: [], dead: [] });
    expect(await asked(one, 'a', 'h2')).toEqual({ isKept: false, live: [], dead: [] });
    const a = { by: 'run a', acting: 'h2' };
    expect(await asked(other, 'b')).toEqual({ isKept: false, live: [a], dead: [] });
    await one.close();
    // Its shell ends on its own.
    await expect.poll(() => asked(other, 'b')).toEqual({ isKept: true, live: [], dead: [a] });
    // Whether its act has ended on h2, a look at h1 does not tell.
    await other.run({ script: unlockScript(PERMIT, ['h1']) });
    expect(await asked(other, 'c')).toEqual({ isKept: false, live: [], dead: [a] });
    await other.run({ script: unlockScript(PERMIT, ['h1', 'h2']) });
    expect(await asked(other, 'c')).toEqual({ isKept: false, live: [], dead: [] });
    const isLocked = async (): Promise<string> => (await other.run({ script: isLockedScript(PERMIT) })).stdout.toString();
    expect(await isLocked()).toBe('yes\n');
    await other.run({ script: unlockScript(PERMIT, ['h1', 'h2']) });
    expect(await isLocked()).toBe('');
    await other.close();
  });

  test('live as long as the act that a dead run has begun', async () => {
    const done = join(tempFolder(), 'done');
    const other = await connectBy(argv);
    const live = async () => (await asked(other, 'b')).live;
    const [file = '', ...args] = argv(remoteShellCommand('m'));
    const link = spawn('timeout', ['60', file, ...args], { stdio: ['pipe', 'pipe', 'ignore'] });
    const script = `${lockScript(PERMIT, { run: 'a', by: 'run a', acting: 'h1' })}\necho acts; sleep 2; echo done >${done}`;
    link.stdin.write(requestFrame('n', 1, new ScriptCache().cut(script), 0));
    // Leaving the loop closes the link's output.
    for await (const printed of link.stdout) if (String(printed).includes('acts')) break;
    link.kill('SIGKILL');
    link.stdin.destroy();
    expect(await live()).toEqual([{ by: 'run a', acting: 'h1' }]);
    // Before it ends, that shell lets others' acts end: up to ten seconds.
    await expect.poll(live, { timeout: 30_000 }).toEqual([]);
    expect((await other.run({ script: `cat ${done}\n${unlockScript(PERMIT, ['h1', 'h2'])}` })).stdout.toString()).toBe('done\n');
    await other.close();
  });
});
