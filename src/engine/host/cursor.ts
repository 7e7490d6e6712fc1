import type { Located, Node, Task } from '../../ansible/playbook/types.ts';
import type { Chain } from '../remote/chain.ts';
import type { Result } from '../result/result.ts';
import type { HostState } from '../state/host-state.ts';
import type { Batch } from './batch.ts';
import type { Position, Round } from './lockstep.ts';
import type { PendingHandlers } from './pending-handlers.ts';

/** What follows a node, for prefetching. */
export interface Remaining {
  readonly nodes: readonly Node[];
  readonly from: number;
  readonly next?: Remaining;
}
export const followedBy = (remaining: Remaining | undefined): { readonly next?: Remaining } => (remaining ? { next: remaining } : {});
/** Tasks in the order in which they run if none fails. */
export function* tasksOf(nodes: Iterable<Node>): Iterable<Task> {
  for (const node of nodes) {
    if (node.kind === 'task') yield node;
    else {
      yield* tasksOf(node.block);
      yield* tasksOf(node.always);
    }
  }
}
/** Tasks that will run after this one unless something fails, up to the next handler flush. */
export function* upcoming(remaining: Remaining | undefined): Iterable<Task> {
  for (let frame = remaining; frame; frame = frame.next) yield* tasksOf(frame.nodes.slice(frame.from));
}

/** A host's position in a play, and what applies there. */
export interface Cursor {
  readonly path: Position;
  readonly remaining: Remaining | undefined;
  /** An enclosing block has a rescue that would catch a failure here. */
  readonly rescued: boolean;
  readonly handler: boolean;
  /** The depth of includes. */
  readonly includes?: number;
  /** The `guard` keyword of the enclosing block or play. */
  readonly guard: Located<string> | undefined;
}

/** What a task leads to: the tasks that it includes, or the handlers that it flushes. */
export type Next = () => Promise<void>;

export interface Failure {
  readonly task: Task;
  readonly result: Result;
  readonly round: Round;
  /** The task ran for all hosts. */
  readonly once: boolean;
}

/** What tasks, includes and `meta` need from the HostRunner. */
export interface HostRun {
  readonly batch: Batch;
  readonly host: HostState;
  /** Unset without a journal. */
  readonly pending: PendingHandlers | undefined;
  /** Unset if the batch allows no chains. */
  readonly chain: Chain | undefined;
  nodes(nodes: readonly Node[], cursor: Cursor): Promise<void>;
  flush(path: Position): Promise<void>;
  together<T>(position: Position, step: (round: Round) => Promise<T>): Promise<T>;
  /** Fails the host at a task; the others too, for `run_once` and any_errors_fatal. */
  failAt(failure: Failure): never;
  /** Makes the other hosts fail after the round if this task's failure is fatal, and returns whether it is. */
  failOthers(task: Task, round: Round, once: boolean): boolean;
}
