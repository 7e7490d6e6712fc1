import type { Event, Outcome, TaskInfo } from '../../../model/event.ts';
import type { Plain } from '../../../model/module.ts';
import { wrapText } from '../../../model/text/wrap-text.ts';
import { diffText, paintDiff } from '../diff.ts';
import { counted, hasFailed, taskHostKey } from '../event-text.ts';
import { failureLines, failureOf } from '../failure.ts';
import { hostNames, NAMES_WIDTH, withoutHost } from '../host-names.ts';
import { shortName, shownFields } from '../outcome-lines.ts';
import { type Paint, painter, type Tone } from '../paint.ts';
import type { Write } from '../report.ts';
import { firstLine } from './fit-text.ts';
import { isNewChange, type Phase } from './phase.ts';
import { taskName } from './phase-text.ts';
import type { Terminal } from './screen.ts';

type Kind = 'changed' | 'info' | 'failed' | 'unreachable' | 'unknown';

/** Hosts with the same result for a task. */
interface Group {
  readonly kind: Kind;
  readonly details: readonly string[];
  readonly hosts: Set<string>;
}

interface HeldTask {
  readonly task: TaskInfo;
  readonly sinceMs: number;
  readonly groups: Map<string, Group>;
}

interface LogOptions {
  readonly color: boolean;
  readonly diff: boolean;
  readonly check: boolean;
}

/** Failures come last, where they stay on the screen longest. */
const TONES: ReadonlyMap<Kind, Tone> = new Map([
  ['changed', 'changed'],
  ['info', 'skipped'],
  ['unknown', 'unreachable'],
  ['unreachable', 'unreachable'],
  ['failed', 'failed'],
]);
/** How many distinct results of one kind are printed in full for a task. */
const MAX_GROUPS = 50;
/** A host that hangs does not keep the results of the others off the screen for longer. */
const MAX_HELD_MS = 10_000;
const INDENT = '    ';

/**
 * The lines of one phase that stay above the phase list: changes, diffs, debug messages and failures. A task's results are held until it
 * ends, so that hosts with the same result share an entry.
 */
export class PhaseLog {
  readonly #phase: Phase;
  readonly #terminal: Terminal;
  readonly #write: Write;
  readonly #options: LogOptions;
  readonly #paint: Paint;
  readonly #held = new Map<number, HeldTask>();
  /** The items of loops that have not ended. Only the outcome shows whether a failed item was ignored. */
  readonly #items = new Map<string, Extract<Event, { type: 'item' }>[]>();
  #hasHeading = false;

  constructor(phase: Phase, terminal: Terminal, write: Write, options: LogOptions) {
    this.#phase = phase;
    this.#terminal = terminal;
    this.#write = write;
    this.#options = options;
    this.#paint = painter(options.color);
  }

  handle(event: Event): void {
    if (event.type === 'item') {
      const key = taskHostKey(event.outcome);
      const items = this.#items.get(key) ?? [];
      this.#items.set(key, items);
      items.push(event);
    } else if (event.type === 'outcome') this.#outcome(event);
    else if (event.type === 'unknown-outcome') this.#interrupted(event);
  }

  /** Prints the results of tasks that have ended or were held too long. Without a time, prints everything. */
  flush(nowMs = Infinity): void {
    for (const held of this.#held.values()) {
      if (nowMs - held.sinceMs < MAX_HELD_MS && this.#phase.isRunning(held.task)) continue;
      this.#held.delete(held.task.id);
      this.#print(held);
    }
  }

  #outcome({ outcome, time }: Extract<Event, { type: 'outcome' }>): void {
    const kind = kindOf(outcome);
    const items = this.#takeItems(outcome).filter(item => kindOf(item.outcome) === kind);
    if (kind === undefined) return;
    const details = items.length > 0 ? items.flatMap(item => this.#details(item.outcome, item.item)) : this.#details(outcome);
    this.#hold(outcome, time, kind, details);
  }

  /** The items that an interrupted loop had finished are still changes. */
  #interrupted(event: Extract<Event, { type: 'unknown-outcome' }>): void {
    const changed = this.#takeItems(event).filter(({ outcome }) => isNewChange(outcome));
    const details = changed.flatMap(({ outcome, item }) => [`item=${item}`, ...this.#details(outcome, item)]);
    if (changed.length > 0) this.#hold(event, event.time, 'changed', details);
    this.#hold(event, event.time, 'unknown', ['The task was interrupted. It may or may not have changed the host.']);
  }

  #takeItems(of: Pick<Outcome, 'task' | 'host'>): readonly Extract<Event, { type: 'item' }>[] {
    const items = this.#items.get(taskHostKey(of)) ?? [];
    this.#items.delete(taskHostKey(of));
    return items;
  }

  #details(outcome: Outcome, item?: string): readonly string[] {
    if (hasFailed(outcome)) return failureDetails(outcome, item);
    if (isDebug(outcome)) return Object.values(shownFields(outcome, 0)).flatMap(messageLines);
    const { changes, result, task, diff = this.#options.diff } = outcome;
    const text = diff ? diffText(changes, result, task.action).trimEnd() : '';
    return text === '' ? [] : text.split('\n');
  }

  #hold({ task, host }: Pick<Outcome, 'task' | 'host'>, time: string, kind: Kind, details: readonly string[]): void {
    const held = this.#held.get(task.id) ?? { task, sinceMs: Date.parse(time), groups: new Map<string, Group>() };
    this.#held.set(task.id, held);
    const text = details.join('\n');
    // Failures that differ only in the host's name and address have the same cause.
    const own = `${kind} ${kind === 'failed' || kind === 'unreachable' ? withoutHost(text, host) : text}`;
    const fits = held.groups.has(own) || [...held.groups.values()].filter(group => group.kind === kind).length < MAX_GROUPS;
    const key = fits ? own : kind;
    const group = held.groups.get(key) ?? { kind, details: fits ? details : ['(other results; use -v to show them)'], hosts: new Set() };
    held.groups.set(key, group);
    group.hosts.add(host);
  }

