import type { Kubernetes } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { Watched } from '../../cluster/kubernetes/watched.ts';
import { KplayError } from '../../model/errors.ts';
import { retryLoop } from './retry-loop.ts';
import { ClusterOperator, type ClusterDriver } from './cluster-operator.ts';
import { type LeaseOptions, whileLeading } from './lease.ts';
import { asCluster, asMachine, type Cluster, CLUSTERS, DEFINITIONS, definitions, type Machine, MACHINES } from './resources.ts';
import { StatusWriter } from './status-writer.ts';

export interface OperateOptions {
  /** The API of the management cluster, which stores the Clusters and Machines. */
  readonly api: Kubernetes;
  readonly namespace: string;
  readonly lease: LeaseOptions;
  readonly driver: ClusterDriver;
  readonly log: (message: string) => void;
}

/** Reconciles all Clusters while this process is the leader, until the API's signal is aborted. */
export const operate = async (options: OperateOptions): Promise<void> => {
  const { api, lease, log } = options;
  const { clock, signal: stopped } = api.tunnel;
  await retryLoop(clock, stopped, log, async () => {
    for (const definition of definitions) await define(api, definition);
    await whileLeading(api, lease, async signal => {
      log(`${lease.identity} is the leader`);
      await new Operators({ ...options, api: api.withLimits({ signal }) }).run();
    });
  });
};

const define = (api: Kubernetes, definition: Manifest): Promise<Manifest> => {
  const { name } = definition['metadata'] as { name: string };
  return api.apply({ resource: DEFINITIONS, name }, definition, { fieldManager: 'kplay', force: true, dryRun: false });
};

/** Runs one ClusterOperator for each Cluster. */
class Operators {
  readonly #options: OperateOptions;
  readonly #clusters: Watched<Cluster>;
  readonly #machines: Watched<Machine>;
  readonly #writer: StatusWriter;
  readonly #operators = new Map<string, { readonly operator: ClusterOperator; readonly gone: AbortController }>();
  readonly #running = new Set<Promise<void>>();
  readonly #broken = new AbortController();
  readonly #signal: AbortSignal;

  constructor(options: OperateOptions) {
    const { api, namespace } = options;
    const changed = (): void => this.#changed();
    this.#options = options;
    this.#writer = new StatusWriter(api);
    this.#clusters = new Watched({ resource: CLUSTERS, namespace }, asCluster, changed);
    this.#machines = new Watched({ resource: MACHINES, namespace }, asMachine, changed);
    this.#signal = AbortSignal.any([api.tunnel.signal, this.#broken.signal]);
  }

  /** While the management API is down no runbook is started, but those in progress continue. */
  async run(): Promise<void> {
    const { log } = this.#options;
    const api = this.#options.api.withLimits({ signal: this.#signal });
    for (const watched of [this.#clusters, this.#machines])
      this.#track(retryLoop(api.tunnel.clock, this.#signal, log, () => watched.run(api)));
    while (this.#running.size > 0) await Promise.all(this.#running);
    this.#broken.signal.throwIfAborted();
  }

  #changed(): void {
    const [clusters, machines] = [this.#clusters.objects, this.#machines.objects];
    if (this.#signal.aborted || !clusters || !machines) return;
    for (const [key, { gone }] of this.#operators) {
      if (clusters.has(key)) continue;
      gone.abort();
      this.#operators.delete(key);
    }
    for (const key of clusters.keys()) if (!this.#operators.has(key)) this.#start(key);
    for (const { operator } of this.#operators.values()) operator.wakeup.notify();
    const isOrphan = ({ metadata, spec }: Machine): boolean => !clusters.has(`${metadata.namespace}/${spec.cluster}`);
    for (const machine of machines.values()) if (isOrphan(machine)) this.#track(this.#writer.handleOrphan(machine));
  }

  #start(key: string): void {
    const { driver, log, api } = this.#options;
    const gone = new AbortController();
    const resources = { clusters: this.#clusters, machines: this.#machines, writer: this.#writer };
    const operator = new ClusterOperator(key, { ...resources, driver, clock: api.tunnel.clock, log });
    this.#operators.set(key, { operator, gone });
    this.#track(operator.run(AbortSignal.any([this.#signal, gone.signal])));
  }

  /** An unexpected error stops all operators. */
  #track(work: Promise<void>): void {
    const report = (error: unknown): void => (error instanceof KplayError ? this.#options.log(error.message) : this.#broken.abort(error));
    const done = work.catch(report).finally(() => this.#running.delete(done));
    this.#running.add(done);
  }
}
