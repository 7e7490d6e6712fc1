import { posix } from 'node:path';
import { content } from '../../hosts/probes/content.ts';
import type { ProbeResult } from './dry-run-result.ts';
import { EVERYTHING, pathsOf, type Read, statOf, type Write } from './effects.ts';
import type { Forecast } from './forecast.ts';

interface Written extends Write {
  readonly by: Forecast;
}
const OPEN = { read: true, write: true, execute: true };

/** The writes that the tasks planned so far would make on one machine. */
export class PendingWrites {
  readonly #at = new Map<string, Written>();
  /** The last write below each directory. */
  readonly #below = new Map<string, Written>();

  get isEmpty(): boolean {
    return this.#at.size === 0;
  }

  add(writes: readonly Write[], by: Forecast): void {
    for (const write of writes) {
      const before = this.#at.get(write.path);
      // If a path's state is unknown, a later write does not make it known.
      const written = { path: write.path, by, leaves: before && !leftBy(before) ? undefined : write.leaves };
      this.#at.set(write.path, written);
      for (const folder of parentsOf(write.path)) this.#below.set(folder, written);
    }
  }

  /** The tasks that may affect these reads. Earlier edits do not count for an edit, which gets their content. */
  writers(reads: readonly Read[], editor?: Forecast): readonly Forecast[] {
    return reads
      .flatMap(({ path, deep }) => [
        editor && this.#textFor(path, editor) ? undefined : this.#at.get(path),
        deep ? this.#below.get(path) : undefined,
        ...parentsOf(path)
          .map(folder => this.#at.get(folder))
          .filter(above => above && leftBy(above) !== 'folder'),
      ])
      .flatMap(written => written?.by ?? []);
  }

  /** Amends probe results with the directories that will exist and, for an edit, the content that will have been written. */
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

/** What an unknown task leaves is unknown too, except that a directory exists whichever host creates it. */
const leftBy = ({ by, leaves }: Written): Write['leaves'] =>
  by.until === undefined || (by.isRaced && leaves === 'folder') ? leaves : undefined;

const parentsOf = (path: string): readonly string[] => {
  if (path === EVERYTHING) return [];
  const folder = posix.dirname(path);
  return [folder, ...parentsOf(folder)];
};
