import * as z from 'zod';
import { tableLines } from '../health/table.ts';
import { BANDWIDTH_ANNOTATION, NAMESPACE_LABEL, POLICY_NAME } from './tenants.ts';

const policySchema = () =>
  z.object({
    metadata: z.object({ name: z.string(), namespace: z.string(), annotations: z.record(z.string(), z.string()).default({}) }),
    // A CiliumNetworkPolicy may have `specs` instead.
    spec: z.object({ ingress: z.array(z.object({ from: z.array(z.unknown()).default([]) })).default([]) }).prefault({}),
  });
type Policy = z.output<ReturnType<typeof policySchema>>;

export interface TenantStatus {
  readonly name: string;
  /** The namespaces that reach it. Null: all. */
  readonly reached_by: readonly string[] | null;
  readonly bandwidth: string | null;
}
export interface TenantReport {
  readonly tenants: readonly TenantStatus[];
  readonly warnings: readonly string[];
}

/** The namespaces that the peers of kplay's policy list. It has a peer for each node, so the schema is built once for all. */
const namespacesIn = (peers: readonly unknown[]): readonly string[] => {
  const expression = z.object({ key: z.literal(NAMESPACE_LABEL), operator: z.literal('In'), values: z.array(z.string()) });
  const schema = z.object({ namespaceSelector: z.object({ matchExpressions: z.tuple([expression]) }) });
  return peers.flatMap(peer => schema.safeParse(peer).data?.namespaceSelector.matchExpressions[0].values ?? []);
};

const reachedBy = (policy: Policy | undefined): readonly string[] | null =>
  policy === undefined || policy.spec.ingress.some(({ from }) => from.length === 0)
    ? null
    : policy.spec.ingress.flatMap(({ from }) => namespacesIn(from));

/** `controller` has the DaemonSet of the policy controller if it exists. Undefined: another CNI plugin enforces the policies. */
const enforcementWarnings = (controller: readonly unknown[] | undefined): readonly string[] => {
  if (controller === undefined) return [];
  const schema = z.object({ status: z.object({ desiredNumberScheduled: z.int(), numberReady: z.int() }) });
  const status = controller.map(object => schema.parse(object).status)[0];
  if (status === undefined)
    return ['No policy is enforced: the cluster has no NetworkPolicy controller. Set kube_network and run site.yaml.'];
  const { desiredNumberScheduled: nodes, numberReady: ready } = status;
  return ready === nodes ? [] : [`The NetworkPolicy controller is ready on only ${ready} of ${nodes} nodes.`];
};

/** The tenants as the cluster's NetworkPolicies have them, which may differ from the inventory's `declared` ones. */
export const tenantReport = (
  declared: readonly string[],
  objects: readonly unknown[],
  controller: readonly unknown[] | undefined,
): TenantReport => {
  const all = z.array(policySchema()).parse(objects);
  const { ours = [], others = [] } = Object.groupBy(all, ({ metadata }) => (metadata.name === POLICY_NAME ? 'ours' : 'others'));
  const policies = new Map(ours.map(policy => [policy.metadata.namespace, policy]));
  const names = [...new Set([...declared, ...policies.keys()])].toSorted();
  const isEnforced = controller?.length !== 0;
  const tenants = names.map(name => ({
    name,
    reached_by: isEnforced ? reachedBy(policies.get(name)) : null,
    bandwidth: policies.get(name)?.metadata.annotations[BANDWIDTH_ANNOTATION] ?? null,
  }));
  const warningsOf = (name: string): readonly string[] => {
    const own = others.filter(({ metadata }) => metadata.namespace === name).map(({ metadata }) => metadata.name);
    return [
      ...(policies.has(name) ? [] : [`${name} is not isolated: its NetworkPolicy is missing. Run site.yaml --tags tenants.`]),
      ...(declared.includes(name) ? [] : [`${name} is not in kube_tenants, so the next site.yaml ends its isolation.`]),
      ...(own.length === 0 ? [] : [`${name} has NetworkPolicies that this table does not evaluate: ${own.join(', ')}.`]),
    ];
  };
  return { tenants, warnings: names.length === 0 ? [] : [...enforcementWarnings(controller), ...names.flatMap(warningsOf)] };
};

/** No namespace has parentheses in its name. */
const OTHERS = '(others)';

/** The output of `kplay status --tenants`: whether the pods of each row reach those of each column. */
export const tenantLines = ({ tenants, warnings }: TenantReport): readonly string[] => {
  if (tenants.length === 0) return ['The cluster has no tenants. Declare them in kube_tenants.'];
  const cells = (source: string): readonly string[] =>
    tenants.map(({ reached_by: from }) => ((from?.includes(source) ?? true) ? 'yes' : '-'));
  const rows = [
    ['from \\ to', ...tenants.map(({ name }) => name), 'bandwidth'],
    ...tenants.map(({ name, bandwidth }) => [name, ...cells(name), bandwidth ?? '']),
    [OTHERS, ...cells(OTHERS), ''],
  ];
  return [...tableLines(rows), ...(warnings.length === 0 ? [] : ['', ...warnings])];
};
