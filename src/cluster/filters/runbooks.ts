import * as z from 'zod';
import { adoptedHosts } from '../adopted-hosts.ts';
import { withFlags } from '../component-flags.ts';
import { dueCertificates } from '../due-certificates.ts';
import { type PeerEntry, whyNotResumeBootstrap } from '../etcd/bootstrap.ts';
import { needsDefrag } from '../etcd/fragmentation.ts';
import { quorumOf } from '../etcd/quorum.ts';
import { unlistedMembers } from '../etcd/unlisted-members.ts';
import type { Manifest } from '../kubernetes/manifest.ts';
import { drainPairs, drainPartitions, type PlacedNode } from '../kubernetes/partitions.ts';
import { budgetUses, parsePod } from '../kubernetes/pods.ts';
import { hostsDown, type Readiness, readyNodes, staleNodes, unreadyDaemonSetPods } from '../kubernetes/readiness.ts';
import { removedApis, unavailableWebhooks } from '../preflight/upgrade-checks.ts';
import { resolverOf } from '../resolver.ts';
import { evaluationError, requireDefined } from '../../ansible/value/errors.ts';
import { iterate } from '../../ansible/value/iterate.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { fromPlain, type Value } from '../../ansible/value/value.ts';
import { type Filters, defineFilter } from '../../ansible/template/filters/define.ts';
import { entriesOf, textOf, textsOf } from './arguments.ts';

// Schemas are built when a filter is called, so that other playbooks do not pay for them at startup.
const checked = <Item>(what: string, items: unknown, item: z.ZodType<Item>): readonly Item[] => {
  const { data, error } = z.array(item).safeParse(items);
  if (error !== undefined) throw evaluationError(`expected a list of ${what}: ${z.prettifyError(error)}`);
  return data;
};
const listOf = <Item>(what: string, input: Value, item: z.ZodType<Item>): readonly Item[] =>
  checked(what, iterate(requireDefined(input)).map(toPlain), item);

const votersOf = (input: Value): number => {
  const text = textOf(input);
  if (!/^\d+$/.test(text)) throw evaluationError(`quorum needs the number of voting members, not ${text}`);
  return Number(text);
};

const readinessOf = (objects: Value): readonly Readiness[] =>
  listOf(
    'Nodes or Pods',
    objects,
    z.object({
      metadata: z.object({ name: z.string(), ownerReferences: z.array(z.object({ kind: z.string() })).default([]) }),
      status: z.object({ conditions: z.array(z.object({ type: z.string(), status: z.string() })).default([]) }).prefault({}),
    }),
  ).map(({ metadata, status }) => ({
    name: metadata.name,
    ready: status.conditions.find(({ type }) => type === 'Ready')?.status,
    ownerKinds: metadata.ownerReferences.map(({ kind }) => kind),
  }));

const peerEntriesOf = (json: string): readonly PeerEntry[] =>
  checked('etcd members', JSON.parse(json), z.object({ name: z.string().default(''), clientURLs: z.unknown().optional() })).map(
    ({ name, clientURLs }) => ({ name, hasRun: clientURLs !== undefined }),
  );

/** The input is the results of a loop that requests /members from the peer port of each host with data. Empty text: no refusal. */
const bootstrapRefusal = defineFilter(
  ['members', 'data_dir', 'start_command'],
  (input, [members = null, directory = '', command = '']) => {
    const results = listOf('command results', input, z.object({ item: z.string(), rc: z.number(), stdout: z.string().default('') }));
    return (
      whyNotResumeBootstrap({
        members: textsOf(members),
        withData: new Map(results.map(({ item, rc, stdout }) => [item, rc === 0 ? peerEntriesOf(stdout) : undefined])),
        dataDirectory: textOf(directory),
        startCommand: textOf(command),
      }) ?? ''
    );
  },
  3,
);

