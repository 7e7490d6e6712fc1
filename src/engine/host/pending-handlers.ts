import type { Status } from '../../model/event.ts';
import type { Source } from '../../model/source.ts';
import type { Play, Task } from '../../ansible/playbook/types.ts';
import { isTemplate } from '../../ansible/playbook/fields.ts';
import { digest, writtenOf } from '../journal/digest.ts';
import type { StepResult, Notification } from '../journal/entry.ts';
import type { ActWatcher, Journal } from '../journal/journal.ts';
import type { RecordedNotification } from '../journal/history.ts';
import type { HostState } from '../state/host-state.ts';
import type { Result } from '../result/result.ts';
import type { Batch } from './batch.ts';
import { handlersFor, nameOf } from './handlers.ts';

type Written = Pick<Notification, 'id' | 'handler'>;

/** Only a task whose `notify` has no templates is sent ahead of its turn. */
const literalNames = ({ notify }: Task): readonly string[] => notify.flatMap(({ value }) => (isTemplate(value) ? [] : String(value)));

/**
 * Keeps one host's notifications in the journal, from before the change that causes them until their handlers have run. A resumed run
 * inherits the remaining ones, even if the notifying task no longer changes anything.
 */
export class PendingHandlers implements ActWatcher {
  notifiedAt: number | undefined;
  readonly #batch: Batch;
  readonly #host: HostState;
  readonly #journal: Journal;
  /** The notifications of tasks that have sent a change and not ended. Keyed by position, because stages copy the task. */
  readonly #tentative = new Map<Source, { readonly written: readonly Written[]; hasChanged: boolean }>();
  #confirmed: readonly Written[] = [];
  #flushes = 0;
  #acts = 0;
  /** The inherited notifications that the current flush handles. */
  #due: ReadonlyMap<Task, readonly RecordedNotification[]> = new Map();
  /** Handlers that ran for an inherited notification before the replay reached the task that caused it. */
  readonly #ranEarly = new Set<string>();

  constructor(batch: Batch, host: HostState, journal: Journal) {
    this.#batch = batch;
    this.#host = host;
    this.#journal = journal;
    journal.watch(host.name, this);
  }

  acting(task: Task, names: readonly string[] = literalNames(task)): void {
    this.#acts += 1;
    if (names.length === 0 || task.changedWhen?.some(({ value }) => value === false)) return;
    const { written = [], hasChanged = false } = this.#tentative.get(task.at) ?? {};
    this.#tentative.set(task.at, { written: this.#write(names, written), hasChanged });
  }
  ended({ at }: Task, { changed, failed }: StepResult, hasActed: boolean): void {
    const tentative = this.#tentative.get(at);
    if (tentative && changed && !failed) tentative.hasChanged = true;
    else if (tentative?.hasChanged === false && hasActed) this.#withdraw(at);
  }

