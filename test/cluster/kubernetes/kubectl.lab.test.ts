import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TLSSocket } from 'node:tls';
import fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubernetes, NODES } from '../../../src/cluster/kubernetes/client.ts';
import { KplayError } from '../../../src/model/errors.ts';
import { BUILD_MS, certificates, program } from './_cluster.ts';
import { writeConfig } from './_server.ts';
import { lineHere } from './_task.ts';

const dir = mkdtempSync(join(tmpdir(), 'kplay-kubectl-'));
let kubectl: string;
/** Who asked whom, as the server sees it. Not what: `--raw` leaves the path of the server out. */
const seen: unknown[] = [];
let port: number;
const stopped: (() => void)[] = [];

beforeAll(async () => {
  kubectl = await program('kubectl');
  certificates(dir);
  writeFileSync(join(dir, 'token'), 'from-file\n');
  writeFileSync(join(dir, 'blank'), ' \n');
  const file = (name: string): Buffer => readFileSync(join(dir, name));
  const server = createServer(
    { cert: file('apiserver.crt'), key: file('apiserver.key'), ca: file('ca.crt'), requestCert: true, rejectUnauthorized: false },
    ({ socket, headers }, response) => {
      const { servername } = socket as TLSSocket;
      const login = Object.entries(headers).filter(([name]) => /^(authorization|impersonate-)/.test(name));
      seen.push({ servername, client: (socket as TLSSocket).getPeerCertificate()?.subject?.CN, login: Object.fromEntries(login) });
      response.setHeader('content-type', 'application/json');
      response.end('{"metadata":{}}');
    },
  );
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  port = (server.address() as AddressInfo).port;
  stopped.push(
    () => void server.closeAllConnections(),
    () => void server.close(),
  );
}, BUILD_MS);
afterAll(() => {
  for (const stop of stopped) stop();
});

/** Of one reading of a kubeconfig: the request, or nothing where it was refused. */
const asked = async (ask: () => Promise<unknown>): Promise<unknown> => {
  seen.length = 0;
  await ask();
  return seen[0];
};
const byKubectl = (kubeconfig: string): Promise<unknown> =>
  asked(async () => {
    const args = ['--kubeconfig', kubeconfig, 'get', '--raw', '/api/v1/nodes/n'];
    // Whatever else this machine could be asked for an answer is hidden from it.
    const child = spawn(kubectl, args, { env: { HOME: dir, PATH: '' }, stdio: ['ignore', 'pipe', 'ignore'] });
    let said = '';
    for await (const chunk of child.stdout) said += String(chunk);
    // Of a user without a login it wants to know a name and a password; kplay asks as nobody.
    fc.pre(!said.includes('Please enter'));
  });
const byKplay = (kubeconfig: string): Promise<unknown> =>
  asked(async () => {
    try {
      using api = await Kubernetes.connect(lineHere(), { kubeconfig });
      await api.get({ resource: NODES, name: 'n' });
    } catch (error) {
      if (!(error instanceof KplayError)) throw error;
    }
  });

/** One of what goes well, with at most two fields set to anything. */
const about = (good: readonly object[], fields: Readonly<Record<string, readonly unknown[]>>): fc.Arbitrary<object> =>
  fc
    .tuple(
      fc.constantFrom(...good),
      fc
        .subarray(Object.keys(fields), { maxLength: 2 })
        .chain(names => fc.record(Object.fromEntries(names.map(name => [name, fc.constantFrom(null, ...fields[name]!)])))),
    )
    .map(parts => Object.assign({}, ...parts) as object);
const base64 = (name: string): string => readFileSync(join(dir, name)).toString('base64');

test('whom it asks as whom, or that it refuses to, is what kubectl does', async () => {
  const [cert, key] = [base64('admin.crt'), base64('admin.key')];
  const logins = [
    { token: 'abc' },
    { tokenFile: 'token' },
    { username: 'me', password: 'pass' },
    { 'client-certificate': 'admin.crt', 'client-key': join(dir, 'admin.key') },
    { 'client-certificate-data': cert, 'client-key-data': key },
    { token: 'abc', as: 'jürgen', 'as-uid': '7', 'as-groups': ['a', 'b'], 'as-user-extra': { 'a/b%': ['x', 'y'], c: [] } },
  ];
  const user = about(logins, {
    token: ['', 'other'],
    tokenFile: ['', 'token', 'blank', 'none'],
    username: ['', 'you'],
    password: ['', 'other'],
    as: ['', 'jane'],
    'as-uid': ['', '8'],
    'as-groups': [[], ['system:masters']],
    'as-user-extra': [{}, { reason: ['z'] }],
    'client-certificate': ['', 'admin.crt', 'none'],
    'client-certificate-data': ['', cert, 'YQ', 'YQ=='],
    'client-key': ['', 'admin.key', 'apiserver.key'],
    'client-key-data': ['', key],
    exec: [{}],
    'auth-provider': [],
  });
  const server = `https://127.0.0.1:${port}`;
  const trusting = [
    { 'certificate-authority': 'ca.crt' },
    { 'certificate-authority-data': base64('ca.crt') },
    { 'insecure-skip-tls-verify': true },
  ];
  const cluster = about(
    trusting.map(trust => ({ server, ...trust })),
    {
      server: ['', `${server}/`, `${server}/k8s/a/?b=c#d`],
      'certificate-authority': ['', 'ca.crt', 'sa.pub', 'none'],
      'certificate-authority-data': ['', base64('ca.crt'), base64('sa.pub'), 'YQ'],
      'insecure-skip-tls-verify': [false, true],
      'tls-server-name': ['', 'kubernetes', '127.0.0.1', 'other'],
      'proxy-url': [''],
      'disable-compression': [true],
    },
  );
  const config = fc.record({
    'current-context': fc.constant('one'),
    contexts: fc.constant([{ name: 'one', context: { cluster: 'c', user: 'u' } }]),
    clusters: cluster.map(one => [{ name: 'c', cluster: one }]),
    users: user.map(one => [{ name: 'u', user: one }]),
  });
  let answered = 0;
  await fc.assert(
    fc.asyncProperty(config, async given => {
      const kubeconfig = writeConfig(dir, given);
      const expected = await byKubectl(kubeconfig);
      if (expected !== undefined) answered += 1;
      expect(await byKplay(kubeconfig)).toEqual(expected);
    }),
    { numRuns: Number(process.env['KPLAY_RUNS'] ?? 100) },
  );
  expect(answered).toBeGreaterThan(20);
}, 600_000);
