import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import pLimit from 'p-limit';
import { ApiError } from '../../cluster/kubernetes/api-error.ts';
import type { Kubernetes, ObjectRef, Resource } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import type { State } from './plan.ts';
import { asMachine, type Cluster, CLUSTERS, FINALIZER, type Machine, MACHINES } from './resources.ts';

const MANAGER = 'kplay-operate';
const EVENTS: Resource = { apiVersion: 'v1', kind: 'Event', plural: 'events', namespaced: true };
/** The longest that an Event takes. */
const MAX_MESSAGE = 1024;
/** Of thousands of requests at once the last ones would wait for longer than an answer may take. */
const AT_ONCE = 64;

type Declared = Cluster | Machine;
const resourceOf = (object: Declared): Resource => ('version' in object.spec ? CLUSTERS : MACHINES);

/** Writes to declared objects, and tells of them. Who is gone, or has just been changed by somebody else, is looked at again anyway. */
export class Teller {
  readonly #api: Kubernetes;
  readonly #limit = pLimit(AT_ONCE);
  constructor(api: Kubernetes) {
    this.#api = api;
  }

  async patch(object: Declared, patch: Manifest, part: '' | '/status' = ''): Promise<void> {
    const { name, namespace } = object.metadata;
    const ref: ObjectRef = { resource: resourceOf(object), name, namespace };
    await this.#limit(() => this.#api.patch(ref, patch, MANAGER, part)).catch((error: unknown) => {
      if (!(error instanceof ApiError) || !(error.isMissing || error.status === 409)) throw error;
    });
  }

  /** The whole list is replaced, so nobody else may have changed it. */
  async setFinalizers(object: Declared, finalizers: readonly string[]): Promise<void> {
    const { resourceVersion } = object.metadata;
    await this.patch(object, { metadata: { finalizers, resourceVersion } });
  }

  /** The condition Ready, and more of the status. Nothing is sent where the object says so already. */
  async state(object: Declared, { status, reason, message }: State, more: Manifest = {}): Promise<void> {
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

  /** A Machine whose Cluster there is not: nobody cares for its host, so it may go. */
  async alone(machine: Machine): Promise<void> {
    if (machine.metadata.deletionTimestamp !== undefined) return await this.release(machine);
    const message = `there is no Cluster ${machine.spec.cluster}`;
    await this.state(machine, { status: 'False', reason: 'NoCluster', message });
  }

  /** Lets go of a Machine that is to be deleted. Telling how it is, and a run, have changed it since it was seen. */
  async release({ metadata: { name, namespace } }: Machine): Promise<void> {
    const found = await this.#api.get({ resource: MACHINES, name, namespace });
    if (found === undefined) return;
    const machine = asMachine(found);
    const { finalizers } = machine.metadata;
    const others = finalizers.filter(each => each !== FINALIZER);
    if (others.length < finalizers.length) await this.setFinalizers(machine, others);
  }

  /** For `kubectl get events`. */
  async event(object: Declared, reason: string, message: string, type: 'Normal' | 'Warning' = 'Normal'): Promise<void> {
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
