import type { TaskInfo } from '../../model/event.ts';
import type { RawVars, Task } from '../../playbook/types.ts';
import type { Scope } from '../../value/scope.ts';
import type { HostState } from './host-state.ts';
import type { Templating } from './templating.ts';

/** One task that one host has come to. */
export interface TaskRun {
  readonly host: HostState;
  readonly task: Task;
  readonly info: TaskInfo;
  /** Tasks that will follow on this host, unless something fails. */
  readonly upcoming: () => Iterable<Task>;
  /** The tasks that one execution of an include would add. Throws where `scope` does not know that yet. */
  readonly includedTasks: (include: Task, vars: RawVars, scope: Scope, templar: Templating) => Iterable<Task>;
  /** It runs once for all hosts that have come to it. */
  readonly once?: boolean;
  /** In a loop: how many of its items have begun. */
  readonly begun?: number;
  /** In a loop: aborted when it has ended. */
  readonly loopEnds?: AbortSignal;
}
