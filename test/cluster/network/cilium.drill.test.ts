import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { changedBy, lab, NEW, OLD, on, told, typed } from '../_cluster.ts';
import { addressOf, expectConverged, expectReady, INVENTORY, kubectl, MINUTES, run, set, succeeds } from '../_servers.ts';
import {
  apply,
  create,
  declare,
  DUAL_STACK,
  EVENTUALLY,
  expectIsolatedThroughUpgradeAndReboot,
  expectReach,
  HOSTS,
  ipv6Of,
  LONG,
  NAMESPACES,
  serverOf,
  startServers,
  urlOf,
} from './_helpers.ts';

const ISOLATED = { blue: {}, green: {}, red: {} };
/** The lab runs this script at every boot. */
const BOOT = '/etc/kplay-lab/boot';

describe.runIf(process.env['KPLAY_LAB'])('a dual-stack cluster with Cilium', () => {
  beforeAll(async () => {
    const lines = ['etcd_version=3.5.35', 'kube_network=cilium', ...DUAL_STACK];
    await create([OLD, NEW, 'cilium', 'helm'], ['--kube-version', OLD], lines, ['h1', 'h2']);
    for (const host of HOSTS) await on(host, `echo 'ip -6 address add ${ipv6Of(host)}/64 dev host0 nodad' | tee -a ${BOOT} | sh`);
    await succeeds('site.yaml');
  }, 90 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test('is converged, and has no flannel', LONG, async () => {
    await expectConverged();
    expect(await on('h2', 'ls /etc/cni/net.d')).toBe('05-cilium.conflist');
    expect(await on('h2', 'ctr -n k8s.io images ls -q')).not.toContain('flannel');
  });

  test('refuses another kube_network, and values that generate keys', LONG, async () => {
    expect(told(await run('site.yaml', '-e', 'kube_network=flannel'))).toContain('the node has cilium');
    const hubble = JSON.stringify({ cilium_values: { hubble: { enabled: true } } });
    expect(told(await run('site.yaml', '--tags', 'network', '-e', hubble))).toContain('new keys for the Secrets cilium-ca');
  });

  test('gets another node, but not one with flannel', LONG, async () => {
    writeFileSync(INVENTORY, readFileSync(INVENTORY, 'utf8').replace('[nodes]\n', `[nodes]\nh3 ansible_host=${addressOf('h3')}\n`));
    expect(told(await run('scale-out.yaml', '-e', 'new=h3', '-e', 'kube_network=flannel'))).toContain('h1 has cilium');
    await succeeds('scale-out.yaml', '-e', 'new=h3');
    await expectReady(HOSTS);
  });

  test('passes verify.yaml, with a persistent volume', LONG, async () => {
    await on('h2', 'mkdir -m 777 /srv/volume');
    const nodeSelectorTerms = [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['h2'] }] }];
    const spec = {
      storageClassName: 'local',
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      local: { path: '/srv/volume' },
      nodeAffinity: { required: { nodeSelectorTerms } },
    };
    await apply({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'local' }, spec });
    const { outcomes } = await run('verify.yaml', '-e', 'verify_storage_class=local');
    expect(outcomes.filter(({ status }) => /ignored|failed/.test(status)).map(({ result }) => JSON.stringify(result))).toEqual([]);
    expect(JSON.stringify(outcomes)).toContain('10 checks passed on h1, h2, h3. Skipped: none.');
  });

  test('isolates tenants, joins and separates two, and makes one public', LONG, async () => {
    await declare(ISOLATED);
    await startServers(NAMESPACES);
    expect((await serverOf('red', 'h2')).status.podIPs).toHaveLength(2);
    await expectReach();
    await declare({ ...ISOLATED, blue: { joined: ['red'] } });
    await expectReach('blue>red', 'red>blue');
    await declare(ISOLATED);
    await expectReach();
    await declare({ ...ISOLATED, green: { public: true } });
    await expectReach('blue>green', 'red>green', 'default>green', 'green>blue', 'green>red');
    await declare(ISOLATED);
    await expectReach();
  });

  test('lets other nodes and the clients of a NodePort reach a tenant', LONG, async () => {
    for (const { ip } of (await serverOf('red', 'h3')).status.podIPs)
      expect(await on('h1', `curl -sg -m 5 ${urlOf(ip)}/echo?msg=reached`)).toBe('reached');
    const port = await kubectl(`patch service -n red web -p '{"spec": {"type": "NodePort"}}' -o jsonpath='{.spec.ports[0].nodePort}'`);
    // h1 has no pod of the Service, and h2 sends about half of the requests to its own.
    const requestEach = async (): Promise<void> => {
      for (const host of HOSTS.flatMap(one => [one, one, one, one])) {
        const options = { signal: AbortSignal.timeout(3000), headers: { connection: 'close' } };
        expect(await (await fetch(`http://${addressOf(host)}:${port}/echo?msg=reached`, options)).text()).toBe('reached');
      }
    };
    await vi.waitFor(requestEach, EVENTUALLY);
  });

  test('has replaced the agent when a run with changed cilium_values ends', LONG, async () => {
    const agents = async (): Promise<ReadonlySet<string>> =>
      new Set((await kubectl('get pods -n kube-system -l k8s-app=cilium -o name')).split('\n'));
    const before = await agents();
    set('cilium_values={"bpf": {"enableTCX": False}}');
    expect(changedBy(await succeeds('site.yaml', '--tags', 'network'))).toHaveLength(1);
    expect((await agents()).difference(before).size).toBe(HOSTS.length);
    expect(await kubectl(`get configmap -n kube-system cilium-config -o jsonpath='{.data.enable-tcx}'`)).toBe('false');
  });

  test('keeps tenants isolated through an upgrade and a reboot', LONG, async () => {
    await expectIsolatedThroughUpgradeAndReboot();
    await expectConverged();
    const { stdout } = await typed('status', '-i', INVENTORY);
    expect(stdout).toContain(NEW);
    expect(stdout).not.toMatch(/components are missing|is not running/);
  });

  test('leaves nothing of Cilium after a teardown', LONG, async () => {
    await succeeds('teardown.yaml', '-e', 'cluster=prod', '-e', 'backup=none');
    const state = `ip -o link; iptables-save; ip6tables-save; tc filter show dev host0 ingress; cat /proc/mounts
find /sys/fs/bpf /etc/cni /etc/sysctl.d; ls /run`;
    for (const host of HOSTS) expect((await on(host, state)).split('\n').filter(line => /cilium|cil_|lxc/i.test(line))).toEqual([]);
  });
});
