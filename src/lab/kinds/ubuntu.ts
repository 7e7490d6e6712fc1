import { readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { sh } from '../../hosts/shell/sh.ts';
import { downloadPackages } from '../images/archive.ts';
import { writeIndex } from '../images/packages.ts';
import { run } from '../run.ts';
import { DEBIAN_13, MIRRORED_PACKAGES, aptSource } from './debian.ts';
import type { Kind } from './kind.ts';
import { builtOnce, configured, server, withPackages } from './system.ts';

const USER = { name: 'ubuntu', uid: 1002 };

const FILES = {
  '/usr/lib/os-release': `PRETTY_NAME="Ubuntu 26.04 LTS"
NAME="Ubuntu"
VERSION_ID="26.04"
VERSION="26.04 LTS (Resolute Raccoon)"
VERSION_CODENAME=resolute
ID=ubuntu
ID_LIKE=debian
UBUNTU_CODENAME=resolute
`,
  '/etc/lsb-release': 'DISTRIB_ID=Ubuntu\nDISTRIB_RELEASE=26.04\nDISTRIB_CODENAME=resolute\nDISTRIB_DESCRIPTION="Ubuntu 26.04 LTS"\n',
};

const SETUP = sh`useradd -m -s /bin/bash -G sudo -u ${USER.uid} ${USER.name}
echo ${USER.name}:secret | chpasswd
ln -s /usr/lib/cargo/bin/sudo /usr/lib/cargo/bin/coreutils/* /usr/local/bin/
ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
systemctl --quiet enable systemd-resolved.service ufw.service
ufw allow 22/tcp
sed -i s/^ENABLED=no/ENABLED=yes/ /etc/ufw/ufw.conf`;

/** Ubuntu has no package docker-cli: its docker.io contains the client. */
const mergeDockerClient = async (directory: string, scratch: string): Promise<void> => {
  const debs = await readdir(directory);
  const debOf = (name: string): string => join(directory, debs.find(deb => deb.startsWith(`${name}_`)) ?? name);
  const tree = join(scratch, 'docker.io');
  await run('dpkg-deb', ['--raw-extract', debOf('docker.io'), tree]);
  await run('dpkg-deb', ['--extract', debOf('docker-cli'), tree]);
  const control = join(tree, 'DEBIAN/control');
  await writeFile(control, (await readFile(control, 'utf8')).replace(/^Recommends:.*\n/m, ''));
  await run('dpkg-deb', ['-Znone', '--build', tree, debOf('docker.io')]);
  await rm(debOf('docker-cli'));
};

/** Debian 13 with what sets Ubuntu 26.04 apart: sudo-rs, uutils, systemd-resolved and ufw. */
export const ubuntu: Kind = {
  system: async build => {
    const packages = ['sudo-rs', 'rust-coreutils', 'systemd-resolved', 'ufw'];
    return configured(build, 'ubuntu', await withPackages(build, DEBIAN_13, await server(build, DEBIAN_13), packages), FILES, SETUP);
  },
  repository: (build, system) =>
    builtOnce(build, 'a repository of ubuntu packages', ['ubuntu', MIRRORED_PACKAGES, basename(system)], async (directory, scratch) => {
      await downloadPackages(build.lab, DEBIAN_13, [...MIRRORED_PACKAGES, 'docker-cli'], system, directory);
      await mergeDockerClient(directory, scratch);
      await writeIndex(directory);
    }),
  files: place => ({
    '/etc/systemd/resolved.conf.d/kplay-lab.conf': `[Resolve]\nDNS=${place.lab.gateway}\nFallbackDNS=\nLLMNR=no\nMulticastDNS=no\n`,
    ...aptSource('ubuntu', place),
  }),
  users: [USER],
};
