import type { OwedPermit } from '../../cluster/guard/permit-types.ts';
import type { StepResult, Entry, Notification, FailureSpan, StepName } from './entry.ts';
import { EditHistory } from './edit-history.ts';

/** One invocation of a run: the original one, or a `--resume`. */
export interface Invocation {
  readonly entries: Iterable<Entry>;
  /** It ran to its end, so its failed steps are retried. An interrupted invocation is first completed as it was going. */
  readonly isFinished: boolean;
  /** Its controller has rebooted since, so entries that were not synced may be lost. */
  readonly mayLackEnd: boolean;
}

/** What the journal records about a step. */
export interface RecordedStep {
  readonly command: string | undefined;
  ended?: StepResult | undefined;
  /** `failed`: it must be retried. `stale`: its effect or result may be outdated. */
  redo?: 'failed' | 'stale' | undefined;
  /** A change was sent, and its result is unknown. */
  isOpen: boolean;
  /** It has changed something, or may have. */
  hasChanged: boolean;
  /** The number of completed `until` attempts of an unfinished step. */
  attempts: number;
  /** The invocations in which it last sent a change and last ended, counted from 1; 0 means never. */
  actedIn: number;
  endedIn: number;
  /** The number of the entry with which it last ended. */
  endedAt?: number;
}

/** `at`: the number of its entry. */
export type RecordedNotification = Notification & { readonly at: number };

/** What a run did before it was resumed. Steps are removed from it as hosts reach them. */
export class RunHistory {
  readonly edits = new EditHistory();
  /** Notifications whose handlers have not run yet, by ID. */
  readonly notifications = new Map<number, RecordedNotification>();
  /** Notifications whose handlers a resumed run ran before it replayed the tasks that caused them. */
  readonly handledEarly: Notification[] = [];
  /** The highest id of a notification. */
  lastId = 0;
  #entries = 0;
  /** By host, or `ONCE`, then by key. */
  readonly #steps = new Map<string, Map<string, RecordedStep[]>>();
  readonly #changedIn = new Map<string, number>();
  /** Recorded commands that the user has matched to a task whose arguments changed. */
  readonly #variants = new Set<RecordedStep>();
  readonly #ahead = new Set<string>();
  readonly #owed = new Map<string, { readonly host: string; readonly step: RecordedStep; readonly permit: OwedPermit }>();

  constructor(invocations: readonly Invocation[]) {
    for (const [index, invocation] of invocations.entries()) this.#read(invocation, index + 1);
  }