/** The input is the output of `etcdctl endpoint status --write-out json` for one member. */
const etcdSpace = defineFilter(
  ['percent', 'min_mb'],
  (input, [percent = 0, minMb = 0]) => {
    const status = z.object({
      header: z.object({ member_id: z.number() }),
      leader: z.number().optional(),
      dbSize: z.number(),
      dbSizeInUse: z.number(),
    });
    const [member] = checked('etcd endpoints', JSON.parse(textOf(input)), z.object({ Status: status }));
    if (member === undefined) throw evaluationError('etcdctl reported no endpoint');
    const { header, leader, dbSize, dbSizeInUse } = member.Status;
    return fromPlain({
      needs_defrag: needsDefrag({ bytes: dbSize, usedBytes: dbSizeInUse }, Number(textOf(percent)), Number(textOf(minMb))),
      is_leader: header.member_id === leader,
    });
  },
  2,
);

const unlisted = defineFilter(
  ['names', 'addresses'],
  (input, [names = null, addresses = null]) => {
    const members = listOf('etcd members', input, z.object({ name: z.string(), peer_urls: z.array(z.string()) }));
    const registered = members.map(({ name, peer_urls: peerUrls }) => ({ name, peerUrls }));
    return [...unlistedMembers(registered, textsOf(names), textsOf(addresses))];
  },
  2,
);

const webhooksDown = defineFilter(
  ['endpoint_slices'],
  (input, [endpointSlices = null]) => {
    const service = z.object({ namespace: z.string(), name: z.string() });
    const webhook = z.object({ name: z.string(), failurePolicy: z.string(), clientConfig: z.object({ service: service.optional() }) });
    const configuration = z.object({ metadata: z.object({ name: z.string() }), webhooks: z.array(webhook).default([]) });
    const slice = z.object({
      metadata: z.object({ namespace: z.string(), labels: z.record(z.string(), z.string()).default({}) }),
      endpoints: z.array(z.object({ conditions: z.object({ ready: z.boolean().optional() }).prefault({}) })).nullish(),
    });
    const webhooks = listOf('webhook configurations', input, configuration).flatMap(({ metadata, webhooks: all }) =>
      all.map(({ name, failurePolicy, clientConfig: { service: target } }) => ({
        name: `${metadata.name}/${name}`,
        failurePolicy,
        service: target && `${target.namespace}/${target.name}`,
      })),
    );
    const slices = listOf('EndpointSlices', endpointSlices, slice).map(({ metadata, endpoints }) => ({
      service: `${metadata.namespace}/${metadata.labels['kubernetes.io/service-name'] ?? ''}`,
      ready: (endpoints ?? []).map(({ conditions }) => conditions.ready),
    }));
    return [...unavailableWebhooks(webhooks, slices)];
  },
  1,
);

const adopted = defineFilter(
  ['etcd_addresses'],
  (input, [etcdAddresses = null]) => {
    const node = z.object({
      metadata: z.object({ name: z.string(), labels: z.record(z.string(), z.string()).default({}) }),
      status: z.object({ addresses: z.array(z.object({ type: z.string(), address: z.string() })).default([]) }),
    });
    const nodes = listOf('Nodes', input, node).map(({ metadata: { name, labels }, status }) => {
      const address = status.addresses.find(({ type }) => type === 'InternalIP')?.address;
      if (address === undefined) throw evaluationError(`the Node ${name} has no InternalIP: start its kubelet, or delete the Node`);
      return { name, address, labels: Object.keys(labels) };
    });
    return fromPlain(adoptedHosts(nodes, textsOf(etcdAddresses)).map(host => ({ ...host })));
  },
  1,
);

const due = defineFilter(
  ['days', 'directory', 'cas'],
  (input, [days = 0, directory = '', cas = null]) => {
    const [text, texts] = [z.string(), z.array(z.string())];
    const names = { subject: text, issuer: text, subject_alt_names: texts };
    const found = listOf('certificates', input, z.object({ path: text, ca: z.boolean(), days_left: z.number(), usages: texts, ...names }));
    const { leaves, kubeconfigs } = dueCertificates(found, {
      days: Number(textOf(days)),
      directory: textOf(directory),
      cas: listOf('CAs', cas, z.object({ file: text, common_name: text })),
    });
    return fromPlain({ leaves: leaves.map(leaf => ({ ...leaf })), kubeconfigs: kubeconfigs.map(config => ({ ...config })) });
  },
  3,
);

