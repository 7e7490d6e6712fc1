import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { type KindName, list, up } from '../../src/lab/index.ts';
import { hostOf } from '../../src/lab/lab.ts';
import { waitUntilReady } from '../../src/lab/ssh.ts';
import { ownLab, quiet } from './_kinds.ts';

const { lab, ssh } = ownLab('10.89.20.0/25');
const BUILD_MS = 1_800_000;

const APT =
  'apt-get -qq update && apt-get -qq install --no-install-recommends keepalived curl iptables nftables conntrack tar gzip docker.io';
const DNF = 'dnf -qy install keepalived curl iptables-nft nftables conntrack-tools tar gzip docker-ce';

interface Case {
  readonly kind: KindName;
  readonly number: number;
  readonly release: string;
  /** Those of `PROGRAMS` that a new host has. */
  readonly has: string;
  readonly install: string;
}
const PROGRAMS = 'apt-get dpkg dnf rpm python3 iptables tar curl docker containerd runc';
const CASES: readonly Case[] = [
  { kind: 'debian12', number: 1, release: 'debian 12', has: 'apt-get dpkg tar', install: APT },
  { kind: 'debian13', number: 2, release: 'debian 13', has: 'apt-get dpkg tar', install: `${APT} docker-cli` },
  { kind: 'ubuntu', number: 3, release: 'ubuntu 26.04', has: 'apt-get dpkg python3 iptables tar', install: APT },
  { kind: 'redhat', number: 4, release: 'rocky 10.0', has: 'dnf rpm python3', install: DNF },
];

beforeAll(async () => {
  for (const { kind, number } of CASES) await up({ count: 1, from: number, kind, secondNetwork: '192.168.77.0/24' }, quiet, lab);
}, BUILD_MS);

/** Whether a host accepts a connection from h2. */
const accepts = async (address: string, port: number): Promise<boolean> =>
  (await ssh('h2', `timeout 3 bash -c 'exec 3<>/dev/tcp/${address}/${port}' && echo open || true`)) === 'open';
const listen = (host: string, port: number): Promise<string> =>
  ssh(host, `systemd-run --quiet --unit=listen${port} --socket-property=ListenStream=${port} /bin/sleep 60`);

describe('ubuntu', () => {
  test('has sudo-rs, which asks the user ubuntu for the password, and uutils', async () => {
    expect(await ssh('h3', 'sudo --version 2>&1', 'ubuntu')).toMatch(/^sudo-rs /);
    await expect(ssh('h3', 'sudo -n true', 'ubuntu')).rejects.toThrow(/authentication is required/);
    expect(await ssh('h3', 'echo secret | sudo -S id -un', 'ubuntu')).toBe('root');
    expect(await ssh('h3', 'realpath "$(command -v ls)"', 'ubuntu')).not.toBe('/usr/bin/ls');
  });
  test("resolves through systemd-resolved's stub", async () => {
    expect(await ssh('h3', 'grep ^nameserver /etc/resolv.conf')).toBe('nameserver 127.0.0.53');
    expect(await ssh('h3', 'grep ^nameserver /run/systemd/resolve/resolv.conf')).toBe(`nameserver ${lab.gateway}`);
  });
  test('has no package docker-cli', async () => {
    await expect(ssh('h3', 'apt-get -qq update && apt-cache show docker-cli')).rejects.toThrow(/No packages found/);
  });
});

test('on redhat NetworkManager has the address, and rpm knows what is installed', async () => {
  expect(await ssh('h4', 'nmcli -g GENERAL.STATE device show host0')).toBe('100 (connected)');
  expect(await ssh('h4', 'rpm -q firewalld')).toMatch(/^firewalld-2\./);
});

test.each([
  ['h3', 'ufw allow 7000/tcp'],
  ['h4', 'firewall-cmd --add-port=7000/tcp'],
])('the firewall of %s blocks a port until %s', async (name, open) => {
  const { address } = hostOf(lab, Number(name.slice(1)));
  await listen(name, 7000);
  expect(await accepts(address, 7000)).toBe(false);
  await ssh(name, open);
  expect(await accepts(address, 7000)).toBe(true);
});

describe.each(CASES)('$kind', ({ kind, number, release, has, install }) => {
  const host = hostOf(lab, number);
  const on = (command: string): Promise<string> => ssh(host.name, command);

  test('is a freshly installed server', async () => {
    expect(await on('. /etc/os-release; echo $ID $VERSION_ID; systemctl is-system-running')).toBe(`${release}\nrunning`);
    expect(await on(`echo $(for name in ${PROGRAMS}; do ! command -v $name >/dev/null || echo $name; done)`)).toBe(has);
    expect(await on('test -s /etc/ssl/certs/ca-certificates.crt && command -v modprobe')).toMatch(/modprobe$/);
    if (kind !== 'ubuntu') expect(await on('grep ^nameserver /etc/resolv.conf')).toBe(`nameserver ${lab.gateway}`);
  });

  test('comes back from a reboot with both networks', async () => {
    await on('touch /run/before; systemd-run --quiet --on-active=100ms --timer-property=AccuracySec=1ms systemctl reboot');
    await expect.poll(() => on('test ! -e /run/before && echo rebooted'), { timeout: 90_000, interval: 500 }).toBe('rebooted');
    await waitUntilReady(lab, host, false);
    const addresses = await on("ip -4 -o address show scope global | awk '{ print $2, $4 }'");
    expect(addresses).toBe(`host0 ${host.address}/${lab.prefix}\nhost1 192.168.77.${10 + number}/24`);
    expect(await accepts(`192.168.77.${10 + number}`, 22)).toBe(true);
  });

  test(
    'installs from its package source, and runs a privileged container with a runc in /usr/local/bin',
    { timeout: BUILD_MS },
    async () => {
      await on(install);
      await on('keepalived --version && curl --version && iptables -S && nft list tables && conntrack -L && tar --version');
      await on('mkdir -p /opt/runc /srv/box && mv "$(command -v runc)" /opt/runc/ && ln -s /opt/runc/runc /usr/local/bin/');
      cpSync('/bin/busybox', join(host.root, 'srv/box/busybox'));
      await on('systemctl start docker && docker info');
      const box = 'ctr run --rm --privileged --rootfs --runc-systemd-cgroup --cgroup kubepods.slice:cri:box /srv/box box';
      expect(await on(`${box} /busybox cat /proc/self/cgroup`)).toContain('/kubepods.slice/cri-box.scope');
    },
  );
});

test('a host that exists does not change its kind', async () => {
  await expect(up({ count: 1, kind: 'redhat' }, quiet, lab)).rejects.toThrow('h1 exists and is not of the kind redhat');
  expect((await list(lab)).map(({ running }) => running)).toEqual([true, true, true, true]);
});
