import type { Counts, Event, Outcome, Status, TaskInfo } from '../../model/event.ts';
import type { Fields } from '../../model/module.ts';
import { lineWidth } from '../../model/text/wrap-text.ts';
import { diffText, paintDiff } from './diff.ts';
import { failureLines, failureOf, stoppedLines, taskTitle } from './failure.ts';
import { InventoryOrder } from './inventory-order.ts';
import { IGNORING, isMessage, itemLine, loopLines, outcomeLines } from './outcome-lines.ts';
import { type Paint, painter } from './paint.ts';
import { customStatsLines, recapLines } from './recap.ts';
import type { Report, Write } from './report.ts';
import { pythonJson } from './python-json.ts';
import type { ResultFormat } from './result-format.ts';
import { Warnings } from './warnings.ts';
import { fileName, hasFailed, interruptedText, taskHostKey, warningText } from './event-text.ts';

export interface PlainOptions {
  /** The number of -v: 1 prints results, 2 adds task paths, 3 prints results on several lines. */
  readonly verbosity: number;
  readonly diff: boolean;
  readonly color: boolean;
  /** Whether the set_stats values follow the recap. */
  readonly customStats?: boolean;
  /** Terminal width; banners are filled up to it, to 80 without a terminal. */
  readonly columns?: number;
  readonly deprecations?: boolean;
  /** How results are written; left out: as JSON. */
  readonly format?: ResultFormat;
  /** Outcomes that are not shown. */
  readonly hidden?: readonly Status[];
  /** A task of which all outcomes are hidden has no heading either. */
  readonly hidesHeadings?: boolean;
  /** Failures go where warnings do. */
  readonly failuresApart?: boolean;
  /** Prints the task path above a failure, as -vv does for every task. */
  readonly showsFailedPath?: boolean;
  /** Marks headings in check mode. */
  readonly marksChecks?: boolean;
  /** Another recap than Ansible's. */
  readonly recap?: (hosts: Readonly<Record<string, Counts>>, paint: Paint, columns?: number) => string[];
  /** Warnings go here, as Ansible sends them to stderr; by default among the lines. */
  readonly warn?: Write;
}

/** The lines of Ansible's default callback, as people and scripts grep them, with an explanation below each failure. */
export const plainReport = (write: Write, options: PlainOptions): Report => {
  const lines = new PlainLines(write, options);
  return {
    handle: event => lines.handle(event),
    close: () => {
      lines.flush();
      return Promise.resolve();
    },
  };
};

class PlainLines {
  readonly #write: Write;
  readonly #warn: Write;
  readonly #warnings: Warnings;
  readonly #options: PlainOptions;
  readonly #paint: Paint;
  readonly #order: InventoryOrder;
  #play: number | undefined;
  #task: TaskInfo | undefined;
  /** The task whose banner was printed last. */
  #bannerTask: number | undefined;
  /** Hosts of this play do not wait for each other (strategies `free` and `host_pinned`), so lines are printed as they come. */
  #free = false;
  #isDryRun = false;
  readonly #items = new Set<string>();
  readonly #failedItems = new Map<string, string[]>();

  constructor(write: Write, options: PlainOptions) {
    this.#write = write;
    this.#warn = options.warn ?? write;
    this.#warnings = new Warnings(this.#warn, options);
    this.#options = options;
    this.#paint = painter(options.color);
    this.#order = new InventoryOrder(lines => this.#print(lines));
  }

  flush(): void {
    this.#order.flush();
  }

