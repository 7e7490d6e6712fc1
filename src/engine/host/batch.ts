import { taskName } from '../../ansible/playbook/select.ts';
import type { Located, Node, Play, Task } from '../../ansible/playbook/types.ts';
import type { Pacing } from '../../cluster/guard/pacing.ts';
import type { Permits } from '../../cluster/guard/permits.ts';
import type { TaskInfo } from '../../model/event.ts';
import type { Result } from '../result/result.ts';
import type { HostState } from '../state/host-state.ts';
import type { RunContext } from '../state/run-context.ts';
import type { Variables } from '../state/variables.ts';
import type { TaskInterceptor } from '../task/interceptor.ts';
import { PlayEnded } from './control-flow.ts';
import { Lockstep, type Position, Round } from './lockstep.ts';
import pLimit, { type LimitFunction } from 'p-limit';

export interface BatchParts {
  readonly context: RunContext;
  readonly play: Play;
  readonly number: number;
  readonly hosts: readonly HostState[];
  readonly gather: Task | undefined;
  readonly handlers: readonly (readonly Task[])[];
  readonly variables: Variables;
  readonly interceptor: TaskInterceptor | undefined;
  readonly pacing: Pacing;
  readonly permits: Permits;
  readonly forceHandlers: boolean;
  readonly maxFailPercentage: number | undefined;
  readonly limit: LimitFunction;
  /** Prefix for task names. */
  readonly label: string;
  /** Once a host has failed, the others stop at their next task. */
  readonly together: boolean;
  /** Whether --tags and --skip-tags apply to included tasks. */
  readonly isSelectedByTags: boolean;
}

/** Why a host failed. `task` is undefined if no single task was the cause. */
export interface HostFailure {
  readonly task: TaskInfo | undefined;
  readonly result: Result;
}

/** The hosts that go through a play together (`serial`), and the state that they share. */
export class Batch {
  readonly play: Play;
  /** The play's number. */
  readonly number: number;
  readonly hosts: readonly HostState[];
  /** The hosts that this process runs: all of them, unless it is a shard. */
  readonly ownHosts: readonly HostState[];
  readonly gather: Task | undefined;
  /** In the order they run; includes may add to the end. */
  readonly handlers: (readonly Task[])[];
  readonly variables: Variables;
  readonly interceptor: TaskInterceptor | undefined;
  readonly pacing: Pacing;
  readonly permits: Permits;
  readonly forceHandlers: boolean;
  readonly isSelectedByTags: boolean;
  readonly label: string;
  /** A host's failure may end the play for the others. */
  readonly failureStopsOthers: boolean;
  readonly lockstep: Lockstep;
  /** Tasks of includes that were compiled for prefetching. */
  readonly prefetchedIncludes = new Map<Task, Map<string, readonly Node[]>>();
  /** Hosts that any_errors_fatal is about to fail. */
  readonly failing = new Set<string>();
  /** Set by any_errors_fatal: no later batch or play may start. */
  broken = false;
  /** Hosts that started a task other than fact gathering. */
  readonly begun = new Set<string>();
  /** Hosts that failed and were not rescued, in order of failure. */
  readonly failures = new Map<string, HostFailure>();
  readonly context: RunContext;
  /** One debugger prompt at a time. */
  readonly inDebugger = pLimit(1);
  readonly #throttles = new Map<Task, LimitFunction>();
  readonly #parts: BatchParts;

  constructor(parts: BatchParts) {
    this.#parts = parts;
    this.context = parts.context;
    this.play = parts.play;
    this.number = parts.number;
    this.hosts = parts.hosts;
    this.gather = parts.gather;
    this.handlers = [...parts.handlers];
    this.variables = parts.variables;
    this.interceptor = parts.interceptor;
    this.pacing = parts.pacing;
    this.permits = parts.permits;
    this.forceHandlers = parts.forceHandlers;
    this.isSelectedByTags = parts.isSelectedByTags;
    this.label = parts.label;
    this.failureStopsOthers = parts.together || parts.maxFailPercentage !== undefined;
    this.ownHosts = parts.hosts.filter(({ name }) => parts.context.shard?.owns(name) !== false);
    this.lockstep = new Lockstep(this.ownHosts.map(({ name }) => name));
  }