  /** A task has ended. `names`: what it has notified. */
  conclude(task: Task, { isReplayed }: Result, status: Status, names: readonly string[]): void {
    const tentative = this.#tentative.get(task.at);
    // What a loop has changed before its failure stays changed.
    const stays = names.length > 0 || status === 'unreachable' || (status === 'failed' && tentative?.hasChanged === true);
    if (stays) {
      this.#tentative.delete(task.at);
      const written = this.#write(isReplayed ? [] : names, tentative?.written ?? []);
      const known = new Set(this.#confirmed.map(({ handler }) => handler));
      // One for each handler is enough: they all wait for the same flush.
      this.#journal.handled(written.filter(({ handler }) => known.has(handler)).map(({ id }) => id));
      this.#confirmed = [...this.#confirmed, ...written.filter(({ handler }) => !known.has(handler))];
    } else this.#withdraw(task.at);
    // Changes that were chained behind a failed task were not made.
    if (status === 'failed' || status === 'rescued') for (const at of this.#tentative.keys()) this.#withdraw(at);
  }

  /** Adds the inherited handlers that belong to this flush. A play's last flush also takes those whose own flush no longer exists. */
  beginFlush(isLast: boolean): void {
    const { notified } = this.#host;
    const isDue = ({ play, flush }: Notification): boolean => isLast || (play === this.#playDigest() && flush <= this.#flushes);
    this.#due = this.#inherited(isDue);
    for (const { on, play, handler } of this.#journal.resumed?.past.handledEarly ?? [])
      if (on === this.#host.name && play === this.#playDigest()) this.#ranEarly.add(handler);
    const isAnswered = (handler: Task): boolean => {
      const name = this.#digestOf(handler);
      return this.#ranEarly.has(name) && !this.#confirmed.some(one => one.handler === name);
    };
    if (this.#ranEarly.size > 0) for (const handler of this.#batch.handlers.flat().filter(isAnswered)) notified.delete(handler);
    for (const handler of this.#due.keys()) {
      if (!notified.has(handler)) this.#ranEarly.add(this.#digestOf(handler));
      notified.add(handler);
    }
  }
  async run(handler: Task, work: () => Promise<void>): Promise<void> {
    const due = this.#due.get(handler) ?? [];
    const [name, acts] = [this.#digestOf(handler), this.#acts];
    this.notifiedAt = due.at(-1)?.at;
    try {
      await work();
    } finally {
      this.notifiedAt = undefined;
    }
    // A handler that runs now covers every change made before the run was resumed.
    const inherited = this.#acts > acts ? (this.#inherited(() => true).get(handler) ?? []) : due;
    this.#journal.handled(
      [...inherited, ...this.#confirmed.filter(one => one.handler === name)].map(({ id }) => id),
      due.length > 0 && this.#ranEarly.has(name),
    );
    this.#confirmed = this.#confirmed.filter(one => one.handler !== name);
  }
  endFlush(isLast: boolean): void {
    this.#flushes += 1;
    if (isLast) this.drop();
  }
  /** The play is over for the host, and as in Ansible its notifications end with it. */
  drop(): void {
    this.#journal.handled(this.#confirmed.map(({ id }) => id));
    this.#confirmed = [];
  }

  #withdraw(at: Source): void {
    this.#journal.handled(this.#tentative.get(at)?.written.map(({ id }) => id) ?? []);
    this.#tentative.delete(at);
  }
  /** Journals the handlers of these names that are not yet among `written`, and returns all. */
  #write(names: readonly string[], written: readonly Written[]): readonly Written[] {
    const handlers = new Set(names.flatMap(name => handlersFor(this.#batch, this.#host, name)));
    const missing = [...handlers].filter(one => !written.some(({ handler }) => handler === this.#digestOf(one)));
    const added = missing.map(one => {
      const title = this.#journal.secrets.mask(one.name?.value ?? one.action);
      const about = { on: this.#host.name, play: this.#playDigest(), flush: this.#flushes, title };
      const handler = this.#digestOf(one);
      return { handler, id: this.#journal.notify({ ...about, handler, action: this.#actionOf(one) }) };
    });
    return [...written, ...added];
  }

  /** The inherited notifications by handler, except those that belong to a later play. */
  #inherited(isWanted: (notification: Notification) => boolean): ReadonlyMap<Task, readonly RecordedNotification[]> {
    const all = [...(this.#journal.resumed?.past.notifications.values() ?? [])].filter(one => one.on === this.#host.name && isWanted(one));
    // Gates and rollbacks have a label.
    if (all.length === 0 || this.#batch.label !== '') return new Map();
    const later = this.#plays().flatMap((_play, index) => (index < this.#batch.number ? [] : this.#playDigest(index)));
    const handlers = this.#batch.handlers.toReversed().flat();
    const found = all.flatMap(one => {
      const handler = handlers.find(it => this.#digestOf(it) === one.handler) ?? handlers.find(it => this.#actionOf(it) === one.action);
      return handler && !later.includes(one.play) ? [{ ...one, task: handler }] : [];
    });
    return Map.groupBy(found, ({ task }) => task);
  }

  #plays(): readonly Play[] {
    return this.#batch.context.project.playbooks.flatMap(({ plays }) => plays);
  }
  /** Stays the same when other plays are added or removed. */
  #playDigest(index = this.#batch.number - 1): string {
    const plays = this.#plays();
    const sameName = plays.slice(0, index).filter(({ name }) => name === plays[index]?.name);
    return digest([plays[index]?.name, sameName.length], this.#journal.secrets);
  }
  #digestOf(handler: Task): string {
    const name = nameOf(this.#batch, this.#host, handler);
    return name === undefined ? this.#actionOf(handler) : digest([handler.role?.name, name], this.#journal.secrets);
  }
  #actionOf({ name: _name, ...handler }: Task): string {
    return digest(writtenOf(handler), this.#journal.secrets);
  }
}
