import { createWriteStream, existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { readFile } from 'node:fs/promises';
import { mirror } from '../../src/lab/images/archive.ts';

/**
 * A caching proxy for the Debian archive that this machine's apt uses, for lab hosts without internet access. The cache gives both tools the
 * same packages. Package files never change, so they stay in the directory between runs.
 */
export const serveArchive = async (address: string, port: number, directory: string): Promise<Server> => {
  const archive = await mirror();
  rmSync(join(directory, 'dists'), { recursive: true, force: true });
  const inFlight = new Map<string, Promise<number>>();
  const get = async (path: string): Promise<number> => {
    const file = join(directory, path);
    if (existsSync(file)) return 200;
    const upstream = await fetch(new URL(`.${path}`, archive));
    if (!upstream.ok || upstream.body === null) return upstream.status;
    mkdirSync(dirname(file), { recursive: true });
    await pipeline(Readable.fromWeb(upstream.body), createWriteStream(`${file}.part`));
    renameSync(`${file}.part`, file);
    return 200;
  };
  const server = createServer(async (request, response) => {
    const path = new URL(request.url ?? '/', 'http://archive').pathname;
    if (request.method !== 'GET' || !/^\/(dists|pool)\//.test(path)) return response.writeHead(404).end();
    const got = inFlight.get(path) ?? get(path);
    inFlight.set(path, got);
    const status = await got.catch(() => 502);
    inFlight.delete(path);
    response.writeHead(status).end(status === 200 ? await readFile(join(directory, path)) : '');
  });
  await new Promise<void>(resolve => server.listen(port, address, resolve));
  return server;
};
