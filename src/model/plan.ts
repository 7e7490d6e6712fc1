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
  /** Hosts with the same prediction share one entry. */
  readonly prospects: readonly Prediction[];
}

/** The expected outcome of a task on some hosts. */
export interface Prediction {
  readonly state: 'changes' | 'nothing' | 'unknown' | 'fails' | 'unreachable';
  /**
   * For `unknown`: what would change in the hosts' current state. For `nothing`: commands that run and are declared not to change anything.
   */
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
  /** The actual values. Only with --diff, and never stored in a file. */
  readonly diff?: { readonly before: Plain; readonly after: Plain } | undefined;
}

/** Unknown until a task has run; or until the run itself, `because` of a value that differs each time. */
export type Until = { readonly task: string; readonly at: Source } | { readonly because: string };

/** Digests of one execution's desired and current state. `item`: its number in a loop, else 0. */
export type Fingerprint = readonly [item: number, wanted: string, there: string];

/** A difference from the plan. `planned` and `found` are those of the first host, and unset if it has no such task. */
export interface Deviation {
  readonly task: Pick<PlannedTask, 'name' | 'at'>;
  readonly hosts: readonly string[];
  readonly of: 'playbook' | 'hosts' | 'wanted' | 'there' | 'state';
  readonly planned?: Prediction | undefined;
  readonly found?: Prediction | undefined;
}
