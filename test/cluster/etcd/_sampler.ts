import { setTimeout as after } from 'node:timers/promises';
import { MEMBERS, statusOf } from './_cluster.ts';

/** A member that is frozen accepts connections and never answers. */
const SILENT_MS = 5_000;

/** How many members answer, asked all the time, and in how many samples fewer than a quorum had a leader: one that goes down hands over first. */
export class Sampler {
  samples = 0;
  fewest: number = MEMBERS.length;
  leaderless = 0;
  #isOver = false;
  readonly #work = this.#sample();
  async #sample(): Promise<void> {
    while (!this.#isOver) {
      const states = await Promise.all(
        MEMBERS.map(member => Promise.race([statusOf(member).catch(() => undefined), after(SILENT_MS, undefined)])),
      );
      const up = states.filter(state => state !== undefined);
      this.samples += 1;
      this.fewest = Math.min(this.fewest, up.length);
      if (up.filter(({ leader = '0' }) => leader !== '0').length < 2) this.leaderless += 1;
      await after(20);
    }
  }
  async end(): Promise<this> {
    this.#isOver = true;
    await this.#work;
    return this;
  }
}
