import { randomUUID } from 'node:crypto';
import { appendFile, chmod, chown, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeDirectory } from '../model/files/make-directory.ts';
import { sh } from '../hosts/shell/sh.ts';
import { BOOT, HOST_KEYS, USERS } from './base.ts';
import { writeFiles } from './files.ts';
import { makeKey } from './keys.ts';
import { kindNamed, recordKind, repositoryUrl } from './kinds/index.ts';
import type { KindName } from './kinds/names.ts';
import type { Host, Lab } from './lab.ts';
import { hostnameOf, keyOf, registryOf } from './lab.ts';
import { exists, hasSysResourceCapability } from './prerequisites.ts';
import { mountsUnder } from './mounts.ts';
import { run } from './run.ts';
import { RUNC_WRAPPER } from './runc.ts';
import { secondInterfaceScript } from './second-network.ts';

/** Directories of a host that lie on the machine's own file system: container engines cannot work on an overlay. */
export const DATA = ['docker', 'containerd', 'kubelet'] as const;

const baseRecordOf = ({ dir }: Host): string => join(dir, 'base');
export const isCreated = (host: Host): Promise<boolean> => exists(baseRecordOf(host));

/** What a new host is made of. */
export interface Template {
  readonly base: string;
  readonly kind?: KindName | undefined;
  /** Of a second interface, with the prefix length. */
  readonly secondAddress?: string | undefined;
}

/** Makes a host's file system, a writable layer over the base; one that was made before is only mounted again, over the base it knows. */
export const prepareHost = async (lab: Lab, host: Host, template: Template): Promise<void> => {
  const { base, kind } = template;
  const madeOf = baseRecordOf(host);
  const isNew = !(await isCreated(host));
  for (const name of ['upper', 'work', 'root', ...DATA]) makeDirectory(join(host.dir, name));
  if ((await mountsUnder(host.root)).length === 0) await mountRoot(host, isNew ? base : await readFile(madeOf, 'utf8'));
  if (!isNew) return;
  await recordKind(host, kind);
  await individualize(lab, host, template);
  await writeFile(madeOf, base);
};

/**
 * All hosts share the machine's disk, where one that syncs (etcd, ten times a second) waits for what the others write, so none of them does: they
 * are there to be thrown away, and survive all but a crash of the machine. The kernel mounts such an overlay a second time only for who knows that.
 */
const mountRoot = async ({ dir, root }: Host, base: string): Promise<void> => {
  await rm(join(dir, 'work', 'work', 'incompat'), { recursive: true, force: true });
  const layers = `lowerdir=${base},upperdir=${join(dir, 'upper')},workdir=${join(dir, 'work')},volatile`;
  await run('mount', ['-t', 'overlay', 'overlay', '-o', layers, root]);
};

/** What no two hosts may share. */
const individualize = async (lab: Lab, host: Host, { kind: name, secondAddress }: Template): Promise<void> => {
  const docker = { '/etc/docker/daemon.json': `${JSON.stringify({ 'insecure-registries': [registryOf(lab)] })}\n` };
  const kind = name && kindNamed(name);
  const boot = [
    sh`set -eu`,
    !kind?.managesNetwork && addressScript(lab, host),
    MOUNTS,
    BPF_MOUNT,
    secondAddress && secondInterfaceScript(secondAddress),
  ];
  await writeFiles(host.root, {
    '/etc/hostname': `${hostnameOf(host)}\n`,
    '/etc/machine-id': `${randomUUID().replaceAll('-', '')}\n`,
    '/etc/hosts': `127.0.0.1 localhost\n::1 localhost\n`,
    [BOOT]: boot.filter(Boolean).join('\n'),
    ...((await exists(join(host.root, 'usr/sbin/dockerd'))) ? docker : {}),
    ...(name === 'vm' || (await hasSysResourceCapability()) ? {} : RUNC_WRAPPER),
    ...(name && kind?.files({ lab, host, repository: repositoryUrl(lab, name) })),
  });
  for (const path of HOST_KEYS) await makeKey(join(host.root, path), `root@${host.name}`);
  const key = await readFile(`${keyOf(lab)}.pub`, 'utf8');
  await authorize(join(host.root, 'root'), 0, key);
  for (const user of [...USERS, ...(kind?.users ?? [])]) await authorize(join(host.root, 'home', user.name), user.uid, key);
};

/** Makes the hosts know each other's names, without touching what someone else wrote into their /etc/hosts. */
export const writeEtcHosts = async (hosts: readonly Host[]): Promise<void> => {
  for (const { root } of hosts) {
    const file = join(root, 'etc/hosts');
    const known = (await readFile(file, 'utf8')).split('\n');
    const missing = hosts.map(({ address, name }) => `${address} ${name}`).filter(line => !known.includes(line));
    if (missing.length > 0) await appendFile(file, `${missing.join('\n')}\n`);
  }
};

const authorize = async (home: string, uid: number, key: string): Promise<void> => {
  const directory = join(home, '.ssh');
  const file = join(directory, 'authorized_keys');
  makeDirectory(directory);
  await writeFile(file, key);
  await chmod(directory, 0o700);
  await chmod(file, 0o600);
  for (const path of [directory, file]) await chown(path, uid, uid);
};

const addressScript = (lab: Lab, { address }: Host): string => sh`ip address replace ${address}/${lab.prefix} dev host0
ip link set host0 up
ip route replace default via ${lab.gateway}`;

// systemd-nspawn mounts control groups and sysctls read-only, and no mount shared; Docker needs the contrary.
const MOUNTS = sh`while read -r _ at _; do
  case $at in /sys/fs/cgroup* | /proc/sys) mount -o remount,bind,rw "$at" ;; esac
done </proc/mounts
mount --make-rshared /
`;

// Cilium pins its maps there. systemd-nspawn's /sys is a read-only tmpfs without that mount point.
const BPF_MOUNT = sh`if [ ! -d /sys/fs/bpf ]; then
  mount -o remount,bind,rw /sys
  mkdir /sys/fs/bpf
  mount -o remount,bind,ro /sys
fi
mountpoint -q /sys/fs/bpf || mount -t bpf bpf /sys/fs/bpf
`;
