import type { OwedPermit, PermitLedger } from '../../guard/permit-types.ts';
import type { Task } from '../../playbook/types.ts';
import { digest, writtenOf } from './digest.ts';
import type { Ending, EntrySink, Setback, StepName } from './entry.ts';
import type { Past } from './past.ts';
import type { Questions } from './questions.ts';
import type { Secrets } from '../../model/secrets.ts';

/** What a resumed run has beside its journal. */
export interface Resumed {
  readonly past: Past;
  readonly questions: Questions;
}

interface HostProgress {
  steps: number;
  current?: { readonly name: StepName; readonly task: Task; hasActed: boolean } | undefined;
  hasChanged: boolean;
}

/** Notes what hosts do, each act before it is sent, so that a later run can go on where this one ends. It holds next to nothing itself. */
export class Journal implements PermitLedger {
  readonly secrets: Secrets;
  readonly resumed: Resumed | undefined;
  readonly #sink: EntrySink;
  readonly #hosts = new Map<string, HostProgress>();

  constructor(sink: EntrySink, secrets: Secrets, resumed?: Resumed) {
    this.#sink = sink;
    this.secrets = secrets;
    this.resumed = resumed;
  }

  /** A host is at one step at a time. */
  begin(name: StepName, task: Task): void {
    this.#of(name.host).current = { name, task, hasActed: false };
  }
  /** Resolves when a command may be sent. */
  intend(name: StepName): Promise<void> {
    this.#sink.write({ type: 'intent', ...name });
    return this.#sink.sync();
  }
  /**
   * An act of this task is about to be sent to this host, in the task's turn or ahead of it. Should its answer never be noted, a resumed run counts the task as
   * changed, though it finds nothing left to do.
   */
  acting(host: string, task: Task): void {
    const { current } = this.#of(host);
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
  end(name: StepName, ended?: Ending): void {
    const progress = this.#of(name.host);
    const hasActed = this.hasActed(name.host);
    progress.steps += 1;
    progress.hasChanged ||= hasActed && ended?.changed === true;
    progress.current = undefined;
    this.#sink.write({ type: 'step', ...name, ...(ended && { ended }) });
    if (hasActed && name.command !== undefined) this.#sink.flush();
  }
  setBack(host: string, setback: Setback): void {
    this.#sink.write({ type: 'setback', host, ...setback });
  }

  /** How many steps a host has taken, replayed ones included. */
  steps(host: string): number {
    return this.#of(host).steps;
  }
  /** In the step that it is at. */
  hasActed(host: string): boolean {
    return this.#of(host).current?.hasActed === true;
  }
  /** By what was not replayed. */
  hasChanged(host: string): boolean {
    return this.#of(host).hasChanged;
  }
  /** May tasks to come be replayed on this host? */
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
