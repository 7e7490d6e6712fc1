import { chmod, chown, cp, mkdir, readFile, readdir, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { digestOf } from '../../cluster/artifacts/reference.ts';
import { KplayError } from '../../model/errors.ts';
import { unpackWithDependencies } from '../images/archive.ts';
import { cached, keyOf } from '../images/cache.ts';
import { copyJars } from '../images/maven.ts';
import type { Lab } from '../lab.ts';
import { run } from '../run.ts';
import type { Base, ImageRecipe } from './image-shape.ts';
import { pathOf } from './programs.ts';

/** A gzipped layer in the cache. */
export interface Layer {
  readonly path: string;
  readonly size: number;
  readonly digest: string;
  /** Digest of the tar file inside. */
  readonly diffId: string;
}

/** Part of the cache key: raise it when this file makes something else of the same recipe. */
const LAYOUT = 1;

/** The layers of an image, bottom first. Builds those that the cache lacks. */
export const layersOf = async (lab: Lab, recipe: ImageRecipe, progress: (line: string) => void): Promise<readonly Layer[]> => {
  const { base, config: _config, ...top } = recipe;
  const bottom = base.users ? [await layerOf(lab, base, root => layOutBase(lab, base, root, progress))] : [];
  return [...bottom, await layerOf(lab, top, root => layOutTop(lab, recipe, root, progress))];
};

/** The one layer of the images for other CPU architectures. */
export const placeholderLayer = (lab: Lab): Promise<Layer> =>
  layerOf(lab, 'placeholder', root => writeFile(join(root, 'README'), 'The lab has no programs for this architecture.\n'));

const layerOf = async (lab: Lab, recipe: unknown, fill: (root: string) => Promise<void>): Promise<Layer> => {
  const directory = await cached(join(lab.cacheDir, 'mirror/layers', keyOf([LAYOUT, recipe])), async (into, scratch) => {
    const [root, file] = [join(scratch, 'root'), join(scratch, 'layer.tar')];
    await mkdir(root);
    await fill(root);
    await run('tar', ['--create', ...TAR_OPTIONS, `--file=${file}`, `--directory=${root}`, '.']);
    const tar = await readFile(file);
    // gzip as upstream's, but level 0: all hosts would decompress on the same CPUs.
    const blob = await promisify(gzip)(tar, { level: 0, chunkSize: 1 << 20 });
    await writeFile(join(into, 'blob'), blob);
    await writeFile(join(into, 'layer.json'), JSON.stringify({ size: blob.length, digest: digestOf(blob), diffId: digestOf(tar) }));
  });
  return { ...(JSON.parse(await readFile(join(directory, 'layer.json'), 'utf8')) as Omit<Layer, 'path'>), path: join(directory, 'blob') };
};
const TAR_OPTIONS = [
  '--sort=name',
  '--mtime=@0',
  '--numeric-owner',
  '--pax-option=delete=atime,delete=ctime',
  '--xattrs',
  '--xattrs-include=security.capability',
];

const layOutBase = async (lab: Lab, base: Base, root: string, progress: (line: string) => void): Promise<void> => {
  const { packages, suite = 'trixie', isWhole, tools = [], moves = {}, links = {}, users = [] } = base;
  if (packages) {
    progress(`unpacking ${packages.join(', ')} (once)`);
    await unpackWithDependencies(lab, suite, packages, root);
    await mergeUsr(root);
    for (const path of ['var', isWhole ? 'usr/share/doc' : 'usr/share']) await rm(join(root, path), { recursive: true, force: true });
    if (!isWhole) await keepOnly(tools, root);
  }
  for (const [from, to] of Object.entries(moves)) await rename(join(root, from), await withParent(root, to));
  for (const [path, target] of Object.entries(links)) {
    await rm(join(root, path), { force: true });
    await symlink(target, await withParent(root, path));
  }
  for (const path of ['etc', 'run', 'tmp', 'var']) makeDirectory(join(root, path));
  await chmod(join(root, 'tmp'), 0o1777);
  await symlink('/run', join(root, 'var/run'));
  for (const { id, home } of users) {
    makeDirectory(join(root, home));
    await chown(join(root, home), id, id);
  }
  await writeFile(join(root, 'etc/passwd'), users.map(({ name, id, home }) => `${name}:x:${id}:${id}::${home}:/sbin/nologin\n`).join(''));
  await writeFile(join(root, 'etc/group'), users.map(({ name, id }) => `${name}:x:${id}:\n`).join(''));
};

const mergeUsr = async (root: string): Promise<void> => {
  for (const name of ['bin', 'sbin', 'lib', 'lib64']) {
    await rm(join(root, name), { recursive: true, force: true });
    makeDirectory(join(root, 'usr', name));
    await symlink(join('usr', name), join(root, name));
  }
};

/** Removes every other executable that the packages brought. */
const keepOnly = async (tools: readonly string[], root: string): Promise<void> => {
  const found = new Set<string>();
  for (const directory of ['usr/bin', 'usr/sbin'])
    for (const name of await readdir(join(root, directory))) {
      if (tools.includes(name)) found.add(name);
      else await rm(join(root, directory, name));
    }
  const missing = tools.filter(name => !found.has(name));
  if (missing.length > 0) throw new KplayError('E_LAB', `Debian's packages no longer have ${missing.join(', ')}`);
  if (!found.has('busybox')) return;
  const applets = (await run(join(root, 'usr/bin/busybox'), ['--list'])).split('\n').filter(name => name !== '' && !found.has(name));
  for (const name of applets) await symlink('busybox', join(root, 'usr/bin', name));
};

const layOutTop = async (lab: Lab, recipe: ImageRecipe, root: string, progress: (line: string) => void): Promise<void> => {
  const { programs = {}, jars = {}, scripts = {}, directories = [], bindsLowPorts, setuid } = recipe;
  for (const [path, program] of Object.entries(programs))
    await cp(await pathOf(lab, program, progress), await withParent(root, path), { recursive: true });
  await copyJars(lab, jars, root, progress);
  for (const [path, text] of Object.entries(scripts)) await writeFile(await withParent(root, path), text, { mode: 0o755 });
  for (const path of directories) makeDirectory(join(root, path));
  if (setuid !== undefined) await chmod(join(root, setuid), 0o4755);
  if (bindsLowPorts !== undefined) await run('setcap', ['cap_net_bind_service=+ep', join(root, bindsLowPorts)]);
};

const withParent = async (root: string, path: string): Promise<string> => {
  makeDirectory(dirname(join(root, path)));
  return join(root, path);
};
