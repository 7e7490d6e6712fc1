import type { Event, Outcome } from '../../../model/event.ts';
import { wrapText } from '../../../model/text/wrap-text.ts';
import { diffText } from '../diff.ts';
import { counted, hasFailed, taskHostKey } from '../event-text.ts';
import { failureOf } from '../failure.ts';
import { FEW_HOSTS, hostNames, NAMES_WIDTH, withoutHost } from '../host-names.ts';
import { shortName, shownFields } from '../outcome-lines.ts';
import { painter } from '../paint.ts';
import { type PlainOptions, plainReport } from '../plain.ts';
import { fittedRecapLines } from '../recap.ts';
import type { Report, Write } from '../report.ts';

type ResultEvent = Extract<Event, { type: 'item' | 'outcome' }>;

/** Hosts with the same result for a task. */
interface HostGroup {
  readonly hosts: string[];
  /** What is printed: the items and the outcome of the one that is first in the inventory. */
  example: readonly ResultEvent[];
}
interface HeldTask {
  readonly alike: Map<string, HostGroup>;
  /** Hosts beyond the last kind that is printed. */
  readonly others: Pick<Outcome, 'host' | 'status'>[];
  readonly sinceMs: number;
}

/** How many different things are printed of one task; of failures twice as many. */
const MAX_KINDS = 50;
/** A host that hangs does not keep the results of the others off the screen for longer. */
const MAX_HELD_MS = 10_000;
const PASSED_ON: readonly Event['type'][] = ['no-hosts', 'playbook-end', 'recap', 'warning', 'unknown-outcome', 'stopped'];

/**
 * The lines that stay above the host table, in Ansible's format: changes, failures, diffs, debug messages and the recap. In a play
 * with many hosts, a task's lines are held until it ends, and one host's lines represent all hosts with the same result.
 */
export class NotableLines {
  readonly #write: Write;
  readonly #options: PlainOptions;
  readonly #lines: Report;
  /** The play's hosts, with their places in the inventory. */
  #places = new Map<string, number>();
  /** The play's hosts do not wait for each other, so the start of a task does not imply the end of another. */
  #isFree = false;
  /** Items worth reading, of loops that are not over. */
  readonly #items = new Map<string, ResultEvent[]>();
  readonly #held = new Map<number, HeldTask>();

  constructor(write: Write, options: PlainOptions) {
    this.#write = write;
    this.#options = options;
    this.#lines = plainReport(write, { ...options, recap: fittedRecapLines });
  }

