import type { Node, Task } from '../../ansible/playbook/types.ts';
import type { RunOptions } from '../options.ts';
import type { Result } from '../result/result.ts';
import type { HostState } from '../state/host-state.ts';
import type { PlanningHooks, RunContext } from '../state/run-context.ts';
import type { Variables } from '../state/variables.ts';
import type { ModuleInterceptor, TaskRun } from './execution.ts';

/** Sits between a run and its tasks, to make a plan or to enforce one. Every change to a host goes through its `execute`. */
export interface TaskInterceptor extends ModuleInterceptor {
  /** Set only by the interceptor that makes a plan. */
  readonly planning?: PlanningHooks;
  /** Wraps a whole turn, those of includes and `meta` too. */
  turn<Next>(turn: Turn, take: () => Promise<Next | undefined>): Promise<Next | undefined>;
  /** Called instead of `runTask`. */
  run(taskRun: TaskRun): Promise<Result>;
}
export interface InterceptedOptions extends RunOptions {
  readonly interceptor?: TaskInterceptor;
}

/** A host has reached a task. A host has one turn at a time. */
export interface Turn {
  readonly batch: {
    readonly context: RunContext;
    readonly variables: Variables;
    readonly number: number;
    readonly hosts: readonly HostState[];
    readonly handlers: readonly (readonly Task[])[];
  };
  readonly host: HostState;
  readonly task: Task;
  /** The same object for all hosts that run the task together. */
  readonly round: object;
  readonly cursor: {
    readonly path: readonly number[];
    readonly handler: boolean;
    readonly rescued: boolean;
    readonly remaining: EnclosingList | undefined;
  };
}
/** The task lists that contain a task, innermost first. */
interface EnclosingList {
  readonly nodes: readonly Node[];
  readonly next?: EnclosingList;
}
