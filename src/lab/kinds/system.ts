import { mkdir, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { BASE_PACKAGES, FILES, COMMON_SETUP } from '../base.ts';
import { type Files, writeFiles } from '../files.ts';
import { downloadPackages, mirror } from '../images/archive.ts';
import { cached, keyOf } from '../images/cache.ts';
import { run } from '../run.ts';
import type { Build } from './kind.ts';

// Systems are built in steps, each a copy of the one before and cached under a hash of its inputs, so kinds share what they have in common.

/** A directory of the cache; of two processes that need it, one builds it and the other waits. */
export const builtOnce = (
  { lab, progress, signal }: Build,
  what: string,
  inputs: unknown,
  make: (directory: string, scratch: string) => Promise<void>,
): Promise<string> => {
  const build = async (directory: string, scratch: string): Promise<void> => {
    signal?.throwIfAborted();
    progress(`building ${what} (once)`);
    await make(directory, scratch);
  };
  const onWait = (): void => progress(`waiting for another kplay process that is building ${what}`);
  return cached(join(lab.cacheDir, 'systems', keyOf(inputs)), build, onWait, signal);
};

/** Runs a script in a system. What it mounts ends with it, however it ends. */
export const runIn = async (root: string, script: string): Promise<void> => {
  const enter = sh`mount -t proc proc ${join(root, 'proc')} && exec chroot ${root} /bin/sh -euc ${script}`;
  await run('unshare', ['--mount', '--net', '/bin/sh', '-c', enter], '/', { DEBIAN_FRONTEND: 'noninteractive' });
};

export const copySystem = async (from: string, to: string): Promise<void> =>
  void (await run('cp', ['--archive', '--reflink=auto', '--no-target-directory', from, to]));

const minimal = (build: Build, suite: string): Promise<string> =>
  builtOnce(build, `a minimal ${suite}`, [suite, 'minbase'], async root => {
    await run('unshare', ['--mount', 'debootstrap', '--variant=minbase', suite, root, await mirror()]);
  });

const DEBS = '/var/cache/kplay-debs';
// No service starts while packages are installed, and nothing waits for the disk.
const INSTALL = sh`printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
chmod 755 /usr/sbin/policy-rc.d
rm -rf /etc/apt/sources.list /var/lib/apt/lists/*
apt-get install --quiet --yes --no-install-recommends --option Dpkg::Options::=--force-unsafe-io ${raw(DEBS)}/*.deb
rm /usr/sbin/policy-rc.d`;

/** A system with more packages; `files` are in place before these are installed. */
export const withPackages = (
  build: Build,
  suite: string,
  parent: string,
  packages: readonly string[],
  files: Files = {},
): Promise<string> =>
  builtOnce(build, `${suite} with ${packages.join(', ')}`, [basename(parent), packages, files, INSTALL], async (root, scratch) => {
    await copySystem(parent, root);
    await writeFiles(root, files);
    const debs = join(scratch, 'debs');
    await mkdir(debs);
    await downloadPackages(build.lab, suite, packages, root, debs);
    await run('mv', [debs, join(root, DEBS)]);
    await runIn(root, INSTALL);
    await rm(join(root, DEBS), { recursive: true });
  });

/** What every installer puts on a server, without Python, curl or iptables. */
export const server = async (build: Build, suite: string): Promise<string> =>
  withPackages(build, suite, await minimal(build, suite), [...BASE_PACKAGES.split(' '), 'ca-certificates', 'kmod', 'procps', 'netbase']);

/** The last step: the lab's users and boot unit, then the kind's own files and script. */
export const configured = (build: Build, name: string, parent: string, files: Files = {}, setup = ''): Promise<string> =>
  builtOnce(build, `the ${name} system`, [basename(parent), FILES, COMMON_SETUP, files, setup], async root => {
    await copySystem(parent, root);
    await writeFiles(root, { ...FILES, ...files });
    await runIn(root, `${COMMON_SETUP}\n${setup}`);
  });
