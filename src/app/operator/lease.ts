import * as z from 'zod';
import { ApiError } from '../../cluster/kubernetes/api-error.ts';
import type { Kubernetes, ObjectRef, Resource } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { KplayError } from '../../model/errors.ts';

const LEASES: Resource = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', plural: 'leases', namespaced: true };
const schema = z.object({
  metadata: z.object({ resourceVersion: z.string() }),
  spec: z
    .object({ holderIdentity: z.string().nullish(), leaseDurationSeconds: z.int().default(0), leaseTransitions: z.int().default(0) })
    .prefault({}),
});

/** Who has not renewed it for so long has lost it to the next one who asks. */
const DURATION_SECONDS = 60;
const RENEW_MS = 15_000;
/** How often others look whether it is free. */
const LOOK_MS = 2_000;
/** Who cannot renew it for so long gives up, before anybody else begins. */
const PATIENCE_MS = 45_000;

export interface LeaseOptions {
  readonly name: string;
  readonly namespace: string;
  /** Tells this process from all others. */
  readonly identity: string;
}

/**
 * Does the work while nobody else anywhere does it. Its signal is aborted when that is no longer sure. How long another one has been silent is measured by this
 * machine's own clock, as clocks differ. (https://kubernetes.io/docs/concepts/architecture/leases/)
 */
export const whileLeading = async (api: Kubernetes, options: LeaseOptions, work: (signal: AbortSignal) => Promise<void>): Promise<void> => {
  const lease = new Lease(api, options);
  await lease.take();
  const lost = new AbortController();
  const over = new AbortController();
  const renewing = lease.keep(AbortSignal.any([api.tunnel.signal, over.signal])).catch((error: unknown) => lost.abort(error));
  try {
    await work(AbortSignal.any([api.tunnel.signal, lost.signal]));
  } finally {
    over.abort();
    await renewing;
    if (!lost.signal.aborted) await lease.leave();
  }
  lost.signal.throwIfAborted();
};

class Lease {
  readonly #api: Kubernetes;
  readonly #ref: ObjectRef;
  readonly #identity: string;
  #version = '';

  constructor(api: Kubernetes, { name, namespace, identity }: LeaseOptions) {
    this.#api = api;
    this.#ref = { resource: LEASES, name, namespace };
    this.#identity = identity;
  }

  /** Waits until nobody has it. */
  async take(): Promise<void> {
    const { clock, signal } = this.#api.tunnel;
    for (let [seen, since] = ['', clock.tick()]; ;) {
      const found = schema.optional().parse(await this.#api.get(this.#ref));
      const version = found?.metadata.resourceVersion ?? '';
      if (version !== seen) [seen, since] = [version, clock.tick()];
      const { holderIdentity = '', leaseDurationSeconds = 0, leaseTransitions = 0 } = found?.spec ?? {};
      const isFree = !holderIdentity || clock.tick() - since >= leaseDurationSeconds * 1000;
      const fields = { acquireTime: this.#now(), leaseTransitions: leaseTransitions + 1 };
      if (isFree && (await this.#write(version, fields))) return;
      await clock.wait(LOOK_MS, signal);
    }
  }

  /** Fails once it may be lost. */
  async keep(signal: AbortSignal): Promise<void> {
    const { clock } = this.#api.tunnel;
    for (let renewed = clock.tick(); ;) {
      await clock.wait(RENEW_MS, signal).catch(() => undefined);
      if (signal.aborted) return;
      const end = renewed + PATIENCE_MS;
      const isKept = await this.#write(this.#version, {}, this.#api.withLimits({ end })).catch((error: unknown) => {
        if (clock.tick() < end) return undefined;
        throw error;
      });
      if (isKept === false) throw new KplayError('E_BUSY', 'another operator has taken over');
      if (isKept) renewed = clock.tick();
    }
  }

  /** For the next one, who need not wait then. */
  async leave(): Promise<void> {
    const { signal } = new AbortController();
    const api = this.#api.withLimits({ signal, end: this.#api.tunnel.clock.tick() });
    await api.patch(this.#ref, { metadata: { resourceVersion: this.#version }, spec: { holderIdentity: '' } }, this.#identity);
  }

  /** False where somebody else was faster. */
  async #write(resourceVersion: string, fields: Manifest, api = this.#api): Promise<boolean> {
    const { apiVersion, kind } = LEASES;
    const { name, namespace = '' } = this.#ref;
    const spec = { holderIdentity: this.#identity, leaseDurationSeconds: DURATION_SECONDS, renewTime: this.#now(), ...fields };
    try {
      const manifest = { apiVersion, kind, metadata: { name, namespace }, spec };
      const written =
        resourceVersion === ''
          ? // Somebody else's fields are not overwritten.
            await api.apply(this.#ref, manifest, { fieldManager: this.#identity, force: false, dryRun: false })
          : await api.patch(this.#ref, { metadata: { resourceVersion }, spec }, this.#identity);
      this.#version = schema.parse(written).metadata.resourceVersion;
      return true;
    } catch (error) {
      if (error instanceof ApiError && error.status === 409) return false;
      throw error;
    }
  }

  /** MicroTime. */
  #now(): string {
    return this.#api.tunnel.clock.now().toISOString().replace('Z', '000Z');
  }
}