/** `names` has the Node name of each host. An empty name means the host's own. */
const placedNodes = (names: Value, masters: Value, nodes: Value): readonly PlacedNode[] => {
  const metadata = z.object({ name: z.string(), labels: z.record(z.string(), z.string()).default({}) });
  const labels = new Map(listOf('Nodes', nodes, z.object({ metadata })).map(node => [node.metadata.name, node.metadata.labels]));
  const controlPlane = new Set(textsOf(masters));
  return entriesOf('node_names', names).map(([host, given]) => {
    const name = textOf(given) || host;
    return { host, name, zone: labels.get(name)?.['topology.kubernetes.io/zone'] ?? '', isControlPlane: controlPlane.has(host) };
  });
};

const partitions = defineFilter(
  ['masters', 'nodes', 'pods', 'budgets'],
  (names, [masters = null, nodes = null, pods = null, budgets = null]) => {
    const objects = (what: string, list: Value): readonly Manifest[] => listOf(what, list, z.custom<Manifest>());
    const uses = budgetUses(objects('Pods', pods).map(parsePod), objects('PodDisruptionBudgets', budgets));
    return fromPlain(drainPartitions(placedNodes(names, masters, nodes), uses));
  },
  4,
);

const pairs = defineFilter(
  ['masters', 'nodes'],
  (names, [masters = null, nodes = null]) => {
    const spec = z.object({ taints: z.array(z.object({ key: z.string(), effect: z.string() })).default([]) }).prefault({});
    const tainted = listOf('Nodes', nodes, z.object({ metadata: z.object({ name: z.string() }), spec })).filter(node =>
      node.spec.taints.some(({ key, effect }) => key === 'node-role.kubernetes.io/control-plane' && effect === 'NoSchedule'),
    );
    return fromPlain(drainPairs(placedNodes(names, masters, nodes), new Set(tainted.map(({ metadata }) => metadata.name))));
  },
  2,
);

/** Empty text: the cluster has none. */
const defaultStorageClass = defineFilter([], input => {
  const metadata = z.object({ name: z.string(), annotations: z.record(z.string(), z.string()).default({}) });
  const classes = listOf('StorageClasses', input, z.object({ metadata })).map(one => one.metadata);
  return classes.find(({ annotations }) => annotations['storageclass.kubernetes.io/is-default-class'] === 'true')?.name ?? '';
});

/** The decisions of the cluster's roles, as `kplay.cluster.NAME`. Each filter converts module results for one function in src/cluster. */
export const clusterRunbookFilters: Filters = {
  adopted_hosts: adopted,
  bootstrap_refusal: bootstrapRefusal,
  default_storage_class: defaultStorageClass,
  drain_pairs: pairs,
  drain_partitions: partitions,
  due_certificates: due,
  etcd_space: etcdSpace,
  hosts_down: defineFilter(
    ['node_names'],
    (nodes, [names = null]) => [
      ...hostsDown(readinessOf(nodes), new Map(entriesOf('node_names', names).map(([host, name]) => [host, textOf(name) || host]))),
    ],
    1,
  ),
  quorum: defineFilter([], voters => quorumOf(votersOf(voters))),
  ready_nodes: defineFilter([], nodes => [...readyNodes(readinessOf(nodes))]),
  removed_apis: defineFilter(['version'], (samples, [version = '']) => [...removedApis(textsOf(samples), textOf(version))], 1),
  resolver: defineFilter([], input => {
    const { path, nameservers } = resolverOf(textsOf(input));
    return fromPlain({ path, nameservers: [...nameservers] });
  }),
  stale_nodes: defineFilter(['known_names'], (nodes, [names = null]) => [...staleNodes(readinessOf(nodes), textsOf(names))], 1),
  unavailable_webhooks: webhooksDown,
  unlisted_members: unlisted,
  unready_daemonset_pods: defineFilter([], pods => [...unreadyDaemonSetPods(readinessOf(pods))]),
  with_flags: defineFilter(
    ['flags'],
    (argv, [flags = null]) => [
      ...withFlags(
        textsOf(argv),
        entriesOf('kube_flags of a component', flags).map(([name, value]) => [name, value === null ? null : textOf(value)]),
      ),
    ],
    1,
  ),
};
