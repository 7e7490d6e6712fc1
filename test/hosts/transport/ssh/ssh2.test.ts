import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';

const LOGIN = 'ssh2 has changed: compare src/hosts/transport/ssh/ssh2.ts with lib/client.js and authPK in lib/protocol/Protocol.js of ssh2';
const LOAD_ORDER =
  'ssh2 no longer takes createCipher from lib/protocol/crypto.js when it is loaded: see src/hosts/transport/ssh/ssh2-ciphers.ts';

// The only test of this file, because ssh2 must not be loaded before.
test('a client uses the functions that were replaced before it was loaded, and logs in with a key without asking first', async () => {
  const ciphers = (await import('ssh2/lib/protocol/crypto.js')).default;
  const { createCipher } = ciphers;
  let made = 0;
  ciphers.createCipher = config => {
    made += 1;
    return createCipher(config);
  };
  const { ssh2 } = await import('../../../../src/hosts/transport/ssh/ssh2.ts');
  const { Server, utils } = (await import('ssh2')).default;
  const { private: privateKey } = utils.generateKeyPairSync('ed25519');
  const attempts: unknown[] = [];
  const server = new Server({ hostKeys: [privateKey] }, connection => {
    connection.on('error', () => undefined);
    connection.on('authentication', context => {
      attempts.push([context.method, context.method === 'publickey' && context.signature !== undefined]);
      context.accept();
    });
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const client = new ssh2.Client();
  client.connect({
    host: '127.0.0.1',
    port: (server.address() as AddressInfo).port,
    username: 'me',
    privateKey,
    authHandler: ['publickey'],
  });
  await once(client, 'ready');
  client.end();
  expect(attempts, LOGIN).toEqual([['publickey', true]]);
  expect(made, LOAD_ORDER).toBeGreaterThan(0);
});
