import { stripVTControlCharacters } from 'node:util';
import type { Event, Outcome, Status, TaskInfo } from '../../../model/event.ts';
import { durationText } from '../duration.ts';
import { taskTitle } from '../failure.ts';
import type { Paint, Tone } from '../paint.ts';
import { counted, hasFailed } from '../event-text.ts';
import { firstLine, fittedNames, truncate } from './fit-text.ts';
import type { Size } from './screen.ts';

/** What one host has done, does, and waits for. */
interface LiveHost {
  readonly name: string;
  readonly pastStatuses: Status[];
  task?: TaskInfo;
  sinceMs: number;
  started: boolean;
  waitsFor?: string;
  failed?: string;
}

const GLYPHS: Readonly<Record<Status, readonly [glyph: string, tone: Tone]>> = {
  ok: ['·', 'ok'],
  changed: ['●', 'changed'],
  skipped: ['–', 'skipped'],
  failed: ['✖', 'failed'],
  unreachable: ['!', 'unreachable'],
  ignored: ['~', 'warning'],
  rescued: ['↺', 'warning'],
};
/** Glyphs of past tasks on a row. */
const MAX_GLYPHS = 24;
/** What part of a row a name may take. */
const NAME_SHARE = 0.4;

/** The state of a play for the live view. The time is always given, never read. */
export class HostTable {
  readonly #name: string;
  readonly #startedMs: number;
  readonly #hosts: Map<string, LiveHost>;
  readonly #paint: Paint;
  readonly #tasks = new Set<number>();
  #task: TaskInfo | undefined;
  #changed = 0;
  /** The first line of the latest warning is shown; all of it is printed when the play is over. */
  #notice: string | undefined;

  constructor({ name, hosts, time }: Extract<Event, { type: 'play-start' }>, paint: Paint) {
    this.#name = name;
    this.#startedMs = Date.parse(time);
    this.#hosts = new Map(hosts.map(host => [host, newHost(host, this.#startedMs)]));
    this.#paint = paint;
  }

  handle(event: Event): void {
    if (event.type === 'task-start') {
      this.#task = event.task;
      this.#tasks.add(event.task.id);
      const atMs = Date.parse(event.time);
      for (const host of event.hosts) this.#begin(host, event.task, atMs, false);
    } else if (event.type === 'host-start') {
      this.#begin(event.host, event.task, Date.parse(event.time), true);
    } else if (event.type === 'host-wait') {
      this.#host(event.host).waitsFor =
        event.retriesLeft === undefined ? event.reason : `${event.reason} (${event.retriesLeft} retries left)`;
    } else if (event.type === 'item') {
      delete this.#host(event.outcome.host).waitsFor;
    } else if (event.type === 'outcome') {
      this.#end(event.outcome);
    } else if (event.type === 'unknown-outcome') {
      this.#host(event.host).failed = 'interrupted';
    } else if (event.type === 'warning') {
      this.#notice = event.message;
    }
  }

