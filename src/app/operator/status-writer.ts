import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import pLimit from 'p-limit';
import { ApiError } from '../../cluster/kubernetes/api-error.ts';
import type { Kubernetes, ObjectRef, Resource } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import type { Condition } from './plan.ts';
import { asMachine, type Cluster, CLUSTERS, FINALIZER, type Machine, MACHINES } from './resources.ts';

const MANAGER = 'kplay-operate';
const EVENTS: Resource = { apiVersion: 'v1', kind: 'Event', plural: 'events', namespaced: true };
/** The API's limit for the message of an Event. */
const MAX_MESSAGE = 1024;
/** Without a limit, the last of thousands of concurrent requests would time out. */
const MAX_CONCURRENT_PATCHES = 64;

type CustomResource = Cluster | Machine;
const resourceOf = (object: CustomResource): Resource => ('version' in object.spec ? CLUSTERS : MACHINES);

/** Updates Clusters and Machines and records Events. Conflicts and missing objects are ignored: they trigger another reconciliation. */
export class StatusWriter {
  readonly #api: Kubernetes;
  readonly #limit = pLimit(MAX_CONCURRENT_PATCHES);
  constructor(api: Kubernetes) {
    this.#api = api;
  }

  async patch(object: CustomResource, patch: Manifest, part: '' | '/status' = ''): Promise<void> {
    const { name, namespace } = object.metadata;
    const ref: ObjectRef = { resource: resourceOf(object), name, namespace };
    await this.#limit(() => this.#api.patch(ref, patch, MANAGER, part)).catch((error: unknown) => {
      if (!(error instanceof ApiError) || !(error.isMissing || error.status === 409)) throw error;
    });
  }

  /** A merge patch replaces the whole list, so the resourceVersion guards against concurrent changes. */
  async setFinalizers(object: CustomResource, finalizers: readonly string[]): Promise<void> {
    const { resourceVersion } = object.metadata;
    await this.patch(object, { metadata: { finalizers, resourceVersion } });
  }

  /** Sets the Ready condition and other status fields. Sends nothing if they are unchanged. */
  async setCondition(object: CustomResource, { status, reason, message }: Condition, more: Manifest = {}): Promise<void> {
    const before = object.status.conditions.find(({ type }) => type === 'Ready');
    const isSame = before?.status === status && before.reason === reason && before.message === message;
    if (isSame && Object.entries(more).every(([key, value]) => isDeepStrictEqual((object.status as Manifest)[key], value))) return;
    const lastTransitionTime = before?.status === status ? before.lastTransitionTime : this.#now();
    await this.patch(
      object,
      { status: { ...more, conditions: [{ type: 'Ready', status, reason, message, lastTransitionTime }] } },
      '/status',
    );
  }

  /** Handles a Machine whose Cluster does not exist: its host is not managed, so nothing blocks its deletion. */
  async handleOrphan(machine: Machine): Promise<void> {
    if (machine.metadata.deletionTimestamp !== undefined) return await this.release(machine);
    const message = `Cluster ${machine.spec.cluster} does not exist`;
    await this.setCondition(machine, { status: 'False', reason: 'NoCluster', message });
  }

  /** Removes the finalizer of a deleted Machine. Refetches it first, because status updates have changed its resourceVersion. */
  async release({ metadata: { name, namespace } }: Machine): Promise<void> {
    const found = await this.#api.get({ resource: MACHINES, name, namespace });
    if (found === undefined) return;
    const machine = asMachine(found);
    const { finalizers } = machine.metadata;
    const others = finalizers.filter(each => each !== FINALIZER);
    if (others.length < finalizers.length) await this.setFinalizers(machine, others);
  }

  /** For `kubectl get events`. */
  async event(object: CustomResource, reason: string, message: string, type: 'Normal' | 'Warning' = 'Normal'): Promise<void> {
    const { name, namespace, uid } = object.metadata;
    const { apiVersion, kind } = resourceOf(object);
    const [event, now] = [`${name}.${randomBytes(8).toString('hex')}`, this.#now()];
    const manifest = {
      apiVersion: EVENTS.apiVersion,
      kind: EVENTS.kind,
      metadata: { name: event, namespace },
      involvedObject: { apiVersion, kind, name, namespace, uid },
      source: { component: MANAGER },
      type,
      reason,
      message: message.slice(0, MAX_MESSAGE),
      firstTimestamp: now,
      lastTimestamp: now,
      count: 1,
    };
    await this.#api.apply({ resource: EVENTS, name: event, namespace }, manifest, { fieldManager: MANAGER, force: true, dryRun: false });
  }

  #now(): string {
    return this.#api.tunnel.clock.now().toISOString().replace(/\.\d+/, '');
  }
}
