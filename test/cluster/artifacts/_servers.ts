import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, request, type RequestListener, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import { basename, join } from 'node:path';
import { Header } from 'tar';
import { onTestFinished } from 'vitest';
import { basicAuthorization } from '../../../src/cluster/artifacts/download.ts';
import { digestOf } from '../../../src/cluster/artifacts/reference.ts';
import type { Login } from '../../../src/cluster/artifacts/sources.ts';
import { type Architecture, type FileName, releaseFileOf } from '../../../src/cluster/artifacts/table.ts';
import { folder } from '../../cli/_kplay.ts';

export const LOGIN: Login = { username: 'robot$ci', password: `p"a's\\s: wörd` };

export interface Certificate {
  readonly path: string;
  readonly cert: string;
  readonly key: string;
}
/** Self-signed, for the loopback address and for the names that `startProxy` resolves. */
export const newCertificate = (): Certificate => {
  const directory = folder({});
  const options = '-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 2 -subj /CN=test -keyout key -out cert';
  const names = 'subjectAltName=IP:127.0.0.1,DNS:*.example.test';
  execFileSync('openssl', ['req', ...options.split(' '), '-addext', names], { cwd: directory, stdio: 'pipe' });
  const read = (name: string): string => readFileSync(join(directory, name), 'utf8');
  return { path: join(directory, 'cert'), cert: read('cert'), key: read('key') };
};

export interface Listening {
  readonly server: Server;
  readonly host: string;
  readonly url: string;
  readonly requests: IncomingMessage[];
}
/** A server that ends with the test. */
export const listen = async (handle: RequestListener, certificate?: Certificate, address = '127.0.0.1'): Promise<Listening> => {
  const requests: IncomingMessage[] = [];
  const server = certificate ? createTlsServer({ cert: certificate.cert, key: certificate.key }, handle) : createServer(handle);
  server.prependListener('request', message => requests.push(message));
  await once(server.listen(0, address), 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  const host = `${address}:${(server.address() as AddressInfo).port}`;
  return { server, host, url: `${certificate ? 'https' : 'http'}://${host}`, requests };
};

/** A proxy that demands LOGIN, and knows only `*.example.test`, which is the loopback address. */
export const startProxy = async (
  certificate?: Certificate,
  address?: string,
): Promise<{ readonly url: string; readonly targets: string[] }> => {
  const targets: string[] = [];
  const refusal = ({ headers }: IncomingMessage, target: URL): number | undefined => {
    targets.push(target.host);
    if (headers['proxy-authorization'] !== basicAuthorization(LOGIN)) return 407;
    return target.hostname.endsWith('.example.test') ? undefined : 403;
  };
  const { server, url } = await listen(
    (message, response) => {
      const target = new URL(message.url ?? '');
      const status = refusal(message, target);
      if (status) return void response.writeHead(status).end();
      const forwarded = { host: '127.0.0.1', port: target.port, path: target.pathname + target.search, headers: message.headers };
      request(forwarded, answer => answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers))).end();
    },
    certificate,
    address,
  );
  server.on('connect', (message, socket) => {
    const target = new URL(`https://${message.url}`);
    const status = refusal(message, target);
    if (status) return void socket.end(`HTTP/1.1 ${status} Refused\r\n\r\n`);
    const upstream = connect(Number(target.port), '127.0.0.1', () => socket.write('HTTP/1.1 200 OK\r\n\r\n'));
    socket.on('error', () => upstream.destroy()).pipe(upstream);
    upstream.on('error', () => socket.destroy()).pipe(socket);
  });
  return { url: url.replace('//', `//${encodeURIComponent(LOGIN.username)}:${encodeURIComponent(LOGIN.password)}@`), targets };
};

/** A tar archive of one empty file. It begins with the file's name. */
const layerWith = (path: string): Buffer => {
  const bytes = Buffer.alloc(3 * 512);
  new Header({ path, size: 0, type: 'File', mode: 0o644, uid: 0, gid: 0, mtime: new Date(0) }).encode(bytes);
  return bytes;
};

const json = (value: object): Buffer => Buffer.from(JSON.stringify(value));

/** A mirror under the path /cache that demands LOGIN: basic for files, a token for images. Files and blobs are redirected to `storage`. */
export class Mirror {
  readonly certificate = newCertificate();
  /** By path. */
  readonly content = new Map<string, Buffer>();
  readonly tokens = new Set<string>();
  front!: Listening;
  storage!: Listening;

