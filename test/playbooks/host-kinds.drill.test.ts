import { connect } from 'node:net';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { up } from '../../src/lab/index.ts';
import { oneHost, quiet } from './_host.ts';

vi.setConfig({ testTimeout: 900_000, hookTimeout: 1_800_000 });

const DOCKER = { role: 'host/packages', vars: { host_programs: ['dockerd', 'docker', 'containerd', 'iptables', 'curl'] } };
const KEEPALIVED = { role: 'host/packages', vars: { host_programs: ['keepalived', 'tar', 'conntrack', 'ip', 'mountpoint', 'pidof'] } };

const PORTS = [2379, 2380, 6443, 10250, 30000];
/** A command that returns once the ports accept connections, and prints the ID of the process that keeps them open. */
const listen = (ports: readonly number[]): string => `python3 -c "import os, socket, time
kept = [socket.create_server(('', port)) for port in [${ports.join()}]]
if pid := os.fork(): print(pid)
else: os.closerange(0, 3); time.sleep(3600)"`;

/** A command that builds, in the current directory, an RPM with one empty file. */
const rpm = (name: string, version: string, release: string, file: string): string => `cat >spec <<END
Name: ${name}
Version: ${version}
Release: ${release}
Summary: sample
License: MIT
%description
%install
install -D /dev/null %{buildroot}${file}
%files
${file}
END
rpmbuild -bb --quiet --define "_rpmdir $PWD" spec`;

describe('debian13', () => {
  const { lab, h1, changed } = oneHost();
  beforeAll(() => up({ count: 1, kind: 'debian13' }, quiet, lab).then(quiet));

  test('Docker comes with its client', async () => {
    expect(await changed({ ...DOCKER, flags: ['--check'] })).toBe(1);
    expect(await changed(DOCKER)).toBe(1);
    expect(await h1('command -v docker dockerd')).toBe('/usr/bin/docker\n/usr/sbin/dockerd');
    expect(await changed(DOCKER)).toBe(0);
  });

  test('keepalived is neither started nor enabled, even if a configuration is there', async () => {
    await h1('mkdir /etc/keepalived; echo "global_defs {}" >/etc/keepalived/keepalived.conf');
    expect(await changed(KEEPALIVED)).toBe(2);
    expect(await h1('systemctl is-active keepalived; systemctl is-enabled keepalived')).toBe('inactive\ndisabled');
  });

  test("the runtime's packages are held", async () => {
    expect(await changed({ role: 'runtime/hold-packages runtime/find-updates', that: 'not runtime_needs_reboot' })).toBe(1);
    expect(await h1('apt-mark showhold')).toBe('containerd\ndocker.io\nrunc');
  });
});

