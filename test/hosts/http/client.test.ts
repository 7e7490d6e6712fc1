import type { RequestListener } from 'node:http';
import type { TLSSocket } from 'node:tls';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { HttpClient } from '../../../src/hosts/http/client.ts';
import { opener, serve, type Server } from './_server.ts';

/** Tells what it was asked; never answers to /never. */
const echo: RequestListener = (request, response) => {
  if (request.url === '/never') return;
  if (request.url === '/headers') return void response.end(JSON.stringify(request.rawHeaders));
  if (request.url?.startsWith('/later?')) {
    const headers = { date: 'Fri, 01 Jan 2100 00:00:00 GMT', 'retry-after': decodeURIComponent(request.url.slice('/later?'.length)) };
    return void response.writeHead(503, headers).end();
  }
  if (request.url === '/name') return void response.end(String((request.socket as TLSSocket).servername));
  let body = '';
  request.on('data', chunk => (body += String(chunk)));
  request.on('end', () => {
    response.statusCode = request.url === '/missing' ? 404 : 200;
    response.end(`${request.method} ${request.url} ${request.headers['x-who']} ${body}`);
  });
};

describe.for([true, false])('over TLS: %s', secure => {
  let server: Server;
  beforeAll(async () => {
    server = await serve(echo, secure);
  });
  afterAll(() => server.stop());
  const client = (streams = opener(server.port)) => {
    const tls = server.ca === undefined ? {} : { tls: { ca: server.ca } };
    const made = new HttpClient({ host: '127.0.0.1', port: server.port, headers: { 'x-who': 'me' }, ...tls }, streams.open);
    return { client: made, ...streams };
  };

  test('asks with methods, headers and bodies', async () => {
    using made = client().client;
    expect(await made.send({ method: 'GET', path: '/a?b=c' })).toEqual({ status: 200, body: 'GET /a?b=c me ' });
    expect(await made.send({ method: 'GET', path: '/missing' })).toMatchObject({ status: 404 });
    for (const method of ['POST', 'PATCH', 'DELETE'])
      expect((await made.send({ method, path: '/', body: 'bä', headers: { 'x-who': 'you' } })).body).toBe(`${method} / you bä`);
  });

  test('what is open is closed at the end, also what is under way', async () => {
    const { client: made, opened } = client();
    await made.send({ method: 'GET', path: '/' });
    const never = made.send({ method: 'GET', path: '/never' });
    const failed = expect(never).rejects.toThrow();
    await new Promise(resolve => setImmediate(resolve));
    made[Symbol.dispose]();
    await failed;
    expect(opened.every(({ destroyed }) => destroyed)).toBe(true);
  });

  test('ends with the reason of its signal', async () => {
    using made = client().client;
    const stop = new AbortController();
    const never = made.send({ method: 'GET', path: '/never', signal: stop.signal });
    stop.abort(new Error('enough'));
    await expect(never).rejects.toThrow('enough');
    await expect(made.send({ method: 'GET', path: '/', signal: stop.signal })).rejects.toThrow('enough');
  });

  test('ends with its signal also while there is no stream yet, and frees the turn of the next one', async () => {
    const { open, opened } = opener(server.port);
    let tries = 0;
    const slow = (): ReturnType<typeof open> => ((tries += 1) <= 6 ? new Promise(() => undefined) : open());
    using made = client({ open: slow, opened }).client;
    const stop = new AbortController();
    const waiting = Array.from({ length: 8 }, () => made.send({ method: 'GET', path: '/', signal: stop.signal }));
    const all = Promise.allSettled(waiting);
    await new Promise(resolve => setImmediate(resolve));
    stop.abort(new Error('enough'));
    for (const each of await all) expect(each).toMatchObject({ status: 'rejected', reason: { message: 'enough' } });
    expect(await made.send({ method: 'GET', path: '/' })).toMatchObject({ status: 200 });
  });

  test('sends a header for each of a list, and UTF-8 also beside a body', async () => {
    using made = client().client;
    const headers = { 'x-who': 'jürgen ✓', 'x-many': ['a', 'b'] };
    const { body } = await made.send({ method: 'POST', path: '/headers', headers, body: 'ü' });
    const raw = JSON.parse(body) as string[];
    const valuesOf = (name: string): string[] => raw.filter((_, at) => raw[at - 1] === name && at % 2 === 1);
    expect([valuesOf('x-who').map(value => Buffer.from(value, 'latin1').toString()), valuesOf('x-many')]).toEqual([
      ['jürgen ✓'],
      ['a', 'b'],
    ]);
  });

  test.for([
    ['7', 7_000],
    ['Fri, 01 Jan 2100 00:00:09 GMT', 9_000],
    ['Thu, 31 Dec 2099 00:00:00 GMT', 0],
    ['1.5', undefined],
    ['soon', undefined],
  ] as const)('told to come back: %s', async ([given, expected]) => {
    using made = client().client;
    const answer = await made.send({ method: 'GET', path: `/later?${encodeURIComponent(given)}` });
    expect(answer).toEqual({ status: 503, body: '', ...(expected !== undefined && { retryAfterMs: expected }) });
  });

  test('says why there is no stream', async () => {
    using made = client({ open: () => Promise.reject(new Error('no channel')), opened: [] }).client;
    await expect(made.send({ method: 'GET', path: '/' })).rejects.toThrow('no channel');
  });

  test.runIf(secure)('one stream serves one request after another, at most six side by side', async () => {
    const { client: made, opened } = client();
    for (const path of ['/1', '/2', '/3']) await made.send({ method: 'GET', path });
    expect(opened).toHaveLength(1);
    await Promise.all(Array.from({ length: 40 }, (_, n) => made.send({ method: 'GET', path: `/${n}` })));
    expect(opened.length).toBeLessThanOrEqual(6);
    made[Symbol.dispose]();
  });

  test.runIf(secure)('tells the server which name it is asked by, but no address', async () => {
    const { open } = opener(server.port);
    const asked = async (host: string, servername?: string): Promise<string> => {
      const tls = { rejectUnauthorized: false, ...(servername !== undefined && { servername }) };
      using made = new HttpClient({ host, port: server.port, tls }, open);
      return (await made.send({ method: 'GET', path: '/name' })).body;
    };
    expect(await asked('api.example.com')).toBe('api.example.com');
    expect(await asked('127.0.0.1', 'kubernetes')).toBe('kubernetes');
    expect(await asked('api.example.com', '127.0.0.1')).toBe('false');
    using known = new HttpClient({ host: 'api', port: server.port, tls: { ca: server.ca!, servername: '127.0.0.1' } }, open);
    expect(await known.send({ method: 'GET', path: '/name' })).toMatchObject({ status: 200 });
  });

  test.runIf(secure)('a server that nobody vouches for, or of another name, is not asked', async () => {
    const { open } = opener(server.port);
    const at = { host: '127.0.0.1', port: server.port };
    using stranger = new HttpClient({ ...at, tls: {} }, open);
    await expect(stranger.send({ method: 'GET', path: '/' })).rejects.toMatchObject({ code: 'DEPTH_ZERO_SELF_SIGNED_CERT' });
    using other = new HttpClient({ ...at, tls: { ...(server.ca && { ca: server.ca }), servername: 'other.example.com' } }, open);
    await expect(other.send({ method: 'GET', path: '/' })).rejects.toMatchObject({ code: 'ERR_TLS_CERT_ALTNAME_INVALID' });
  });
});