  #read({ entries, isFinished, mayLackEnd }: Invocation, number: number): void {
    const met = new Map<RecordedStep[], number>();
    const inOrder = new Map<string, RecordedStep[]>();
    const unsure = new Set<RecordedStep>();
    for (const entry of entries) {
      const at = (this.#entries += 1);
      if (entry.type === 'ahead') this.#ahead.add(`${entry.task} ${entry.host}`);
      else if (entry.type === 'edit') this.edits.sent(entry.on, entry.edit, entry.after);
      else if (entry.type === 'notify') this.notifications.set((this.lastId = entry.id), { ...entry, at });
      else if (entry.type === 'handled') this.#handled(entry.ids, entry.isEarly === true);
      else if (entry.type === 'healthy') this.settle(entry);
      else if (entry.type === 'setback') {
        if (isFinished) markForRetry(inOrder.get(entry.host) ?? [], entry);
      } else {
        const equal = this.#equalTo(entry);
        const index = met.get(equal) ?? 0;
        const step = (equal[index] ??= { command: entry.command, isOpen: false, hasChanged: false, attempts: 0, actedIn: 0, endedIn: 0 });
        if (entry.type === 'permit') this.#owed.set(nameOf(entry.permit), { host: entry.host, step, permit: entry.permit });
        else if (entry.type === 'intent') unsure.add(step);
        else if (entry.type === 'act') sent(step, number);
        else if (entry.type === 'retry') Object.assign(step, { isOpen: false, attempts: step.attempts + 1 });
        else {
          unsure.delete(step);
          met.set(equal, index + 1);
          if (entry.ended) {
            ended(step, entry.ended, number, at);
            this.edits.ended(entry, entry.ended);
          }
          if (!inOrder.get(entry.host)?.push(step)) inOrder.set(entry.host, [step]);
        }
      }
    }
    this.edits.endInvocation();
    if (mayLackEnd) for (const step of unsure) sent(step, number);
  }
  #handled(ids: readonly number[], isEarly: boolean): void {
    if (isEarly) this.handledEarly.push(...ids.flatMap(id => this.notifications.get(id) ?? []));
    for (const id of ids) this.notifications.delete(id);
  }
  #equalTo(name: StepName): RecordedStep[] {
    const ofHost = this.#steps.get(ownerOf(name)) ?? new Map<string, RecordedStep[]>();
    const equal = ofHost.get(name.key) ?? [];
    this.#steps.set(ownerOf(name), ofHost.set(name.key, equal));
    return equal;
  }

  has(name: StepName): boolean {
    return this.#steps.get(ownerOf(name))?.has(name.key) === true;
  }
  take(name: StepName): RecordedStep | undefined {
    const ofHost = this.#steps.get(ownerOf(name));
    const equal = ofHost?.get(name.key);
    if (equal?.length === 1) ofHost!.delete(name.key);
    const step = equal?.shift();
    if (step?.hasChanged) this.#changedIn.set(name.host, Math.max(step.actedIn, this.changedIn(name.host)));
    return step;
  }
  /** The last invocation that made one of the changes replayed so far on the host. */
  changedIn(host: string): number {
    return this.#changedIn.get(host) ?? 0;
  }
  /**
   * Whether this task sent a different command that the host has not reached yet. If so, this may be the same command with edited
   * arguments.
   */
  hasVariant(name: StepName): boolean {
    return this.#variantOf(name) !== undefined;
  }
  /**
   * Called when the user treats the command as done, which accounts for its variant. If it runs instead, it may be a new command, and the
   * variant may still come.
   */
  takeVariant(name: StepName): void {
    const variant = this.#variantOf(name);
    if (variant) this.#variants.add(variant);
  }
  #variantOf(name: StepName): RecordedStep | undefined {
    const isIt = (step: RecordedStep): boolean =>
      step.command === name.command && step.actedIn > 0 && !step.redo && !this.#variants.has(step);
    return this.#left(ownerOf(name)).find(isIt);
  }
  /** Whether the host has completed steps that were not replayed yet. */
  hasMore(host: string): boolean {
    return this.#left(host).some(step => step.ended && !step.redo);
  }
  #left(owner: string): readonly RecordedStep[] {
    return [...(this.#steps.get(owner)?.values() ?? [])].flat();
  }
  hasSentAhead(host: string, task: string): boolean {
    return this.#ahead.has(`${task} ${host}`);
  }

  /** Permits whose hosts were not confirmed healthy afterward: all of them, or those granted to one host or step. */
  owed(by?: string | RecordedStep): readonly OwedPermit[] {
    return [...this.#owed.values()].filter(({ host, step }) => by === undefined || by === host || by === step).map(({ permit }) => permit);
  }
  settle(permit: Pick<OwedPermit, 'guard' | 'on'>): void {
    this.#owed.delete(nameOf(permit));
  }
}

/** No host has this name. */
const ONCE = '';
const ownerOf = ({ host, once }: StepName): string => (once ? ONCE : host);
const nameOf = ({ guard, on }: Pick<OwedPermit, 'guard' | 'on'>): string => `${guard}@${on}`;

const sent = (step: RecordedStep, actedIn: number): void =>
  void Object.assign(step, { ended: undefined, redo: undefined, isOpen: true, hasChanged: true, actedIn });
const ended = (step: RecordedStep, ending: StepResult, endedIn: number, endedAt: number): void => {
  // A change that failed may have been partly applied.
  const hasChanged = ending.changed === true || (ending.failed === true && step.hasChanged);
  Object.assign(step, { ended: ending, redo: undefined, isOpen: false, hasChanged, attempts: 0, endedIn, endedAt });
};

/** Marks the steps that a host has to repeat. The steps after a failure ran because of it, so they are stale too. */
const markForRetry = (steps: readonly RecordedStep[], { from, to, undone = to }: FailureSpan): void => {
  const failed = steps.slice(from, to).filter(step => step.ended?.failed);
  for (const step of failed) step.redo = 'failed';
  for (const step of steps.slice(undone)) step.redo ??= 'stale';
  if (from < to || undone < to) return;
  // An assertion would fail forever on the recorded results that precede it.
  const before = steps.slice(0, from);
  for (const step of before.slice(before.findLastIndex(({ hasChanged }) => hasChanged) + 1)) if (step.ended?.result) step.redo ??= 'stale';
};
