import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { changedBy, type Host, lab, NETWORK, NEW, OLD, on, told, typed } from '../_cluster.ts';
import { addressOf, expectConverged, INVENTORY, kubectl, MINUTES, run, set, succeeds } from '../_servers.ts';
import {
  apply,
  create,
  declare,
  DUAL_STACK,
  EVENTUALLY,
  expectIsolatedThroughUpgradeAndReboot,
  expectReach,
  HOSTS,
  IMAGE,
  inPod,
  ipv6Of,
  LONG,
  NAMESPACES,
  type Pod,
  serverOf,
  startServers,
  urlOf,
  WORKERS,
} from './_helpers.ts';

describe.runIf(process.env['KPLAY_LAB'])('a dual-stack cluster of the newest version', () => {
  const ADDRESS = `${NETWORK}.200`;
  const answers = (): Promise<boolean> =>
    fetch(`${urlOf(ADDRESS)}/hostname`, { signal: AbortSignal.timeout(500), headers: { connection: 'close' } }).then(
      response => response.text().then(() => response.ok),
      () => false,
    );

  beforeAll(async () => {
    await create(['metallb'], [], DUAL_STACK);
    expect(told(await run('site.yaml'))).toContain('give host0 a static IPv6 address');
    for (const host of HOSTS) await on(host, `ip -6 address add ${ipv6Of(host)}/64 dev host0 nodad && ip link set host0 mtu 1400`);
    await succeeds('site.yaml');
  }, 90 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test('passes verify.yaml, with the MTU of its hosts', LONG, async () => {
    const { outcomes } = await succeeds('verify.yaml');
    expect(JSON.stringify(outcomes)).toContain('9 checks passed on h1, h2, h3. Skipped: persistent volume.');
    expect(await kubectl('exec -n kplay-smoke deployment/web -- cat /sys/class/net/eth0/mtu')).toBe('1330');
  });

  test('fails verify.yaml on a node that loses full-size packets', LONG, async () => {
    const rule = 'INPUT -p udp --dport 8472 -m length --length 1300: -j DROP';
    await on('h3', `iptables -I ${rule}`);
    const failures = told(await run('verify.yaml'));
    await on('h3', `iptables -D ${rule}`);
    expect(failures).toContain('These checks failed: pod to pod');
  });

  test('signs an approved request for a client certificate, which the API accepts', LONG, async () => {
    const request = `openssl req -new -newkey rsa:2048 -nodes -keyout /tmp/key -subj /CN=requester 2>/dev/null | base64 -w 0`;
    const spec = { request: await on('h1', request), signerName: 'kubernetes.io/kube-apiserver-client', usages: ['client auth'] };
    await apply({ apiVersion: 'certificates.k8s.io/v1', kind: 'CertificateSigningRequest', metadata: { name: 'requester' }, spec });
    await kubectl('certificate approve requester');
    await kubectl(`wait csr/requester --for jsonpath='{.status.certificate}'`);
    await kubectl(`get csr requester -o jsonpath='{.status.certificate}' | base64 -d >/tmp/crt`);
    expect(await on('h1', 'curl -sk --cert /tmp/crt --key /tmp/key https://127.0.0.1:6443/api/v1/secrets')).toContain('requester');
    expect(await on('h1', 'cd /etc/kubernetes/pki && ls *ca.key')).toBe('csr-ca.key');
  });

  test('isolates tenants, joins and separates two, and makes one public', LONG, async () => {
    await declare({ blue: {}, green: {}, red: {} });
    await startServers(NAMESPACES);
    expect((await serverOf('red', 'h2')).status.podIPs).toHaveLength(2);
    await expectReach();
    await declare({ blue: { joined: ['red'] }, green: {}, red: {} });
    await expectReach('blue>red', 'red>blue');
    await declare({ blue: {}, green: {}, red: {} });
    await expectReach();
    await declare({ blue: {}, green: { public: true }, red: {} });
    await expectReach('blue>green', 'red>green', 'default>green', 'green>blue', 'green>red');
  });

  test('lets other nodes reach a tenant, and restores a deleted policy', LONG, async () => {
    for (const { ip } of (await serverOf('red', 'h3')).status.podIPs)
      expect(await on('h1', `curl -sg -m 5 ${urlOf(ip)}/echo?msg=reached`)).toBe('reached');
    await kubectl('delete networkpolicy -n red kplay-tenant');
    expect((await typed('status', '--tenants', '-i', INVENTORY)).stdout).toContain('red is not isolated');
    expect(changedBy(await succeeds('site.yaml'))).toHaveLength(1);
    await expectReach('blue>green', 'red>green', 'default>green', 'green>blue', 'green>red');
  });

  test('limits the pods of a tenant to 10 Mbit/s in each direction', LONG, async () => {
    await declare({ blue: {}, green: { public: true }, red: {}, slow: { bandwidth: '10M' } });
    await vi.waitFor(
      async () => expect(await kubectl(`run -n slow test --image ${IMAGE} --dry-run=server -o yaml`)).toContain('bandwidth: 10M'),
      EVENTUALLY,
    );
    await startServers(['slow']);
    const [slow, other] = [await serverOf('slow', 'h2'), await serverOf('green', 'h3')];
    const megabits = async (from: Pod, to: Pod): Promise<number> => {
      const upload = `curl -s -o /dev/null -w '%{speed_upload}' -F file=@/dev/shm/zeros ${urlOf(to.status.podIPs[0]!.ip)}/upload`;
      return (Number(await inPod(from, `head -c 12000000 /dev/zero >/dev/shm/zeros; ${upload}`)) * 8) / 1e6;
    };
    const rates = [await megabits(slow, other), await megabits(other, slow)];
    console.log(`egress and ingress: ${rates.map(rate => rate.toFixed(1)).join(' and ')} Mbit/s`);
    expect(rates.filter(rate => !(rate >= 8 && rate <= 12))).toEqual([]);
    expect(await megabits(other, await serverOf('red', 'h2'))).toBeGreaterThan(24);
  });

  test('removes a tenant without deleting its pods', LONG, async () => {
    await declare({ blue: {}, green: {}, red: {} });
    expect(await kubectl('get -n slow networkpolicies,mutatingadmissionpolicies,daemonsets -o name')).toBe('daemonset.apps/web');
  });

  test("gives a tenant's LoadBalancer Service an address of the pool", LONG, async () => {
    set(`metallb_addresses=["${addressOf('h2')}"]`);
    expect(told(await run('site.yaml'))).toContain(`metallb_addresses contains ${addressOf('h2')}, the address of h2`);
    set(`metallb_addresses=["${ADDRESS}"]`);
    await succeeds('site.yaml', '--check');
    await succeeds('site.yaml');
    await kubectl(`patch service -n red web -p '{"spec": {"type": "LoadBalancer"}}'`);
    await vi.waitFor(async () => expect(await answers()).toBe(true), EVENTUALLY);
    for (let request = 0; request < 20; request++) expect(await answers()).toBe(true);
    await expectConverged();
  });

  test('moves the address when its node is lost', LONG, async () => {
    // With this policy only nodes that have a pod announce the address, and no request depends on the lost node's pod.
    await kubectl(`patch service -n red web -p '{"spec": {"externalTrafficPolicy": "Local"}}'`);
    await setTimeout(5000);
    const lost = await vi.waitFor(async () => {
      const announcer = await kubectl(`get servicel2statuses -n metallb-system -o jsonpath='{.items[*].status.node}'`);
      expect(WORKERS).toContain(announcer);
      return announcer as Host;
    }, EVENTUALLY);
    await vi.waitFor(async () => expect(await answers()).toBe(true), EVENTUALLY);
    await on(lost, `setsid -f sh -c 'sleep 1; ip link set host0 down' >/dev/null 2>&1`);
    await vi.waitFor(async () => expect(await answers()).toBe(false), { timeout: MINUTES, interval: 50 });
    const started = performance.now();
    await vi.waitFor(async () => expect(await answers()).toBe(true), { timeout: 2 * MINUTES, interval: 50 });
    console.log(`${ADDRESS} did not answer for ${((performance.now() - started) / 1000 + 0.5).toFixed(1)} s after the loss of ${lost}`);
    for (let request = 0; request < 20; request++) expect(await answers()).toBe(true);
  });
});

describe.runIf(process.env['KPLAY_LAB'])('a cluster without kube_network', () => {
  beforeAll(async () => {
    await create([OLD, NEW], ['--kube-version', OLD], ['etcd_version=3.5.35', 'kube_network=']);
    await succeeds('site.yaml');
  }, 90 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test('enforces no policy, as verify.yaml reports, and refuses tenants', LONG, async () => {
    expect(told(await run('verify.yaml'))).toContain('These checks failed: NetworkPolicy.');
    set('kube_tenants={"blue": {}, "green": {}, "red": {}}');
    expect(told(await run('site.yaml'))).toContain('set kube_network=flannel');
  });

  test('enforces them once it is set, also through an upgrade and a reboot', LONG, async () => {
    set('kube_network=flannel');
    await succeeds('site.yaml');
    await startServers(NAMESPACES);
    await expectReach();
    await expectIsolatedThroughUpgradeAndReboot();
  });
});
