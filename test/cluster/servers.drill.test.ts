import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { labFromEnv, stopMirror } from '../../src/lab/index.ts';
import { audited } from './_audit.ts';
import { everywhere, type Host, keepEtcdInMemory, LAB, lab, MASTERS, NEW, OLD, on, probe, told, typed, writer } from './_cluster.ts';
import {
  addressOf,
  expectConverged,
  expectPodsResolve,
  expectReady,
  expectWorkingCluster,
  init,
  INVENTORY,
  kubectl,
  MINUTES,
  mirror,
  run,
  set,
  succeeds,
  VIP,
} from './_servers.ts';

const LONG = { timeout: 90 * MINUTES };
const OUTAGE = ['--override', 'etcd_quorum@h1'];
const logins = (hosts: readonly Host[], user = 'root'): readonly string[] => hosts.map(host => `${user}@${addressOf(host)}`);
const boot = (hosts: readonly Host[], kind = 'debian13'): Promise<string> => lab('up', String(hosts.length), '--kind', kind);

/** `kplay init` and site.yaml with the newest Kubernetes, on a lab of its own each time. */
describe.runIf(process.env['KPLAY_LAB'])('fresh servers', () => {
  afterEach(() => lab('down'), 5 * MINUTES);

  test('a single host needs no VIP and gets no keepalived', LONG, async () => {
    await boot(['h1']);
    await init(logins(['h1']), await mirror());
    await succeeds('site.yaml');
    await expectWorkingCluster(['h1']);
    expect(await on('h1', 'pidof keepalived; command -v keepalived; echo none')).toBe('none');

    set('kube_flags={"kube-apiserver": {"anonymous-auth": "false"}, "etcd": {"quota-backend-bytes": 4294967296}}');
    expect(told(await run('site.yaml'))).toContain(OUTAGE.join(' '));
    await succeeds('site.yaml', ...OUTAGE);
    expect(await on('h1', `curl -sk -o /dev/null -w '%{http_code}' https://127.0.0.1:8443/readyz`)).toBe('401');
    expect(await on('h1', `tr '\\0' ' ' </proc/$(pidof etcd)/cmdline`)).toContain('--quota-backend-bytes=4294967296');
    await expectConverged();

    await succeeds('teardown.yaml', '-e', 'cluster=prod');
    expect(await on('h1', 'pidof etcd kubelet kube-apiserver; ls /var/etcd; systemctl is-active containerd')).toBe('backup\nactive');
  });

  // Two hosts, so that pod traffic has to pass the firewalls.
  test.for([
    ['debian12', 'root'],
    ['ubuntu', 'ubuntu'],
    ['redhat', 'root'],
  ] as const)('of kind %s, as %s', LONG, async ([kind, user]) => {
    const hosts = ['h1', 'h2'] as const;
    await boot(hosts, kind);
    writeFileSync(join(LAB, 'sudo'), 'secret\n');
    const sudo = user === 'root' ? [] : ['--become-password-file', join(LAB, 'sudo')];
    await init([...logins(hosts, user), ...sudo], await mirror());
    await succeeds('site.yaml', ...sudo);
    await expectWorkingCluster(hosts, ...sudo);
  });

  test('reached by DNS name on a management network keep the cluster on its own', LONG, async () => {
    const hosts = ['h1', 'h2'] as const;
    await lab('up', '2', '--kind', 'debian13', '--second-network', '192.168.77.0/24');
    // The controller does not use the lab's DNS server.
    const aliases = hosts.map(host => `Host ${host}.lab.test\n  HostName ${addressOf(host)}\n`);
    writeFileSync(join(LAB, 'ssh_config'), aliases.join(''));
    const names = hosts.map(host => `root@${host}.lab.test`);
    await init([...names, '--vip', '192.168.77.100', '--ssh-extra-args', `-F ${LAB}/ssh_config`], await mirror());
    await succeeds('site.yaml');
    await expectWorkingCluster(hosts);
    expect(await kubectl(`get nodes -o jsonpath='{..addresses[?(@.type=="InternalIP")].address}'`)).toBe('192.168.77.11 192.168.77.12');
    expect(await on('h2', 'ip -d link show flannel.1')).toContain('local 192.168.77.12 dev host1');
    expect(await on('h1', `ss -Hltn '( sport = 2379 )'`)).not.toContain(addressOf('h1'));
  });

  test.for(['docker', 'systemd-docker', 'systemd', 'self-hosted'])('in pattern %s', LONG, async pattern => {
    await boot(['h1']);
    await init([...logins(['h1']), '--vip', VIP], [...(await mirror()), `kube_pattern=${pattern}`]);
    await succeeds('site.yaml');
    await expectWorkingCluster(['h1']);
    expect((await audited()).fixes).toEqual({});
    if (pattern.endsWith('docker'))
      expect(await on('h1', `docker inspect -f '{{index .HostConfig.LogConfig.Config "max-size"}}' etcd kube-apiserver`)).toBe('50m\n50m');
  });

  test('are installed and upgraded from bundles, without the mirror', LONG, async () => {
    await boot(['h1']);
    await init([...logins(['h1']), '--kube-version', OLD], [...(await mirror(OLD, NEW)), 'etcd_version=3.5.35']);
    const upgraded = [`kube_version=${NEW}`, 'etcd_version=3.6.16'];
    const [first, second] = [join(LAB, 'first'), join(LAB, 'second')];
    for (const args of [[first], [...upgraded.flatMap(line => ['-e', line]), second]]) {
      const { rc, stderr } = await typed('bundle', '-i', INVENTORY, '--arch', 'amd64', ...args);
      expect(rc, stderr).toBe(0);
    }
    await stopMirror(labFromEnv({ KPLAY_LAB_DIR: LAB }));
    set('artifact_mirror=', `artifact_bundle=${first}`);
    await succeeds('site.yaml');
    await expectWorkingCluster(['h1']);
    set(...upgraded, `artifact_bundle=${second}`);
    await succeeds('upgrade.yaml', '-e', 'upgrade_soak=0', ...OUTAGE);
    expect(await kubectl(`get node h1 -o jsonpath='{.status.nodeInfo.kubeletVersion}'`)).toBe(`v${NEW}`);
    await expectConverged();
  });

  test('go to the next minor version with no lost write and no failed request', LONG, async () => {
    await boot(MASTERS);
    await keepEtcdInMemory();
    await init([...logins(MASTERS), '--vip', VIP, '--kube-version', OLD], [...(await mirror(OLD, NEW)), 'etcd_version=3.5.35']);
    await succeeds('site.yaml');
    set(`kube_version=${NEW}`, 'etcd_version=3.6.16');
    const [seen, written] = [probe(), writer()];
    await succeeds('upgrade.yaml', '-e', 'upgrade_soak=0');
    const [asked, load] = [await seen(), await written()];
    console.log(`${asked.failed.length} of ${asked.asked} requests failed, ${load.lost.length} of ${load.acknowledged} writes were lost`);
    expect([load.lost, asked.failed]).toEqual([[], []]);
    expect(await kubectl(`get nodes -o jsonpath='{.items[*].status.nodeInfo.kubeletVersion}'`)).toBe(
      MASTERS.map(() => `v${NEW}`).join(' '),
    );
    await expectConverged();
  });

  test('come back by themselves after a power cut of all hosts', LONG, async () => {
    await boot(MASTERS);
    await init([...logins(MASTERS), '--vip', VIP], await mirror());
    await succeeds('site.yaml');
    await kubectl('create configmap kept');
    const boots = (): Promise<readonly string[]> => everywhere(MASTERS, 'cut -d " " -f 22 /proc/1/stat');
    const before = await boots();
    // Neither systemd nor a client hears of it; a connection may just hang.
    await Promise.allSettled(MASTERS.map(host => on(host, 'setsid -f reboot -nff')));
    await vi.waitFor(async () => expect((await boots()).filter(at => before.includes(at))).toEqual([]), {
      timeout: 3 * MINUTES,
      interval: 2000,
    });
    await expectReady(MASTERS, 10 * MINUTES);
    await expectPodsResolve();
    expect(await kubectl('get configmap kept -o name')).toBe('configmap/kept');
    await expectConverged();
  });
});