  /** Waits for the other hosts under the linear strategy. Ends the play if max_fail_percentage is exceeded. */
  async arrive(host: string, position: Position): Promise<Round> {
    this.context.io.signal.throwIfAborted();
    const round = this.play.strategy === 'linear' ? await this.lockstep.arrive(host, position) : new Round([host]);
    if (!round.shared('lost', () => this.isLost())) return round;
    const reason = new PlayEnded('max_fail_percentage');
    this.lockstep.end(reason);
    round.settle();
    throw reason;
  }

  /** The hosts that are still in the play, but have not reached this round's task. */
  absentFrom(round: Round): readonly HostState[] {
    const present = new Set(round.hosts);
    return this.hosts.filter(({ name, out }) => !out && !present.has(name));
  }

  /** With --step, asks whether to run the task: once for all hosts under the linear strategy. */
  async confirms(task: Task, { name }: HostState, handler: boolean): Promise<boolean> {
    const one = this.play.strategy === 'linear' ? '' : ` on ${name}`;
    return (await this.context.io.confirm?.(`${handler ? 'HANDLER' : 'TASK'}: ${taskName(task)}${one}`)) ?? true;
  }

  /** Names the task with the first host's variables, as Ansible does, and announces it. */
  start(task: Task, round: Round, host: HostState, handler: boolean): TaskInfo {
    const keywords = this.variables.keywords(host, task);
    const check = keywords.flagIfDefined('checkMode', this.context.mode.check);
    const info = { ...this.context.taskInfo(task, this.number, this.#parts.label + keywords.name(), handler), ...(check && { check }) };
    this.context.io.emit({ type: 'task-start', task: info, hosts: round.hosts });
    return info;
  }

  /** The health check at the end of a guarded section, as a task for reports. */
  guardInfo(scope: Located<string> | 'play'): TaskInfo {
    const [name, at] = scope === 'play' ? ['guard', this.play.at] : [`guard: ${scope.value}`, scope.at];
    return { id: this.context.nextTaskId(), play: this.number, name, action: 'guard', handler: false, at };
  }

  /**
   * Applies --forks and `throttle`. A host that holds a permit bypasses both, as the hosts waiting for that permit may occupy every slot.
   */
  limited<T>(host: HostState, task: Task, work: () => Promise<T>): Promise<T> {
    if (this.permits.isAlone(host.name) || this.context.journal?.owed(host.name).length) return work();
    const most = this.variables.keywords(host, task).number(task.throttle) ?? 0;
    if (most <= 0) return this.#parts.limit(work);
    const throttle = this.#throttles.get(task) ?? pLimit(most);
    this.#throttles.set(task, throttle);
    return throttle(() => this.#parts.limit(work));
  }

  /** Records why a host failed. The first cause is kept. */
  fail(host: HostState, task: TaskInfo | undefined, result: Result): void {
    if (!this.failures.has(host.name)) this.failures.set(host.name, { task, result });
  }
  /** Whether the host must stop because another one failed. A host that failed itself still runs its `always`. */
  stops(host: HostState): boolean {
    return this.#parts.together && this.failures.size > 0 && !this.failures.has(host.name);
  }

  /** Marks all other hosts to fail at their current task (any_errors_fatal). */
  failOthers(failed: ReadonlySet<string>, among: (host: string) => boolean = () => true): void {
    for (const { name, out } of this.hosts) if (!out && !failed.has(name) && among(name)) this.failing.add(name);
  }
  /** Whether `failOthers` has marked the host. Clears the mark. */
  failsWithOthers({ name }: HostState): boolean {
    return this.failing.delete(name);
  }

  /** max_fail_percentage counts against the size of the batch, and must be exceeded. */
  isLost(): boolean {
    const most = this.#parts.maxFailPercentage;
    return most !== undefined && (this.hosts.filter(({ failed }) => failed).length / this.hosts.length) * 100 > most;
  }
}
