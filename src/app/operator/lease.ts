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

/** A lease that is not renewed for this long can be acquired by another replica. */
const DURATION_SECONDS = 60;
const RENEW_MS = 15_000;
/** How often standby replicas check whether the lease is free. */
const RETRY_MS = 2_000;
/** A leader that cannot renew for this long stops, before the lease expires and another replica starts. */
const RENEW_DEADLINE_MS = 45_000;

export interface LeaseOptions {
  readonly name: string;
  readonly namespace: string;
  /** Unique to this process. */
  readonly identity: string;
}

/**
 * Leader election: runs the work while this process holds the lease, and aborts the work's signal when the lease may be lost. Expiry is
 * measured with the local clock, because clocks differ. (https://kubernetes.io/docs/concepts/architecture/leases/)
 */
export const whileLeading = async (api: Kubernetes, options: LeaseOptions, work: (signal: AbortSignal) => Promise<void>): Promise<void> => {
  const lease = new Lease(api, options);
  await lease.acquire();
  const lost = new AbortController();
  const over = new AbortController();
  const renewing = lease.renew(AbortSignal.any([api.tunnel.signal, over.signal])).catch((error: unknown) => lost.abort(error));
  try {
    await work(AbortSignal.any([api.tunnel.signal, lost.signal]));
  } finally {
    over.abort();
    await renewing;
    if (!lost.signal.aborted) await lease.release();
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

  /** Waits until the lease is free or has expired. */
  async acquire(): Promise<void> {
    const { clock, signal } = this.#api.tunnel;
    for (let [seen, since] = ['', clock.tick()]; ;) {
      const found = schema.optional().parse(await this.#api.get(this.#ref));
      const version = found?.metadata.resourceVersion ?? '';
      if (version !== seen) [seen, since] = [version, clock.tick()];
      const { holderIdentity = '', leaseDurationSeconds = 0, leaseTransitions = 0 } = found?.spec ?? {};
      const isFree = !holderIdentity || clock.tick() - since >= leaseDurationSeconds * 1000;
      const fields = { acquireTime: this.#now(), leaseTransitions: leaseTransitions + 1 };
      if (isFree && (await this.#write(version, fields))) return;
      await clock.wait(RETRY_MS, signal);
    }
  }

  /** Renews the lease periodically. Rejects when it may be lost. */
  async renew(signal: AbortSignal): Promise<void> {
    const { clock } = this.#api.tunnel;
    for (let renewed = clock.tick(); ;) {
      await clock.wait(RENEW_MS, signal).catch(() => undefined);
      if (signal.aborted) return;
      const end = renewed + RENEW_DEADLINE_MS;
      const isRenewed = await this.#write(this.#version, {}, this.#api.withLimits({ end })).catch((error: unknown) => {
        if (clock.tick() < end) return undefined;
        throw error;
      });
      if (isRenewed === false) throw new KplayError('E_BUSY', 'lost leadership: another operator replica holds the lease');
      if (isRenewed) renewed = clock.tick();
    }
  }

  /** Lets the next leader start without waiting for expiry. */
  async release(): Promise<void> {
    const { signal } = new AbortController();
    const api = this.#api.withLimits({ signal, end: this.#api.tunnel.clock.tick() });
    await api.patch(this.#ref, { metadata: { resourceVersion: this.#version }, spec: { holderIdentity: '' } }, this.#identity);
  }

  /** False on a conflict with another replica. */
  async #write(resourceVersion: string, fields: Manifest, api = this.#api): Promise<boolean> {
    const { apiVersion, kind } = LEASES;
    const { name, namespace = '' } = this.#ref;
    const spec = { holderIdentity: this.#identity, leaseDurationSeconds: DURATION_SECONDS, renewTime: this.#now(), ...fields };
    try {
      const manifest = { apiVersion, kind, metadata: { name, namespace }, spec };
      const written =
        resourceVersion === ''
          ? // Without force, a lease that another replica has just created is a conflict.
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
