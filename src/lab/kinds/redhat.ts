import { basename } from 'node:path';
import { sh } from '../../hosts/shell/sh.ts';
import { DEBIAN_13, resolvConf } from './debian.ts';
import type { Build, Kind, HostAddress } from './kind.ts';
import { type Repack, buildRpms, specOf } from './rpm.ts';
import { builtOnce, configured, server, withPackages } from './system.ts';

const MIRRORED_PACKAGES: readonly Repack[] = [
  { name: 'keepalived', debs: ['keepalived'] },
  { name: 'curl', debs: ['curl'] },
  { name: 'tar', debs: ['tar'] },
  { name: 'ethtool', debs: ['ethtool'] },
  { name: 'socat', debs: ['socat'] },
  { name: 'conntrack-tools', debs: ['conntrack'], provides: ['conntrack'] },
  {
    name: 'iptables-nft',
    debs: ['iptables'],
    provides: ['iptables'],
    post: sh`for name in iptables ip6tables; do for end in '' -save -restore; do ln -sf xtables-nft-multi "/usr/sbin/$name$end"; done; done`,
  },
  { name: 'containerd.io', debs: ['containerd', 'runc'], provides: ['containerd', 'runc'] },
  { name: 'docker-ce-cli', debs: ['docker-cli'] },
  {
    name: 'docker-ce',
    debs: ['docker.io'],
    requires: ['containerd.io', 'docker-ce-cli', 'iptables', 'tar'],
    post: sh`groupadd --force --system docker`,
  },
];

/** What the system has, by Red Hat's name and Debian's: `rpm -q` and dnf know these as installed. */
const INSTALLED = {
  ...Object.fromEntries(
    'bash ca-certificates coreutils dnf firewalld gzip kmod nftables python3 rpm sudo systemd util-linux openssh-server'
      .split(' ')
      .map(name => [name, name]),
  ),
  iproute: 'iproute2',
  'procps-ng': 'procps',
  NetworkManager: 'network-manager',
};

const FILES = {
  '/usr/lib/os-release': `NAME="Rocky Linux"
VERSION="10.0 (Red Quartz)"
ID="rocky"
ID_LIKE="rhel centos fedora"
VERSION_ID="10.0"
PLATFORM_ID="platform:el10"
PRETTY_NAME="Rocky Linux 10.0 (Red Quartz)"
`,
  '/etc/redhat-release': 'Rocky Linux release 10.0 (Red Quartz)\n',
  '/etc/rpm/macros.dbpath': '%_dbpath /var/lib/rpm\n',
  '/etc/dnf/vars/releasever': '10\n',
  // As on Red Hat's servers: no DHCP on interfaces that have no profile.
  '/usr/lib/NetworkManager/conf.d/00-server.conf': '[main]\nno-auto-default=*\nignore-carrier=*\n',
  '/etc/NetworkManager/NetworkManager.conf': '[main]\n',
  ...Object.fromEntries(
    Object.entries(INSTALLED).map(([name, deb]) => [
      `/var/tmp/installed/${name}.spec`,
      specOf(
        // Scriptlets need a package that provides their interpreter.
        { name, provides: name === 'bash' ? ['/bin/sh'] : [] },
        `%(${sh`dpkg-query --show ${deb} | cut -f 2 | sed -E 's/^[0-9]+://; s/[^0-9.].*//'`})`,
      ),
    ]),
  ),
};

// A minimal installation of Rocky Linux has no tar.
const SETUP = sh`cd /var/tmp/installed
rpmbuild -bb --quiet --define "_topdir $PWD" ./*.spec
rpm --install --justdb RPMS/*/*.rpm
cd /
systemctl --quiet enable firewalld.service NetworkManager.service
systemctl --quiet disable apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer
ln -sf dnf /usr/bin/yum
rm -r /var/tmp/installed /usr/bin/apt* /usr/bin/dpkg* /usr/bin/tar /etc/apt /etc/debian_version /var/lib/dpkg /var/lib/apt`;

const tools = async (build: Build): Promise<string> =>
  withPackages(build, DEBIAN_13, await server(build, DEBIAN_13), [
    'dnf',
    'rpm',
    'createrepo-c',
    'firewalld',
    'nftables',
    'network-manager',
  ]);

/** nm-settings-keyfile(5) */
const profile = ({ lab, host }: HostAddress): string => `[connection]
id=host0
type=ethernet
interface-name=host0
[ipv4]
method=manual
address1=${host.address}/${lab.prefix},${lab.gateway}
dns=${lab.gateway};
[ipv6]
method=disabled
`;

/** Debian 13 with Red Hat's tools: dnf and rpm in place of apt and dpkg, firewalld and NetworkManager. */
export const redhat: Kind = {
  system: async build => configured(build, 'redhat', await tools(build), FILES, SETUP),
  repository: (build, system) =>
    builtOnce(build, 'a repository of RPMs', ['rpm', MIRRORED_PACKAGES, basename(system)], async (directory, scratch) =>
      buildRpms(build.lab, DEBIAN_13, await tools(build), MIRRORED_PACKAGES, directory, scratch),
    ),
  files: place => ({
    ...resolvConf(place),
    '/etc/NetworkManager/system-connections/host0.nmconnection': { text: profile(place), mode: 0o600 },
    '/etc/yum.repos.d/rocky.repo': `[baseos]\nname=Rocky Linux $releasever - BaseOS\nbaseurl=${place.repository}\ngpgcheck=0\nenabled=1\n`,
  }),
  managesNetwork: true,
};
