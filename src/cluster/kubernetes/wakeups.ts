import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Kubernetes, ObjectRef, Resource, Selection } from './client.ts';

const event = z.object({ object: z.object({ metadata: z.object({ name: z.string() }) }) });

/**
 * A watch that ends the pauses of `pollUntil` early. The polls stay the source of truth, so a watch that is forbidden, breaks or ends costs
 * only time.
 */
export class Wakeups implements Disposable {
  readonly #api: Kubernetes;
  readonly #resource: Resource;
  readonly #selection: Selection;
  readonly #stop = new AbortController();
  /** By name; resolved if the object has changed since its last pause. */
  readonly #changes = new Map<string, PromiseWithResolvers<void>>();
  #watching: Promise<never> | undefined;

  constructor(api: Kubernetes, resource: Resource, selection: Selection) {
    this.#api = api.withLimits({ signal: AbortSignal.any([api.tunnel.signal, this.#stop.signal]) });
    this.#resource = resource;
    this.#selection = selection;
  }

  static of(api: Kubernetes, { resource, name, namespace }: ObjectRef): Wakeups {
    return new Wakeups(api, resource, { namespace, fieldSelectors: [`metadata.name=${name}`] });
  }

  /** A pause that ends when an object with this name changes. The first one starts the watch, which reports each existing object once. */
  pauseFor(name: string): (durationMs: number) => Promise<void> {
    return async durationMs => {
      const { clock, signal } = this.#api.tunnel;
      const timer = new AbortController();
      this.#watching ??= this.#watch();
      try {
        await Promise.race([this.#changeOf(name).promise, clock.wait(durationMs, AbortSignal.any([signal, timer.signal])), this.#watching]);
      } finally {
        timer.abort();
        this.#changes.delete(name);
      }
    };
  }

  [Symbol.dispose](): void {
    this.#stop.abort();
  }

  #changeOf(name: string): PromiseWithResolvers<void> {
    const change = this.#changes.get(name) ?? Promise.withResolvers<void>();
    this.#changes.set(name, change);
    return change;
  }

  async #watch(): Promise<never> {
    try {
      for await (const change of this.#api.changes(this.#resource, this.#selection, '')) {
        const { data } = event.safeParse(change);
        if (data) this.#changeOf(data.object.metadata.name).resolve();
      }
    } catch (error) {
      // The polls report an API that does not respond.
      if (!(error instanceof KplayError) && !this.#api.tunnel.signal.aborted) throw error;
    }
    return new Promise(() => {});
  }
}
