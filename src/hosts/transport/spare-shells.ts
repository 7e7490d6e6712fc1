import pLimit, { type LimitFunction } from 'p-limit';
import type { Become, Request, Response } from '../../model/session.ts';
import type { ReplaceableShell } from './replaceable-shell.ts';

/** Leaves room for the shells of the login user and of those it becomes. */
const MOST_ASIDE = 6;

/** Shells for requests that run beside the others of their connection. They are started when they are first needed, and used again. */
export class SpareShells {
  readonly #start: (become: Become | undefined) => Promise<ReplaceableShell>;
  readonly #most: number;
  /** Made when needed: of thousands of connections few have such a request. */
  #limit: LimitFunction | undefined;
  readonly #all = new Set<ReplaceableShell>();
  readonly #idle = new Map<string, ReplaceableShell[]>();

  constructor(start: (become: Become | undefined) => Promise<ReplaceableShell>, most = MOST_ASIDE) {
    this.#start = start;
    this.#most = most;
  }

  get hasLostOne(): boolean {
    return [...this.#all].some(({ shell }) => shell.isLost);
  }

  /** `inTurn` runs it where no further shell can be started. `key` tells users apart. */
  run(key: string, request: Request, inTurn: () => Promise<Response>): Promise<Response> {
    this.#limit ??= pLimit(this.#most);
    return this.#limit(async () => {
      const idle = this.#idle.get(key)?.pop();
      const response = idle && (await this.#runIn(idle, key, request, false));
      if (response) return response;
      const started = await this.#started(request.become);
      return (started && (await this.#runIn(started, key, request, true))) ?? inTurn();
    });
  }

  /** Resolves with undefined if the shell was stale, and has been ended. */
  async #runIn(spare: ReplaceableShell, key: string, request: Request, isNew: boolean): Promise<Response | undefined> {
    this.#all.add(spare);
    let isStale = false;
    try {
      const response = await spare.run(request, isNew);
      isStale = response === undefined;
      return response;
    } finally {
      if (isStale) {
        this.#all.delete(spare);
        await spare.shell.retire();
      } else if (!spare.shell.isLost) this.#idle.set(key, [...(this.#idle.get(key) ?? []), spare]);
    }
  }

  /** Idle ones of other users make way, as there may only be so many. */
  async #started(become: Become | undefined): Promise<ReplaceableShell | undefined> {
    if (this.#all.size >= this.#most) await this.closeIdle();
    return this.#start(become).catch(() => undefined);
  }

  /** Those that nobody uses at the time. */
  async closeIdle(): Promise<void> {
    const idle = [...this.#idle.values()].flat();
    this.#idle.clear();
    for (const shell of idle) this.#all.delete(shell);
    await Promise.allSettled(idle.map(({ shell }) => shell.close()));
  }
  async close(): Promise<void> {
    const all = [...this.#all];
    this.#all.clear();
    this.#idle.clear();
    await Promise.allSettled(all.map(({ shell }) => shell.close()));
  }
}
