import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { builtFiles } from '../../../src/ansible/galaxy/collection-files.ts';
import { StagedInstall } from '../../../src/ansible/galaxy/staged-install.ts';
import { serve } from '../../hosts/http/_server.ts';

export type Files = Readonly<Record<string, string>>;

/** A folder with these files, which goes with the test. */
export const folderWith = (files: Files): string => {
  const dir = mkdtempSync(join(tmpdir(), 'kplay-galaxy-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  write(dir, files);
  return dir;
};
export const write = (dir: string, files: Files): void => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), text);
  }
};

const NOBODY = ['-c', 'user.name=test', '-c', 'user.email=test@localhost', '-c', 'init.defaultBranch=main'];
export const git = (dir: string, ...args: readonly string[]): string =>
  execFileSync('git', ['-C', dir, ...NOBODY, ...args], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();
/** A repository with a tag for each version, and the last one on its branch `main`. */
export const repository = (versions: Readonly<Record<string, Files>>): string => {
  const dir = folderWith({});
  git(dir, 'init', '--quiet');
  for (const [tag, files] of Object.entries(versions)) commit(dir, files, tag);
  return dir;
};
export const commit = (dir: string, files: Files, tag?: string): string => {
  write(dir, files);
  git(dir, 'add', '--all');
  git(dir, 'commit', '--quiet', '--allow-empty', '-m', 'x');
  if (tag !== undefined) git(dir, 'tag', tag);
  return git(dir, 'rev-parse', 'HEAD');
};

/** A .tar.gz of a folder's content, below `prefix` if there is one. */
export const packed = (dir: string, prefix = ''): Buffer =>
  execFileSync('tar', ['-czf', '-', '-C', dir, ...(prefix === '' ? [] : ['--transform', `s,^\\.,${prefix},`]), '.'], {
    maxBuffer: 2 ** 26,
  });

/** The source of a collection. */
export const source = (name: string, version: string, dependencies: Files = {}, files: Files = {}): Files => {
  const [namespace, short] = name.split('.');
  const about = { namespace, name: short, version, readme: 'README.md', authors: ['me'], license: ['MIT'], dependencies };
  return { 'galaxy.yml': JSON.stringify(about), 'README.md': `${name} ${version}\n`, 'roles/r/tasks/main.yml': '[]\n', ...files };
};
/** A collection as it is published. */
export const published = (files: Files): Buffer => {
  const dir = folderWith({});
  using placement = new StagedInstall();
  placement.prepare(join(dir, 'built'), builtFiles(folderWith(files)).tree);
  placement.apply();
  return execFileSync('tar', ['-czf', '-', '-C', join(dir, 'built'), ...readdirSync(join(dir, 'built'))], { maxBuffer: 2 ** 26 });
};

interface Shelf {
  /** By `namespace.name`, then by version. */
  readonly collections?: Readonly<Record<string, Readonly<Record<string, Files>>>>;
  /** Archives by `owner.name`, then by version. */
  readonly roles?: Readonly<Record<string, Readonly<Record<string, Buffer>>>>;
  /** What a request has to be sent with. */
  readonly authorization?: string;
}
/** For everything that fetches: whatever is not on the loopback is asked of a proxy that is not there. */
export const ONLY_HERE = { http_proxy: 'http://127.0.0.1:1', https_proxy: 'http://127.0.0.1:1', no_proxy: '127.0.0.1' };

/** A Galaxy server on the loopback, with pages of two versions each. */
export const galaxy = async ({
  collections = {},
  roles = {},
  authorization,
}: Shelf): Promise<{ readonly url: string; readonly asked: string[] }> => {
  const asked: string[] = [];
  const archives = new Map<string, Buffer>();
  const artifact = (name: string, version: string): Buffer => {
    const path = `/files/${name}-${version}.tar.gz`;
    const made = archives.get(path) ?? published(collections[name]![version]!);
    archives.set(path, made);
    return made;
  };
  const answer = (path: string, query: URLSearchParams): unknown => {
    const parts = path.split('/').filter(Boolean);
    if (['/api', '/api/'].includes(path)) return { available_versions: { v3: 'v3/', v1: 'v1/' } };
    if (path.startsWith('/api/v3/collections/')) {
      const [, , , namespace, short, , version] = parts;
      const name = `${namespace}.${short}`;
      const versions = Object.keys(collections[name] ?? {});
      if (parts.length === 5) return versions.length > 0 ? { created_at: '1', updated_at: '1' } : undefined;
      if (version === undefined) {
        const offset = Number(query.get('offset') ?? 0);
        const next = offset + 2 < versions.length ? `${path}?limit=2&offset=${offset + 2}` : null;
        return versions.length > 0
          ? { data: versions.slice(offset, offset + 2).map(one => ({ version: one })), links: { next } }
          : undefined;
      }
      const about = JSON.parse(collections[name]![version]!['galaxy.yml']!) as { dependencies: Files };
      const sha256 = createHash('sha256').update(artifact(name, version)).digest('hex');
      return {
        namespace: { name: namespace },
        collection: { name: short },
        version,
        href: path,
        download_url: `${url}/files/${name}-${version}.tar.gz`,
        artifact: { sha256 },
        metadata: { dependencies: about.dependencies },
        signatures: [],
      };
    }
    const names = Object.keys(roles);
    if (path === '/api/v1/roles/') {
      const id = names.indexOf(`${query.get('owner__username')}.${query.get('name')}`) + 1;
      return { results: id === 0 ? [] : [{ id, github_user: 'nobody', github_repo: 'nothing', github_branch: 'main' }] };
    }
    const id = /^\/api\/v1\/roles\/(\d+)\/versions\/$/.exec(path)?.[1];
    const name = names[Number(id) - 1];
    if (id === undefined || name === undefined) return undefined;
    const versions = Object.keys(roles[name]!).map(one => ({ name: one, download_url: `${url}/roles/${name}/${one}.tar.gz` }));
    return { results: versions, next_link: null };
  };
  const server = await serve((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://x');
    asked.push(request.url ?? '');
    const [, role = '', version = ''] = /^\/roles\/([^/]+)\/(.+)\.tar\.gz$/.exec(pathname) ?? [];
    const file = archives.get(pathname) ?? roles[role]?.[version];
    if (authorization !== undefined && request.headers.authorization !== authorization) return response.writeHead(401).end('{}');
    if (file) return response.end(file);
    const said = answer(pathname, searchParams);
    return response.writeHead(said === undefined ? 404 : 200, { 'content-type': 'application/json' }).end(JSON.stringify(said ?? {}));
  }, false);
  onTestFinished(() => void server.stop());
  const url = `http://127.0.0.1:${server.port}`;
  return { url, asked };
};
export const bytesOf = (file: string): Buffer => readFileSync(file);
