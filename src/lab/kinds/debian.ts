import { basename } from 'node:path';
import type { Files } from '../files.ts';
import { downloadPackages } from '../images/archive.ts';
import { writeIndex } from '../images/packages.ts';
import type { Build, Kind, HostAddress } from './kind.ts';
import { builtOnce, configured, server } from './system.ts';

export const DEBIAN_13 = 'trixie';

/** What runbooks install from a distribution. tar and gzip are essential packages, so every system has them. */
export const MIRRORED_PACKAGES = [
  'keepalived',
  'e2fsprogs',
  'curl',
  'iptables',
  'nftables',
  'conntrack',
  'ethtool',
  'socat',
  'docker.io',
  'containerd',
  'runc',
];

/** A repository of packages and of all that they depend on and the system lacks. */
export const aptRepository = (build: Build, suite: string, packages: readonly string[], system: string): Promise<string> =>
  builtOnce(build, `a repository of ${suite} packages`, ['apt', packages, basename(system)], async directory => {
    await downloadPackages(build.lab, suite, packages, system, directory);
    await writeIndex(directory);
  });

/** sources.list(5), a flat repository. */
export const aptSource = (name: string, { repository }: HostAddress): Files => ({
  [`/etc/apt/sources.list.d/${name}.sources`]: `Types: deb\nURIs: ${repository}\nSuites: ./\nTrusted: yes\n`,
});

export const resolvConf = ({ lab }: HostAddress): Files => ({ '/etc/resolv.conf': `nameserver ${lab.gateway}\n` });

const debian = (suite: string, packages: readonly string[]): Kind => ({
  system: async build => configured(build, suite, await server(build, suite)),
  repository: (build, system) => aptRepository(build, suite, packages, system),
  files: place => ({ ...resolvConf(place), ...aptSource('debian', place) }),
});

export const debian12 = debian('bookworm', MIRRORED_PACKAGES);
// Since Debian 13 the client is a package of its own, which docker.io only recommends.
export const debian13 = debian(DEBIAN_13, [...MIRRORED_PACKAGES, 'docker-cli']);
