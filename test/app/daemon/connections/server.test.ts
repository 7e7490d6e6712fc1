import { randomBytes } from 'node:crypto';
import { copyFileSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { once } from 'node:events';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Connection } from '../../../../src/model/session.ts';
import type { ConnectorOptions } from '../../../../src/hosts/transport/connector.ts';
import { type RunningDaemon, startDaemonServer } from '../../../../src/app/daemon/connections/server.ts';
import { ManualClock } from '../../../hosts/transport/_clock.ts';
import { endlessInput, outputOf, tempFolder } from '../../../hosts/transport/_shells.ts';
import { keygen } from '../../../hosts/transport/_keys.ts';
import {
  addressOf,
  canRunSshd,
  knownHostsOf,
  writeKnownHosts,
  type Sshd,
  startProxy,
  startSshd,
  connectorTo,
} from '../../../hosts/transport/_sshd.ts';
import { connectRun, daemonOptions, type DaemonUser, locationIn, MINUTE_MS, portOf } from './_runs.ts';

interface RunningUser extends DaemonUser {
  readonly clock: ManualClock;
  readonly daemon: RunningDaemon;
}

/** A user with a daemon in this process, whose clock the test moves. */
const startUser = async (): Promise<RunningUser> => {
  const directory = join(tempFolder(), 'daemon');
  const clock = new ManualClock();
  const daemon = await startDaemonServer({ directory, version: 'v1', clock });
  return { location: { ...locationIn(directory), command: ['false'] }, clock, daemon, warnings: [] };
};

