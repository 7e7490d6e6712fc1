import { type Kubernetes, NODES } from '../../cluster/kubernetes/client.ts';
import { asNode, type Node } from '../../cluster/kubernetes/node.ts';
import { Watched } from '../../cluster/kubernetes/watched.ts';
import type { Clock } from '../../model/clock.ts';
import { retryLoop, PAUSE_MS } from './retry-loop.ts';
import { Wakeup } from './wakeup.ts';
import { digestOf, machinesOf, rolesDigestOf } from './inventory.ts';
import { runKeyOf, failureOf, nodeNameOf, type Plan, planFor, type Replacement, type Run, withoutFinalizer } from './plan.ts';
import { BROKEN, type Cluster, FINALIZER, GROUP_LABEL, type Machine, REPLACES } from './resources.ts';
import type { StatusWriter } from './status-writer.ts';

/** Connects to managed clusters and runs runbooks on them. */
export interface ClusterDriver {
  /** Connects to the cluster's API through a control plane node, until the signal is aborted. Rejects if no API server responds. */
  connect(cluster: Cluster, signal: AbortSignal): Promise<Kubernetes>;
  /** The process that holds the lock on the cluster's inventory, if any. */
  busyWith(cluster: Cluster): Promise<string | undefined>;
  /** Runs a runbook. Resolves to its first error, or to undefined on success. */
  run(cluster: Cluster, run: Run, signal: AbortSignal): Promise<string | undefined>;
}

/** The watched custom resources, and the writer of their status. */
export interface Resources {
  readonly clusters: Watched<Cluster>;
  readonly machines: Watched<Machine>;
  readonly writer: StatusWriter;
}
interface OperatorOptions extends Resources {
  readonly driver: ClusterDriver;
  readonly clock: Clock;
  readonly log: (message: string) => void;
}

/** If a successful run is planned again within this time, it had no effect and counts as a failure. */
const NO_EFFECT_MS = 60_000;
/** Watches trigger reconciliation; the periodic resync only catches missed events. */
const RESYNC_MS = 600_000;
/** Up to this many changed Machines are fetched one by one. For more, the watches start over. */
const MAX_SINGLE_FETCHES = 50;

/** Reconciles one cluster with its Cluster and Machine objects, one runbook at a time. */
export class ClusterOperator {
  /** Notified when a watched object changes. */
  readonly wakeup = new Wakeup();
  readonly #key: string;
  readonly #options: OperatorOptions;
  readonly #nodes: Watched<Node>;
  /** The last successful run, the spec that it applied, and when it ended. */
  #lastSuccess: { readonly about: string; readonly specDigest: string; readonly at: number } | undefined;
  /** The last error in connecting to the API; undefined while connected or still connecting. */
  #unreachable: string | undefined;

