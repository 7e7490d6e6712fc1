import { readdir, rename, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { KplayError } from '../../model/errors.ts';
import type { Lab } from '../lab.ts';
import { waitForLock } from '../lock.ts';
import { exists } from '../prerequisites.ts';
import { run } from '../run.ts';

/** A package of the archive, `name` or `name=version`; the version may be a glob. */
export type Package = string;

/** Unpacks packages of one suite into a directory, and nothing that they depend on. */
export const unpackPackages = async (lab: Lab, suite: string, packages: readonly Package[], into: string): Promise<void> => {
  const debs = `${into}.debs`;
  for (const directory of [into, debs]) makeDirectory(directory);
  const apt = await freshApt(lab, suite);
  // A package that is installed here would count as a version to choose, and may be in no archive.
  await run('apt-get', [...apt, ...optionWords({ 'Dir::State::Status': '/dev/null' }), 'download', ...packages], debs);
  await extractAll(debs, into);
};

/** The same with all that they depend on. */
export const unpackWithDependencies: typeof unpackPackages = async (lab, suite, packages, into) => {
  const [debs, empty] = [`${into}.debs`, `${into}.empty`];
  for (const directory of [into, debs, join(empty, 'var/lib/dpkg')]) makeDirectory(directory);
  await writeFile(join(empty, 'var/lib/dpkg/status'), '');
  await downloadPackages(lab, suite, packages, empty, debs);
  await extractAll(debs, into);
};

const extractAll = async (debs: string, into: string): Promise<void> => {
  for (const deb of await readdir(debs)) await run('dpkg-deb', ['--extract', join(debs, deb), into]);
};

/** Puts into a directory the files of packages and of all that they depend on and the system in `root` lacks. */
export const downloadPackages = async (
  lab: Lab,
  suite: string,
  packages: readonly Package[],
  root: string,
  into: string,
): Promise<void> => {
  const scratch = `${into}.debs`;
  makeDirectory(join(scratch, 'partial'));
  const apt = await freshApt(lab, suite);
  const there = optionWords({
    'Dir::State::Status': join(root, 'var/lib/dpkg/status'),
    'Dir::State::extended_states': join(root, 'var/lib/apt/extended_states'),
    'Dir::Cache::Archives': scratch,
    // The lock is this machine's, where nothing is installed.
    'Debug::NoLocking': 'true',
  });
  await run('apt-get', [...apt, ...there, '--yes', '--download-only', '--no-install-recommends', 'install', ...packages]);
  for (const deb of await readdir(scratch)) if (deb.endsWith('.deb')) await rename(join(scratch, deb), join(into, deb));
};

/** An update takes seconds, and one build asks for packages many times. */
const FRESH_MS = 300_000;

/**
 * Words by which apt-get knows the packages of one suite as they are now, whatever suite this machine runs: it works on lists of its own in
 * the cache (apt.conf(5), DIRECTORIES).
 */
const freshApt = async (lab: Lab, suite: string): Promise<readonly string[]> => {
  const apt = join(lab.cacheDir, 'apt', suite);
  makeDirectory(join(apt, 'lists/partial'));
  // apt fails where it would have to wait for another update of the same lists.
  using _lock = await waitForLock(apt, () => undefined);
  const sources = join(apt, 'sources.list');
  const options = optionWords({
    'Dir::Etc::SourceList': sources,
    'Dir::Etc::SourceParts': '/dev/null',
    'Dir::State::Lists': join(apt, 'lists'),
    'Dir::Cache': apt,
    'Acquire::Languages': 'none',
    'APT::Sandbox::User': 'root',
  });
  const stamp = join(apt, 'updated');
  if (!(await exists(stamp)) || Date.now() - (await stat(stamp)).mtimeMs > FRESH_MS) {
    await writeFile(sources, `deb ${await mirror()} ${suite} main\n`);
    await run('apt-get', ['--quiet', ...options, 'update']);
    await writeFile(stamp, new Date().toISOString());
  }
  return ['--quiet', ...options];
};
const optionWords = (options: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(options).flatMap(([name, value]) => ['--option', `${name}=${value}`]);

/** The archive that this machine's own apt uses, whichever form its sources are written in. */
export const mirror = async (): Promise<string> => {
  const [first] = (await run('apt-get', ['indextargets', '--format', '$(REPO_URI)', 'Created-By: Packages'])).split('\n');
  if (!first)
    throw new KplayError('E_LAB', 'apt has no package source on this machine', {
      hint: 'a lab is built from the archive in /etc/apt/sources.list',
    });
  return first;
};
