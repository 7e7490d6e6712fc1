import { type Kubernetes, NODES } from '../../cluster/kubernetes/client.ts';
import { Watched } from '../../cluster/kubernetes/watched.ts';
import type { Clock } from '../../model/clock.ts';
import { again, PAUSE_MS } from './retry-loop.ts';
import { Bell } from './wakeup.ts';
import { digestOf, machinesOf, rolesDigestOf } from './inventory.ts';
import { aboutOf, asNode, failureOf, type Node, nodeNameOf, type Plan, planFor, type Replacement, type Run, unkept } from './plan.ts';
import { BROKEN, type Cluster, FINALIZER, GROUP_LABEL, type Machine, REPLACES } from './resources.ts';
import type { Teller } from './status-writer.ts';

/** How clusters are reached, and what is done to them. */
export interface Hands {
  /** The API of a cluster, over one of its masters, until the signal is aborted. Fails where none answers. */
  connect(cluster: Cluster, signal: AbortSignal): Promise<Kubernetes>;
  /** Who else works on the cluster's inventory now. */
  busyWith(cluster: Cluster): Promise<string | undefined>;
  /** Runs a runbook. Gives what went wrong; undefined when nothing did. */
  run(cluster: Cluster, run: Run, signal: AbortSignal): Promise<string | undefined>;
}

/** All declared objects, and who writes to them. */
export interface Declared {
  readonly clusters: Watched<Cluster>;
  readonly machines: Watched<Machine>;
  readonly teller: Teller;
}
interface OperatorOptions extends Declared {
  readonly hands: Hands;
  readonly clock: Clock;
  readonly log: (message: string) => void;
}

/** Who is asked for the same so soon after it went well has not brought it about. */
const SAME_AGAIN_MS = 60_000;
/** Everything that matters rings; this is for what was missed. */
const LONGEST_MS = 600_000;
/** So many Machines are asked for one by one. */
const FEW = 50;

/** Makes one cluster what its objects declare, one thing at a time: it looks, decides, acts, and begins again. */
export class ClusterOperator {
  /** Rung when something may be different. */
  readonly bell = new Bell();
  readonly #key: string;
  readonly #options: OperatorOptions;
  readonly #nodes: Watched<Node>;
  /** The last run that went well, when it ended, and what was declared then. */
  #done: { readonly about: string; readonly declared: string; readonly at: number } | undefined;
  /** Why no master answers; undefined as long as one may. */
  #unreachable: string | undefined;

