import type { Node, Task } from '../../ansible/playbook/types.ts';
import { SpeculationRejected } from '../../ansible/template/io.ts';
import type { VariableSources } from '../../ansible/vars/precedence.ts';
import type { FlatOptions, RunOptions } from '../options.ts';
import type { execute } from './modules/execute.ts';
import type { HostState } from '../state/host-state.ts';
import type { Result } from '../result/result.ts';
import type { TaskRun } from './execution.ts';
import type { TaskRunner } from './run-task.ts';

/** A host has come to a task. It is at one at a time. */
export interface Turn {
  readonly batch: {
    readonly runner: TaskRunner;
    readonly number: number;
    readonly hosts: readonly HostState[];
    readonly handlers: readonly (readonly Task[])[];
  };
  readonly host: HostState;
  readonly task: Task;
  /** The same object for all hosts that take the task together. */
  readonly round: object;
  readonly cursor: {
    readonly path: readonly number[];
    readonly handler: boolean;
    readonly rescued: boolean;
    readonly remaining: Around | undefined;
  };
}
/** The lists of tasks that a task is in, from the innermost. */
interface Around {
  readonly nodes: readonly Node[];
  readonly next?: Around;
}

/** Stands between a run and its tasks: to make a plan, or to hold the run to one. No act may be made but by its `execute`. */
export interface TaskInterceptor {
  /** The run is a check that is to find what a real one would do: `ansible_check_mode` is false, and what differs each time is not evaluated. */
  readonly foresees: boolean;
  /** Around a whole turn, those of includes and `meta` too. */
  turn<Next>(turn: Turn, take: () => Promise<Next | undefined>): Promise<Next | undefined>;
  /** In the place of `runner.run`. */
  run(runner: TaskRunner, taskRun: TaskRun): Promise<Result>;
  /** In the place of `execute`. */
  readonly execute: typeof execute;
  /** What templates are to see of a host's variables. */
  variables?(host: HostState, sources: VariableSources): VariableSources;
  /** Takes the answer of a check's guards: their names, or E_GUARD. */
  guards?(host: HostState, answer: Promise<readonly string[]>): Promise<void>;
}
export type FlatInterceptedOptions = FlatOptions & Pick<InterceptedOptions, 'interceptor'>;
export interface InterceptedOptions extends RunOptions {
  readonly interceptor?: TaskInterceptor;
}

/** Thrown where an overseer's variable is read before it has a value. It is no KplayError, so nothing takes it for the failure of a task. */
export class UnknownValueError extends Error {}
export const isUnknownValue = (error: unknown): error is Error =>
  error instanceof UnknownValueError || error instanceof SpeculationRejected;
