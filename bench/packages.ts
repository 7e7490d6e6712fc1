import { basename, join } from 'node:path';
import { baseSystem, SUITE } from '../src/lab/base.ts';
import { downloadPackages } from '../src/lab/images/archive.ts';
import { cached, keyOf } from '../src/lab/images/cache.ts';
import { labFromEnv } from '../src/lab/lab.ts';
import { timed } from './timed.ts';
import type { Bench } from './tools.ts';

/** The packages that the modules in modules.yml need on the hosts. */
const PACKAGES = [
  'python3-cryptography python3-influxdb python3-ldap python3-lxml python3-paramiko python3-passlib python3-pexpect python3-psutil python3-psycopg2',
  'python3-pycdlib python3-redis apache2 at attr btrfs-progs git influxdb libglib2.0-bin make parted postgresql redis-server slapd xdg-utils',
].flatMap(line => line.split(' '));

/** Lab hosts cannot reach a package repository, so the controller downloads the packages and copies them once. */
export const installPackages = async ({ home, scratch, inventory, limit }: Bench): Promise<void> => {
  const lab = labFromEnv();
  const progress = (line: string): void => void process.stderr.write(`${line}\n`);
  const base = await baseSystem(lab, 'usual', progress);
  const packages = await cached(join(lab.cacheDir, 'packages', keyOf([SUITE, PACKAGES, basename(base)])), into =>
    downloadPackages(lab, SUITE, PACKAGES, base, into),
  );
  progress('installing the packages for modules.yml');
  const playbook = join(home, 'bench/playbooks/packages.yml');
  await timed({
    argv: [join(home, 'bin/kplay'), 'run', playbook, '-i', inventory, '-l', limit, '-e', `packages=${packages}`],
    cwd: scratch,
  });
};
