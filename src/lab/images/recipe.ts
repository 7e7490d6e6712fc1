import { chmod, copyFile, readdir, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import type { Package } from './archive.ts';
import { unpackPackages, unpackWithDependencies } from './archive.ts';
import { cached, keyOf } from './cache.ts';
import type { CondaPackage } from './conda.ts';
import { condaPrograms } from './conda.ts';
import type { GoPrograms } from './go.ts';
import { goPrograms } from './go.ts';
import type { Image } from './image.ts';
import { packImage, readImage, writeImage } from './image.ts';
import type { Lab } from '../lab.ts';
import { exists } from '../prerequisites.ts';
import type { Jars } from './maven.ts';
import { copyJars } from './maven.ts';
import { run } from '../run.ts';
import type { WheelProgram } from './wheel.ts';
import { wheelProgram } from './wheel.ts';

/** What an image is made of: packages of one Debian suite, programs from conda-forge or compiled from Go modules, a shell beside them. */
export interface Recipe {
  readonly repository: string;
  readonly tag: string;
  /** Further repositories that the same image is in. */
  readonly alsoIn?: readonly string[];
  readonly suite: string;
  /** `busybox-static` must be among them. */
  readonly packages: readonly Package[];
  /** What the packages depend on comes along, and what they have in /usr/share. None of their scripts runs. */
  readonly isWhole?: boolean;
  /** Taken from /usr/bin of the packages into /usr/local/bin. */
  readonly programs: readonly string[];
  /** Compiled into /usr/local/bin. */
  readonly go?: GoPrograms;
  /** Package of each program that conda-forge has built, into /usr/local/bin. */
  readonly conda?: Readonly<Record<string, CondaPackage>>;
  /** Wheel of each program that PyPI has, into /usr/local/bin. */
  readonly wheels?: Readonly<Record<string, WheelProgram>>;
  /** Programs of this machine, into /usr/local/bin. The tag has to say which version they are. */
  readonly copied?: readonly string[];
  readonly jars?: Jars;
  /** Empty ones. */
  readonly folders?: readonly string[];
  /** Targets of symbolic links, by path. */
  readonly links?: Readonly<Record<string, string>>;
  /** Text of further programs, by path. */
  readonly scripts: Readonly<Record<string, string>>;
  readonly command: readonly string[];
  /** What always runs; the command is its arguments. */
  readonly entrypoint?: readonly string[];
}

export const BUSYBOX: Recipe = {
  repository: 'root/busybox',
  tag: '1',
  suite: 'bookworm',
  packages: ['busybox-static'],
  programs: [],
  scripts: {},
  command: ['/bin/sh'],
};

export const BIN = '/usr/local/bin';

export const goImage = (name: string, tag: string, go: GoPrograms): Recipe => ({
  ...BUSYBOX,
  repository: `root/${name}`,
  tag,
  go,
  command: [join(BIN, Object.keys(go.packages)[0] ?? name)],
});

/** Where the cache keeps a recipe's image. */
export const imageDir = (lab: Lab, recipe: Recipe): string => join(lab.cacheDir, 'images', keyOf([LAYOUT, recipe]));

/** The image of a recipe, out of the cache if it was made before. */
export const imageOf = async (lab: Lab, recipe: Recipe, progress: (line: string) => void): Promise<Image> => {
  const path = await cached(imageDir(lab, recipe), async (directory, scratch) => {
    const programs = await programsOf(lab, recipe, progress);
    progress(`building ${recipe.repository}:${recipe.tag} (once)`);
    const root = join(scratch, 'root');
    await (recipe.isWhole ? unpackWithDependencies : unpackPackages)(lab, recipe.suite, recipe.packages, root);
    await layOut(root, recipe);
    for (const path of [...programs, ...(recipe.copied ?? [])]) await copyFile(path, join(root, 'usr/local/bin', basename(path)));
    await copyJars(lab, recipe.jars ?? {}, root, progress);
    await writeImage(await packImage(root, recipe.command, scratch, recipe.entrypoint), directory);
  });
  return readImage(path);
};

/** Paths of the programs that come from no package of Debian. */
const programsOf = async (
  lab: Lab,
  { go, conda = {}, wheels = {} }: Recipe,
  progress: (line: string) => void,
): Promise<readonly string[]> => {
  const compiled = go && (await goPrograms(lab, go, progress));
  const paths = compiled === undefined ? [] : (await readdir(compiled)).map(name => join(compiled, name));
  for (const [name, from] of Object.entries(conda)) paths.push(join(await condaPrograms(lab, from, progress), name));
  for (const [name, from] of Object.entries(wheels)) paths.push(await wheelProgram(lab, name, from, progress));
  return paths;
};

/** Version of what `layOut` and `packImage` make. */
const LAYOUT = 4;
const layOut = async (root: string, { programs, folders = [], links = {}, scripts, isWhole }: Recipe): Promise<void> => {
  // Packages since Debian 13 know no /bin and /lib of their own.
  for (const name of ['bin', 'lib', 'lib64']) if (!(await exists(join(root, name)))) await symlink(join('usr', name), join(root, name));
  const taken = new Set(await readdir(join(root, 'bin')));
  const applets = (await run(join(root, 'bin/busybox'), ['--list'])).split('\n').filter(name => name !== '' && !taken.has(name));
  for (const name of applets) await symlink('busybox', join(root, 'bin', name));
  for (const directory of ['etc', 'run', 'tmp', 'usr/local/bin', ...folders]) makeDirectory(join(root, directory));
  await chmod(join(root, 'tmp'), 0o1777);
  await writeFile(join(root, 'etc/passwd'), 'root:x:0:0:root:/:/bin/sh\n');
  await writeFile(join(root, 'etc/group'), 'root:x:0:\n');
  for (const name of programs) await rename(join(root, 'usr/bin', name), join(root, 'usr/local/bin', name));
  for (const [path, target] of Object.entries(links)) {
    makeDirectory(dirname(join(root, path)));
    await symlink(target, join(root, path));
  }
  for (const [path, text] of Object.entries(scripts)) {
    makeDirectory(dirname(join(root, path)));
    await writeFile(join(root, path), text, { mode: 0o755 });
  }
  for (const unread of isWhole ? ['doc', 'man', 'locale'] : [''])
    await rm(join(root, 'usr/share', unread), { recursive: true, force: true });
};
