import type { BudgetUse } from './pods.ts';

export interface PlacedNode {
  readonly host: string;
  readonly name: string;
  /** Its label topology.kubernetes.io/zone, or empty. */
  readonly zone: string;
  readonly isControlPlane: boolean;
}

interface Partition {
  readonly hosts: string[];
  /** How many pods of each budget run on these hosts. */
  readonly evictions: Map<BudgetUse, number>;
}

/**
 * The sets of hosts that may be drained together: workers of one zone whose pods stay within every disruption budget. Each control plane
 * node is alone, and those come first. One zone is finished before the next begins.
 */
export const drainPartitions = (nodes: readonly PlacedNode[], budgets: readonly BudgetUse[]): readonly (readonly string[])[] => {
  const uses = Map.groupBy(
    budgets.flatMap(budget => budget.nodes.map(node => ({ node, budget }))),
    ({ node }) => node,
  );
  const pack = (zone: readonly PlacedNode[]): readonly (readonly string[])[] => {
    const partitions: Partition[] = [];
    for (const { host, name } of zone) {
      const own = [...Map.groupBy(uses.get(name) ?? [], ({ budget }) => budget)].map(([budget, pods]) => [budget, pods.length] as const);
      // A node that exceeds a budget by itself is no worse off beside nodes without pods of that budget.
      const fits = ({ evictions }: Partition): boolean =>
        own.every(([budget, count]) => !evictions.has(budget) || evictions.get(budget)! + count <= budget.allowed);
      const partition = partitions.find(fits) ?? { hosts: [], evictions: new Map<BudgetUse, number>() };
      if (partition.hosts.length === 0) partitions.push(partition);
      partition.hosts.push(host);
      for (const [budget, count] of own) partition.evictions.set(budget, (partition.evictions.get(budget) ?? 0) + count);
    }
    return partitions.map(({ hosts }) => hosts);
  };
  const workers = nodes.filter(({ isControlPlane }) => !isControlPlane);
  return [
    ...nodes.filter(({ isControlPlane }) => isControlPlane).map(({ host }) => [host]),
    ...[...Map.groupBy(workers, ({ zone }) => zone).values()].flatMap(pack),
  ];
};

/**
 * Batches of at most one control plane node and one worker of its zone, so that both groups are upgraded at the same time, each one node at
 * a time. Only control plane nodes in `tainted` get a worker: the others run workloads, whose replicas could go down together.
 */
export const drainPairs = (nodes: readonly PlacedNode[], tainted: ReadonlySet<string>): readonly (readonly string[])[] => {
  const workers = Map.groupBy(
    nodes.filter(({ isControlPlane }) => !isControlPlane),
    ({ zone }) => zone,
  );
  const pairs = nodes
    .filter(({ isControlPlane }) => isControlPlane)
    .map(node => [node, ...(tainted.has(node.name) ? (workers.get(node.zone)?.splice(0, 1) ?? []) : [])]);
  return [...pairs, ...[...workers.values()].flat().map(worker => [worker])].map(batch => batch.map(({ host }) => host));
};
