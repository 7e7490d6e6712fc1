import { beforeAll, expect, test, vi } from 'vitest';
import { packages, up } from '../../src/lab/index.ts';
import { oneHost, quiet } from './_host.ts';

const { lab, h1, changed } = oneHost();
let repository = {};
beforeAll(async () => {
  await up({ count: 1, bare: true }, quiet, lab);
  repository = { runtime_repository: await packages(quiet, lab), runtime_repository_trusted: true };
});
vi.setConfig({ testTimeout: 200_000 });

/** The host shares this machine's kernel, so programs that would change it are replaced. */
const replace = (program: string, script: string): Promise<string> =>
  h1(`printf '#!/bin/sh\\n%s\\n' '${script}' >/usr/local/sbin/${program}; chmod +x /usr/local/sbin/${program}`);
const SYSCTLS = '/proc/sys/net/ipv4/ip_forward /proc/sys/net/bridge/bridge-nf-call-iptables';

test('forwarding and bridge filtering are on, now and at boot, on a host that was hardened against them', async () => {
  await h1(`for file in ${SYSCTLS}; do echo 0 >$file; done; mkdir -p /etc/ufw /etc/sysctl.d
echo 'net.ipv4.conf.all.forwarding = 0' >/etc/sysctl.conf; echo net.ipv4.ip_forward=0 >/etc/sysctl.d/hardening.conf
printf '#net/ipv4/ip_forward=0\\nnet/ipv4/ip_forward=0\\nnet/ipv4/tcp_sack=0\\n' >/etc/ufw/sysctl.conf`);
  expect(await changed({ flags: ['--check'] })).toBeGreaterThan(0);
  expect(await h1(`cat ${SYSCTLS}`)).toBe('0\n0');
  expect(await changed()).toBeGreaterThan(0);
  expect(await h1(`cat ${SYSCTLS}`)).toBe('1\n1');
  expect(await h1('cat /etc/sysctl.conf /etc/ufw/sysctl.conf')).toBe(
    'net.ipv4.conf.all.forwarding = 1\n#net/ipv4/ip_forward=0\nnet/ipv4/ip_forward=1\nnet/ipv4/tcp_sack=0',
  );
  expect(await h1(`for file in ${SYSCTLS}; do echo 0 >$file; done; /lib/systemd/systemd-sysctl --prefix=/net; cat ${SYSCTLS}`)).toBe(
    '1\n1',
  );
  expect(await h1('cat /etc/modules-load.d/kplay.conf')).toMatch(/^overlay\nbr_netfilter$/m);
  expect(await changed()).toBe(0);
});

test('a module whose feature is missing is loaded, and one that cannot be is reported', async () => {
  const vars = { host_modules: { sample: 'test -e /run/sample' } };
  await replace('modprobe', 'exit 1');
  expect(await changed({ vars })).toContain('Cannot load the kernel module sample');
  await replace('modprobe', 'touch /run/$1');
  expect(await changed({ vars })).toBe(1);
  expect(await changed({ vars })).toBe(0);
  expect(await changed()).toBe(1);
});

test("swap is disabled now and at boot, but not in a container, whose swap is its machine's", async () => {
  const fstab = '/dev/sda1 /swap ext4 defaults 0 1\n#/old none swap sw 0 0\n/swap.img\tnone\tswap\tsw,noauto\t0\t0';
  await replace('swapoff', ': >/run/swaps');
  expect(
    await h1(`echo '${fstab}' >/etc/fstab; echo '/swap.img file 1 0 -2' >/run/swaps; mount --bind /run/swaps /proc/swaps
printf '[Service]\\nExecStart=/bin/true\\n[Install]\\nWantedBy=multi-user.target\\n' >/lib/systemd/system/zramswap.service
systemctl -q enable zramswap; command -v swapoff`),
  ).toBe('/usr/local/sbin/swapoff');
  const vars = { kube_defaults: 2 };
  expect(await changed({ vars })).toBe(0);
  await replace('systemd-detect-virt', 'exit 1');
  expect(await changed()).toBe(0);
  expect(await changed({ vars: { ...vars, node_kubelet_config: { failSwapOn: false } } })).toBe(0);
  expect(await changed({ vars })).toBe(4);
  expect(await h1('cat /proc/swaps /etc/fstab')).toBe(fstab.replace('/swap.img', '# Disabled by kplay: $&'));
  expect(await h1('systemctl is-enabled swap.target zramswap')).toBe('masked\ndisabled');
  // YAML reads a bare `off` as false.
  expect(await changed({ vars: { host_swap: false } })).toBe(0);
  expect(await changed({ vars: { host_swap: 'on' } })).toContain('host_swap must be off or keep');
});

test('SELinux becomes permissive at boot on request, and is never enabled', async () => {
  const vars = { host_selinux: 'permissive' };
  await h1("mkdir -p /etc/selinux; printf '# SELINUX=enforcing\\nSELINUX=enforcing\\n' >/etc/selinux/config");
  expect(await changed()).toBe(0);
  expect(await changed({ vars })).toBe(1);
  expect(await h1('cat /etc/selinux/config')).toBe('# SELINUX=enforcing\nSELINUX=permissive');
  await h1('echo SELINUX=disabled >/etc/selinux/config');
  expect(await changed({ vars })).toBe(0);
});

test('the packages of missing programs are installed, through the proxy if there is one', async () => {
  const run = (vars: object, ...flags: readonly string[]): Promise<number | string> =>
    changed({ role: 'host/packages', vars: { host_programs: ['tar', 'conntrack'], ...repository, ...vars }, flags });
  expect(await run({}, '--check')).toBeGreaterThan(0);
  expect(await h1('command -v conntrack')).toBe('');
  const proxy = { artifact_proxy: 'http://127.0.0.1:9' };
  await h1(`echo 'Acquire::Retries "0";' >/etc/apt/apt.conf.d/retries`);
  expect(await run(proxy)).toContain('127.0.0.1:9');
  expect(await run({ ...proxy, artifact_no_proxy: [lab.gateway] })).toBe(1);
  expect(await h1('command -v conntrack')).toBe('/usr/sbin/conntrack');
  expect(await run({})).toBe(0);
  expect(await run({ host_programs: ['sample'], runtime_packages: { sample: 'tar' } })).toContain('sample is still missing');
});
