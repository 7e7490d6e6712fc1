import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { realClock } from '../../../src/app/clock.ts';
import { connector } from '../../../src/hosts/transport/connector.ts';

test('after an interrupt no host is dialled: thousands may still wait for their turn', async () => {
  const peers: Socket[] = [];
  await using server = createServer(peer => void peers.push(peer.destroy())).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const connections = connector({ clock: realClock, hostKeyPolicy: 'strict', sshConfigFile: 'none', keepaliveMs: 0 });
  const address = { name: 'h', connection: 'ssh', host: '127.0.0.1', port, timeoutMs: 1000, sshArgs: { before: [], after: [] } } as const;
  await expect(connections.connect(address, AbortSignal.abort())).rejects.toMatchObject({ code: 'E_INTERRUPTED' });
  await setTimeout(500);
  expect(peers).toEqual([]);
});