  #print({ task, groups }: HeldTask): void {
    const positions = new Map(this.#phase.hosts.map(({ name }, index) => [name, index]));
    const inInventoryOrder = (a: string, b: string): number => (positions.get(a) ?? 0) - (positions.get(b) ?? 0);
    const lines = [...TONES.keys()].flatMap(kind =>
      [...groups.values()]
        .filter(group => group.kind === kind)
        .map(group => ({ group, hosts: [...group.hosts].toSorted(inInventoryOrder) }))
        .toSorted((a, b) => inInventoryOrder(a.hosts[0]!, b.hosts[0]!))
        .flatMap(({ group, hosts }) => [...this.#entryLines(task, kind, hosts), ...this.#detailLines(group)]),
    );
    const heading = this.#hasHeading ? [] : ['', this.#paint('strong', firstLine(this.#phase.name))];
    this.#hasHeading = true;
    this.#write(`${[...heading, ...lines].join('\n')}\n`);
  }

  /** `changed  Install the unit  h[1:3]`, with the hosts on their own lines if they do not fit. */
  #entryLines(task: TaskInfo, kind: Kind, hosts: readonly string[]): readonly string[] {
    const { columns = 80 } = this.#terminal;
    const label = (kind === 'changed' && (task.check ?? this.#options.check) ? 'would change' : kind).padEnd('changed'.length);
    const isFailure = kind !== 'changed' && kind !== 'info';
    const isAll = !isFailure && hosts.length > 3 && hosts.length === this.#phase.hosts.length;
    const names = isAll ? `all ${counted(hosts.length, 'host')}` : hostNames(hosts, NAMES_WIDTH[isFailure ? 'failed' : 'other']);
    const indent = ' '.repeat(label.length + 4);
    const wrap = (text: string): string[] => wrapText(text, Math.max(20, columns - indent.length), { breaksLong: false, atHyphens: false });
    const [title, where] = [wrap(taskName(task)), firstLine(names)];
    const fits = indent.length + title.at(-1)!.length + 2 + where.length <= columns;
    const lines = fits
      ? title.with(-1, `${title.at(-1)}  ${this.#paint('faint', where)}`)
      : [...title, ...wrap(where).map(line => this.#paint('faint', line))];
    return lines.map((line, index) => (index === 0 ? `  ${this.#paint(TONES.get(kind)!, label)}  ` : indent) + line);
  }

  /** Not wrapped: they may contain a command to copy. */
  #detailLines({ kind, details }: Group): readonly string[] {
    return details.map(line => (line === '' ? '' : INDENT + (kind === 'changed' ? paintDiff(line, this.#paint) : line)));
  }
}

const isDebug = ({ task }: Outcome): boolean => shortName(task.action) === 'debug';

/** Undefined for results that are not shown. Runbooks ignore and rescue the failures that they expect. */
const kindOf = (outcome: Outcome): Kind | undefined => {
  const { status } = outcome;
  if (status === 'failed' || status === 'unreachable') return status;
  if (isNewChange(outcome)) return 'changed';
  return status === 'ok' && isDebug(outcome) ? 'info' : undefined;
};

/** Without the task's name, which the entry already has. */
const failureDetails = (outcome: Outcome, item?: string): readonly string[] =>
  failureLines(failureOf(outcome, item))
    .filter(line => !line.startsWith('  task: '))
    .flatMap(line => line.slice(2).split('\n'));

const messageLines = (value: Plain): readonly string[] => {
  if (Array.isArray(value)) return value.flatMap(messageLines);
  return (typeof value === 'string' ? value.trimEnd() : JSON.stringify(value, null, 2)).split('\n');
};
