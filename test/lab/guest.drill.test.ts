import { existsSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { tapOf } from '../../src/lab/guest.ts';
import { list, remove, up } from '../../src/lab/index.ts';
import { hostOf } from '../../src/lab/lab.ts';
import { processesWith } from '../../src/lab/processes.ts';
import { waitUntilReady } from '../../src/lab/ssh.ts';
import { ownLab, quiet } from './_kinds.ts';

// Needs QEMU: test/setup/prepare.sh vm.
const { lab, ssh } = ownLab('10.89.20.128/25');
const guest = hostOf(lab, 1);
const timeout = 1_800_000;

beforeAll(async () => void (await up({ count: 1, kind: 'vm' }, quiet, lab)), timeout);

test('a guest has cgroup v2, AppArmor, swap, kernel modules, a resolver and a package source', { timeout }, async () => {
  const checks = {
    'systemctl is-system-running': 'running',
    'stat -f -c %T /sys/fs/cgroup': 'cgroup2fs',
    'systemctl is-active apparmor': 'active',
    'swapon --noheadings --show=NAME': '/dev/vdb',
    'modprobe br_netfilter; cat /sys/module/br_netfilter/initstate': 'live',
    'cat /etc/resolv.conf': `nameserver ${lab.gateway}`,
    'apt-get -qq update; apt-cache pkgnames keepalived': 'keepalived',
    'command -v conntrack': '/usr/sbin/conntrack',
  };
  expect((await ssh('h1', Object.keys(checks).join('\n'))).split('\n')).toEqual(Object.values(checks));
});

test('a guest keeps its files through a reboot of its kernel', { timeout }, async () => {
  const bootId = 'cat /proc/sys/kernel/random/boot_id';
  const before = await ssh(
    'h1',
    `echo kept >/root/note; ${bootId}; systemd-run --quiet --on-active=3 --timer-property=AccuracySec=1 reboot`,
  );
  await expect.poll(() => ssh('h1', bootId), { timeout, interval: 15_000 }).not.toBe(before);
  await waitUntilReady(lab, guest, false);
  expect(await ssh('h1', 'cat /root/note')).toBe('kept');
});

test('a guest that is removed leaves no process, interface or disk', async () => {
  const traces = async () => [
    (await processesWith(`${guest.root}/vmlinuz`)).length > 0,
    existsSync(`/sys/class/net/${tapOf(guest)}`),
    existsSync(guest.dir),
  ];
  expect(await traces()).toEqual([true, true, true]);
  await remove(['h1'], quiet, lab);
  expect(await traces()).toEqual([false, false, false]);
  expect(await list(lab)).toEqual([]);
});
