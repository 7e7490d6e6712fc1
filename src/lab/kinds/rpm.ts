import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { writeFiles } from '../files.ts';
import { downloadPackages, unpackPackages } from '../images/archive.ts';
import type { Lab } from '../lab.ts';
import { run } from '../run.ts';
import { copySystem, runIn } from './system.ts';

export interface Rpm {
  readonly name: string;
  readonly requires?: readonly string[];
  readonly provides?: readonly string[];
  /** Runs after the installation, in place of Debian's maintainer scripts. */
  readonly post?: string;
}

/** An RPM with the files of Debian packages; the first one gives the version. */
export interface Repack extends Rpm {
  readonly debs: readonly [string, ...string[]];
}

/** Upstream's part of a Debian version, without epoch, revision and repack suffix. */
export const upstreamVersion = (debian: string): string => /^(?:\d+:)?([\d.]*\d)/.exec(debian)?.[1] ?? '0';

/** A spec file (https://rpm-software-management.github.io/rpm/manual/spec.html) for files that are ready in `tree`. */
export const specOf = (
  { name, requires = [], provides = [], post }: Rpm,
  version: string,
  tree = '',
  files: readonly string[] = [],
): string =>
  [
    '%global __os_install_post %{nil}',
    '%global debug_package %{nil}',
    '%global _build_id_links none',
    '%global _binary_payload w.ufdio',
    `Name: ${name}`,
    `Version: ${version}`,
    'Release: 1.el10',
    `Summary: ${name}`,
    'License: see Debian',
    'AutoReqProv: no',
    ...requires.map(other => `Requires: ${other}`),
    ...provides.map(other => `Provides: ${other}`),
    '%description',
    `${name}, repacked from Debian for the lab.`,
    ...(tree ? ['%install', sh`cp -al ${tree}/. %{buildroot}`] : []),
    ...(post ? ['%post', post] : []),
    '%files',
    ...files.map(path => `${path.startsWith('/etc/') ? '%config(noreplace) ' : ''}"${path}"`),
    '',
  ].join('\n');

const WORK = '/var/tmp/rpm';
const DEBIAN_ONLY = ['usr/share/doc', 'usr/share/man', 'usr/share/locale', 'usr/share/lintian', 'usr/share/bug', 'etc/init.d'];

/** Makes a directory a dnf repository. `tools` is a system that has rpmbuild, createrepo_c and the same packages as the hosts. */
export const buildRpms = async (
  lab: Lab,
  suite: string,
  tools: string,
  rpms: readonly Repack[],
  into: string,
  scratch: string,
): Promise<void> => {
  const root = join(scratch, 'root');
  await copySystem(tools, root);
  for (const rpm of rpms) {
    const tree = join(WORK, rpm.name);
    const version = await unpack(lab, suite, tools, rpm, rpms, join(root, tree));
    const entries = await readdir(join(root, tree), { recursive: true, withFileTypes: true });
    const files = entries
      .filter(entry => !entry.isDirectory())
      .map(entry => join(entry.parentPath, entry.name).slice(join(root, tree).length));
    await writeFiles(root, { [`${tree}.spec`]: specOf(rpm, version, tree, files) });
  }
  await runIn(root, sh`cd ${WORK}; rpmbuild -bb --quiet --define "_rpmdir $PWD/out" ./*.spec; createrepo_c --quiet out`);
  await copySystem(join(root, WORK, 'out'), into);
};

/** Libraries that the system lacks go into each RPM that needs them: RPMs may share identical files. Gives the version. */
const unpack = async (lab: Lab, suite: string, system: string, rpm: Repack, all: readonly Repack[], tree: string): Promise<string> => {
  const directory = `${tree}.needed`;
  makeDirectory(directory);
  await unpackPackages(lab, suite, rpm.debs, tree);
  await downloadPackages(lab, suite, rpm.debs, system, directory);
  const packaged = new Set(all.flatMap(({ debs }) => debs));
  for (const deb of await readdir(directory)) {
    if (!packaged.has(deb.split('_')[0]!)) await run('dpkg-deb', ['--extract', join(directory, deb), tree]);
  }
  for (const path of DEBIAN_ONLY) await rm(join(tree, path), { recursive: true, force: true });
  const first = (await readdir(`${tree}.debs`)).find(deb => deb.startsWith(`${rpm.debs[0]}_`))!;
  return upstreamVersion(decodeURIComponent(first.split('_')[1]!));
};
