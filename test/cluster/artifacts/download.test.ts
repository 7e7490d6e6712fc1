import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, test } from 'vitest';
import { Downloader, readDocument } from '../../../src/cluster/artifacts/download.ts';
import { parseReference } from '../../../src/cluster/artifacts/reference.ts';
import { Repository } from '../../../src/cluster/artifacts/registry.ts';
import type { Sources } from '../../../src/cluster/artifacts/sources.ts';
import { listen, LOGIN, Mirror, newCertificate, startProxy } from './_servers.ts';

const downloaderOf = (sources: Partial<Sources>, signal = new AbortController().signal): Downloader =>
  new Downloader(
    { mirror: '', mirrors: {}, registriesInUse: [], ca: '', logins: {}, proxy: '', noProxy: [], ...sources },
    {
      host: 'h1',
      signal,
      async connect(host, port) {
        if (host !== '127.0.0.1') throw new Error(`unknown host ${host}`);
        const socket = connect(port, host);
        await once(socket, 'connect');
        return socket;
      },
    },
  );
const get = async (downloader: Downloader, url: string): Promise<string> => {
  using response = await downloader.request(new URL(url));
  return (await readDocument(response)).toString();
};
const named = (url: string, name = 'files.example.test'): string => url.replace('127.0.0.1', name);

test.for([
  { server: 'https', proxy: 'http' },
  { server: 'https', proxy: 'https' },
  { server: 'http', proxy: 'http' },
  { server: 'http', proxy: 'https' },
])('an $server server is reached through an $proxy proxy', async schemes => {
  const certificate = newCertificate();
  const server = await listen((_request, response) => response.end('content'), schemes.server === 'https' ? certificate : undefined);
  const proxy = await startProxy(schemes.proxy === 'https' ? certificate : undefined);
  expect(await get(downloaderOf({ proxy: proxy.url, ca: certificate.cert }), named(server.url))).toBe('content');
  expect(await get(downloaderOf({ proxy: proxy.url, ca: certificate.cert, noProxy: ['127.0.0.0/8'] }), server.url)).toBe('content');
  expect(proxy.targets).toEqual([named(server.host)]);
  const wrongLogin = downloaderOf({ proxy: proxy.url.replace('@', 'x@'), ca: certificate.cert });
  await expect(get(wrongLogin, named(server.url))).rejects.toMatchObject({
    message: expect.stringMatching(/^(?!.*robot).*HTTP 407/),
    hint: expect.stringContaining('artifact_proxy'),
  });
});

test('a certificate for another name is refused', async () => {
  const certificate = newCertificate();
  const [server, proxy] = [await listen((_request, response) => response.end(), certificate), await startProxy()];
  const downloader = downloaderOf({ proxy: proxy.url, ca: certificate.cert });
  await expect(get(downloader, named(server.url, 'a.b.example.test'))).rejects.toThrow('does not match');
});

test('a redirect to http, a redirect loop and a truncated body are errors', async () => {
  const certificate = newCertificate();
  const plain = await listen((_request, response) => response.end());
  const { url } = await listen((request, response) => {
    if (request.url === '/short') response.writeHead(200, { 'content-length': 9 }).write('abc', () => response.destroy());
    else response.writeHead(302, { location: request.url === '/loop' ? '/loop' : plain.url }).end();
  }, certificate);
  const downloader = downloaderOf({ ca: certificate.cert });
  await expect(get(downloader, url)).rejects.toThrow('redirects to a URL without TLS');
  await expect(get(downloader, `${url}/loop`)).rejects.toThrow('redirects more than');
  await expect(get(downloader, `${url}/short`)).rejects.toThrow(`h1 cannot download ${url}/short`);
  expect(plain.requests).toEqual([]);
});

test('an interrupt ends a download that waits for data', async () => {
  const { url } = await listen((_request, response) => response.write('a'));
  const [interrupt, reason] = [new AbortController(), new Error('interrupted')];
  using response = await downloaderOf({}, interrupt.signal).request(new URL(url));
  const reading = readDocument(response);
  interrupt.abort(reason);
  await expect(reading).rejects.toBe(reason);
});

test('an expired token is replaced, neither token nor login reaches the storage, and a swapped manifest is refused', async () => {
  const mirror = await Mirror.start();
  const image = parseReference('haproxy:3');
  const digest = mirror.addImage(image.name);
  const repository = new Repository(downloaderOf({ ...mirror.sources, ca: mirror.certificate.cert }), image);
  const index = await repository.manifest('3');
  expect(index.digest).toBe(digest);
  const { layers } = await repository.manifest(index.manifests![0]!.digest);
  expect(mirror.tokens.size).toBe(1);
  mirror.tokens.clear();
  expect((await Array.fromAsync(repository.blob(layers![0]!.digest))).join('')).toMatch(/^layer-amd64/);
  expect(mirror.storage.requests.map(({ headers }) => headers.authorization)).toEqual([undefined]);
  mirror.content.set(`/v2/cache/docker.io/library/haproxy/manifests/${digest}`, Buffer.concat([index.bytes, Buffer.from(' ')]));
  await expect(repository.manifest(digest)).rejects.toThrow(`for the manifest ${digest}`);
});

test('a registry with basic authentication gets the login; one whose token server has no TLS does not', async () => {
  const certificate = newCertificate();
  const plain = await listen((_request, response) => response.end());
  const { host } = await listen(({ url = '', headers }, response) => {
    if (headers.authorization) response.end(url.includes('html') ? '<html>' : '{"manifests":[]}');
    else response.writeHead(401, { 'www-authenticate': url.includes('token') ? `Bearer realm="${plain.url}"` : 'Basic realm="r"' }).end();
  }, certificate);
  const manifest = (name: string) =>
    new Repository(downloaderOf({ ca: certificate.cert, logins: { [host]: LOGIN } }), parseReference(`${host}/${name}`)).manifest('1');
  expect(await manifest('basic')).toMatchObject({ manifests: [] });
  await expect(manifest('html')).rejects.toThrow('returned no image manifest');
  await expect(manifest('token')).rejects.toThrow('names no token server with TLS');
  expect(plain.requests).toEqual([]);
});