  handle(event: Event): void {
    if (!['item', 'outcome', 'host-start', 'host-wait', 'job', 'spent', 'session', 'notified', 'meta', 'warning'].includes(event.type))
      this.flush();
    switch (event.type) {
      case 'run-start':
        return this.#runStart(event);
      case 'play-start':
        return this.#playStart(event);
      case 'no-hosts':
        return this.#noHosts(event);
      case 'task-start':
        return this.#taskStart(event.task, event.hosts);
      case 'host-wait':
        return this.#print([this.#paint('faint', waitLine(event))]);
      case 'job':
        return this.#print([this.#paint('faint', jobLine(event))]);
      case 'item':
        return this.#item(event.outcome, event.item);
      case 'outcome':
        return this.#outcome(event.outcome);
      case 'included':
        this.#heading(event.task);
        return this.#print([this.#paint('skipped', includedLine(event))]);
      case 'session':
        if (event.client !== undefined && this.#options.verbosity >= 2)
          this.#print([this.#paint('faint', `<${event.host}> SSH client: ${event.client}`)]);
        return this.#options.verbosity < 3 ? undefined : this.#print([this.#paint('faint', `<${event.host}> EXEC ${event.command}`)]);
      case 'notified':
        return this.#notified(event);
      case 'meta':
        return this.#meta(event);
      case 'warning':
        return this.#warnings.print(warningText(event), event.at !== undefined);
      case 'playbook-end':
        return this.#recap(event.hosts);
      case 'recap':
        this.#recap(event.hosts);
        this.#customStats(event.custom ?? {});
        return this.#dryRun();
      case 'unknown-outcome':
        return this.#print([this.#paint('unreachable', `unknown: [${event.host}]: ${interruptedText(event.task)}`)]);
      case 'stopped':
        return this.#print([this.#paint('failed', `STOPPED: ${event.message}`), ...stoppedLines(event).map(line => `  ${line}`), '']);
    }
  }

  #recap(hosts: Readonly<Record<string, Counts>>): void {
    this.#banner('PLAY RECAP');
    const { recap = recapLines, columns } = this.#options;
    this.#print([...recap(hosts, this.#paint, columns), '']);
  }
  #customStats(stats: Readonly<Record<string, Fields>>): void {
    if (this.#options.customStats !== true || Object.keys(stats).length === 0) return;
    this.#banner('CUSTOM STATS:');
    this.#print([...customStatsLines(stats), '']);
  }

