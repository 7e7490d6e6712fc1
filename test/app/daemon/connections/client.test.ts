import { chmodSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { Connection } from '../../../../src/model/session.ts';
import { ensurePrivateDirectory, type DaemonLocation } from '../../../../src/app/daemon/connections/location.ts';
import { isAlive, outputOf, tempFolder } from '../../../hosts/transport/_shells.ts';
import { addressOf, canRunSshd, knownHostsOf, writeKnownHosts, type Sshd, startSshd, connectorTo } from '../../../hosts/transport/_sshd.ts';
import { connectRun, daemonOptions, type DaemonUser, locationIn, portOf } from './_runs.ts';

describe.runIf(canRunSshd)('a daemon in a process of its own', () => {
  let sshd: Sshd;
  let file: string;
  beforeAll(async () => {
    sshd = await startSshd();
    file = writeKnownHosts(sshd.dir, knownHostsOf(sshd));
  });
  afterAll(() => sshd.stop());

  const connect = (user: DaemonUser): Promise<Connection> => connectRun(sshd, user, { knownHostsFiles: [file] });

  const newUser = (): DaemonUser => {
    const location = locationIn(join(tempFolder(), 'daemon'));
    ensurePrivateDirectory(location.directory);
    onTestFinished(() => pids(location).forEach(pid => isAlive(pid) && process.kill(pid, 'SIGKILL')));
    return { location, warnings: [] };
  };
  const pids = ({ directory }: DaemonLocation): readonly number[] =>
    readdirSync(directory).flatMap(name => (name.startsWith('keeper-') ? [Number(name.split('-')[1])] : []));

  test('outlives the run, and is there for the next one of the same version only', async () => {
    const user = newUser();
    const first = await connect(user);
    const port = await portOf(first);
    await first.close(true);
    expect(pids(user.location)).toHaveLength(1);
    const second = await connect(user);
    expect(await portOf(second)).toBe(port);
    const third = await connect({ ...user, location: { ...user.location, version: 'v2' } });
    expect(await portOf(third)).not.toBe(port);
    expect(pids(user.location)).toHaveLength(2);
    await Promise.all([second.close(), third.close()]);
    // Nothing is kept any more.
    await expect.poll(() => pids(user.location)).toEqual([]);
  });

  test('that is killed is a lost link, and then another one is started', async () => {
    const user = newUser();
    const connector = connectorTo([sshd], daemonOptions(user));
    const connection = await connector.connect(addressOf(sshd));
    const running = connection.run({ script: 'sleep 1000' });
    await Promise.race([running, connection.forward('127.0.0.1', sshd.port)]);
    const [pid] = pids(user.location) as [number];
    expect(pid).toBeGreaterThan(1);
    process.kill(pid, 'SIGKILL');
    await expect(running).rejects.toMatchObject({ code: 'E_LINK_LOST', started: true });
    await expect(connection.run({ script: 'true' })).rejects.toMatchObject({ code: 'E_LINK_LOST', started: false });
    await connection.close();
    const again = await connector.connect(addressOf(sshd));
    expect(await outputOf(again, 'echo on')).toBe('on');
    expect(pids(user.location)).not.toContain(pid);
    await again.close();
    await expect.poll(() => pids(user.location)).toEqual([]);
  });

  test('that two runs start at once serves both', async () => {
    const user = newUser();
    const runs = await Promise.all([connect(user), connect(user)]);
    expect(await Promise.all(runs.map(run => outputOf(run, 'echo on')))).toEqual(['on', 'on']);
    await Promise.all(runs.map(run => run.close()));
    await expect.poll(() => pids(user.location), { timeout: 10_000 }).toEqual([]);
  });

  test('that does not start, or in a folder that others may enter, is told, and the run connects by itself', async () => {
    const user = newUser();
    for (const location of [
      { ...user.location, command: ['/nonexistent'] },
      { ...user.location, directory: sshd.dir },
    ]) {
      chmodSync(sshd.dir, 0o755);
      const connection = await connect({ ...user, location });
      expect(await outputOf(connection, 'echo on')).toBe('on');
      await connection.close(true);
    }
    expect(user.warnings).toEqual([expect.stringContaining('No connection daemon responds'), expect.stringContaining('chmod 700')]);
  });
});
