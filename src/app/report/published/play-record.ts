import type { Outcome, Status, TaskInfo } from '../../../model/event.ts';
import { place, type Source } from '../../../model/source.ts';
import { taskHostKey } from '../event-text.ts';
import { taskTitle } from '../failure.ts';
import { FEW_HOSTS, withoutHost } from '../host-names.ts';
import { type Output, outputOf, published } from './result-output.ts';

/** A task with all batches of its play. */
export interface TaskRecord {
  readonly info: TaskInfo;
  readonly startedMs: number;
  durationMs: number;
  readonly results: Map<string, Result>;
}

/** Hosts on which a task ended alike. */
export interface Result {
  readonly status: Status | 'unknown';
  readonly hosts: string[];
  /** Only for the first `LISTED_HOSTS` hosts. */
  readonly turns: HostTiming[];
  /** The first host's. There is none where a limit was reached. */
  readonly said?: ResultDetails;
}
export interface HostTiming {
  readonly host: string;
  readonly delegate?: string;
  readonly endedMs: number;
  readonly durationMs: number;
}
export interface ResultDetails {
  readonly output: Output;
  readonly items: readonly Item[];
  readonly itemsLeftOut: number;
}
export interface Item {
  readonly label: string;
  readonly delegate?: string;
  readonly status: Status;
  readonly output: Output;
}

/** Up to so many hosts, a report has a column or a test case for each. */
export const LISTED_HOSTS = 50;
/** Different results of a task, and items of a loop; as many again if they are failures. */
const MAX_KINDS = 50;

/** How many characters of output a run's record may still take. Failures have their own, so that chatter cannot crowd them out. */
export interface OutputBudget {
  failures: number;
  others: number;
}

export const isFailure = ({ status }: Pick<Result, 'status'>): boolean => !['ok', 'changed', 'skipped'].includes(status);
const limitOf = (result: Pick<Result, 'status'>): number => MAX_KINDS * (isFailure(result) ? 2 : 1);
const delegateOf = ({ host, delegate = host }: Outcome): Pick<HostTiming, 'delegate'> => (delegate === host ? {} : { delegate });

/** What became of a play's tasks. Its size grows with hosts and tasks, and not with what they print. */
export class PlayRecord {
  readonly name: string;
  readonly at: Source | undefined;
  readonly tasks: TaskRecord[] = [];
  note: string | undefined;
  /** When its last outcome came. */
  endedMs = 0;
  readonly #room: OutputBudget;
  /** Hosts with their places in the inventory. */
  readonly #places = new Map<string, number>();
  /** By where a task is written: its records, and how many of them each host has come to. */
  readonly #written = new Map<string, { readonly records: TaskRecord[]; readonly reached: number[] }>();
  readonly #started = new Map<number, { readonly record: TaskRecord; untilMs: number }>();
  readonly #loops = new Map<string, { readonly items: Item[]; itemsLeftOut: number }>();

  constructor(
    { name, at, hosts = [] }: { readonly name: string; readonly at?: Source; readonly hosts?: readonly string[] },
    room: OutputBudget,
  ) {
    this.name = name;
    this.at = at;
    this.#room = room;
    for (const host of hosts) this.placeOf(host);
  }

  get hosts(): readonly string[] {
    return [...this.#places.keys()];
  }

  placeOf(host: string): number {
    if (!this.#places.has(host)) this.#places.set(host, this.#places.size);
    return this.#places.get(host)!;
  }

  /** A later batch goes on with the record of the first; a host that comes to a task again gets a new one. */
  start(info: TaskInfo, hosts: readonly string[], atMs: number): void {
    if (this.#started.has(info.id)) return;
    const key = `${place(info.at)} ${taskTitle(info)}`;
    const { records, reached } = this.#written.get(key) ?? { records: [], reached: [] };
    this.#written.set(key, { records, reached });
    const index = hosts.reduce((most, host) => Math.max(most, reached[this.placeOf(host)] ?? 0), 0);
    for (const host of hosts) reached[this.placeOf(host)] = index + 1;
    if (index === records.length) {
      records.push({ info, startedMs: atMs, durationMs: 0, results: new Map() });
      this.tasks.push(records[index]!);
    }
    this.#started.set(info.id, { record: records[index]!, untilMs: atMs });
  }

  item(outcome: Outcome, label: string): void {
    const key = taskHostKey(outcome);
    const loop = this.#loops.get(key) ?? { items: [], itemsLeftOut: 0 };
    this.#loops.set(key, loop);
    if (loop.items.length >= limitOf(outcome)) loop.itemsLeftOut += 1;
    else loop.items.push({ label: published(label, 200), status: outcome.status, output: outputOf(outcome), ...delegateOf(outcome) });
  }

  end(outcome: Outcome, atMs: number, status: Result['status'] = outcome.status): void {
    const { task, host, durationMs } = outcome;
    this.start(task, [host], atMs - durationMs);
    this.placeOf(host);
    this.endedMs = atMs;
    const started = this.#started.get(task.id)!;
    started.record.durationMs += Math.max(0, atMs - started.untilMs);
    started.untilMs = Math.max(started.untilMs, atMs);
    const loop = this.#loops.get(taskHostKey(outcome));
    this.#loops.delete(taskHostKey(outcome));
    const said = { output: outputOf(outcome, loop !== undefined), items: [], itemsLeftOut: 0, ...loop };
    const { hosts, turns } = this.#resultOf(started.record, status, host, said);
    hosts.push(host);
    if (turns.length < LISTED_HOSTS) turns.push({ host, endedMs: atMs, durationMs, ...delegateOf(outcome) });
  }

  #resultOf({ results }: TaskRecord, status: Result['status'], host: string, said: ResultDetails): Result {
    const text = JSON.stringify([status, said]);
    const share = isFailure({ status }) ? 'failures' : 'others';
    const kind = share === 'failures' && this.#places.size > FEW_HOSTS ? withoutHost(text, host) : text;
    const isKept = results.has(kind) || (results.size < limitOf({ status }) && text.length <= this.#room[share]);
    const key = isKept ? kind : status;
    if (!results.has(key)) {
      results.set(key, { status, hosts: [], turns: [], ...(isKept && { said }) });
      if (isKept) this.#room[share] -= text.length;
    }
    return results.get(key)!;
  }
}
