import { once } from 'node:events';
import { chmodSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { withInventoryLock } from '../../../src/app/run/inventory-lock.ts';
import { postJson } from '../../../src/app/converge/webhook.ts';
import type { WebhookPayload } from '../../../src/app/report/published/webhook-payload.ts';
import { folder, kplay, started } from '../../cli/_kplay.ts';

const site = (task: string): string => `- hosts: all\n  gather_facts: false\n  tasks:\n    - ${task}\n`;
const MARK = site('copy: {content: x, dest: "{{ playbook_dir }}/{{ inventory_hostname }}.mark"}');
const JOB = ['converge', 'site.yml', '-i', 'hosts', '--textfile', 'metrics/night.prom', '--webhook-file', 'hook'];

/** A server that keeps what it is sent. */
const receiver = async (answer: (response: ServerResponse) => void = response => void response.end()) => {
  const requests: { readonly request: IncomingMessage; readonly body: WebhookPayload }[] = [];
  const server = createServer(async (request, response) => {
    requests.push({ request, body: (await json(request)) as WebhookPayload });
    answer(response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = (): void => server.close().closeAllConnections();
  onTestFinished(close);
  return { requests, close, url: `http://ann:p%40ss@127.0.0.1:${(server.address() as AddressInfo).port}/SESAME?key=1` };
};
const project = (url: string, files: Readonly<Record<string, string>>): string => {
  const dir = folder({
    'site.yml': MARK,
    hosts: 'a\nb\n[all:vars]\nansible_connection=local\n',
    hook: `${url}\n`,
    'metrics/night.prom': 'old',
    ...files,
  });
  chmodSync(join(dir, 'hook'), 0o600);
  return dir;
};
const metrics = (dir: string): string => readFileSync(join(dir, 'metrics/night.prom'), 'utf8');
const exitLine = (code: number): string => `\nkplay_converge_exit_code{name="night"} ${code}\n`;

describe('every end is told', () => {
  test.for([
    ['nothing to do', { 'a.mark': 'x', 'b.mark': 'x' }, { status: 'converged', exitCode: 0, counts: { all: 2, drifted: 0 } }],
    ['a repair', { 'a.mark': 'x' }, { status: 'repaired', exitCode: 3, hosts: { drifted: ['b'], changed: ['b'] } }],
    [
      'too much drift',
      {},
      { status: 'refused', exitCode: 6, reason: expect.stringContaining('2 of 2 hosts'), counts: { drifted: 2, changed: 0 } },
    ],
    [
      'a failure',
      { 'site.yml': site('fail: {msg: full}') },
      { status: 'failed', exitCode: 2, failures: [{ message: 'full' }, { message: 'full' }] },
    ],
    ['no YAML', { 'site.yml': '- [' }, { status: 'failed', exitCode: 4, reason: expect.stringContaining('site.yml:1') }],
    ['a wrong config', { 'kplay.config.yaml': 'forkz: 1' }, { status: 'failed', exitCode: 5, reason: expect.stringContaining('forkz') }],
  ] as const)('%s', async ([, files, ending]) => {
    const { url, requests } = await receiver();
    const dir = project(url, files);
    const before = Math.floor(Date.now() / 1000);
    const ran = await kplay(dir, JOB);
    expect(ran.code).toBe(ending.exitCode);
    expect(requests.map(({ body }) => body)).toMatchObject([{ format: 1, playbooks: ['site.yml'], ...ending }]);
    expect(metrics(dir)).toContain(exitLine(ending.exitCode));
    expect(Number(/^kplay_converge_timestamp_seconds\S* (\d+)$/m.exec(metrics(dir))?.[1])).toBeGreaterThanOrEqual(before);
    expect(JSON.stringify([ran, requests[0]?.body])).not.toContain('SESAME');
  });

  test('somebody else at work', async () => {
    const { url, requests } = await receiver();
    const dir = project(url, {});
    await withInventoryLock([join(dir, 'hosts')], 'run', () => kplay(dir, JOB));
    expect(requests[0]?.body).toMatchObject({ status: 'refused', reason: expect.stringContaining('is locked by') });
    expect(metrics(dir)).toContain(exitLine(6));
  });

  test('an interruption', async () => {
    const { url, requests } = await receiver();
    const held = await receiver(() => job.child.kill('SIGTERM'));
    const ask = `{uri: {url: "${held.url.replace(/ann.*@/, '')}", method: POST, body: "1"}, check_mode: false, run_once: true}`;
    const dir = project(url, { 'site.yml': site(ask) });
    const job = started(dir, JOB);
    expect((await job.ran).code).toBe(130);
    expect([requests[0]?.body.status, metrics(dir)]).toEqual(['interrupted', expect.stringContaining(exitLine(130))]);
  });
});

test('the textfile is replaced and not written into, for everybody to read; the page and JUnit are of the repair', async () => {
  const dir = project((await receiver()).url, { 'a.mark': 'x' });
  const file = join(dir, 'metrics/night.prom');
  const [{ ino }, umask] = [statSync(file), process.umask(0o077)];
  const job = kplay(dir, [...JOB, '--report', 'run.html', '--junit', 'run.xml']);
  process.umask(umask);
  await job;
  expect([statSync(file).ino === ino, statSync(file).mode & 0o777, readdirSync(join(dir, 'metrics'))]).toEqual([
    false,
    0o644,
    ['night.prom'],
  ]);
  expect(metrics(dir)).toContain('kplay_converge_hosts{name="night",state="changed"} 1\n');
  expect(readFileSync(join(dir, 'run.html'), 'utf8')).toContain('>Done</span>');
  expect(readFileSync(join(dir, 'run.xml'), 'utf8')).toContain('tests="2"');
});

describe('the webhook', () => {
  test('is told that the textfile cannot be written', async () => {
    const { url, requests } = await receiver();
    await kplay(project(url, {}), [...JOB, '--textfile', 'missing/night.prom']);
    expect(requests[0]?.body).toMatchObject({ exitCode: 1, reason: expect.stringContaining('night.prom cannot be written') });
  });

  test('gets a POST of JSON with the login of its URL, and a text that calls nobody', async () => {
    const { url, requests } = await receiver();
    await kplay(project(url, { 'site.yml': site('"<!channel> @all": {}') }), JOB);
    const headers = { 'content-type': 'application/json', authorization: `Basic ${btoa('ann:p@ss')}` };
    expect(requests[0]?.request).toMatchObject({ method: 'POST', url: '/SESAME?key=1', headers });
    expect(requests[0]?.body.text).toMatch(/^kplay converge site.yml on \S+: failed; .*&lt;!channel&gt; @\u200ball/);
  });

  test('is told only what --webhook-on asks for', async () => {
    const { url, requests } = await receiver();
    const dir = project(url, { 'a.mark': 'x' });
    for (const when of ['failure', 'change']) await kplay(dir, [...JOB, '--webhook-on', when]);
    writeFileSync(join(dir, 'a.mark'), 'y');
    await kplay(dir, [...JOB, '--webhook-on', 'change']);
    expect(requests.map(({ body }) => body.hosts.changed)).toEqual([['a']]);
  });

  test.for([
    ['HTTP status 500', (response: ServerResponse): void => void response.writeHead(500).write('SESAME, and never an end')],
    ['HTTP status 307', (response: ServerResponse): void => void response.writeHead(307, { location: '/again' }).end()],
    ['the server is unreachable (UND_ERR_SOCKET)', (response: ServerResponse): void => void response.destroy()],
    ['the server is unreachable (ECONNREFUSED)', undefined],
  ] as const)('costs a warning when %s', async ([why, answer]) => {
    const { url, close } = await receiver(answer);
    if (!answer) close();
    expect(await kplay(project(url, { 'a.mark': 'x', 'b.mark': 'x' }), JOB)).toEqual({
      code: 0,
      stdout: '',
      stderr: `[WARNING]: the webhook in ./hook failed: ${why}\n`,
    });
  });

  test('is given up when it does not answer', async () => {
    const timeout = new AbortController();
    const { url } = await receiver(() => timeout.abort());
    expect(await postJson(new URL(url), {}, timeout.signal)).toBe('no response within 10 s');
  });

  test.for([
    ['a file without a URL', 'SESAME', 0o600, 'hook', 5],
    ['a file for everybody', 'http://127.0.0.1/SESAME', 0o644, 'hook', 1],
    ['a URL in place of the file', '', 0o600, 'http://127.0.0.1/SESAME', 5],
  ] as const)('refuses %s before anything is changed, and the textfile says so', async ([, url, mode, name, code]) => {
    const dir = project(url, { 'a.mark': 'x' });
    chmodSync(join(dir, 'hook'), mode);
    const ran = await kplay(dir, JOB.with(-1, name));
    expect([ran.code, ran.stderr.includes('SESAME'), existsSync(join(dir, 'b.mark'))]).toEqual([code, false, false]);
    expect(metrics(dir)).toContain(exitLine(code));
  });
});
