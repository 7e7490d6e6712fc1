import { createHash } from 'node:crypto';
import { cp, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import type { Architecture, FileName } from '../../cluster/artifacts/table.ts';
import { ARCHITECTURES, releaseFileOf } from '../../cluster/artifacts/table.ts';
import { cached, keyOf } from '../images/cache.ts';
import type { Lab } from '../lab.ts';
import { contour } from '../platform/ingress.ts';
import { run } from '../run.ts';
import { isNative } from './architecture.ts';
import { ciliumChart } from './cilium.ts';
import type { Program } from './programs.ts';
import { cniPlugins, containerd, crictl, helm, kubernetesProgram, metallb, pathOf, programsIn, runc } from './programs.ts';

/** A file's name in its release, and its SHA-256. */
export interface Checksum {
  readonly name: string;
  readonly sha256: string;
}

/** The directory that has the programs, what tar is asked to pack, and files that are not programs. */
interface Archive {
  readonly directory: string;
  readonly member: string;
  readonly documents?: readonly string[];
}

/** How a project's release script packs its programs and publishes their checksums. */
interface FileRecipe {
  programs(version: string): readonly Program[];
  archive?(architecture: Architecture): Archive;
  checksumText?(own: Checksum, all: readonly Checksum[]): string;
}

const sha256sumLine = ({ name, sha256 }: Checksum): string => `${sha256}  ${name}\n`;
// The armor is real, the signature is not: the lab has no key that anything would trust.
const clearsigned = (text: string): string =>
  `-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA256\n\n${text}-----BEGIN PGP SIGNATURE-----\n\n${btoa('not a signature')}\n-----END PGP SIGNATURE-----\n`;

const RECIPES: Readonly<Record<FileName, FileRecipe>> = {
  kubelet: { programs: version => [kubernetesProgram('kubelet', version)], checksumText: ({ sha256 }) => sha256 },
  kubectl: { programs: version => [kubernetesProgram('kubectl', version)], checksumText: ({ sha256 }) => sha256 },
  crictl: {
    programs: version => programsIn(crictl(version)),
    archive: () => ({ directory: '.', member: 'crictl' }),
    checksumText: ({ sha256 }) => `${sha256}\n`,
  },
  containerd: {
    programs: version => programsIn(containerd(version)),
    archive: () => ({ directory: 'bin', member: 'bin' }),
    checksumText: sha256sumLine,
  },
  runc: { programs: version => programsIn(runc(version)), checksumText: (_own, all) => clearsigned(all.map(sha256sumLine).join('')) },
  'cni-plugins': {
    programs: version => programsIn(cniPlugins(version)),
    archive: () => ({ directory: '.', member: '.', documents: ['LICENSE', 'README.md'] }),
    checksumText: sha256sumLine,
  },
  'cilium-chart': { programs: version => [ciliumChart(version)], archive: () => ({ directory: '.', member: 'cilium' }) },
  'metallb-manifest': { programs: version => [{ name: 'metallb-native.yaml', go: metallb(version) }] },
  'contour-crds': { programs: version => [{ name: '01-crds.yaml', go: contour(version) }] },
  helm: {
    programs: () => [helm],
    archive: architecture => ({ directory: `linux-${architecture}`, member: `linux-${architecture}`, documents: ['LICENSE', 'README.md'] }),
    checksumText: sha256sumLine,
  },
};

/** A release file in the cache, and what its checksum file contains. */
export interface BuiltFile {
  readonly url: string;
  readonly path: string;
  readonly checksumUrl: string | undefined;
  readonly checksumText: string;
}

/** One release file for every architecture. Builds what the cache lacks. */
export const buildFiles = async (
  lab: Lab,
  name: FileName,
  version: string,
  progress: (line: string) => void,
): Promise<readonly BuiltFile[]> => {
  const recipe = RECIPES[name];
  const built = [];
  const isPortable = new Set(ARCHITECTURES.map(architecture => releaseFileOf(name, version, architecture).url)).size === 1;
  for (const architecture of isPortable ? ARCHITECTURES.filter(isNative) : ARCHITECTURES) {
    const { url, checksumUrl } = releaseFileOf(name, version, architecture);
    const directory = await pack(lab, recipe, version, architecture, progress);
    const sha256 = await readFile(join(directory, 'sha256'), 'utf8');
    built.push({ url, checksumUrl, path: join(directory, 'file'), checksum: { name: basename(url), sha256 } });
  }
  const all = built.map(({ checksum }) => checksum);
  return built.map(({ checksum, ...file }) => ({ ...file, checksumText: recipe.checksumText?.(checksum, all) ?? '' }));
};

const pack = (
  lab: Lab,
  recipe: FileRecipe,
  version: string,
  architecture: Architecture,
  progress: (line: string) => void,
): Promise<string> => {
  const archive = recipe.archive?.(architecture);
  const programs = recipe.programs(version);
  return cached(join(lab.cacheDir, 'mirror/files', keyOf([programs, archive, architecture])), async (into, scratch) => {
    const [root, file] = [join(scratch, 'root'), join(into, 'file')];
    const directory = join(root, archive?.directory ?? '.');
    makeDirectory(directory);
    for (const program of programs) {
      const path = archive ? join(directory, program.name) : file;
      if (isNative(architecture)) await cp(await pathOf(lab, program, progress), path, { recursive: true });
      else await writeFile(path, `The lab has no ${program.name} ${version} for ${architecture}.\n`, { mode: 0o755 });
    }
    for (const name of archive?.documents ?? []) await writeFile(join(directory, name), `${name} of the release\n`);
    if (archive) await run('tar', ['--create', ...TAR_OPTIONS, `--file=${file}`, `--directory=${root}`, archive.member]);
    const bytes = await readFile(file);
    await writeFile(join(into, 'sha256'), createHash('sha256').update(bytes).digest('hex'));
  });
};
const TAR_OPTIONS = ['--sort=name', '--mtime=@0', '--use-compress-program=gzip -1'];

/** Puts a file and its checksum file at HOST/PATH under `root`. Each appears in one step, as the mirror may be serving. */
export const publishFile = async (root: string, { url, path, checksumUrl, checksumText }: BuiltFile): Promise<void> => {
  const publish = async (from: string, write: (unfinished: string) => Promise<void>): Promise<void> => {
    const { host, pathname } = new URL(from);
    const target = join(root, host, pathname);
    makeDirectory(dirname(target));
    await rm(`${target}.new`, { force: true });
    await write(`${target}.new`);
    await rename(`${target}.new`, target);
  };
  await publish(url, unfinished => symlink(path, unfinished));
  if (checksumUrl !== undefined) await publish(checksumUrl, unfinished => writeFile(unfinished, checksumText));
};
