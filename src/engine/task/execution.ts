import type { TaskInfo } from '../../model/event.ts';
import type { RawVars, Task } from '../../ansible/playbook/types.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { Chain } from '../remote/chain.ts';
import type { HostState } from '../state/host-state.ts';
import type { Templating } from '../evaluate/templating.ts';

/** The tasks that may travel in a chain behind a task and the rest of its loop. `not yet`: not before all hosts are connected. */
export type ChainCandidates = Iterable<Task> | 'none' | 'not yet';

/** One task that one host has come to. */
export interface TaskRun {
  readonly host: HostState;
  readonly task: Task;
  readonly info: TaskInfo;
  /** Tasks that will follow on this host, unless something fails. */
  readonly upcoming: () => Iterable<Task>;
  /** The tasks that one execution of an include would add. Throws where `scope` does not know that yet. */
  readonly includedTasks: (include: Task, vars: RawVars, scope: Scope, templar: Templating) => Iterable<Task>;
  /** Unset where each act keeps its turn. */
  readonly chain: Chain | undefined;
  readonly chainCandidates: () => ChainCandidates;
  /** In a loop: an item before this one has failed. */
  readonly hasFailedItem?: boolean;
  /** It runs once for all hosts that have come to it. */
  readonly once?: boolean;
  /** In a loop: how many of its items have begun. */
  readonly begun?: number;
  /** In a loop: aborted when it has ended. */
  readonly loopEnds?: AbortSignal;
}