  #runStart({ playbooks, plays, check }: Extract<Event, { type: 'run-start' }>): void {
    this.#isDryRun = check && this.#options.marksChecks === true;
    for (const [index, file] of this.#options.verbosity < 2 ? [] : playbooks.entries()) {
      this.#banner(`PLAYBOOK: ${fileName(file)}`);
      this.#print([`${plays[index]} plays in ${file}`]);
    }
    this.#dryRun();
  }
  #dryRun(): void {
    if (this.#isDryRun) this.#banner('DRY RUN');
  }
  #mark(check = false): string {
    return check && this.#options.marksChecks === true ? ' [CHECK MODE]' : '';
  }

  #playStart({ play, name, check, free = false }: PlayHead): void {
    this.#play = play;
    this.#free = free;
    this.#bannerTask = undefined;
    this.#banner(`PLAY [${name.trim()}]${this.#mark(check)}`);
  }

  #noHosts({ play, name, why }: Extract<Event, { type: 'no-hosts' }>): void {
    if (why === 'none left') return this.#banner('NO MORE HOSTS LEFT');
    if (this.#play !== play) this.#playStart({ play, name });
    this.#print([this.#paint('skipped', 'skipping: no hosts matched')]);
  }

  #taskStart(task: TaskInfo, hosts: readonly string[]): void {
    this.#task = task;
    if (this.#free) return;
    if (this.#options.hidesHeadings !== true) this.#heading(task);
    this.#order.start(hosts);
  }

  #notified({ host, handler }: Extract<Event, { type: 'notified' }>): void {
    if (this.#options.verbosity < 2) return;
    const lines = [this.#paint('faint', `NOTIFIED HANDLER ${handler} for ${host}`)];
    if (this.#free) this.#print(lines);
    else this.#order.add(host, lines, false);
  }

  #meta({ task, host, message, skipReason }: Extract<Event, { type: 'meta' }>): void {
    if (this.#options.verbosity < 2) return;
    this.flush();
    this.#heading(task);
    this.#print([`META: ${skipReason ?? message}`]);
    if (skipReason !== undefined)
      this.#print([this.#paint('skipped', `skipping: [${host}] => ${pythonJson({ msg: message, skip_reason: skipReason })}`)]);
  }

  #item(outcome: Outcome, item: string): void {
    const key = taskHostKey(outcome);
    this.#items.add(key);
    if (hasFailed(outcome)) {
      this.#failedItems.set(key, [...(this.#failedItems.get(key) ?? []), ...this.#explain(outcome, item)]);
    }
    this.#add(outcome, [...this.#diff(outcome), itemLine(outcome, item, this.#detail)], false);
  }

  #outcome(outcome: Outcome): void {
    const key = taskHostKey(outcome);
    this.#warnings.printFromResult(outcome.result);
    const looped = this.#items.has(key) && Array.isArray(outcome.result['results']);
    const lines = looped ? loopLines(outcome, this.#detail) : [...this.#diff(outcome), ...outcomeLines(outcome, this.#detail)];
    if (lines.some(line => line.includes('fatal: [')) && this.#options.showsFailedPath === true && this.#options.verbosity < 2)
      lines.unshift(this.#taskPath(outcome.task));
    const why = hasFailed(outcome) ? (this.#failedItems.get(key) ?? this.#explain(outcome)) : [];
    this.#items.delete(key);
    this.#failedItems.delete(key);
    this.#add(outcome, [...lines, ...why], true);
  }

  #add(outcome: Outcome, found: readonly string[], done: boolean): void {
    const { task, host, status } = outcome;
    const lines = this.#options.hidden?.includes(status) === true ? [] : found;
    if (this.#task !== undefined && task.id !== this.#task.id) {
      // An outcome that comes after the next task has started: hosts do not wait for each other.
      this.flush();
      this.#free = true;
    }
    const isApart = this.#options.failuresApart === true && FAILURES.includes(status);
    const [printed, apart] = isApart ? [lines.filter(isIgnoring), lines.filter(line => !isIgnoring(line))] : [lines, []];
    if (lines.length > 0) this.#heading(task);
    if (apart.length > 0) this.#warn(`${apart.join('\n')}\n`);
    if (this.#free) this.#print(printed);
    else this.#order.add(host, printed, done);
  }

  /** Prints the task's banner, unless it was the last one. */
  #heading(task: TaskInfo): void {
    if (this.#bannerTask === task.id) return;
    this.#bannerTask = task.id;
    this.#banner(`${task.handler ? 'RUNNING HANDLER' : 'TASK'} [${taskTitle(task)}]${this.#mark(task.check)}`);
    if (this.#options.verbosity > 1)
      this.#print([this.#taskPath(task), ...(task.foreign ? [this.#paint('faint', 'third-party module')] : [])]);
  }
  #taskPath({ at }: TaskInfo): string {
    return this.#paint('faint', `task path: ${at.file}:${at.line}`);
  }

  #explain(outcome: Outcome, item?: string): string[] {
    const lines = failureLines(failureOf(outcome, item));
    return (isMessage(outcome) ? lines.slice(1) : lines).map(line => this.#paint('faint', line));
  }

  #diff({ changes, result, status, task, diff = this.#options.diff }: Outcome): string[] {
    const text = diff && status === 'changed' ? diffText(changes, result, task.action) : '';
    return text === '' ? [] : [paintDiff(text, this.#paint)];
  }

  get #width(): number {
    return lineWidth(this.#options.columns);
  }
  get #detail(): Parameters<typeof outcomeLines>[1] {
    const { verbosity, format } = this.#options;
    return { verbosity, paint: this.#paint, ...(format && { format }) };
  }

  /** Ansible's banner: a blank line, the title, stars up to the terminal's width but at least three. */
  #banner(title: string): void {
    this.#print(['', `${this.#paint('strong', title)} ${'*'.repeat(Math.max(3, this.#width - title.length))}`]);
  }

  #print(lines: readonly string[]): void {
    if (lines.length > 0) this.#write(`${lines.join('\n')}\n`);
  }
}

type PlayHead = Pick<Extract<Event, { type: 'play-start' }>, 'play' | 'name' | 'check' | 'free'>;

const FAILURES: readonly Status[] = ['failed', 'unreachable', 'ignored', 'rescued'];
const isIgnoring = (line: string): boolean => line.includes(IGNORING);

const waitLine = ({ host, task, reason, retriesLeft }: Extract<Event, { type: 'host-wait' }>): string =>
  retriesLeft === undefined
    ? `waiting: [${host}]: ${reason}`
    : `FAILED - RETRYING: [${host}]: ${taskTitle(task)} (${retriesLeft} retries left).`;
const jobLine = ({ host, id, state }: Extract<Event, { type: 'job' }>): string =>
  state === 'running' ? `ASYNC POLL on ${host}: jid=${id} started=1 finished=0` : `ASYNC ${state.toUpperCase()} on ${host}: jid=${id}`;
const includedLine = ({ file, hosts, item }: Extract<Event, { type: 'included' }>): string =>
  `included: ${file} for ${hosts.join(', ')}${item === undefined ? '' : ` => (item=${item})`}`;
