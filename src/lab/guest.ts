import { readFile, readdir, rename, rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { addressNumber } from '../cluster/ipv4.ts';
import { sh } from '../hosts/shell/sh.ts';
import { kindOf } from './kinds/index.ts';
import type { Host, Lab } from './lab.ts';
import { exists, requirePrerequisites } from './prerequisites.ts';
import { detach, kill, processesWith } from './processes.ts';
import { run } from './run.ts';
import { until } from './wait.ts';

// A guest is prepared like any host. Its first start copies that file system onto a disk; from then on `host.root` is only a record of its keys.

export const GUEST_PROGRAMS = ['qemu-system-x86_64', 'mke2fs'] as const;

export const isGuest = async (host: Host): Promise<boolean> => (await kindOf(host)) === 'vm';

const hexOf = ({ address }: Host): string => addressNumber(address).toString(16).padStart(8, '0');
/** Unique on the machine, as addresses are, and within the 15 characters of an interface name. */
export const tapOf = (host: Host): string => `kplayt${hexOf(host)}`;
const macOf = (host: Host): string => `52:54${hexOf(host).replaceAll(/../g, ':$&')}`;

/** qemu(1) separates options by commas, so one in a value is doubled. */
const fileIn = ({ dir }: Host, name: string): string => join(dir, name).replaceAll(',', ',,');
const drive = (host: Host, name: string): string => `file=${fileIn(host, name)},format=raw,if=virtio,cache=unsafe`;
const qemuWord = (host: Host): string => drive(host, 'disk');

export const qemuCommand = (host: Host, kvm: boolean): readonly string[] => [
  'qemu-system-x86_64',
  '-nodefaults',
  ...Object.entries({
    display: 'none',
    machine: 'q35,sata=off,smbus=off',
    accel: kvm ? 'kvm' : 'tcg',
    // Vector instructions are slower emulated than absent.
    cpu: kvm ? 'host' : 'Nehalem',
    m: '3072',
    kernel: join(host.root, 'vmlinuz'),
    initrd: join(host.root, 'initrd.img'),
    // The emulated CPU passes for one with Meltdown, which would cost a switch of page tables at each system call.
    append: 'root=/dev/vda console=ttyS0 mitigations=off quiet',
    serial: 'stdio',
    netdev: `tap,id=lab,ifname=${tapOf(host)},script=${fileIn(host, 'plug')},downscript=no`,
  }).flatMap(([name, value]) => [`-${name}`, value]),
  ...[`virtio-net-pci,netdev=lab,mac=${macOf(host)},romfile=`, 'virtio-rng-pci'].flatMap(device => ['-device', device]),
  ...['disk', 'swap'].flatMap(name => ['-drive', drive(host, name)]),
];

/** In a machine that is itself a guest, /dev/kvm may open and run nothing; the CPU flags show whether it works. */
const hasKvm = async (): Promise<boolean> => (await exists('/dev/kvm')) && /\b(vmx|svm)\b/.test(await readFile('/proc/cpuinfo', 'utf8'));

export const isGuestRunning = async (host: Host): Promise<boolean> => (await processesWith(qemuWord(host))).length > 0;

/** QEMU outlives this process, boots the guest again at a reboot, and exits at a poweroff. */
export const startGuest = async (lab: Lab, host: Host): Promise<void> => {
  await requirePrerequisites(GUEST_PROGRAMS);
  if (!(await exists(join(host.dir, 'disk')))) await makeDisks(host);
  await writeFile(join(host.dir, 'plug'), `#!/bin/sh\n${sh`exec ip link set "$1" master ${lab.bridge} up`}\n`, { mode: 0o755 });
  await detach(qemuCommand(host, await hasKvm()), join(host.dir, 'log'));
};

const SWAP_BYTES = 512 * 2 ** 20;

const makeDisks = async ({ dir, root }: Host): Promise<void> => {
  const [swap, unfinished] = [join(dir, 'swap'), join(dir, 'disk.new')];
  await writeFile(swap, '', { mode: 0o600 });
  await truncate(swap, SWAP_BYTES);
  await run('mkswap', [swap]);
  await rm(unfinished, { force: true });
  await run('mke2fs', ['-q', '-t', 'ext4', '-d', root, unfinished, '40G']);
  await rename(unfinished, join(dir, 'disk'));
};

/** A power cut. QEMU's command line vanishes before its open files do; with those goes its tap device. */
export const stopGuest = (host: Host): Promise<void> =>
  until(`${host.name} to stop`, 60_000, async () => {
    const processes = await processesWith(qemuWord(host));
    for (const pid of processes) kill(pid, 'SIGKILL');
    return processes.length === 0 && !(await readdir('/sys/class/net')).includes(tapOf(host));
  });
