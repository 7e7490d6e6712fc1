/** A Node or a Pod. */
export interface Readiness {
  readonly name: string;
  /** The status of its Ready condition: True, False or Unknown. Undefined if it has no such condition yet. */
  readonly ready: string | undefined;
  readonly ownerKinds: readonly string[];
}

/** The hosts whose Node reports that it is not Ready. `nodeNames` has the Node name of each host. A host without a Node is not down. */
export const hostsDown = (nodes: readonly Readiness[], nodeNames: ReadonlyMap<string, string>): readonly string[] => {
  const down = new Set(nodes.filter(({ ready }) => ready !== undefined && ready !== 'True').map(({ name }) => name));
  return [...nodeNames].filter(([, name]) => down.has(name)).map(([host]) => host);
};

/** The Nodes that can be deleted after a recovery: unknown to the inventory, and not Ready. */
export const staleNodes = (nodes: readonly Readiness[], knownNames: readonly string[]): readonly string[] =>
  nodes.filter(({ name, ready }) => ready !== 'True' && !knownNames.includes(name)).map(({ name }) => name);

export const unreadyDaemonSetPods = (pods: readonly Readiness[]): readonly string[] =>
  pods.filter(({ ready, ownerKinds }) => ready !== 'True' && ownerKinds.includes('DaemonSet')).map(({ name }) => name);

export const readyNodes = (nodes: readonly Readiness[]): readonly string[] =>
  nodes.filter(({ ready }) => ready === 'True').map(({ name }) => name);
