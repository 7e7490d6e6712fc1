import type { Counts } from '../../../model/event.ts';
import type { Item, Result } from './play-record.ts';
import type { Output } from './result-output.ts';
import type { HostFacts } from './run-record.ts';

/** What the HTML page shows, ready to be printed. */
export interface Page {
  readonly title: string;
  readonly verdict: { readonly kind: 'good' | 'bad' | 'odd'; readonly text: string };
  /** Label and value, in the page's head. */
  readonly facts: readonly (readonly [string, string])[];
  readonly arguments: readonly (readonly [string, string])[];
  readonly totals: readonly { readonly name: keyof Counts; readonly count: number }[];
  readonly stopped?: { readonly message: string; readonly lines: string };
  readonly failures: readonly PageResult[];
  /** Failures that were ignored or rescued. */
  readonly tolerated: readonly PageResult[];
  readonly plays: readonly PagePlay[];
  readonly changes: readonly PageChange[];
  readonly recap: readonly PageHost[];
  readonly warnings: readonly string[];
}
export interface PagePlay {
  readonly name: string;
  readonly at: string;
  readonly note?: string;
  /** Started, and for how long. */
  readonly time: string;
  /** Its hosts; or statuses, where there are too many hosts for a column each. */
  readonly columns: readonly string[];
  readonly isCounted: boolean;
  readonly tasks: readonly PageTask[];
}
export interface PageTask {
  readonly id: string;
  readonly title: string;
  readonly action: string;
  readonly at: string;
  readonly tags: readonly string[];
  readonly handler: boolean;
  readonly started: string;
  readonly duration: string;
  /** Of the run's longest task, 0 to 100. */
  readonly percent: number;
  /** One for each column; null where there is nothing. */
  readonly cells: readonly (Cell | null)[];
  readonly results: readonly PageResult[];
}
export interface Cell {
  readonly status: Result['status'];
  readonly glyph: string;
  readonly title: string;
  /** The anchor of the details. */
  readonly link: string;
}
export interface PageResult {
  readonly id: string;
  readonly status: Result['status'];
  readonly isFailure: boolean;
  readonly task: string;
  readonly at: string;
  readonly count: number;
  readonly hosts: string;
  /** Host, start, end and duration; of the first hosts only. */
  readonly turns: readonly (readonly string[])[];
  /** The host whose output is shown for a group with nearly identical output. */
  readonly exampleHost: string;
  readonly output?: Output;
  readonly items: readonly (Item & { readonly isFailure: boolean })[];
  readonly itemsLeftOut: number;
  /** Its first difference among the changes. */
  readonly change?: string;
}
export interface PageChange {
  readonly id: string;
  readonly task: string;
  readonly at: string;
  readonly item?: string;
  readonly hosts: string;
  readonly lines: readonly { readonly tone: string; readonly text: string }[];
}
interface PageHost {
  readonly host: string;
  readonly counts: readonly number[];
  readonly bad: boolean;
  readonly facts: HostFacts | undefined;
}

export const COUNTERS: readonly (keyof Counts)[] = ['ok', 'changed', 'unreachable', 'failed', 'skipped', 'rescued', 'ignored'];
