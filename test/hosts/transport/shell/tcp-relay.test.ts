import { once } from 'node:events';
import { symlinkSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { spawnChannel } from '../../../../src/hosts/transport/shell/process.ts';
import { forwardThroughProgram } from '../../../../src/hosts/transport/shell/tcp-relay.ts';
import { freePort } from '../_keys.ts';
import { busyboxFolder } from '../_shells.ts';
import { addressOf, canRunSshd, startSshd, connectorTo } from '../_sshd.ts';

const withPython = (): string => {
  const dir = busyboxFolder();
  symlinkSync('/usr/bin/python3', join(dir, 'python3'));
  return dir;
};
type Forward = (port: number) => Promise<Duplex>;
const by =
  (path: string): Forward =>
  port =>
    forwardThroughProgram(
      'h1',
      command => spawnChannel(['/usr/bin/env', '-i', `PATH=${path}`, '/bin/sh', '-c', command]),
      '127.0.0.1',
      port,
    );
/** Through an sshd that forbids it. */
const forbidden: Forward = async port => {
  const sshd = await startSshd({ config: ['AllowTcpForwarding no'] });
  const connection = await connectorTo([sshd]).connect(addressOf(sshd));
  onTestFinished(async () => {
    await connection.close();
    await sshd.stop();
  });
  return (await connection.forward('127.0.0.1', port)) as Duplex;
};

describe.each<[string, Forward]>([
  ['bash', by('/usr/bin:/bin')],
  ['python3', by(withPython())],
  ['nc', by(busyboxFolder())],
  ...(canRunSshd ? [['bash, behind an sshd that forwards nothing', forbidden] as [string, Forward]] : []),
])('a port of a host is reached through %s', (program, forward) => {
  test('both ways and to the end', async () => {
    const said = Buffer.alloc(3_000_000, 'text\n');
    const server = createServer(socket => void socket.once('data', chunk => socket.end(Buffer.concat([chunk, said]))));
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const stream = await forward((server.address() as AddressInfo).port);
    stream.write('hello\n');
    const heard = await buffer(stream);
    expect([heard.length, heard.subarray(0, 11).toString()]).toEqual([said.length + 6, 'hello\ntext\n']);
  });

  test.skipIf(program === 'nc')('a closed one refuses', async () => {
    await expect(freePort().then(forward)).rejects.toThrow(/refused/i);
  });
});
