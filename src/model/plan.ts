import type { Plain } from './module.ts';
import type { Source } from './source.ts';

/** What a run would do; docs/guides/plans.md. */
export interface Plan {
  /** All that took part, in the inventory's order. */
  readonly hosts: readonly string[];
  readonly tasks: readonly PlannedTask[];
}

export interface PlannedTask {
  /** The same in the plan and in the run. */
  readonly id: string;
  readonly play: string;
  readonly name: string;
  readonly handler: boolean;
  readonly at: Source;
  /** A digest of the task as it is written. */
  readonly written: string;
  /** Hosts with equal prospects share one. */
  readonly prospects: readonly Prediction[];
}

/** What a task comes to on some hosts. */
export interface Prediction {
  readonly state: 'changes' | 'nothing' | 'unknown' | 'fails' | 'unreachable';
  /** Of `unknown`: what would change as the hosts are now. Of `nothing`: commands that run, and change nothing by their own word. */
  readonly changes: readonly PlannedChange[];
  readonly until?: Until | undefined;
  /** Tasks may follow that the plan does not know, on these hosts or on all. */
  readonly opens?: 'host' | 'all' | undefined;
  readonly guard?: { readonly permits: boolean; readonly says: string } | undefined;
  /** Why it fails. */
  readonly message?: string | undefined;
  readonly hosts: readonly string[];
  /** By host, for those that have any. */
  readonly proofs?: Readonly<Record<string, readonly Fingerprint[]>> | undefined;
}

/** A change, without values that may be secret. */
export interface PlannedChange {
  readonly path?: string | undefined;
  readonly key: string;
  readonly before?: Plain | undefined;
  readonly after?: Plain | undefined;
  /** With --diff, and never in a file: the values as they are. */
  readonly diff?: { readonly before: Plain; readonly after: Plain } | undefined;
}

/** Unknown until a task has run; or until the run itself, `because` of a value that differs each time. */
export type Until = { readonly task: string; readonly at: Source } | { readonly because: string };

/** Digests for one execution of a task: of what it wants, and of what is there. `item`: its number in a loop, else 0. */
export type Fingerprint = readonly [item: number, wanted: string, there: string];

/** Where things are not as a plan has them. `planned` and `found` are of the first host; left out: it has no such task. */
export interface Deviation {
  readonly task: Pick<PlannedTask, 'name' | 'at'>;
  readonly hosts: readonly string[];
  readonly of: 'playbook' | 'hosts' | 'wanted' | 'there' | 'state';
  readonly planned?: Prediction | undefined;
  readonly found?: Prediction | undefined;
}
