import { spawn, execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { freePort, keygen } from '../_keys.ts';
import { agentWith, logIn, type LoggedIn, type LoginOptions, newKey, sshdWith, withArgs } from '../_logins.ts';
import { canUnshare, tempFolder } from '../_shells.ts';
import { canRunSshd, type Sshd, startProxy } from '../_sshd.ts';

const overOpenssh = (sshd: Sshd, { address, ...options }: LoginOptions = {}): Promise<LoggedIn> =>
  logIn(sshd, { ...options, address: { connection: 'openssh', privateKeyFile: sshd.userKey, ...address } });

/** A server that answers a line with 1 MB, for the rest of the test. */
const startServer = async (): Promise<number> => {
  const server = createServer(socket => void socket.once('data', () => socket.end(Buffer.alloc(1 << 20))));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
};
const sizeOfAnswer = async (stream: NodeJS.ReadWriteStream): Promise<number> => {
  stream.write('hello\n');
  return (await buffer(stream)).length;
};

/** Dropbear on a loopback port. It reads authorized_keys only from the home directory, so it gets one of its own. */
const startDropbear = async (...options: readonly string[]): Promise<Sshd> => {
  const dir = tempFolder();
  const [userKey, hostKey, home] = [join(dir, 'user'), join(dir, 'host'), join(dir, 'home')];
  mkdirSync(join(home, '.ssh'), { recursive: true, mode: 0o700 });
  writeFileSync(join(home, '.ssh/authorized_keys'), `${keygen(userKey)}\n`, { mode: 0o600 });
  writeFileSync(join(dir, 'passwd'), `root:x:0:0::${home}:/bin/sh\n`);
  const key = /^ssh-ed25519 \S+/m.exec(
    execFileSync('dropbearkey', ['-t', 'ed25519', '-f', hostKey], { encoding: 'utf8', stdio: 'pipe' }),
  )![0];
  const port = await freePort();
  const command = ['dropbear', '-F', '-E', '-s', '-r', hostKey, '-P', join(dir, 'pid'), '-p', `127.0.0.1:${port}`, ...options];
  const child = spawn('unshare', ['-m', 'sh', '-c', 'mount --bind "$0" /etc/passwd && exec "$@"', join(dir, 'passwd'), ...command]);
  onTestFinished(() => void child.kill());
  let log = '';
  child.stderr.on('data', (chunk: Buffer) => (log += chunk.toString()));
  await vi.waitFor(() => expect(log).toContain('Not backgrounding'), 10_000);
  return { dir, port, userKey, hostKeys: { ed25519: key, ecdsa: key }, log: () => log, stop: async () => void child.kill() };
};

const hasDropbear = canUnshare && existsSync('/usr/sbin/dropbear');
type Case = readonly [name: string, connection: 'ssh' | 'openssh', start: (forwards: boolean) => Promise<Sshd>];
const dropbear: Case[2] = forwards => startDropbear(...(forwards ? [] : ['-j']));
const CASES: readonly Case[] = [
  ['OpenSSH to sshd', 'openssh', forwards => sshdWith(forwards ? [] : ['AllowTcpForwarding no'])],
  ...(hasDropbear
    ? ([
        ['OpenSSH to Dropbear', 'openssh', dropbear],
        ['the built-in client to Dropbear', 'ssh', dropbear],
      ] as const)
    : []),
];

describe.runIf(canRunSshd).each(CASES)('%s', (_name, type, start) => {
  test('carries bytes, pipelines requests, and kills what runs too long', async () => {
    const { connection } = await overOpenssh(await start(true), { address: { connection: type } });
    const stdin = randomBytes(1 << 20);
    const { rc, stdout, stderr } = await connection.run({ script: 'cat; echo err >&2; exit 4', stdin });
    expect([rc, stderr.toString(), stdout.equals(stdin)]).toEqual([4, 'err\n', true]);
    const answers = await Promise.all(Array.from({ length: 30 }, (_, i) => connection.run({ script: `echo ${i}`, aside: i % 10 === 0 })));
    expect(answers.map(each => each.stdout.toString())).toEqual(answers.map((_, i) => `${i}\n`));
    await expect(connection.run({ script: 'sleep 1000 & wait', timeoutMs: 100 })).rejects.toMatchObject({ code: 'E_TIMEOUT' });
    expect((await connection.run({ script: 'echo on' })).stdout.toString()).toBe('on\n');
  });

  test.each([true, false])('opens tunnels (the server forwards: %s)', async forwards => {
    const { connection } = await overOpenssh(await start(forwards), { address: { connection: type } });
    expect(await sizeOfAnswer(await connection.forward('127.0.0.1', await startServer()))).toBe(1 << 20);
    await expect(connection.forward('127.0.0.1', await freePort())).rejects.toMatchObject({
      code: 'E_CONNECT',
      message: expect.stringMatching(/cannot be reached/),
    });
    expect((await connection.run({ script: 'true' })).stderr.toString()).toBe('');
  });

  test('forwards the agent of each run to every shell', async () => {
    const server = await start(true);
    for (const key of [newKey(server), newKey(server)]) {
      const options = { agentSocket: await agentWith(server, key), address: { connection: type, ...withArgs('-A') } };
      const { connection } = await overOpenssh(server, options);
      const fingerprint = execFileSync('ssh-keygen', ['-lf', key], { encoding: 'utf8' }).split(' ')[1];
      for (const aside of [false, true])
        expect((await connection.run({ script: 'ssh-add -l', aside })).stdout.toString()).toContain(fingerprint);
    }
  });

  test('reports a key that is rejected', async () => {
    const server = await start(true);
    await expect(overOpenssh(server, { address: { connection: type, privateKeyFile: newKey(server) } })).rejects.toMatchObject({
      code: 'E_AUTH',
    });
  });
});

describe.runIf(canRunSshd)('a link over OpenSSH', () => {
  test('logs in once, and leaves no process or file behind', async () => {
    const [sshd, runtime] = [await sshdWith([]), tempFolder()];
    const { connection } = await overOpenssh(sshd, { env: { PATH: process.env['PATH'], XDG_RUNTIME_DIR: runtime } });
    await connection.run({ script: 'true', aside: true });
    await connection.close();
    await vi.waitFor(() => expect(sshd.log()).toMatch(/Disconnected from user|Connection closed by|Connection reset/), 3000);
    expect([sshd.log().match(/Accepted publickey/g)?.length, readdirSync(runtime)]).toEqual([1, []]);
  });

  test('that is cut reports what had started, and does not log in again', async () => {
    const sshd = await sshdWith([]);
    const proxy = await startProxy(sshd.port);
    onTestFinished(proxy.stop);
    const { connection } = await overOpenssh({ ...sshd, port: proxy.port });
    const running = connection.run({ script: 'sleep 5' });
    proxy.cut();
    await expect(running).rejects.toMatchObject({ code: 'E_LINK_LOST', started: true });
    await expect(connection.run({ script: 'true' })).rejects.toMatchObject({ code: 'E_LINK_LOST', started: false });
  });

  test('survives the end of a shell', async () => {
    const { connection, run } = await overOpenssh(await sshdWith([]));
    await expect(connection.run({ script: 'kill -9 $$' })).rejects.toMatchObject({ code: 'E_LINK_LOST' });
    expect(await run('echo again')).toBe('again');
  });

  test('sets up port forwardings and the environment', async () => {
    const sshd = await sshdWith(['AcceptEnv SENT SET']);
    const [server, local, remote] = [await startServer(), await freePort(), await freePort()];
    const config = `RemoteForward 127.0.0.1:${remote} 127.0.0.1:${server}\nSendEnv SENT\nSetEnv SET=b\nExitOnForwardFailure yes`;
    const address = { connection: 'ssh', ...withArgs('-L', `127.0.0.1:${local}:127.0.0.1:${server}`) } as const;
    const { connection } = await overOpenssh(sshd, { config, address, env: { PATH: process.env['PATH'], SENT: 'a' } });
    for (const port of [local, remote]) expect(await sizeOfAnswer(connect(port, '127.0.0.1'))).toBe(1 << 20);
    for (const aside of [false, true]) expect((await connection.run({ script: 'echo $SENT$SET', aside })).stdout.toString()).toBe('ab\n');
  });

  test('reports why the shell did not start', async () => {
    const failed = overOpenssh(await sshdWith(['ForceCommand echo no shell for you >&2; exit 1']));
    await expect(failed).rejects.toMatchObject({ code: 'E_CONNECT', detail: expect.stringContaining('no shell for you') });
  });
});
