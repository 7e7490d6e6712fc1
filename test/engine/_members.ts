import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { onTestFinished } from 'vitest';
import type { World } from './_fake.ts';

/** A healthy member of three, as each host sees its own. */
export const membersOn = async (world: World): Promise<void> => {
  const names = ['h1', 'h2', 'h3'];
  const members = names.map(name => ({ ID: name, name, clientURLs: [`http://${name}:2379`] }));
  const ports = new Map<string, number>();
  for (const name of names) {
    const server = createServer((request, response) =>
      response.end(
        JSON.stringify(request.url?.startsWith('/health') ? { health: 'true' } : { header: { member_id: name }, leader: 'h2', members }),
      ),
    ).listen(0, '127.0.0.1');
    await once(server, 'listening');
    onTestFinished(() => void server.close());
    ports.set(name, (server.address() as AddressInfo).port);
  }
  const { connect: reach } = world.connector;
  world.connector.connect = async (address, signal) => {
    const connection = await reach(address, signal);
    const run: typeof connection.run = request => {
      // What guards look for on a host, and what they lay there for other runs.
      if (!/^(program|permit)=/.test(request.script)) return connection.run(request);
      const stdout = request.script.startsWith('program=') ? 'process 1\nword etcd\n' : '';
      return Promise.resolve({ rc: 0, stdout: Buffer.from(stdout), stderr: Buffer.alloc(0) });
    };
    return { ...connection, run, forward: async () => connect(ports.get(connection.target)!, '127.0.0.1') };
  };
};
