/** Prints one task's lines in inventory order: those of the first unfinished host at once, those of later hosts when it has finished. */
export class InventoryOrder {
  readonly #emit: (lines: readonly string[]) => void;
  /** Unfinished hosts in inventory order. */
  #waiting = new Set<string>();
  readonly #held = new Map<string, string[]>();
  readonly #done = new Set<string>();

  constructor(emit: (lines: readonly string[]) => void) {
    this.#emit = emit;
  }

  start(hosts: readonly string[]): void {
    this.flush();
    this.#waiting = new Set(hosts);
  }

  add(host: string, lines: readonly string[], done: boolean): void {
    if (!this.#waiting.has(host)) {
      this.#emit(lines);
      return;
    }
    this.#held.set(host, [...(this.#held.get(host) ?? []), ...lines]);
    if (done) this.#done.add(host);
    this.#advance();
  }

  /** Prints all that was held back, in order, even of unfinished hosts. */
  flush(): void {
    for (const host of this.#waiting) this.#release(host);
    this.#waiting.clear();
    this.#done.clear();
  }

  #advance(): void {
    for (const host of this.#waiting) {
      this.#release(host);
      if (!this.#done.has(host)) return;
      this.#waiting.delete(host);
    }
  }

  #release(host: string): void {
    const lines = this.#held.get(host);
    this.#held.delete(host);
    if (lines !== undefined && lines.length > 0) this.#emit(lines);
  }
}
