import * as z from 'zod';
import { type GuardClient, type Guard, type Health, type Refused, type HostView, type Verdict, viewIn } from './guard.ts';
import { addressOf, fromApi } from './control-plane.ts';

const condition = z.object({ type: z.string(), status: z.string() });
const place = z.object({ type: z.string(), address: z.string() });
const nodes = z.object({
  kind: z.literal('NodeList'),
  metadata: z.object({ continue: z.string().default('') }).prefault({}),
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string(), annotations: z.record(z.string(), z.string()).default({}) }),
      spec: z.object({ unschedulable: z.boolean().default(false) }).prefault({}),
      status: z.object({ conditions: z.array(condition).default([]), addresses: z.array(place).default([]) }).prefault({}),
    }),
  ),
});
type Node = z.output<typeof nodes>['items'][number];
const pods = z.object({
  kind: z.literal('PodList'),
  items: z.array(
    z.object({
      metadata: z.object({
        name: z.string(),
        namespace: z.string(),
        annotations: z.record(z.string(), z.string()).default({}),
        ownerReferences: z.array(z.object({ kind: z.string(), controller: z.boolean().default(false) })).default([]),
      }),
      status: z.object({ phase: z.string().default('') }).prefault({}),
    }),
  ),
});
type Pod = z.output<typeof pods>['items'][number];

/** The annotation in which kplay's cordon records the Node's previous state. */
const PRIOR = 'kplay.dev/cordon-prior';
const NAMED = 5;
const PAGE = 500;

/** Undefined if no API server responds. */
const nodesWhere = async (selector: string, ask: GuardClient): Promise<readonly Node[] | undefined> => {
  const found: Node[] = [];
  let next = '';
  do {
    const page = await fromApi(`/api/v1/nodes?limit=${PAGE}${selector}${next && `&continue=${encodeURIComponent(next)}`}`, nodes, ask);
    if (page === undefined) return undefined;
    found.push(...page.items);
    next = page.metadata.continue;
  } while (next !== '');
  return found;
};

/** Finds a host's Node by `node_name`, or else by address: a kubelet may register under any name. */
const nodeOf = async (host: string, view: HostView | undefined, ask: GuardClient): Promise<Node | 'none' | undefined> => {
  const name = ask.variable(host, 'node_name') ?? host;
  const named = await nodesWhere(`&fieldSelector=metadata.name%3D${encodeURIComponent(name)}`, ask);
  if (named?.[0]) return named[0];
  const own = new Set([addressOf(host, ask), ...(view?.addresses ?? [])]);
  const all = named && (await nodesWhere('', ask));
  return all && (all.find(({ status }) => status.addresses.some(({ type, address }) => type !== 'Hostname' && own.has(address))) ?? 'none');
};
const podsOn = async (name: string, ask: GuardClient): Promise<readonly Pod[] | undefined> =>
  (await fromApi(`/api/v1/pods?fieldSelector=spec.nodeName%3D${encodeURIComponent(name)}`, pods, ask))?.items;

const isReady = ({ status }: Node): boolean => status.conditions.some(({ type, status: state }) => type === 'Ready' && state === 'True');
/** Pods that a drain does not evict: finished pods, DaemonSet pods and static pods. */
const survivesDrain = ({ metadata, status }: Pod): boolean =>
  ['Succeeded', 'Failed'].includes(status.phase) ||
  metadata.annotations['kubernetes.io/config.mirror'] !== undefined ||
  metadata.ownerReferences.some(({ kind, controller }) => controller && kind === 'DaemonSet');

const API_UNAVAILABLE = 'no API server returns the Node and its pods';
/** Why a Node does not count as drained. A NotReady Node may still run its pods, so they count too. */
const obstacle = (node: Node, on: readonly Pod[] | undefined): string | undefined => {
  const { metadata, spec } = node;
  if (!on) return API_UNAVAILABLE;
  const rest = on.filter(pod => !survivesDrain(pod)).map(pod => `${pod.metadata.namespace}/${pod.metadata.name}`);
  // Nothing is scheduled on a NotReady Node, whether or not it is cordoned.
  if (rest.length === 0 && !isReady(node)) return undefined;
  if (!spec.unschedulable) return `Node ${metadata.name} is not cordoned`;
  if (metadata.annotations[PRIOR] === undefined) return `Node ${metadata.name} is cordoned, but not by kplay`;
  if (rest.length === 0) return undefined;
  const more = rest.length > NAMED ? ` and ${rest.length - NAMED} more` : '';
  return `Node ${metadata.name} still runs ${rest.slice(0, NAMED).join(', ')}${more}`;
};

/** Allows stopping a node only after it is drained. Several drained nodes may be stopped at once. */
export const nodeDrained: Guard = {
  name: 'node_drained',
  group: 'nodes',
  exclusive: false,

  async assess(host, _group, ask): Promise<Verdict> {
    const view = viewIn(await ask.view(host, 'kubelet'));
    if (view && view.processes.length === 0 && view.returning.length === 0 && !view.pods) return { permit: 'not needed' };
    const node = await nodeOf(host, view, ask);
    if (node === 'none') return refused(host, `a kubelet or its pods run on ${host}, but no Node has its name or address`);
    const why = node ? obstacle(node, await podsOn(node.metadata.name, ask)) : API_UNAVAILABLE;
    if (why === undefined) return { permit: 'granted', down: [] };
    return why === API_UNAVAILABLE ? { permit: 'unsettled', why, otherwise: refused(host, why) } : refused(host, `not drained: ${why}`);
  },

  async health(host, _group, ask): Promise<Health> {
    const node = await nodeOf(host, viewIn(await ask.view(host, 'kubelet')), ask);
    if (node === undefined) return { healthy: false, why: API_UNAVAILABLE };
    if (node === 'none') return { healthy: false, why: `${host} is not registered as a Node` };
    return isReady(node) ? { healthy: true, why: '' } : { healthy: false, why: `Node ${node.metadata.name} is not Ready` };
  },
};

const refused = (host: string, why: string): Refused => {
  if (why === API_UNAVAILABLE)
    return {
      permit: 'refused',
      why: `not drained: ${why}`,
      hint: 'recover an API server first: a node is not stopped unless its drain can be verified',
    };
  const hint = why.startsWith('not drained')
    ? `kplay run drain.yaml --limit ${host}`
    : 'set node_name in the inventory to the name of the Node';
  return { permit: 'refused', why, hint };
};
