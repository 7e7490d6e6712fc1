import type { RawVars, Task } from '../../ansible/playbook/types.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { LayeredScope } from '../../ansible/vars/layered.ts';
import type { Pacing } from '../../cluster/guard/pacing.ts';
import type { Permits } from '../../cluster/guard/permits.ts';
import type { ModuleDefinition } from '../../model/catalog.ts';
import type { TaskInfo } from '../../model/event.ts';
import type { Arguments } from '../evaluate/arguments.ts';
import type { Templating } from '../evaluate/templating.ts';
import type { Chain } from '../remote/chain.ts';
import type { Result } from '../result/result.ts';
import type { TaskOnHost } from '../state/task-on-host.ts';

/** A task that a host has reached, as the host runner hands it over. */
export interface TaskRun extends Omit<TaskOnHost, 'scope'> {
  readonly info: TaskInfo;
  /** The task runs once for all hosts that have reached it. */
  readonly once: boolean;
  readonly permits: Permits;
  readonly pacing: Pacing;
  readonly lookAhead: LookAhead;
  /** Set while a plan is made or enforced. */
  readonly interceptor: ModuleInterceptor | undefined;
}

/** What passes through the stages in run-task.ts. A stage never changes it: it hands a copy to the next stage. */
export interface TaskExecution extends TaskRun {
  readonly scope: LayeredScope;
  /** Set by `expandLoop`. */
  readonly item?: LoopItem;
  /** Set by `resolveNotify`. */
  readonly notifications?: readonly string[];
}

/** A TaskExecution after `bindModule`: its condition holds, and its module and arguments are known. */
export interface ModuleExecution extends TaskExecution {
  readonly module: ModuleDefinition;
  readonly args: Arguments;
  /** An argument contains data from a host, and must not be evaluated as a template. */
  readonly isTainted: boolean;
  /** Set by `recordInJournal`. */
  readonly retryState?: RetryState;
}

export interface LoopItem {
  /** Counted from 1. */
  readonly number: number;
  readonly followsFailure: boolean;
  /** Aborted after the last item. */
  readonly loopEnds: AbortSignal;
}

/** Where the retries of an execution start. A resumed run continues those of the interrupted one. */
export interface RetryState {
  /** The number of attempts that have already ended. */
  readonly attempts: number;
  /** The result counts as changed even if nothing is left to do. */
  readonly hasChanged: boolean;
  /** Wraps the delay between two attempts. */
  readonly between: (delay: () => Promise<void>) => Promise<void>;
}

/** What the host will run next (docs/concepts/look-ahead.md). */
export interface LookAhead {
  /** The tasks that follow unless something fails. */
  upcoming(): Iterable<Task>;
  /** The tasks that one execution of an include would add. Throws if `scope` cannot resolve the include yet. */
  includedTasks(include: Task, vars: RawVars, scope: Scope, templar: Templating): Iterable<Task>;
  /** Unset if the batch allows no chains. */
  readonly chain: Chain | undefined;
  chainCandidates(): ChainCandidates;
}

/** The tasks that may be chained behind a task and the rest of its loop. `not yet`: unknown until all hosts are connected. */
export type ChainCandidates = Iterable<Task> | 'none' | 'not yet';

export interface ModuleInterceptor {
  /** Called instead of `executeModule`. */
  execute(execution: ModuleExecution): Promise<Result>;
}
