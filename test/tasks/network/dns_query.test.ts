import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { type Answer, streamDecode, streamEncode } from 'dns-packet';
import { expect, onTestFinished, test } from 'vitest';
import { folder, kplay } from '../../cli/_kplay.ts';

const NXDOMAIN = 3;
const RECORDS: Readonly<Record<string, Answer[]>> = {
  'www.example.test': [
    { type: 'CNAME', name: 'www.example.test', data: 'example.test' },
    { type: 'A', name: 'example.test', data: '192.0.2.7' },
  ],
};

/** Sends its answer in two pieces, as TCP may. */
const answer = (socket: Socket, query: Buffer): void => {
  const { questions = [] } = streamDecode(query);
  const name = questions[0]?.name ?? '';
  if (name === 'silent.test') return;
  if (name === 'closed.test') return void socket.end();
  const answers = RECORDS[name];
  const bytes = streamEncode({ type: 'response', flags: answers ? 0 : NXDOMAIN, questions, answers: answers ?? [] });
  socket.write(bytes.subarray(0, 1), () => socket.end(bytes.subarray(1)));
};

const query = async (name: string): Promise<string> => {
  const server = createServer(socket => socket.once('data', data => answer(socket, Buffer.from(data)))).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const args = `name=${name} server=127.0.0.1 port=${(server.address() as AddressInfo).port} timeout=${name === 'silent.test' ? 1 : 60}`;
  const { stdout, stderr } = await kplay(folder({}), [
    'exec',
    'localhost',
    '-i',
    'localhost,',
    '-c',
    'local',
    '-m',
    'dns_query',
    '-a',
    args,
  ]);
  return stdout + stderr;
};

test('gives the addresses behind a CNAME', async () => {
  expect(await query('www.example.test')).toMatch(/SUCCESS[^]*"addresses": \[\s*"192.0.2.7"\s*\]/);
});

test.for([
  ['missing.test', 'NXDOMAIN'],
  ['silent.test', 'no response within 1 s'],
  ['closed.test', 'the connection was closed'],
])('fails for %s: %s', async ([name = '', why]) => {
  expect(await query(name)).toContain(`127.0.0.1 does not resolve ${name} for localhost: ${why}`);
});