  /** A line for the play and one for each host. If there are more hosts than rows, the busy ones are shown. */
  lines({ rows, columns }: Size, nowMs: number): string[] {
    const hosts = [...this.#hosts.values()];
    const head = this.#head(hosts, { rows, columns }, nowMs);
    const notice = this.#notice === undefined ? [] : [this.#paint('warning', `[WARNING]: ${firstLine(this.#notice)}`)];
    const availableRows = Math.max(1, rows - head.length - notice.length);
    const shown = hosts.length <= availableRows ? hosts : mostInteresting(hosts, availableRows - 1);
    const hidden = [...new Set(hosts).difference(new Set(shown))];
    const names = fittedNames(
      shown.map(({ name }) => name),
      Math.floor(columns * NAME_SHARE),
    );
    const width = Math.max(...names.map(name => name.length), 0);
    const trail = Math.min(MAX_GLYPHS, Math.max(...shown.map(host => host.pastStatuses.length), 0), Math.max(4, columns - width - 40));
    return [
      ...head,
      ...shown.map((host, index) => this.#row(host, names[index]!.padEnd(width), trail, nowMs)),
      ...(hidden.length === 0 ? [] : [this.#paint('faint', hiddenHostsLine(hidden))]),
      ...notice,
    ];
  }

  /** The line that stays on screen when the play is over. */
  summary(nowMs: number, columns = Infinity): { readonly line: string; readonly failed: boolean } {
    const failed = [...this.#hosts.values()].filter(host => host.failed !== undefined).length;
    const parts = [
      counted(this.#hosts.size, 'host'),
      counted(this.#tasks.size, 'task'),
      ...(this.#changed === 0 ? [] : [this.#paint('changed', `${this.#changed} changed`)]),
      ...(failed === 0 ? [] : [this.#paint('failed', `${failed} failed`)]),
      durationText(nowMs - this.#startedMs),
    ];
    const [play, said] = [`PLAY [${this.#name}]`, parts.join(', ')];
    const fits = `${play}  ${stripVTControlCharacters(said)}`.length <= columns;
    return { line: `${play}${fits ? '' : '\n'}  ${said}`, failed: failed > 0 };
  }

  /** One line, or two where that is too long. Names are cut, and never how far the task has come. */
  #head(hosts: readonly LiveHost[], { rows, columns }: Size, nowMs: number): string[] {
    const done = hosts.filter(({ task }) => task === undefined).length;
    const failed = hosts.filter(host => host.failed !== undefined).length;
    const progress = `  ${done}/${hosts.length} hosts${failed === 0 ? '' : `, ${failed} failed`}`;
    const elapsed = `  ${durationText(nowMs - this.#startedMs)}`;
    const title = (word: string, name: string, room = Infinity): string => `${word} [${truncate(firstLine(name), room - 7)}]`;
    const task = (room?: number): string => (this.#task === undefined ? '' : title('TASK', taskTitle(this.#task), room));
    const play = title('PLAY', this.#name, columns - elapsed.length);
    const rest = `${this.#task === undefined ? '' : '  '}${task()}${progress}${elapsed}`;
    if (play.length + rest.length <= columns || rows < 5) return [this.#paint('strong', play) + rest];
    return [this.#paint('strong', play) + elapsed, (task(columns - progress.length) + progress).trimStart()];
  }

  #host(name: string): LiveHost {
    const known = this.#hosts.get(name) ?? newHost(name, this.#startedMs);
    this.#hosts.set(name, known);
    return known;
  }

  #begin(name: string, task: TaskInfo, atMs: number, started: boolean): void {
    Object.assign(this.#host(name), { task, sinceMs: atMs, started });
  }

  #end(outcome: Outcome): void {
    const { host, status, message, result } = outcome;
    const state = this.#host(host);
    state.pastStatuses.push(status);
    delete state.task;
    delete state.waitsFor;
    if (status === 'changed') this.#changed += 1;
    if (hasFailed(outcome)) state.failed = message ?? (typeof result['msg'] === 'string' ? result['msg'] : status);
  }

  #row(host: LiveHost, name: string, trail: number, nowMs: number): string {
    const marks = host.pastStatuses.slice(-trail);
    const painted = marks.map(status => this.#paint(GLYPHS[status][1], GLYPHS[status][0])).join('') + ' '.repeat(trail - marks.length);
    return `${name}  ${painted}  ${this.#doing(host, nowMs)}`.trimEnd();
  }

  #doing({ task, waitsFor, failed, sinceMs }: LiveHost, nowMs: number): string {
    if (task === undefined) return failed === undefined ? '' : this.#paint('failed', firstLine(failed));
    const elapsed = durationText(nowMs - sinceMs);
    const elsewhere = task.id === this.#task?.id ? '' : `${firstLine(taskTitle(task))}  `;
    return waitsFor === undefined
      ? `${elsewhere}${this.#paint('faint', elapsed)}`
      : `${elsewhere}${elapsed}  ${this.#paint('warning', firstLine(waitsFor))}`;
  }
}

const newHost = (name: string, sinceMs: number): LiveHost => ({ name, pastStatuses: [], sinceMs, started: false });

/** Hosts that wait or run, longest first, then those that failed; returned in inventory order. */
const mostInteresting = (hosts: readonly LiveHost[], room: number): LiveHost[] => {
  const rank = ({ waitsFor, task, started, failed }: LiveHost): number => {
    if (waitsFor !== undefined) return 0;
    if (task !== undefined) return started ? 1 : 2;
    return failed === undefined ? 4 : 3;
  };
  const first = new Set(hosts.toSorted((a, b) => rank(a) - rank(b) || a.sinceMs - b.sinceMs).slice(0, room));
  return hosts.filter(host => first.has(host));
};

const hiddenHostsLine = (hidden: readonly LiveHost[]): string => {
  const failed = hidden.filter(host => host.task === undefined && host.failed !== undefined).length;
  const busy = hidden.filter(({ task }) => task !== undefined).length;
  const parts = [
    [busy, 'busy'],
    [failed, 'failed'],
    [hidden.length - busy - failed, 'done'],
  ] as const;
  return `… ${hidden.length} more: ${parts.flatMap(([count, word]) => (count === 0 ? [] : [`${count} ${word}`])).join(', ')}`;
};