  /** `key`: namespace and name of the Cluster. */
  constructor(key: string, options: OperatorOptions) {
    this.#key = key;
    this.#options = options;
    this.#nodes = new Watched({ resource: NODES }, asNode, () => {
      if (this.#nodes.objects) this.#unreachable = undefined;
      this.bell.ring();
    });
  }

  /** Until the signal. */
  async run(signal: AbortSignal): Promise<void> {
    const over = new AbortController();
    const both = AbortSignal.any([signal, over.signal]);
    const ends = await Promise.allSettled([this.#look(both), this.#work(both)].map(each => each.finally(() => over.abort())));
    for (const end of ends) if (end.status === 'rejected') throw end.reason;
  }

  /** Follows the cluster's Nodes over whichever master answers. */
  async #look(signal: AbortSignal): Promise<void> {
    const { clusters, clock, hands } = this.#options;
    const lost = (message: string): void => {
      this.#unreachable = message;
      this.bell.ring();
    };
    await again(clock, signal, lost, async () => {
      const over = new AbortController();
      const cluster = clusters.objects?.get(this.#key);
      try {
        if (cluster) await this.#nodes.run(await hands.connect(cluster, AbortSignal.any([signal, over.signal])));
      } finally {
        over.abort();
      }
    });
  }

  async #work(signal: AbortSignal): Promise<void> {
    const { clock, log } = this.#options;
    const tell = (message: string): void => log(`${this.#key}: ${message}`);
    await again(clock, signal, tell, async () => {
      while (!signal.aborted) await this.bell.wait(clock, await this.#step(signal), signal);
    });
  }

  /** One look, and one act at most. Returns how long nothing is to be done unless something changes. */
  async #step(signal: AbortSignal): Promise<number> {
    const { clusters, machines: declared, hands, clock, teller } = this.#options;
    const [cluster, all, nodes] = [clusters.objects?.get(this.#key), declared.objects, this.#nodes.objects];
    // What is not known yet is neither lost nor new.
    if (!cluster || !all || (!nodes && this.#unreachable === undefined)) return LONGEST_MS;
    const machines = machinesOf(cluster, all.values());
    const now = clock.now().getTime();
    const plan = planFor({ cluster, machines, nodes, now, unreachable: this.#unreachable });
    const busy = plan.run && (await hands.busyWith(cluster));
    const waiting = busy === undefined ? {} : { cluster: { status: 'False', reason: 'Waiting', message: `${busy} comes first` } as const };
    // Before anything is told, which changes the objects: their finalizers would be refused, and who is deleted while it joins would be forgotten.
    await Promise.all([
      ...unkept(machines).map(machine => teller.setFinalizers(machine, [...machine.metadata.finalizers, FINALIZER])),
      ...plan.released.map(machine => teller.release(machine)),
      ...plan.settled.map(machine => teller.patch(machine, { metadata: { annotations: { [REPLACES]: null } } })),
    ]);
    await this.#tell(cluster, { ...plan, ...waiting }, nodes);
    if (plan.replacement) await this.#replace(plan.replacement);
    if (busy !== undefined) return PAUSE_MS;
    if (plan.run) return await this.#act(cluster, plan.run, machines, signal);
    return Math.min(LONGEST_MS, Math.max(0, (plan.againAt ?? Number.POSITIVE_INFINITY) - now));
  }

  async #tell(cluster: Cluster, plan: Plan, nodes: ReadonlyMap<string, Node> | undefined): Promise<void> {
    const { teller } = this.#options;
    const telling = [...plan.machines].map(async ([machine, state]) => {
      const node = nodes?.get(nodeNameOf(machine));
      // Who was there before it was declared is taken for what it is declared to be.
      const groups = machine.status.groups ?? machine.groups;
      await teller.state(machine, state, node && machine.allGroups.length > 0 ? { version: node.version, groups } : {});
    });
    await Promise.all(telling);
    await teller.state(cluster, plan.cluster, nodes ? { founded: true } : {});
  }

  async #act(cluster: Cluster, run: Run, all: readonly Machine[], signal: AbortSignal): Promise<number> {
    const { hands, clock, log, teller } = this.#options;
    const { name, generation } = cluster.metadata;
    const [about, digest] = [aboutOf(run), digestOf(cluster, all)];
    const declared = `${generation} ${digest}`;
    const isInVain = this.#done?.about === about && this.#done.declared === declared && clock.tick() - this.#done.at < SAME_AGAIN_MS;
    if (isInVain) return await this.#fail(cluster, run, 'it went well, and it is still to be done');
    log(`${name}: ${run.runbook}: ${run.reason}`);
    for (const object of [cluster, ...run.machines]) await teller.event(object, 'Running', `${run.runbook}: ${run.reason}`);
    const wrong = await hands.run(cluster, run, signal);
    // Whoever comes next looks for himself how far it came.
    if (signal.aborted) return 0;
    if (wrong === undefined) {
      log(`${name}: ${run.runbook}: done`);
      const isWhole = ['site.yaml', 'upkeep.yaml'].includes(run.runbook);
      const applied = isWhole && { applied: digest, appliedAt: clock.now().toISOString() };
      await teller.patch(cluster, { status: { failure: null, founded: true, ...applied } }, '/status');
      for (const machine of run.machines) {
        if (run.runbook === 'scale-in.yaml') await teller.release(machine);
        else {
          const roles = run.runbook === 'machine-roles.yaml' && { roles: rolesDigestOf(machine) };
          await teller.patch(machine, { status: { groups: machine.groups, ...roles } }, '/status');
        }
      }
      await teller.event(cluster, 'Done', run.reason);
      this.#done = { about, declared, at: clock.tick() };
    } else await this.#fail(cluster, run, wrong);
    await this.#lookAgain(wrong === undefined ? run.machines : []);
    return LONGEST_MS;
  }

  /** What was seen before a run is worth nothing now: of the few Machines that it has changed, or else of all. */
  async #lookAgain(changed: readonly Machine[]): Promise<void> {
    const { clusters, machines } = this.#options;
    if (changed.length === 0 || changed.length > FEW) for (const watched of [machines, this.#nodes]) watched.renew();
    else await Promise.all([machines.catchUp(changed.map(({ metadata }) => metadata.name)), this.#nodes.catchUp(changed.map(nodeNameOf))]);
    clusters.renew();
  }

  /** Writes it down, for whoever comes next as well. */
  async #fail(cluster: Cluster, run: Run, wrong: string): Promise<number> {
    const { clock, log, teller } = this.#options;
    log(`${cluster.metadata.name}: ${run.runbook}: failed: ${wrong}`);
    await teller.patch(cluster, { status: { failure: failureOf(cluster, run, wrong, clock.now()) } }, '/status');
    await teller.event(cluster, 'Failed', wrong, 'Warning');
    return PAUSE_MS;
  }

  /** The new one first: if this is cut off, it is found again by its annotation. */
  async #replace({ lost, by, reason }: Replacement): Promise<void> {
    const { teller } = this.#options;
    const labels = Object.fromEntries(lost.groups.map(group => [`${GROUP_LABEL}${group}`, null]));
    await teller.patch(by, { metadata: { annotations: { [REPLACES]: lost.metadata.name } }, spec: { groups: lost.groups } });
    await teller.patch(lost, { metadata: { annotations: { [BROKEN]: reason }, labels }, spec: { groups: [] } });
    await teller.patch(lost, { status: { groups: null, version: null } }, '/status');
    for (const machine of [lost, by]) await teller.event(machine, 'Replacing', reason, 'Warning');
  }
}
