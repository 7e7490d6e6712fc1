import type { Block, Located, Node, Task } from '../../ansible/playbook/types.ts';
import type { TaskInfo } from '../../model/event.ts';
import { Chain } from '../remote/chain.ts';
import { syncDisks } from '../remote/disk-sync.ts';
import { failure, outcomeOf } from '../result/result.ts';
import type { HostState } from '../state/host-state.ts';
import { GATHERED } from '../state/store-result.ts';
import type { Batch } from './batch.ts';
import { linksAllowed } from './chaining.ts';
import { HostEnded, HostFailed } from './control-flow.ts';
import { type Cursor, type Failure, followedBy, type HostRun, type Next, type Remaining } from './cursor.ts';
import { executeTask } from './execute-task.ts';
import { resolveNotifications } from './handlers.ts';
import { include } from './include.ts';
import type { Position, Round } from './lockstep.ts';
import { runMeta } from './meta.ts';
import { PendingHandlers } from './pending-handlers.ts';
import { type FailurePoint, ResumeTracker } from './resume-tracker.ts';
import { assertTaskSupportsShards } from './shard-barrier.ts';

/** Takes one host through one batch of a play, in step with the others. */
export class HostRunner implements HostRun {
  readonly batch: Batch;
  readonly host: HostState;
  readonly pending: PendingHandlers | undefined;
  readonly #resumeTracker: ResumeTracker;
  readonly chain: Chain | undefined;
  constructor(batch: Batch, host: HostState) {
    this.batch = batch;
    this.host = host;
    const { journal } = batch.context;
    this.pending = journal && new PendingHandlers(batch, host, journal);
    this.#resumeTracker = new ResumeTracker(journal, host);
    const links = linksAllowed(batch);
    this.chain = links > 0 ? new Chain(links) : undefined;
  }

  async run(): Promise<void> {
    const { batch, host } = this;
    const start = { rescued: false, handler: false, guard: batch.play.keywords.guard };
    try {
      if (batch.gather && !(batch.context.config.gathering === 'smart' && host.hasFact(GATHERED)))
        await this.task(batch.gather, { ...start, path: [-1], remaining: this.#afterGather() });
      for (const [index, section] of batch.play.sections.entries()) {
        await this.#section(index, section.nodes, { ...start, path: [index, 0], remaining: this.#afterSection(index) });
      }
      await this.#leave(batch.play.keywords.guard ?? 'play');
      await this.#leave('play');
    } catch (error) {
      if (!(error instanceof HostFailed || error instanceof HostEnded)) throw error;
      host.failed ||= error instanceof HostFailed;
      if (host.failed) batch.fail(host, undefined, { fields: { failed: true }, changes: [], message: error.message });
      if (error instanceof HostFailed) this.#resumeTracker.end(error.setback);
      batch.broken ||= error instanceof HostFailed && error.fatal;
      host.leave();
    } finally {
      await syncDisks(batch.context, host.name).finally(async () => {
        await batch.permits.drop(host.name);
        batch.lockstep.leave(host.name);
      });
    }
  }

  /** pre_tasks, roles and tasks, or post_tasks; and its handlers, which force_handlers runs even where a task failed. */
  async #section(index: number, nodes: readonly Node[], cursor: Cursor): Promise<void> {
    try {
      await this.nodes(nodes, cursor);
    } catch (error) {
      if (!(error instanceof HostFailed && this.batch.forceHandlers)) throw error;
      error.setback ??= this.#resumeTracker.failurePoint().setback;
      // The play's host lists omit the host from here on, including in its handlers.
      this.host.leave();
      await this.flush([index, 1]);
      throw error;
    }
    await this.flush([index, 1], index === this.batch.play.sections.length - 1);
  }

  /** Releases the permits of a guarded section. If the host does not become healthy, it fails, and so do all other hosts. */
  async #leave(scope: Located<string> | 'play'): Promise<void> {
    const { batch, host } = this;
    if (!batch.permits.holdsAny(host.name)) return;
    const info = (): TaskInfo => batch.guardInfo(scope);
    try {
      const waiting = batch.context.waiting(info, host.name);
      await batch.context.measure(host.name)({ on: 'wait' }, () => batch.permits.leave(host.name, scope, waiting));
    } catch (error) {
      const result = failure(error);
      const guard = info();
      host.count('failed', false);
      batch.context.io.emit({ type: 'outcome', outcome: outcomeOf(guard, host.name, result, 'failed') });
      batch.fail(host, guard, result);
      batch.failOthers(new Set([host.name]));
      throw new HostFailed(result.message, true);
    }
  }

  /** Nothing is prefetched across a handler flush, unless the policy allows it. */
  #afterSection(index: number): Remaining | undefined {
    const next = this.batch.play.sections[index + 1];
    return !this.batch.context.lookAhead.stopsAtFlush && next
      ? { nodes: next.nodes, from: 0, ...followedBy(this.#afterSection(index + 1)) }
      : undefined;
  }
  #afterGather(): Remaining | undefined {
    const first = this.batch.play.sections[0];
    return first && { nodes: first.nodes, from: 0 };
  }

  async nodes(nodes: readonly Node[], cursor: Cursor): Promise<void> {
    for (const [index, node] of nodes.entries()) {
      const remaining: Remaining = { nodes, from: index + 1, ...followedBy(cursor.remaining) };
      const here = { ...cursor, path: [...cursor.path, index], remaining };
      if (node.kind === 'block') await this.#block(node, here);
      else await this.task(node, here);
    }
  }

