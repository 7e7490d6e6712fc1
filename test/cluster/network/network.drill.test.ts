import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { changedBy, type Host, lab, NETWORK, NEW, OLD, on, told, typed } from '../_cluster.ts';
import { addressOf, expectConverged, expectReady, init, INVENTORY, kubectl, MINUTES, mirror, run, set, succeeds } from '../_servers.ts';

const LONG = { timeout: 30 * MINUTES };
const HOSTS = ['h1', 'h2', 'h3'] as const;
const WORKERS = ['h2', 'h3'] as const;
const IMAGE = 'registry.k8s.io/e2e-test-images/agnhost:2.66.1';
const TENANTS = ['blue', 'green', 'red'];
/** The last one is not a tenant. */
const NAMESPACES = [...TENANTS, 'default'];
const EVENTUALLY = { timeout: 2 * MINUTES, interval: 1000 };

/** One control plane node and two workers, so that pods of different nodes meet. */
const create = async (versions: readonly string[], args: readonly string[], lines: readonly string[]): Promise<void> => {
  await lab('up', '3', '--kind', 'debian13');
  await init(
    [...HOSTS.map(host => `root@${addressOf(host)}`), '--control-planes', '1', ...args],
    [...(await mirror(...versions)), ...lines],
  );
};
const declare = async (tenants: Readonly<Record<string, object>>): Promise<void> => {
  set(`kube_tenants=${JSON.stringify(tenants).replaceAll('true', 'True')}`);
  await succeeds('site.yaml', '--tags', 'tenants');
};
const apply = (...items: readonly object[]): Promise<string> =>
  kubectl(`apply -f - <<'END'\n${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}\nEND`);

/** A web server on each node that runs workloads, and their Service. DaemonSets stay through drains. */
const startServers = async (namespaces: readonly string[]): Promise<void> => {
  const selector = { app: 'web' };
  const container = { name: 'web', image: IMAGE, args: ['netexec'], readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 } };
  const affinity = { key: 'node-role.kubernetes.io/control-plane', operator: 'DoesNotExist' };
  const spec = {
    terminationGracePeriodSeconds: 1,
    affinity: {
      nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [affinity] }] } },
    },
    containers: [container],
  };
  await apply(
    ...namespaces.flatMap(namespace => [
      {
        apiVersion: 'apps/v1',
        kind: 'DaemonSet',
        metadata: { name: 'web', namespace },
        spec: { selector: { matchLabels: selector }, template: { metadata: { labels: selector }, spec } },
      },
      { apiVersion: 'v1', kind: 'Service', metadata: { name: 'web', namespace }, spec: { selector, ports: [{ port: 8080 }] } },
    ]),
  );
  for (const namespace of namespaces) await kubectl(`rollout status -n ${namespace} daemonset/web --timeout 3m`);
};

interface Pod {
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly spec: { readonly nodeName: string };
  readonly status: { readonly podIPs: readonly { readonly ip: string }[] };
}
const servers = async (): Promise<readonly Pod[]> =>
  (JSON.parse(await kubectl('get pods -A -l app=web -o json')) as { items: Pod[] }).items.filter(
    ({ metadata }) => metadata.namespace !== 'kplay-smoke',
  );
const serverOf = async (namespace: string, node: Host): Promise<Pod> =>
  (await servers()).find(({ metadata, spec }) => metadata.namespace === namespace && spec.nodeName === node)!;
const inPod = ({ metadata }: Pod, script: string): Promise<string> =>
  kubectl(`exec -i -n ${metadata.namespace} ${metadata.name} -- bash <<'END'\n${script}\nEND`);
const urlOf = (address: string): string => `http://${address.includes(':') ? `[${address}]` : address}:8080`;

/**
 * Each pod requests every address of every other pod, and every Service by its name. `FROM>TO` is `yes` if all of those requests
 * succeeded, `-` if none did, and `partly` otherwise.
 */
