import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { Fields } from '../../../src/model/module.ts';
import { getUrl } from '../../../src/tasks/network/get_url.ts';
import { uri } from '../../../src/tasks/network/uri.ts';
import { busybox, dash, runOnce, type Shell } from '../_converge.ts';
import { webServer } from './_web.ts';

const [base, elsewhere] = [await webServer(), await webServer()];

const tools = mkdtempSync(join(tmpdir(), 'kplay-redirect-'));
afterAll(() => rmSync(tools, { recursive: true }));
for (const tool of ['cat', 'date', 'grep', 'mktemp', 'rm', 'sed', 'tail', 'tr', 'wc', 'wget'])
  symlinkSync(`/usr/bin/${tool}`, join(tools, tool));
const wget: Shell = { name: 'wget', argv: ['/bin/dash'], path: tools };

describe.for([dash, wget])('with $name', shell => {
  const ask = async (url: string, args: object): Promise<Fields> =>
    (await runOnce(uri, { url, use_proxy: false, ...args }, { shell })).result;
  const HEADERS = { headers: { 'X-Key': 'k', 'X-Other': 'o' }, unredirected_headers: ['x-KEY'] };
  const LOGIN = { url_username: 'ann', url_password: 'Sw0rdfish' };

  test.for(['/a/b', '../a/b', `${base}/a/b`, `${elsewhere}/a/b`, `${elsewhere.slice('http:'.length)}/a/b`, '/go/301?to=/a/b'])(
    'an unredirected header does not follow to %s',
    async to => {
      const { json, redirected } = await ask(`${base}/go/302?to=${to}`, HEADERS);
      expect([json, redirected]).toEqual([{ method: 'GET', pathname: '/a/b', body: '', other: 'o' }, true]);
    },
  );

  test('the first request has it', async () => {
    expect(await ask(`${base}/a`, HEADERS)).toMatchObject({ json: { key: 'k' }, redirected: false });
  });

  test.for([
    [303, 'GET', ''],
    [307, 'POST', 'data'],
  ] as const)('after %i a POST is a %s', async ([status, method, body]) => {
    const { json } = await ask(`${base}/go/${status}?to=/a`, { ...HEADERS, method: 'POST', body: 'data', follow_redirects: 'all' });
    expect(json).toEqual({ method, pathname: '/a', body, other: 'o' });
  });

  test.for([
    ['stays with its host', '/a', { ...HEADERS, force_basic_auth: true }, true],
    ['does not leave it', `${elsewhere.replace('127.0.0.1', 'localhost')}/a`, { ...HEADERS, force_basic_auth: true }, false],
    ['can be an unredirected header', '/a', { force_basic_auth: true, unredirected_headers: ['Authorization'] }, false],
  ] as const)('a login %s', async ([, to, args, isSent]) => {
    const { json, status } = await ask(`${base}/go/302?to=${to}`, { ...LOGIN, ...args });
    expect([status, 'auth' in (json as Fields)]).toEqual([200, isSent]);
  });

  test.for([
    [`${base}/go/302?to=/a`, LOGIN],
    [`${base.replace('//', '//ann:Sw0rdfish@')}/go/302?to=/a`, {}],
    [`${base.replace('//', '//ann:Sw0rdfish@')}/go/302?to=/a`, { follow_redirects: 'none' }],
  ] as const)('no result has the password: %s %j', async ([url, args]) => {
    const result = await ask(url, args);
    expect(result['location'] ?? result['url']).toBe(`${base}/a`);
    expect(JSON.stringify(result)).not.toContain('Sw0rdfish');
  });
});

test('credentials stay with their host, with a warning', async () => {
  const url = `${base}/go/302?to=${elsewhere.replace('127.0.0.1', 'localhost')}/a`;
  const { result } = await runOnce(uri, { url, use_proxy: false, headers: { Authorization: 'Bearer t' } });
  expect(result['json']).not.toHaveProperty('auth');
  expect(result['warnings']).toEqual([expect.stringContaining('were not sent after a redirect')]);
});

test('BusyBox follows every redirect, with a warning where that matters', async () => {
  const ask = async (follow_redirects: string): Promise<Fields> =>
    (await runOnce(uri, { url: `${base}/go/302?to=/a`, use_proxy: false, follow_redirects }, { shell: busybox })).result;
  expect(await ask('none')).toMatchObject({ status: 200, url: `${base}/a`, warnings: [expect.stringContaining('BusyBox')] });
  expect(await ask('safe')).not.toHaveProperty('warnings');
});

test('get_url drops unredirected headers, too', async () => {
  const dest = join(tools, 'fetched');
  const headers = { 'X-Key': 'k', 'X-Other': 'o' };
  await runOnce(getUrl, { url: `${base}/go/302?to=/a`, dest, use_proxy: false, headers, unredirected_headers: ['X-Key'] }, { shell: dash });
  expect(JSON.parse(readFileSync(dest, 'utf8'))).toEqual({ method: 'GET', pathname: '/a', body: '', other: 'o' });
});
