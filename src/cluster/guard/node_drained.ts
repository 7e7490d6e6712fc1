import * as z from 'zod';
import { type GuardClient, type Guard, type Health, type Refused, type HostView, type Verdict, viewIn } from './guard.ts';
import { addressOf, fromApi } from './masters.ts';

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

/** What a cordon of kplay's writes on a Node: what the Node was before. */
const PRIOR = 'kplay.dev/cordon-prior';
const NAMED = 5;
const PAGE = 500;

/** Undefined: no master says. */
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

/** A host's Node: by the name that the inventory gives it, else by an address that both have. A kubelet may have taken its name from anywhere. */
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
/** What a drain leaves: finished pods, and those of DaemonSets and of the kubelet itself, which come back by themselves. */
const isLeft = ({ metadata, status }: Pod): boolean =>
  ['Succeeded', 'Failed'].includes(status.phase) ||
  metadata.annotations['kubernetes.io/config.mirror'] !== undefined ||
  metadata.ownerReferences.some(({ kind, controller }) => controller && kind === 'DaemonSet');

const SILENT = 'no API server of the masters says what runs there';
/** What keeps a node from being drained. Of one that is not Ready nobody knows what still runs: it is asked for its pods as any other. */
const obstacle = (node: Node, on: readonly Pod[] | undefined): string | undefined => {
  const { metadata, spec } = node;
  if (!on) return SILENT;
  const rest = on.filter(pod => !isLeft(pod)).map(pod => `${pod.metadata.namespace}/${pod.metadata.name}`);
  // Nothing is given to a node that is not Ready, cordoned or not.
  if (rest.length === 0 && !isReady(node)) return undefined;
  if (!spec.unschedulable) return `Node ${metadata.name} is not cordoned`;
  if (metadata.annotations[PRIOR] === undefined) return `Node ${metadata.name} is cordoned, but by no drain of kplay's`;
  if (rest.length === 0) return undefined;
  const more = rest.length > NAMED ? ` and ${rest.length - NAMED} more` : '';
  return `on Node ${metadata.name} still runs ${rest.slice(0, NAMED).join(', ')}${more}`;
};

/** A node is taken down only when it was drained, whatever says so; a drained batch may be, side by side. */
export const nodeDrained: Guard = {
  name: 'node_drained',
  group: 'nodes',
  exclusive: false,

  async assess(host, _group, ask): Promise<Verdict> {
    const view = viewIn(await ask.view(host, 'kubelet'));
    if (view && view.processes.length === 0 && view.returning.length === 0 && !view.pods) return { permit: 'not needed' };
    const node = await nodeOf(host, view, ask);
    if (node === 'none') return refused(host, `a kubelet or its pods run on ${host}, but no Node has its name or address`);
    const why = node ? obstacle(node, await podsOn(node.metadata.name, ask)) : SILENT;
    if (why === undefined) return { permit: 'granted', down: [] };
    return why === SILENT ? { permit: 'unsettled', why, otherwise: refused(host, why) } : refused(host, `not drained: ${why}`);
  },

  async health(host, _group, ask): Promise<Health> {
    const node = await nodeOf(host, viewIn(await ask.view(host, 'kubelet')), ask);
    if (node === undefined) return { healthy: false, why: SILENT };
    if (node === 'none') return { healthy: false, why: `${host} is no Node` };
    return isReady(node) ? { healthy: true, why: '' } : { healthy: false, why: `Node ${node.metadata.name} is not Ready` };
  },
};

const refused = (host: string, why: string): Refused => {
  if (why === SILENT)
    return {
      permit: 'refused',
      why: `not drained: ${why}`,
      hint: 'bring an API server back first; nothing is taken down undrained unseen',
    };
  const hint = why.startsWith('not drained') ? `kplay run drain.yaml --limit ${host}` : 'say what it is called: node_name in the inventory';
  return { permit: 'refused', why, hint };
};
