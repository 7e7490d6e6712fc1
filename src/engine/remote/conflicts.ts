import { isConflict } from '../../hosts/shell/conflict.ts';
import { extendError } from '../../model/errors.ts';
import type { Changes, Step } from '../../model/module.ts';

const MAX_ATTEMPTS = 20;
const MAX_DELAY_MS = 500;

/**
 * Repeats an attempt to observe and act while it ends with E_CONFLICT. The first repeat is immediate, because the observation was probably
 * just old. After that there is an active writer, perhaps another kplay run: random delays keep the two from colliding in step.
 */
export const retryConflicts = async <Done>(attempt: () => Promise<Done>, wait: (durationMs: number) => Promise<void>): Promise<Done> => {
  for (let attempts = 1; ; attempts += 1) {
    try {
      return await attempt();
    } catch (error) {
      if (!isConflict(error)) throw error;
      if (attempts === MAX_ATTEMPTS) throw extendError(error, { message: `${error.message} (${attempts} attempts)` });
      if (attempts > 1) await wait(Math.ceil(Math.random() * Math.min(MAX_DELAY_MS, 10 * 2 ** attempts)));
    }
  }
};

/**
 * What the attempts of one task have done. Steps that completed before a conflict stay done, and the next attempt no longer finds their
 * changes.
 */
export class Progress {
  readonly steps: Step[] = [];
  readonly #attempts = new Set<Changes>();

  /** A step for these changes has completed. */
  record(step: Step, changes: Changes): void {
    this.steps.push(step);
    this.#attempts.add(changes);
  }

  /** The changes of earlier attempts that the last one does not have. */
  before(last: Changes): Changes {
    const earlier = [...this.#attempts].filter(changes => changes !== last).flat();
    if (earlier.length === 0) return [];
    const byKey = new Map(earlier.map(change => [keyOf(change), change]));
    for (const change of last) byKey.delete(keyOf(change));
    return [...byKey.values()];
  }
}

const keyOf = ({ path, key }: Changes[number]): string => JSON.stringify([path, key]);