  async #block(block: Block, cursor: Cursor): Promise<void> {
    const always: Remaining = { nodes: block.always, from: 0, ...followedBy(cursor.remaining) };
    let failure: HostFailed | undefined;
    let failurePoint: FailurePoint | undefined;
    const began = this.#resumeTracker.steps;
    let { clearings } = this.host;
    const part = async (nodes: readonly Node[], number: number, rescued: boolean, remaining: Remaining | undefined): Promise<void> => {
      try {
        await this.nodes(nodes, { ...cursor, path: [...cursor.path, number], remaining, rescued, guard: block.guard ?? cursor.guard });
      } catch (error) {
        if (!(error instanceof HostFailed)) throw error;
        failure = error;
        failurePoint ??= this.#resumeTracker.failurePoint(error.setback);
        ({ clearings } = this.host);
        // The play's host lists omit the host from here on, including in `always`.
        if (!rescued) this.host.leave();
      }
    };
    await part(block.block, 0, cursor.rescued || block.rescue.length > 0, always);
    if (failure && block.rescue.length > 0) {
      failure = undefined;
      await part(block.rescue, 1, cursor.rescued, always);
      if (!failure) failurePoint = undefined;
    }
    try {
      await part(block.always, 2, cursor.rescued, cursor.remaining);
    } catch (ended) {
      // `meta: end_play` and its like do not undo a failure.
      this.host.failed ||= failure !== undefined;
      throw ended;
    }
    // After `meta: clear_host_errors` in `always`, the host continues after the block.
    if (failure && this.host.clearings === clearings)
      throw Object.assign(failure, { setback: this.#resumeTracker.afterBlock(failurePoint!, began) });
    if (block.guard && block.guard !== cursor.guard) await this.#leave(block.guard);
  }

  /** Handlers that this host was notified of, in the order they are defined; one pass. */
  async flush(path: Position, isLast = false): Promise<void> {
    const { batch, host } = this;
    resolveNotifications(batch, host);
    this.pending?.beginFlush(isLast);
    // A restarted service may persist state based on the new files, so a crash must not lose those files.
    if (host.notified.size > 0) await syncDisks(batch.context, host.name);
    const handlers = batch.handlers.flat();
    for (const [index, handler] of handlers.entries()) {
      if (!host.notified.delete(handler)) continue;
      const remaining: Remaining = { nodes: handlers.slice(index + 1).filter(other => host.notified.has(other)), from: 0 };
      const cursor = { path: [...path, index], remaining, rescued: false, handler: true, guard: batch.play.keywords.guard };
      await (this.pending?.run(handler, () => this.task(handler, cursor)) ?? this.task(handler, cursor));
    }
    this.pending?.endFlush(isLast);
  }

  async task(task: Task, cursor: Cursor): Promise<void> {
    const { batch, host } = this;
    if (!cursor.handler && host.passesOver(task)) return;
    const { role } = task;
    if (role && !task.implicit && !cursor.handler && !role.allowDuplicates && host.hasDoneRole(role.key)) return;
    const next = await this.together(cursor.path, round => {
      const take = (): Promise<Next | undefined> => this.#turn(task, round, cursor);
      return batch.interceptor?.turn({ batch, host, task, round, cursor }, take) ?? take();
    });
    await next?.();
  }

  /**
   * Runs `step` in lockstep with the other hosts. If another host's failure is fatal, this host fails once all have finished the step, so
   * that the rescue around this step catches the failure and not the one around the next.
   */
  async together<T>(position: Position, step: (round: Round) => Promise<T>): Promise<T> {
    const { batch, host } = this;
    const failWithOthers = (): void => {
      if (batch.failsWithOthers(host)) throw new HostFailed('another host failed and any_errors_fatal is set');
    };
    const round = await batch.arrive(host.name, position);
    this.#resumeTracker.beginTask();
    let taken: T;
    try {
      if (batch.stops(host)) throw new HostEnded('another host of the batch failed');
      failWithOthers();
      taken = await step(round);
    } finally {
      round.settle();
    }
    // Other hosts may be waiting for this host's permit.
    if (!batch.permits.isAlone(host.name)) await round.ended;
    failWithOthers();
    return taken;
  }

  /** One task; returns what it leads to: included tasks, handlers. */
  async #turn(task: Task, round: Round, cursor: Cursor): Promise<Next | undefined> {
    const { batch, host } = this;
    assertTaskSupportsShards(batch, task, round, cursor.handler);
    if (task.action === 'meta') return runMeta(this, task, round, cursor);
    if (!(await round.shared('confirmed', () => batch.confirms(task, host, cursor.handler)))) return undefined;
    const info = round.shared('info', () => batch.start(task, round, host, cursor.handler));
    if (task.action === 'include_tasks' || task.action === 'include_role') return include(this, task, info, round, cursor);
    await executeTask(this, { task, info, round, cursor });
    if (task.guard && task.guard !== cursor.guard) await this.#leave(task.guard);
    return undefined;
  }

  failAt({ task, result, round, once }: Failure): never {
    throw new HostFailed(result.message ?? 'failed', this.failOthers(task, round, once));
  }
  failOthers(task: Task, round: Round, once: boolean): boolean {
    const { batch, host } = this;
    const fatal = once || batch.variables.keywords(host, task).untemplatedFlag('anyErrorsFatal', batch.context.config.anyErrorsFatal);
    round.failed.add(host.name);
    if (fatal) round.failAll(() => batch.failOthers(round.failed));
    return fatal;
  }
}