const probed = async (): Promise<Readonly<Record<string, string>>> => {
  const pods = await servers();
  const answers = await Promise.all(
    pods.map(async source => {
      const targets = [
        ...pods.filter(pod => pod !== source).flatMap(({ metadata, status }) => status.podIPs.map(({ ip }) => [metadata.namespace, ip])),
        ...NAMESPACES.map(namespace => [namespace, `web.${namespace}.svc.cluster.local.`]),
      ];
      const requests = targets.map(
        ([to, address = '']) => `{ curl -sgf -m 5 -o /dev/null ${urlOf(address)} && echo ${to} yes || echo ${to} -; } &`,
      );
      const lines = (await inPod(source, `${requests.join('\n')}\nwait`)).split('\n');
      return lines.map(line => `${source.metadata.namespace}>${line}`.split(' '));
    }),
  );
  const pairs = Map.groupBy(answers.flat(), ([pair]) => pair!);
  return Object.fromEntries(
    [...pairs].map(([pair, all]) => [pair, new Set(all.map(([, seen]) => seen)).size === 1 ? all[0]![1]! : 'partly']),
  );
};

/** The table of `kplay status --tenants` in the same form. Every namespace reaches those that are not tenants. */
const reported = async (): Promise<Readonly<Record<string, string>>> => {
  const { rc, stdout, stderr } = await typed('status', '--tenants', '-i', INVENTORY);
  expect(rc, stderr).toBe(0);
  const [header = [], ...rows] = stdout.split('\n', TENANTS.length + 2).map(line => line.replace('(others)', 'default').split(/ {2,}/));
  return Object.fromEntries(
    rows.flatMap(([from, ...cells]) => [...TENANTS.map((_, i) => [`${from}>${header[i + 1]}`, cells[i]]), [`${from}>default`, 'yes']]),
  );
};

/** Exactly these pairs of different namespaces reach a tenant, in the table and on the wire. */
const expectReach = async (...pairs: readonly string[]): Promise<void> => {
  const table = await reported();
  const open = Object.keys(table).filter(pair => table[pair] === 'yes' && !/^(\w+)>(\1|default)$/.test(pair));
  expect(open.toSorted()).toEqual(pairs.toSorted());
  await vi.waitFor(async () => expect(await probed()).toEqual(table), EVENTUALLY);
};

describe.runIf(process.env['KPLAY_LAB'])('a dual-stack cluster of the newest version', () => {
  const ADDRESS = `${NETWORK}.200`;
  const ipv6Of = (host: Host): string => `fd00:89::${host.slice(1)}`;
  const answers = (): Promise<boolean> =>
    fetch(`${urlOf(ADDRESS)}/hostname`, { signal: AbortSignal.timeout(500), headers: { connection: 'close' } }).then(
      response => response.text().then(() => response.ok),
      () => false,
    );

  beforeAll(async () => {
    await create(['metallb'], [], ['kube_pod_cidr_ipv6=fd00:10:244::/56', 'kube_service_cidr_ipv6=fd00:10:96::/112']);
    set('node_address_ipv6=fd00:89::{{ inventory_hostname[1:] }}');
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

    // Two requests a second from a node that stays up, to the Service of another tenant and to that of its own.
    const client = await serverOf('blue', 'h2');
    const request = (namespace: string): string =>
      `curl -sf -m 1 -o /dev/null http://web.${namespace}:8080 && echo ${namespace} >>/dev/shm/reached &`;
    await inPod(client, `setsid bash -c 'while sleep 0.5; do ${request('red')} ${request('blue')} done' >/dev/null 2>&1 </dev/null &`);
    set(`kube_version=${NEW}`, 'etcd_version=3.6.16');
    await succeeds('upgrade.yaml', '-e', 'upgrade_soak=0', '-e', 'upgrade_batch=2', '--override', 'etcd_quorum@h1');
    await succeeds('reboot.yaml', '-e', 'node=h3');
    await expectReady(HOSTS);
    await expectReach();
    const reached = (await inPod(client, 'cat /dev/shm/reached')).split('\n');
    console.log(`${reached.length} requests were answered`);
    expect(new Set(reached)).toEqual(new Set(['blue']));
  });
});