describe.for(['ubuntu', 'redhat'] as const)('%s', kind => {
  const { lab, h1, changed } = oneHost();
  let address = '';
  beforeAll(async () => {
    address = (await up({ count: 1, kind }, quiet, lab))[0]?.address ?? '';
  });

  /** For one test only: the etcd guard takes whatever listens on 2379 for a member. */
  const listening = async (): Promise<void> => {
    const pid = await h1(listen(PORTS));
    expect(pid).toMatch(/^\d+$/);
    onTestFinished(() => h1(`kill ${pid}`).then(quiet));
  };
  /** Whether this machine gets through. A firewall that drops the packets gives no answer at all. */
  const isOpen = (port: number): Promise<boolean> =>
    new Promise(resolve => {
      const socket = connect({ host: address, port, timeout: 3000 });
      const end = (isConnected: boolean) => (): void => {
        socket.destroy();
        resolve(isConnected);
      };
      socket.on('connect', end(true)).on('error', end(false)).on('timeout', end(false));
    });
  const openPorts = async (): Promise<readonly number[]> => {
    const open = await Promise.all(PORTS.map(isOpen));
    return PORTS.filter((_, i) => open[i]);
  };
  const reload = (): Promise<string> => h1(kind === 'ubuntu' ? 'ufw reload' : 'firewall-cmd --reload');
  const workers = Array.from({ length: 300 }, (_, i) => `w${i} node_address=10.7.${(i + 5) >> 8}.${(i + 5) & 255}`);
  const cluster = (masters = '', nodes = '') => ({
    vars: { kube_defaults: 2 },
    groups: `[masters]\nh1\nm2 node_address=10.7.0.2\n${masters}\n[nodes]\n${workers.join('\n')}\n${nodes}`,
  });

  test("the firewall admits this machine to the ports of the group that it is in, and the administrator's rules stay", async () => {
    await listening();
    const self = `self node_address=${lab.gateway}`;
    expect(await changed({ ...cluster(), flags: ['--check'] })).toBeGreaterThan(0);
    expect(await changed({ role: 'host/firewall', groups: cluster().groups })).toBe(0);
    expect(await openPorts()).toEqual([]);
    expect(await changed(cluster())).toBeGreaterThan(0);
    expect(await openPorts()).toEqual([6443, 30000]);
    expect(await changed(cluster())).toBe(0);

    expect(await changed({ ...cluster('', self), role: 'host/firewall' })).toBe(1);
    expect(await openPorts()).toEqual([6443, 10250, 30000]);
    expect(await changed({ ...cluster(self), role: 'host/firewall' })).toBe(1);
    await reload();
    expect(await openPorts()).toEqual([2379, 6443, 10250, 30000]);
    expect(await changed(cluster(self))).toBe(0);

    expect(await changed(cluster())).toBe(1);
    expect(await openPorts()).toEqual([6443, 30000]);
    expect(await changed(cluster())).toBe(0);
    expect(await isOpen(22)).toBe(true);
  });

  test('pods reach the host and other networks through the firewall', async () => {
    const wire = (name: string, network: string): string => `ip netns add ${name}; ip link add veth${name} type veth peer eth0 netns ${name}
ip address add ${network}.1/24 dev veth${name}; ip link set veth${name} up
ip -n ${name} address add ${network}.2/24 dev eth0; ip -n ${name} link set eth0 up; ip -n ${name} route add default via ${network}.1`;
    const reaches = (from: string, to: string, port: number): Promise<string> =>
      h1(`ip netns exec ${from} timeout 5 bash -c ': </dev/tcp/${to}/${port}' 2>/dev/null && echo yes || echo no`);
    await listening();
    expect(await h1(`${wire('pod', '10.244.0')}\n${wire('far', '192.0.2')}`)).toBe('');
    await h1(`ip netns exec far ${listen([80])}`);
    expect(await reaches('pod', '192.0.2.2', 80)).toBe('yes');
    expect(await reaches('pod', address, 10250)).toBe('yes');
    expect(await reaches('far', address, 10250)).toBe('no');
  });

  test.runIf(kind === 'redhat')("NetworkManager leaves the pod network's interfaces alone", async () => {
    await h1(`for name in cni0 flannel.1 other0; do
ip link add $name type bridge; ip address add 198.51.100.1/32 dev $name; ip link set $name up; done`);
    expect(await h1('NetworkManager --print-config')).toContain('interface-name:cni0');
    const managed = "nmcli -t -f DEVICE,STATE device | grep -E '^(cni0|flannel.1|other0):' | grep -v :unmanaged | cut -d : -f 1";
    await expect.poll(() => h1(managed), { timeout: 60_000 }).toBe('other0');
    expect(await h1('nmcli -t -f STATE connection show --active')).toContain('activated');
  });

  test.runIf(kind === 'redhat')('dnf installs what is missing, and names the remedy for what no repository has', async () => {
    expect(await changed({ ...KEEPALIVED, flags: ['--check'] })).toBe(1);
    const unknown = { ...DOCKER, vars: { ...DOCKER.vars, runtime_packages: { dockerd: 'docker-ce-none' } } };
    expect(await changed(unknown)).toMatch(/cannot find all of docker-ce-none.*set runtime_repository.*Docker's packages/);
    expect(await changed(KEEPALIVED)).toBe(2);
    expect(await h1('systemctl is-active keepalived')).toBe('inactive');
    expect(await changed(DOCKER)).toBe(1);
    expect(await changed(DOCKER)).toBe(0);
  });

  test.runIf(kind === 'redhat')("dnf upgrades the runtime's packages for patch.yaml only", async () => {
    await h1(`mkdir /srv/newer; cd /srv/newer; echo exclude=sample >>/etc/dnf/dnf.conf
${rpm('containerd.io', '99', '1', '/usr/bin/containerd')}
${rpm('sample2', '1', '1', '/usr/bin/sample2')}
createrepo_c --quiet .`);
    const repository = { runtime_repository: 'file:///srv/newer', host_programs: ['sample2'] };
    expect(await changed({ role: 'host/packages', vars: repository })).toMatch(/GPG|not signed/);
    expect(await changed({ role: 'host/packages', vars: { ...repository, runtime_repository_trusted: true } })).toBe(2);

    expect(await changed({ role: 'runtime/hold-packages' })).toBe(1);
    expect(await changed({ role: 'runtime/hold-packages' })).toBe(0);
    expect(await h1('grep exclude /etc/dnf/dnf.conf')).toMatch(/^exclude=containerd.io .*sample$/);
    const version = "rpm -q --queryformat '%{VERSION}' containerd.io";
    expect(await h1(`dnf -qy upgrade >/dev/null && ${version}`)).toMatch(/^1\./);
    expect(await changed({ role: 'runtime/find-updates', that: "runtime_outdated == ['containerd.io']" })).toBe(0);
    expect(await changed({ role: 'runtime/find-updates runtime/upgrade-packages', that: 'runtime_outdated == []' })).toBe(1);
    expect(await h1(version)).toBe('99');
  });

  test.runIf(kind === 'redhat')('a reboot is due once a newer kernel is installed', async () => {
    const install = (release: string, directory: string): Promise<string> =>
      h1(`cd $(mktemp -d); ${rpm('kernel-core', '5.14.0', release, `/lib/modules/${directory}/vmlinuz`)}; sleep 1; rpm -i */*.rpm`);
    await install('427.el9', '$(uname -r)');
    expect(await changed({ role: 'runtime/find-updates', that: 'not runtime_needs_reboot' })).toBe(0);
    await install('427.13.1.el9_4', 'newer');
    expect(await changed({ role: 'runtime/find-updates', that: 'runtime_needs_reboot' })).toBe(0);
  });
});
