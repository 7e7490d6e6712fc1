/** A terminal. */
export type Terminal = NodeJS.WriteStream;

export interface Size {
  readonly rows: number;
  readonly columns: number;
}

/** Often enough to look alive, and cheap enough. */
export const REFRESH_MS = 500;
/** The most rows that are redrawn, however tall the terminal is. */
const MAX_ROWS = 40;
/** The columns that listr2 keeps for its icon and at the right. */
const LISTR_MARGIN = 4;

/** The room for text that listr2 redraws. Rows that scroll off the screen could not be erased. */
export const liveSize = ({ rows = 24, columns = 80 }: Terminal): Size => ({
  rows: Math.min(MAX_ROWS, rows - 2),
  columns: columns - LISTR_MARGIN,
});

/** Text at the bottom of the screen that is redrawn in place. */
export interface LiveArea {
  show(): Promise<void> | void;
  hide(): Promise<void> | void;
}

/** Shares a terminal between a live area, the lines that stay above it, and prompts. Only one of them uses the terminal at a time. */
export class Screen {
  readonly #area: LiveArea;
  readonly #unprinted: (() => void)[] = [];
  #queue: Promise<unknown> = Promise.resolve();

  constructor(area: LiveArea) {
    this.#area = area;
  }

  /** Runs `work` after everything that was queued before it, with the live area hidden. */
  aside<T>(work: () => T | Promise<T>): Promise<T> {
    const done = this.#queue.then(async () => {
      await this.#area.hide();
      try {
        return await work();
      } finally {
        await this.#area.show();
      }
    });
    // The caller gets the error; the queue continues.
    this.#queue = done.catch(() => undefined);
    return done;
  }

  /** Queues a write above the live area. Consecutive writes share one redraw. */
  print(write: () => void): void {
    if (this.#unprinted.push(write) > 1) return;
    void this.aside(() => {
      for (const each of this.#unprinted.splice(0)) each();
    });
  }
}