  /** `key`: namespace and name of the Cluster. */
  constructor(key: string, options: OperatorOptions) {
    this.#key = key;
    this.#options = options;
    this.#nodes = new Watched({ resource: NODES }, asNode, () => {
      if (this.#nodes.objects) this.#unreachable = undefined;
      this.wakeup.notify();
    });
  }

  /** Runs until the signal is aborted. */
  async run(signal: AbortSignal): Promise<void> {
    const over = new AbortController();
    const both = AbortSignal.any([signal, over.signal]);
    const ends = await Promise.allSettled(
      [this.#watchNodes(both), this.#reconcileLoop(both)].map(each => each.finally(() => over.abort())),
    );
    for (const end of ends) if (end.status === 'rejected') throw end.reason;
  }

  /** Watches the cluster's Nodes through any control plane node that responds. */
  async #watchNodes(signal: AbortSignal): Promise<void> {
    const { clusters, clock, driver } = this.#options;
    const lost = (message: string): void => {
      this.#unreachable = message;
      this.wakeup.notify();
    };
    await retryLoop(clock, signal, lost, async () => {
      const over = new AbortController();
      const cluster = clusters.objects?.get(this.#key);
      try {
        if (cluster) await this.#nodes.run(await driver.connect(cluster, AbortSignal.any([signal, over.signal])));
      } finally {
        over.abort();
      }
    });
  }

  async #reconcileLoop(signal: AbortSignal): Promise<void> {
    const { clock, log } = this.#options;
    const report = (message: string): void => log(`${this.#key}: ${message}`);
    await retryLoop(clock, signal, report, async () => {
      while (!signal.aborted) await this.wakeup.wait(clock, await this.#reconcile(signal), signal);
    });
  }

  /** Plans, and runs at most one runbook. Returns the delay until the next reconciliation, unless an object changes first. */
  async #reconcile(signal: AbortSignal): Promise<number> {
    const { clusters, machines: watched, driver, clock, writer } = this.#options;
    const [cluster, all, nodes] = [clusters.objects?.get(this.#key), watched.objects, this.#nodes.objects];
    // Wait for the first lists: with partial data, machines would appear to be lost or new.
    if (!cluster || !all || (!nodes && this.#unreachable === undefined)) return RESYNC_MS;
    const machines = machinesOf(cluster, all.values());
    const now = clock.now().getTime();
    const plan = planFor({ cluster, machines, nodes, now, unreachable: this.#unreachable });
    const busy = plan.run && (await driver.busyWith(cluster));
    const waiting = busy === undefined ? {} : { cluster: { status: 'False', reason: 'Waiting', message: `waiting for ${busy}` } as const };
    // Finalizers first: a status update changes the resourceVersion, and a Machine deleted while it joins must not disappear.
    await Promise.all([
      ...withoutFinalizer(machines).map(machine => writer.setFinalizers(machine, [...machine.metadata.finalizers, FINALIZER])),
      ...plan.released.map(machine => writer.release(machine)),
      ...plan.settled.map(machine => writer.patch(machine, { metadata: { annotations: { [REPLACES]: null } } })),
    ]);
    await this.#writeStatus(cluster, { ...plan, ...waiting }, nodes);
    if (plan.replacement) await this.#replace(plan.replacement);
    if (busy !== undefined) return PAUSE_MS;
    if (plan.run) return await this.#runRunbook(cluster, plan.run, machines, signal);
    return Math.min(RESYNC_MS, Math.max(0, (plan.requeueAt ?? Number.POSITIVE_INFINITY) - now));
  }

  async #writeStatus(cluster: Cluster, plan: Plan, nodes: ReadonlyMap<string, Node> | undefined): Promise<void> {
    const { writer } = this.#options;
    const writes = [...plan.machines].map(async ([machine, state]) => {
      const node = nodes?.get(nodeNameOf(machine));
      // A host that joined before its Machine was created is assumed to be in the declared groups.
      const groups = machine.status.groups ?? machine.groups;
      await writer.setCondition(machine, state, node && machine.allGroups.length > 0 ? { version: node.version, groups } : {});
    });
    await Promise.all(writes);
    await writer.setCondition(cluster, plan.cluster, nodes ? { founded: true } : {});
  }

  async #runRunbook(cluster: Cluster, run: Run, all: readonly Machine[], signal: AbortSignal): Promise<number> {
    const { driver, clock, log, writer } = this.#options;
    const { name, generation } = cluster.metadata;
    const [about, digest] = [runKeyOf(run), digestOf(cluster, all)];
    const specDigest = `${generation} ${digest}`;
    const hadNoEffect =
      this.#lastSuccess?.about === about &&
      this.#lastSuccess.specDigest === specDigest &&
      clock.tick() - this.#lastSuccess.at < NO_EFFECT_MS;
    if (hadNoEffect) return await this.#fail(cluster, run, 'the run succeeded, but the cluster still differs from its spec');
    log(`${name}: ${run.runbook}: ${run.reason}`);
    for (const object of [cluster, ...run.machines]) await writer.event(object, 'Running', `${run.runbook}: ${run.reason}`);
    const error = await driver.run(cluster, run, signal);
    // The next leader works out the progress from the cluster's state.
    if (signal.aborted) return 0;
    if (error === undefined) {
      log(`${name}: ${run.runbook}: done`);
      const isWhole = ['site.yaml', 'upkeep.yaml'].includes(run.runbook);
      const applied = isWhole && { applied: digest, appliedAt: clock.now().toISOString() };
      await writer.patch(cluster, { status: { failure: null, founded: true, ...applied } }, '/status');
      for (const machine of run.machines) {
        if (run.runbook === 'scale-in.yaml') await writer.release(machine);
        else {
          const roles = run.runbook === 'machine-roles.yaml' && { roles: rolesDigestOf(machine) };
          await writer.patch(machine, { status: { groups: machine.groups, ...roles } }, '/status');
        }
      }
      await writer.event(cluster, 'Done', run.reason);
      this.#lastSuccess = { about, specDigest, at: clock.tick() };
    } else await this.#fail(cluster, run, error);
    await this.#refresh(error === undefined ? run.machines : []);
    return RESYNC_MS;
  }

  /** A run makes the cached objects stale. Refetches the Machines that it changed if they are few, otherwise everything. */
  async #refresh(changed: readonly Machine[]): Promise<void> {
    const { clusters, machines } = this.#options;
    if (changed.length === 0 || changed.length > MAX_SINGLE_FETCHES) for (const watched of [machines, this.#nodes]) watched.renew();
    else await Promise.all([machines.catchUp(changed.map(({ metadata }) => metadata.name)), this.#nodes.catchUp(changed.map(nodeNameOf))]);
    clusters.renew();
  }

  /** Records the failure in the status, so that the next leader backs off too. */
  async #fail(cluster: Cluster, run: Run, error: string): Promise<number> {
    const { clock, log, writer } = this.#options;
    log(`${cluster.metadata.name}: ${run.runbook}: failed: ${error}`);
    await writer.patch(cluster, { status: { failure: failureOf(cluster, run, error, clock.now()) } }, '/status');
    await writer.event(cluster, 'Failed', error, 'Warning');
    return PAUSE_MS;
  }

  /** Patches the spare first: after an interruption, its annotation identifies the replacement in progress. */
  async #replace({ lost, by, reason }: Replacement): Promise<void> {
    const { writer } = this.#options;
    const labels = Object.fromEntries(lost.groups.map(group => [`${GROUP_LABEL}${group}`, null]));
    await writer.patch(by, { metadata: { annotations: { [REPLACES]: lost.metadata.name } }, spec: { groups: lost.groups } });
    await writer.patch(lost, { metadata: { annotations: { [BROKEN]: reason }, labels }, spec: { groups: [] } });
    await writer.patch(lost, { status: { groups: null, version: null } }, '/status');
    for (const machine of [lost, by]) await writer.event(machine, 'Replacing', reason, 'Warning');
  }
}
