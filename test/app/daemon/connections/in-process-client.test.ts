import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { Connection } from '../../../../src/model/session.ts';
import { createLoginContext } from '../../../../src/hosts/transport/ssh/login.ts';
import { InProcessDaemonClient } from '../../../../src/app/daemon/connections/in-process-client.ts';
import { ConnectionPool } from '../../../../src/app/daemon/connections/connection-pool.ts';
import type { ConnectorOptions } from '../../../../src/hosts/transport/connector.ts';
import { ManualClock } from '../../../hosts/transport/_clock.ts';
import { outputOf } from '../../../hosts/transport/_shells.ts';
import { MINUTE_MS } from './_runs.ts';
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

describe.runIf(canRunSshd)('connections of runs in one process', () => {
  let sshd: Sshd;
  let file: string;
  beforeAll(async () => {
    sshd = await startSshd();
    file = writeKnownHosts(sshd.dir, knownHostsOf(sshd));
  });
  afterAll(() => sshd.stop());

  /** A process that several runs use. Each call of `connect` is the connection of a new run. */
  const process = async () => {
    const { ssh2 } = await import('../../../../src/hosts/transport/ssh/ssh2.ts');
    const clock = new ManualClock();
    const pool = new ConnectionPool(clock, () => undefined);
    const createClient: NonNullable<ConnectorOptions['daemon']>['createClient'] = ask =>
      new InProcessDaemonClient(pool, createLoginContext(ssh2, clock, ask));
    const daemon = { createClient, keepMs: MINUTE_MS };
    onTestFinished(async () => {
      clock.advance(MINUTE_MS);
      await expect.poll(() => pool.isEmpty).toBe(true);
    });
    const connect = (more: Partial<ConnectorOptions> = {}, address = addressOf(sshd)): Promise<Connection> =>
      connectorTo([sshd], { daemon, knownHostsFiles: [file], ...more }).connect(address);
    return { connect, clock, pool };
  };

  test('go on with the login, and with the shell of the login user', async () => {
    const { connect } = await process();
    const first = await connect();
    const shell = await outputOf(first, 'echo $$ $SSH_CONNECTION; cd /; umask 0; trap : EXIT; X=1');
    await first.close(true);
    const second = await connect();
    expect(await outputOf(second, 'echo $$ $SSH_CONNECTION')).toBe(shell);
    expect(await outputOf(second, 'echo $X; pwd; umask')).not.toMatch(/1|\/$|0000/m);
    await second.close(true);
  });

  test('end the shells of users that were become', async () => {
    const { connect } = await process();
    const become = { method: 'su', user: 'nobody', flags: '-s /bin/sh' } as const;
    const pid = async (connection: Connection): Promise<string> => (await connection.run({ script: 'echo $$', become })).stdout.toString();
    const first = await connect();
    const before = await pid(first);
    await first.close(true);
    const second = await connect();
    expect(await pid(second)).not.toBe(before);
    await second.close(true);
  });

  test('are made anew after a run that gave something up, and after their time', async () => {
    const { connect, clock, pool } = await process();
    const port = async (keep: boolean): Promise<string> => {
      const connection = await connect();
      const said = await outputOf(connection, 'echo $SSH_CONNECTION');
      await connection.close(keep);
      return said;
    };
    const first = await port(true);
    expect(await port(false)).toBe(first);
    const second = await port(true);
    expect(second).not.toBe(first);
    clock.advance(MINUTE_MS - 1);
    expect(await port(true)).toBe(second);
    clock.advance(MINUTE_MS);
    await expect.poll(() => pool.isEmpty).toBe(true);
    expect(await port(true)).not.toBe(second);
  });

  test('whose host went away without a word are made anew', async () => {
    const { connect, clock } = await process();
    const proxy = await startProxy(sshd.port);
    const way = { knownHostsFiles: [writeKnownHosts(sshd.dir, knownHostsOf({ ...sshd, port: proxy.port }))] };
    const address = addressOf(sshd, { port: proxy.port });
    const first = await connect(way, address);
    const before = await outputOf(first, 'echo $SSH_CONNECTION');
    await first.close(true);
    proxy.freeze();
    const coming = connect(way, address);
    await expect.poll(() => clock.isAwaited(10_000)).toBe(true);
    clock.advance(10_000);
    const second = await coming;
    expect(await outputOf(second, 'echo $SSH_CONNECTION')).not.toBe(before);
    await second.close();
    proxy.stop();
  });
});
