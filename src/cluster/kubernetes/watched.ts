import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { ApiError } from './api-error.ts';
import type { Kubernetes, Resource } from './client.ts';
import type { Manifest } from './manifest.ts';
import { pollUntil } from './poll.ts';

const named = z.object({ metadata: z.object({ name: z.string(), namespace: z.string().default('') }) });
const change = z.object({
  type: z.enum(['ADDED', 'MODIFIED', 'DELETED', 'BOOKMARK', 'ERROR']),
  object: z.looseObject({ metadata: z.looseObject({ resourceVersion: z.string().default('') }).prefault({}) }),
});

const PAUSE_MS = 1_000;
const CATCHING_UP = { timeoutMs: 2_000, pauseMs: 50 };

/** `NAMESPACE/NAME`, or `NAME` where it has no namespace. */
const keyOf = (object: Manifest): string => {
  const { name, namespace } = named.parse(object).metadata;
  return namespace === '' ? name : `${namespace}/${name}`;
};

interface Followed {
  readonly resource: Resource;
  /** Without one, objects of all namespaces. */
  readonly namespace?: string;
}

/** A cache of all objects of a kind, like an informer, kept current while `run` is active. It stores only what `keep` extracts. */
export class Watched<T extends object> {
  readonly #what: Followed;
  readonly #keep: (object: Manifest) => T;
  readonly #changed: () => void;
  #objects: Map<string, T> | undefined;
  #api: Kubernetes | undefined;
  #round = new AbortController();

  constructor(what: Followed, keep: (object: Manifest) => T, changed: () => void) {
    this.#what = what;
    this.#keep = keep;
    this.#changed = changed;
  }

  /** By key; undefined until the list is complete. */
  get objects(): ReadonlyMap<string, T> | undefined {
    return this.#objects;
  }

  /** Lists everything again, so that the cache is no older than this call. */
  renew(): void {
    this.#objects = undefined;
    this.#round.abort();
  }

  /** Like `renew`, but fetches only these objects. Falls back to `renew` if their changes do not arrive. */
  async catchUp(names: readonly string[]): Promise<void> {
    const areKnown = async (api: Kubernetes): Promise<true | undefined> =>
      (await Promise.all(names.map(name => this.#isKnown(api, name)))).every(Boolean) || undefined;
    try {
      if (this.#objects && this.#api && (await pollUntil(this.#api, CATCHING_UP, areKnown))) return;
    } catch (error) {
      // `run` reports an unavailable API.
      if (!(error instanceof KplayError) && this.#objects) throw error;
    }
    this.renew();
  }

  async #isKnown(api: Kubernetes, name: string): Promise<boolean> {
    const object = await api.get({ ...this.#what, name });
    const known = this.#objects?.get(keyOf({ metadata: { name, namespace: this.#what.namespace ?? '' } }));
    return isDeepStrictEqual(known, object && this.#keep(object));
  }

  /** Rejects when the API does not respond, or with the reason of its signal. */
  async run(api: Kubernetes): Promise<never> {
    const { signal } = api.tunnel;
    this.#api = api;
    try {
      for (;;) {
        this.#round = new AbortController();
        const round = this.#round.signal;
        await this.#follow(api.withLimits({ signal: AbortSignal.any([signal, round]) })).catch((error: unknown) => {
          if (signal.aborted || !round.aborted) throw error;
        });
      }
    } finally {
      this.#objects = undefined;
      this.#changed();
    }
  }

  /** Returns when the resourceVersion has expired. */
  async #follow(api: Kubernetes): Promise<void> {
    const { items, version } = await api.snapshot(this.#what.resource, this.#what);
    const objects = new Map(items.map(item => [keyOf(item), this.#keep(item)]));
    this.#objects = objects;
    this.#changed();
    for (let at = version; ;) {
      try {
        for await (const event of api.changes(this.#what.resource, this.#what, at)) {
          const { type, object } = change.parse(event);
          if (type === 'ERROR') return await api.tunnel.clock.wait(PAUSE_MS, api.tunnel.signal);
          at = object.metadata.resourceVersion;
          if (type === 'BOOKMARK') continue;
          const key = keyOf(object as Manifest);
          const kept = type === 'DELETED' ? undefined : this.#keep(object as Manifest);
          // Nodes update their status every few minutes, mostly without a relevant change.
          if (isDeepStrictEqual(objects.get(key), kept)) continue;
          if (kept === undefined) objects.delete(key);
          else objects.set(key, kept);
          this.#changed();
        }
      } catch (error) {
        if (error instanceof ApiError && error.status === 410) return;
        throw error;
      }
    }
  }
}