  handle(event: Event): void {
    if (event.type === 'item' || event.type === 'outcome') return this.#result(event);
    if (event.type === 'task-start' && !this.#isFree) this.release();
    if (event.type === 'play-start') {
      this.#places = new Map(event.hosts.map((host, index) => [host, index]));
      this.#isFree = event.free === true;
    }
    if (PASSED_ON.includes(event.type)) this.#lines.handle(event);
  }

  /** Prints what has been held for too long at this time; without one, all. */
  release(nowMs = Infinity): void {
    for (const [id, { sinceMs }] of this.#held) if (nowMs - sinceMs >= MAX_HELD_MS) this.#print(id);
  }

  /** The same for the end of a play, when loops that were interrupted will have no outcome any more. */
  endPlay(): void {
    for (const items of this.#folds ? this.#items.values() : []) this.#hold(items);
    this.#items.clear();
    this.release();
  }

  get #folds(): boolean {
    return this.#places.size > FEW_HOSTS;
  }

  #result(event: ResultEvent): void {
    const { outcome } = event;
    const key = taskHostKey(outcome);
    const items = this.#items.get(key) ?? [];
    // Only the outcome says that failed items were ignored.
    if (isNotable(outcome, this.#options.diff) || (event.type === 'outcome' && items.length > 0)) {
      items.push(event);
      if (!this.#folds) this.#lines.handle(event);
      else if (event.type === 'outcome') this.#hold(items);
      this.#items.set(key, items);
    }
    if (event.type === 'outcome') this.#items.delete(key);
  }

  #hold(events: readonly ResultEvent[]): void {
    const { outcome, time } = events.at(-1)!;
    const { task, host, status } = outcome;
    const held = this.#held.get(task.id) ?? { alike: new Map<string, HostGroup>(), others: [], sinceMs: Date.parse(time) };
    this.#held.set(task.id, held);
    const kind = events.map(event => kindOf(event, this.#options.diff)).join('\n');
    const alike = held.alike.get(kind);
    if (alike) {
      alike.hosts.push(host);
      if (this.#byPlace(host, alike.example[0]!.outcome.host) < 0) alike.example = events;
    } else if (held.alike.size < MAX_KINDS * (hasFailed(outcome) ? 2 : 1)) held.alike.set(kind, { hosts: [host], example: events });
    else held.others.push({ host, status });
  }

  /** Failures come last, where they are still on the screen. */
  #print(id: number): void {
    const { alike, others } = this.#held.get(id)!;
    this.#held.delete(id);
    const outcomeOf = ({ example }: HostGroup): Outcome => example.at(-1)!.outcome;
    const kinds = [...alike.values()].toSorted(
      (a, b) => Number(hasFailed(outcomeOf(a))) - Number(hasFailed(outcomeOf(b))) || this.#byPlace(outcomeOf(a).host, outcomeOf(b).host),
    );
    for (const kind of kinds) {
      for (const event of kind.example) this.#lines.handle(event);
      const rest = kind.hosts.filter(host => host !== outcomeOf(kind).host);
      if (rest.length > 0) this.#names(`same on ${counted(rest.length, 'more host')}`, rest, outcomeOf(kind));
    }
    for (const [status, group] of Map.groupBy(others, other => other.status)) {
      const hosts = group.map(({ host }) => host);
      this.#names(`${status} with other results (use -v to show them) on ${counted(hosts.length, 'more host')}`, hosts, { status });
    }
  }

  #names(lead: string, hosts: readonly string[], outcome: Pick<Outcome, 'status'>): void {
    const { columns = 80, color } = this.#options;
    const inOrder = hosts.toSorted((a, b) => this.#byPlace(a, b));
    const names = hostNames(inOrder, hasFailed(outcome) ? NAMES_WIDTH.failed : NAMES_WIDTH.other);
    const lines = wrapText(`${lead}: ${names}`, Math.max(20, columns - 4), { breaksLong: false, atHyphens: false });
    this.#write(`${painter(color)(hasFailed(outcome) ? 'failed' : 'faint', `  ${lines.join('\n    ')}`)}\n`);
  }

  #byPlace(a: string, b: string): number {
    return (this.#places.get(a) ?? 0) - (this.#places.get(b) ?? 0);
  }
}

const shownDiff = ({ diff: own, changes, result }: Outcome, diff: boolean): string => ((own ?? diff) ? diffText(changes, result) : '');
const isDebug = ({ task }: Outcome): boolean => shortName(task.action) === 'debug';

const isNotable = (outcome: Outcome, diff: boolean): boolean =>
  outcome.status === 'changed' || hasFailed(outcome) || (isDebug(outcome) && outcome.status === 'ok') || shownDiff(outcome, diff) !== '';

/** The key by which results are grouped. It omits times and other fields that differ between hosts. */
const kindOf = (event: ResultEvent, diff: boolean): string => {
  const { outcome } = event;
  const head = [outcome.status, event.type === 'item' ? event.item : ''];
  if (hasFailed(outcome)) {
    const { message, stderr, stdout } = failureOf(outcome);
    return withoutHost([...head, outcome.result['rc'], message, stderr, stdout].join('\n'), outcome.host);
  }
  const isLoop = Array.isArray(outcome.result['results']);
  return JSON.stringify([head, shownDiff(outcome, diff), isDebug(outcome) && !isLoop && shownFields(outcome, 0)]);
};