describe.runIf(canRunSshd)('a kept connection', () => {
  let sshd: Sshd;
  let file: string;
  beforeAll(async () => {
    sshd = await startSshd();
    file = writeKnownHosts(sshd.dir, knownHostsOf(sshd));
  });
  afterAll(() => sshd.stop());

  const connect = (user: DaemonUser, options: Partial<ConnectorOptions> = {}, address = addressOf(sshd)): Promise<Connection> =>
    connectRun(sshd, user, { knownHostsFiles: [file], ...options }, address);
  /** Another way to the same host, which can be cut. */
  const behindProxy = async () => {
    const proxy = await startProxy(sshd.port);
    const hosts = { knownHostsFiles: [writeKnownHosts(sshd.dir, knownHostsOf({ ...sshd, port: proxy.port }))] };
    return { proxy, hosts, address: addressOf(sshd, { port: proxy.port }) };
  };
  /** Connects, and leaves the connection to the next run. */
  const runOnce = async (user: RunningUser, more: Partial<ConnectorOptions> = {}, address = addressOf(sshd)): Promise<string> => {
    const connection = await connect(user, more, address);
    const port = await portOf(connection);
    await connection.close(true);
    return port;
  };

  test('is reused by the next run, also for other users', async () => {
    const user = await startUser();
    const port = await runOnce(user);
    expect(await runOnce(user)).toBe(port);
    const connection = await connect(user);
    const become = { method: 'su', user: 'nobody', flags: '-s /bin/sh' } as const;
    expect((await connection.run({ script: 'id -un', become })).stdout.toString()).toBe('nobody\n');
    expect(await portOf(connection)).toBe(port);
    await connection.close(true);
    expect(await runOnce(user)).toBe(port);
    expect(user.warnings).toEqual([]);
  });

  test('belongs to one run at a time', async () => {
    const user = await startUser();
    const runs = await Promise.all([connect(user), connect(user)]);
    const ports = await Promise.all(runs.map(portOf));
    expect(new Set(ports).size).toBe(2);
    await Promise.all(runs.map(run => run.close(true)));
    const again = await Promise.all([connect(user), connect(user)]);
    expect((await Promise.all(again.map(portOf))).toSorted()).toEqual(ports.toSorted());
    await Promise.all(again.map(run => run.close(true)));
  });

  test('is a new one after a close for good (meta: reset_connection)', async () => {
    const user = await startUser();
    const port = await runOnce(user);
    await (await connect(user)).close();
    expect(await runOnce(user)).not.toBe(port);
  });

  test('ends when its time is over, and the daemon with the last one', async () => {
    const user = await startUser();
    const port = await runOnce(user);
    await expect.poll(() => user.clock.isAwaited(MINUTE_MS)).toBe(true);
    user.clock.advance(MINUTE_MS / 2);
    expect(await runOnce(user)).toBe(port);
    await expect.poll(() => user.clock.isAwaited(MINUTE_MS)).toBe(true);
    user.clock.advance(MINUTE_MS);
    await user.daemon.ended;
    expect(readdirSync(user.location.directory)).toEqual([]);
  });

  test('that nobody wanted leaves no daemon behind', async () => {
    const user = await startUser();
    user.clock.advance(10_000);
    await user.daemon.ended;
  });

  test('that was cut is not gone on with', async () => {
    const user = await startUser();
    const { proxy, hosts, address } = await behindProxy();
    const port = await runOnce(user, hosts, address);
    proxy.cut();
    expect(await runOnce(user, hosts, address)).not.toBe(port);
    proxy.stop();
  });

  test('that fell silent is replaced by a new login', async () => {
    const user = await startUser();
    const { proxy, hosts, address } = await behindProxy();
    const port = await runOnce(user, hosts, address);
    proxy.freeze();
    const clock = new ManualClock();
    const later = connect(user, { ...hosts, clock }, address);
    await expect.poll(() => clock.isAwaited(10_000)).toBe(true);
    clock.advance(10_000);
    const connection = await later;
    expect(await portOf(connection)).not.toBe(port);
    await connection.close();
    proxy.stop();
  });

  test('is no way around known_hosts: a key that is no longer trusted is refused as at a login', async () => {
    const user = await startUser();
    const hosts = { knownHostsFiles: [writeKnownHosts(sshd.dir, knownHostsOf(sshd))] };
    await runOnce(user, hosts);
    writeFileSync(hosts.knownHostsFiles[0]!, knownHostsOf({ ...sshd, hostKeys: { ed25519: keygen(join(sshd.dir, 'other')), ecdsa: '' } }));
    await expect(runOnce(user, hosts)).rejects.toMatchObject({ code: 'E_HOST_KEY', hint: expect.stringContaining('--accept-new') });
  });

  test('is no way around credentials: another key in the file, or another password, logs in anew', async () => {
    const user = await startUser();
    const privateKeyFile = join(sshd.dir, 'copy');
    copyFileSync(sshd.userKey, privateKeyFile);
    const address = addressOf(sshd, { privateKeyFile });
    const port = await runOnce(user, {}, address);
    expect(await runOnce(user, {}, { ...address, password: 'secret' })).not.toBe(port);
    expect(await runOnce(user, {}, address)).toBe(port);
    keygen(join(sshd.dir, 'stranger'));
    copyFileSync(join(sshd.dir, 'stranger'), privateKeyFile);
    await expect(runOnce(user, {}, address)).rejects.toMatchObject({ code: 'E_AUTH', detail: expect.stringContaining(privateKeyFile) });
  });

  test('asks the run for a passphrase', async () => {
    const user = await startUser();
    const key = join(sshd.dir, 'locked');
    writeFileSync(join(sshd.dir, 'authorized_keys'), `${keygen(key, 'ed25519', 'open sesame')}\n`, { flag: 'a' });
    const asked: string[] = [];
    const askPassphrase = async (name: string): Promise<string> => (asked.push(name), 'open sesame');
    const address = addressOf(sshd, { privateKeyFile: key });
    const port = await runOnce(user, { askPassphrase }, address);
    expect(await runOnce(user, { askPassphrase }, address)).toBe(port);
    expect(asked).toEqual([key]);
    await expect(runOnce(user, {}, { ...address, passphrase: 'wrong' })).rejects.toMatchObject({ code: 'E_AUTH' });
  });

  test('carries bytes both ways, with backpressure, and gives up a shell whose input broke off', async () => {
    const user = await startUser();
    const connection = await connect(user);
    const bytes = randomBytes(1 << 22);
    const { rc, stdout, stderr } = await connection.run({ script: 'cat; echo err >&2; exit 4', stdin: bytes });
    expect([rc, stderr.toString(), stdout.equals(bytes)]).toEqual([4, 'err\n', true]);
    const { stdin, sentBytes } = endlessInput();
    const signal = AbortSignal.timeout(1500);
    let sentBefore = 0;
    signal.addEventListener('abort', () => (sentBefore = sentBytes()));
    await expect(connection.run({ script: 'sleep 1000', stdin, signal })).rejects.toMatchObject({ code: 'E_INTERRUPTED' });
    expect(sentBefore).toBeLessThan(1 << 24);
    expect(await outputOf(connection, 'echo on')).toBe('on');
    const port = await portOf(connection);
    await connection.close(true);
    // The login is not kept, because its shell was given up.
    expect(await runOnce(user)).not.toBe(port);
  });

  test('opens TCP streams from the target', async () => {
    const user = await startUser();
    const server = createServer(socket => socket.pipe(socket));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const address = server.address();
    const connection = await connect(user);
    const stream = await connection.forward('127.0.0.1', typeof address === 'object' && address ? address.port : 0);
    stream.end('hello');
    let said = '';
    for await (const chunk of stream) said += String(chunk);
    expect(said).toBe('hello');
    server.close();
    await expect(connection.forward('127.0.0.1', 1)).rejects.toMatchObject({ code: 'E_CONNECT' });
    await connection.close();
  });

  test('that cannot be made fails as without a daemon', async () => {
    const user = await startUser();
    await expect(connect(user, {}, addressOf(sshd, { port: 1 }))).rejects.toMatchObject({
      code: 'E_CONNECT',
      hint: expect.stringContaining('Check that sshd is running'),
    });
    const aborted = AbortSignal.abort(new Error('stop'));
    await expect(connectorTo([sshd], daemonOptions(user)).connect(addressOf(sshd), aborted)).rejects.toMatchObject({
      code: 'E_INTERRUPTED',
    });
  });
});
