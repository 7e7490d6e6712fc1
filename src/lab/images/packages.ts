import { createHash } from 'node:crypto';
import { readFile, readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { downloadPackages } from './archive.ts';
import { SUITE, baseSystem } from '../base.ts';
import { isUp, requireMirrorReachable } from '../bridge.ts';
import { cached, keyOf } from './cache.ts';
import type { Lab } from '../lab.ts';
import { PACKAGES_PORT } from '../lab.ts';
import { withLock } from '../lock.ts';
import { requirePrerequisites } from '../prerequisites.ts';
import { run } from '../run.ts';
import type { Service } from '../service.ts';
import { serve, stopServing } from '../service.ts';

/** What runbooks install; all that these depend on comes along. */
const PACKAGES = ['docker.io', 'containerd', 'runc', 'iptables', 'conntrack', 'curl', 'keepalived'];

const linkOf = (lab: Lab): string => join(lab.dir, 'packages');
const addressOf = (lab: Lab): string => `${lab.gateway}:${PACKAGES_PORT}`;

export const packagesService = (lab: Lab): Service => ({
  name: 'repository',
  port: PACKAGES_PORT,
  command: ['busybox', 'httpd', '-f', '-p', addressOf(lab), '-h', linkOf(lab)],
  word: linkOf(lab),
});

/** Serves what the cache has, or gets now, and gives the URL. */
export const servePackages = async (lab: Lab, progress: (line: string) => void): Promise<string> => {
  await requirePrerequisites(['busybox', 'dpkg-deb', 'debootstrap']);
  if (!(await isUp(lab))) throw new KplayError('E_LAB', 'no lab is running', { hint: 'kplay lab up 1 --bare' });
  await requireMirrorReachable(lab);
  const base = await baseSystem(lab, 'bare', progress);
  return withLock(join(lab.cacheDir, 'packages'), async () => serveDirectory(lab, await repositoryOf(lab, PACKAGES, base, progress)));
};

/** Serves a directory in place of the one before, and gives its URL. */
export const serveDirectory = async (lab: Lab, folder: string): Promise<string> => {
  await stopServing(packagesService(lab));
  await rm(linkOf(lab), { force: true });
  await symlink(folder, linkOf(lab));
  await serve(lab, packagesService(lab));
  return `http://${addressOf(lab)}/`;
};

/** The directory with a repository of packages and of all that they depend on and the base system lacks. */
export const repositoryOf = (lab: Lab, packages: readonly string[], base: string, progress: (line: string) => void): Promise<string> =>
  cached(join(lab.cacheDir, 'packages', keyOf([SUITE, packages, basename(base)])), async folder => {
    progress(`downloading ${packages.join(', ')} with dependencies (once)`);
    await downloadPackages(lab, SUITE, packages, base, folder);
    await writeIndex(folder);
  });

/** Makes a directory of packages a flat repository. */
export const writeIndex = async (directory: string): Promise<void> => {
  const entries = await Promise.all((await readdir(directory)).map(deb => entryOf(directory, deb)));
  await writeFile(join(directory, 'Packages'), entries.join('\n'));
};

/** One package in the index of a repository (https://wiki.debian.org/DebianRepository/Format#A.22Packages.22_Indices). */
const entryOf = async (folder: string, deb: string): Promise<string> => {
  const bytes = await readFile(join(folder, deb));
  const control = await run('dpkg-deb', ['--field', join(folder, deb)]);
  const digest = createHash('sha256').update(bytes).digest('hex');
  return `${control.trimEnd()}\nFilename: ./${deb}\nSize: ${bytes.length}\nSHA256: ${digest}\n`;
};
