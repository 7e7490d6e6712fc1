import { expect, vi } from 'vitest';
import { type Host, lab, NEW, typed } from '../_cluster.ts';
import { addressOf, expectReady, init, INVENTORY, kubectl, MINUTES, mirror, set, succeeds } from '../_servers.ts';

export const LONG = { timeout: 30 * MINUTES };
export const HOSTS = ['h1', 'h2', 'h3'] as const;
export const WORKERS = ['h2', 'h3'] as const;
export const IMAGE = 'registry.k8s.io/e2e-test-images/agnhost:2.66.1';
const TENANTS = ['blue', 'green', 'red'];
/** The last one is not a tenant. */
export const NAMESPACES = [...TENANTS, 'default'];
export const DUAL_STACK = [
  'kube_pod_cidr_ipv6=fd00:10:244::/56',
  'kube_service_cidr_ipv6=fd00:10:96::/112',
  'node_address_ipv6=fd00:89::{{ inventory_hostname[1:] }}',
];
export const ipv6Of = (host: Host): string => `fd00:89::${host.slice(1)}`;
export const EVENTUALLY = { timeout: 2 * MINUTES, interval: 1000 };

/** One control plane node and two workers, so that pods of different nodes meet. */
export const create = async (
  versions: readonly string[],
  args: readonly string[],
  lines: readonly string[],
  hosts: readonly Host[] = HOSTS,
): Promise<void> => {
  await lab('up', '3', '--kind', 'debian13');
  await init(
    [...hosts.map(host => `root@${addressOf(host)}`), '--control-planes', '1', ...args],
    [...(await mirror(...versions)), ...lines],
  );
};
export const declare = async (tenants: Readonly<Record<string, object>>): Promise<void> => {
  set(`kube_tenants=${JSON.stringify(tenants).replaceAll('true', 'True')}`);
  await succeeds('site.yaml', '--tags', 'tenants');
};
export const apply = (...items: readonly object[]): Promise<string> =>
  kubectl(`apply -f - <<'END'\n${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}\nEND`);

/** A web server on each node that runs workloads, and their Service. DaemonSets stay through drains. */
export const startServers = async (namespaces: readonly string[]): Promise<void> => {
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

export interface Pod {
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly spec: { readonly nodeName: string };
  readonly status: { readonly podIPs: readonly { readonly ip: string }[] };
}
const servers = async (): Promise<readonly Pod[]> =>
  (JSON.parse(await kubectl('get pods -A -l app=web -o json')) as { items: Pod[] }).items.filter(
    ({ metadata }) => metadata.namespace !== 'kplay-smoke',
  );
export const serverOf = async (namespace: string, node: Host): Promise<Pod> =>
  (await servers()).find(({ metadata, spec }) => metadata.namespace === namespace && spec.nodeName === node)!;
export const inPod = ({ metadata }: Pod, script: string): Promise<string> =>
  kubectl(`exec -i -n ${metadata.namespace} ${metadata.name} -- bash <<'END'\n${script}\nEND`);
export const urlOf = (address: string): string => `http://${address.includes(':') ? `[${address}]` : address}:8080`;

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
export const expectReach = async (...pairs: readonly string[]): Promise<void> => {
  const table = await reported();
  const open = Object.keys(table).filter(pair => table[pair] === 'yes' && !/^(\w+)>(\1|default)$/.test(pair));
  expect(open.toSorted()).toEqual(pairs.toSorted());
  await vi.waitFor(async () => expect(await probed()).toEqual(table), EVENTUALLY);
};

/** Upgrades a cluster of isolated tenants from OLD to NEW and reboots h3, while no request between tenants may succeed. */
export const expectIsolatedThroughUpgradeAndReboot = async (): Promise<void> => {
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
};
