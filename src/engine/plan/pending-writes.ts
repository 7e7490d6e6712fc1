import { posix } from 'node:path';
import { content } from '../../hosts/probes/content.ts';
import type { ProbeResult } from './dry-run-result.ts';
import { EVERYTHING, pathsOf, type Read, statOf, type Write } from './effects.ts';
import type { Forecast } from './forecast.ts';

interface Written extends Write {
  readonly by: Forecast;
}
const OPEN = { read: true, write: true, execute: true };

/** What the tasks so far would have written on one machine, and has not been written. */
export class PendingWrites {
  readonly #at = new Map<string, Written>();
  /** The last write below each folder. */
  readonly #below = new Map<string, Written>();

  get isEmpty(): boolean {
    return this.#at.size === 0;
  }

  add(writes: readonly Write[], by: Forecast): void {
    for (const write of writes) {
      const before = this.#at.get(write.path);
      // Of a path of which nothing is known, a later write tells no more.
      const written = { path: write.path, by, leaves: before && !leftBy(before) ? undefined : write.leaves };
      this.#at.set(write.path, written);
      for (const folder of foldersAbove(write.path)) this.#below.set(folder, written);
    }
  }

  /** The tasks that may change what these reads find. An edit knows the text that edits before it leave. */
  writers(reads: readonly Read[], editor?: Forecast): readonly Forecast[] {
    return reads
      .flatMap(({ path, deep }) => [
        editor && this.#textFor(path, editor) ? undefined : this.#at.get(path),
        deep ? this.#below.get(path) : undefined,
        ...foldersAbove(path)
          .map(folder => this.#at.get(folder))
          .filter(above => above && leftBy(above) !== 'folder'),
      ])
      .flatMap(written => written?.by ?? []);
  }

  /** The same sights with the folders that will have been made and, for an edit, the text that will have been written. */
  amend(probeResults: readonly ProbeResult[], editor: Forecast | undefined): readonly ProbeResult[] {
    const pathOf = (subject: string): string | undefined => {
      const seen = probeResults.map(probeResult => probeResult.subject === subject && statOf(probeResult)).find(Boolean);
      return seen ? pathsOf(seen)[0] : undefined;
    };
    return probeResults.map(probeResult => {
      const text = editor && probeResult.kind === content && this.#textFor(pathOf(probeResult.subject) ?? EVERYTHING, editor);
      if (text) return { ...probeResult, seen: text };
      const seen = statOf(probeResult);
      const folder = seen && !seen.parent && posix.dirname(pathsOf(seen)[0]!);
      return folder && (this.#at.get(folder)?.leaves === 'folder' || this.#below.has(folder))
        ? { ...probeResult, seen: { ...seen, parent: OPEN } }
        : probeResult;
    });
  }

  #textFor(path: string, editor: Forecast): Buffer | undefined {
    const written = this.#at.get(path);
    const left = written && !written.by.races(editor) && leftBy(written);
    return Buffer.isBuffer(left) ? left : undefined;
  }
}

/** Of a task that is unknown, what it leaves is; but a folder is made whichever of several hosts makes it. */
const leftBy = ({ by, leaves }: Written): Write['leaves'] =>
  by.until === undefined || (by.isRaced && leaves === 'folder') ? leaves : undefined;

const foldersAbove = (path: string): readonly string[] => {
  if (path === EVERYTHING) return [];
  const folder = posix.dirname(path);
  return [folder, ...foldersAbove(folder)];
};