  static async start(): Promise<Mirror> {
    const mirror = new Mirror();
    mirror.storage = await listen(({ url = '' }, response) => response.end(mirror.content.get(url.split('?')[0]!)), mirror.certificate);
    mirror.front = await listen((message, response) => mirror.#answer(message, response), mirror.certificate);
    return mirror;
  }

  /** As the modules' argument `sources`. */
  get sources(): { readonly mirror: string; readonly ca: string; readonly logins: Record<string, Login> } {
    return { mirror: `${this.front.url}/cache`, ca: this.certificate.path, logins: { [this.front.host]: LOGIN } };
  }

  /** Publishes a release whose program prints its name, version and architecture. Returns the file's path. */
  addFile(name: FileName, version: string, architecture: Architecture): string {
    const { url, checksumUrl = 'unpublished', archiveDirectory } = releaseFileOf(name, version, architecture);
    let bytes = Buffer.from(`#!/bin/sh\necho ${name} ${version} ${architecture}\n`);
    if (archiveDirectory !== undefined) {
      const directory = folder({ [join(archiveDirectory, name)]: bytes.toString(), [join(archiveDirectory, 'LICENSE')]: 'text' });
      chmodSync(join(directory, archiveDirectory, name), 0o700);
      bytes = execFileSync('tar', ['-cz', '-C', directory, archiveDirectory]);
    }
    const [path = '', checksumPath = ''] = [url, checksumUrl].map(one => one.replace('https:/', '/cache'));
    const others = this.content.get(checksumPath)?.toString().split('\n') ?? [];
    const lines = [...others.filter(line => !line.endsWith(basename(url))), `${digestOf(bytes).slice(7)}  ${basename(url)}`];
    this.content.set(path, bytes).set(checksumPath, Buffer.from(lines.join('\n')));
    return path;
  }

  /** Publishes an index with new content under `REGISTRY/REPOSITORY:TAG`. Returns its digest. */
  addImage(name: string, architectures: readonly string[] = ['amd64', 'arm64']): string {
    const [repository, tag] = name.split(':');
    const put = (kind: string, type: string, bytes: Buffer) => {
      this.content.set(`/v2/cache/${repository}/${kind}/${digestOf(bytes)}`, bytes);
      return { mediaType: `application/vnd.oci.image.${type}`, digest: digestOf(bytes), size: bytes.length };
    };
    const manifests = architectures.map(architecture => {
      const platform = { os: 'linux', architecture };
      const layer = put('blobs', 'layer.v1.tar', layerWith(`layer-${architecture}-${randomUUID()}`));
      const config = put(
        'blobs',
        'config.v1+json',
        json({ ...platform, rootfs: { type: 'layers', diff_ids: [layer.digest, layer.digest] } }),
      );
      return { ...put('manifests', 'manifest.v1+json', json({ schemaVersion: 2, config, layers: [layer, layer] })), platform };
    });
    const index = json({ schemaVersion: 2, manifests });
    this.content.set(`/v2/cache/${repository}/manifests/${tag}`, index);
    return put('manifests', 'index.v1+json', index).digest;
  }

  #answer({ url = '', headers: { authorization = '', host = '' } }: IncomingMessage, response: ServerResponse): unknown {
    const { pathname, searchParams } = new URL(url, this.front.url);
    const repository = /^\/v2\/(.*)\/(?:manifests|blobs)\//.exec(pathname)?.[1];
    if (repository === undefined && authorization !== basicAuthorization(LOGIN))
      return response.writeHead(401, { 'www-authenticate': 'Basic realm="mirror"' }).end();
    if (pathname === '/token') {
      const token = `${searchParams.get('service')}/${searchParams.get('scope')}/${randomUUID()}`;
      this.tokens.add(`Bearer ${token}`);
      return response.end(json({ token }));
    }
    const scope = `repository:${repository}:pull`;
    if (repository !== undefined && !(this.tokens.has(authorization) && authorization.startsWith(`Bearer mirror/${scope}/`)))
      return response
        .writeHead(401, { 'www-authenticate': `Bearer realm="https://${host}/token",service="mirror",scope="${scope}"` })
        .end();
    if (!this.content.has(pathname)) return response.writeHead(404).end();
    if (pathname.includes('/manifests/')) {
      const bytes = this.content.get(pathname)!;
      const type = `application/vnd.oci.image.${bytes.includes('"manifests"') ? 'index' : 'manifest'}.v1+json`;
      return response.writeHead(200, { 'content-type': type, 'content-length': bytes.length }).end(bytes);
    }
    const storage = host.replace(/^\w+(?=\.example)/, 'storage').replace(/\d+$/, new URL(this.storage.url).port);
    return response.writeHead(307, { location: `https://${storage}${pathname}?signature=s3cr3t` }).end();
  }
}
