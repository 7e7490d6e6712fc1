import type { OwedPermit, PermitLedger } from '../../cluster/guard/permit-types.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import { digest, keyedDigest, writtenOf } from './digest.ts';
import type { StepResult, EntrySink, Notification, FailureSpan, StepName } from './entry.ts';
import type { RunHistory } from './history.ts';
import type { RerunPrompts } from './rerun-prompts.ts';
import type { Secrets } from '../../model/secrets.ts';

/** The additional state of a resumed run. */
export interface Resumed {
  readonly past: RunHistory;
  readonly questions: RerunPrompts;
}

/** Observes a host's changes before the journal is flushed, so that its own entries are flushed with them. */
export interface ActWatcher {
  /** `notifications` is unset for a change that is sent ahead of its task's turn. */
  acting(task: Task, notifications: readonly string[] | undefined): void;
  /** A step has ended with a result. */
  ended(task: Task, ending: StepResult, hasActed: boolean): void;
  /** While a handler runs that an earlier invocation left pending: the number of that entry. */
  readonly notifiedAt: number | undefined;
}

interface HostProgress {
  watcher?: ActWatcher;
  steps: number;
  current?: { readonly name: StepName; readonly task: Task; readonly notifications: readonly string[]; hasActed: boolean } | undefined;
  hasChanged: boolean;
}

/** A write-ahead log of what hosts do, so that a later run can resume where this one ended. It keeps almost no state in memory. */
export class Journal implements PermitLedger {
  readonly secrets: Secrets;
  readonly resumed: Resumed | undefined;
  readonly #sink: EntrySink;
  readonly #hosts = new Map<string, HostProgress>();
  readonly #key: () => string;
  #lastId: number;

  /** `key` returns the secret for keyed digests, which is the same in every invocation. */
  constructor(sink: EntrySink, secrets: Secrets, resumed?: Resumed, key = (): string => '') {
    this.#key = key;
    this.#lastId = resumed?.past.lastId ?? 0;
    this.#sink = sink;
    this.secrets = secrets;
    this.resumed = resumed;
  }

  keyedDigest(value: unknown): string {
    return keyedDigest(value, this.#key());
  }
  watch(host: string, watcher: ActWatcher): void {
    this.#of(host).watcher = watcher;
  }
  notifiedAt(host: string): number | undefined {
    return this.#of(host).watcher?.notifiedAt;
  }
  /** Returns its id. */
  notify(notification: Omit<Notification, 'id'>): number {
    const id = (this.#lastId += 1);
    this.#sink.write({ type: 'notify', id, ...notification });
    return id;
  }
  /** `isEarly`: the handler ran before the replay reached the task that notified it. */
  handled(ids: readonly number[], isEarly = false): void {
    for (const id of ids) this.resumed?.past.notifications.delete(id);
    if (ids.length > 0) this.#sink.write({ type: 'handled', ids, ...(isEarly && { isEarly }) });
  }
  editing(on: string, edit: string, after: Buffer | undefined): void {
    this.#sink.write({ type: 'edit', on, edit, after: after ? this.keyedDigest(after) : '' });
  }

  /** A host runs one step at a time. */
  begin(name: StepName, task: Task, notifications: readonly string[] = []): void {
    this.#of(name.host).current = { name, task, notifications, hasActed: false };
  }
  /** Resolves when a command may be sent. */
  intend(name: StepName): Promise<void> {
    this.#sink.write({ type: 'intent', ...name });
    return this.#sink.sync();
  }
  /**
   * A change of this task is about to be sent to the host, in the task's turn or ahead of it. If its result is never recorded, a resumed
   * run reports the task as changed, even if it finds nothing left to do.
   */
  acting(host: string, task: Task): void {
    const { current, watcher } = this.#of(host);
    watcher?.acting(task, current?.task === task ? current.notifications : undefined);
    if (current?.task === task) current.hasActed = true;
    this.#sink.write(
      current?.task === task ? { type: 'act', ...current.name } : { type: 'ahead', host, task: digest(writtenOf(task), this.secrets) },
    );
    this.#sink.flush();
  }
  retrying(name: StepName): void {
    this.#sink.write({ type: 'retry', ...name });
    this.#sink.flush();
  }
  end(name: StepName, ended?: StepResult): void {
    const progress = this.#of(name.host);
    const hasActed = this.hasActed(name.host);
    if (ended && progress.current) progress.watcher?.ended(progress.current.task, ended, hasActed);
    progress.steps += 1;
    progress.hasChanged ||= hasActed && ended?.changed === true;
    progress.current = undefined;
    this.#sink.write({ type: 'step', ...name, ...(ended && { ended }) });
    if (hasActed && name.command !== undefined) this.#sink.flush();
  }
  recordFailure(host: string, setback: FailureSpan): void {
    this.#sink.write({ type: 'setback', host, ...setback });
  }

  /** How many steps a host has taken, replayed ones included. */
  steps(host: string): number {
    return this.#of(host).steps;
  }
  /** Whether the host has sent a change in its current step. */
  hasActed(host: string): boolean {
    return this.#of(host).current?.hasActed === true;
  }
  /** Whether a step that was not replayed changed the host. */
  hasChanged(host: string): boolean {
    return this.#of(host).hasChanged;
  }
  /** Whether upcoming tasks may be replayed on this host. */
  isReplaying(host: string): boolean {
    return this.resumed?.past.hasMore(host) === true;
  }

  granted(host: string, permit: OwedPermit): void {
    const { current } = this.#of(host);
    if (current) this.#sink.write({ type: 'permit', ...current.name, permit });
  }
  healthy({ guard, on }: Pick<OwedPermit, 'guard' | 'on'>): void {
    this.resumed?.past.settle({ guard, on });
    this.#sink.write({ type: 'healthy', guard, on });
  }
  owed(host?: string): readonly OwedPermit[] {
    return this.resumed?.past.owed(host) ?? [];
  }

  #of(host: string): HostProgress {
    let progress = this.#hosts.get(host);
    if (!progress) this.#hosts.set(host, (progress = { steps: 0, hasChanged: false }));
    return progress;
  }
}
