import type { Counts, Event, Outcome } from '../../../model/event.ts';
import { isFields } from '../../../model/json.ts';
import type { Fields } from '../../../model/module.ts';
import { warningText } from '../event-text.ts';
import { LISTED_HOSTS, PlayRecord, type OutputBudget } from './play-record.ts';
import type { Report, Write } from '../report.ts';
import { clipped, fieldsText, gathersFacts, published } from './result-output.ts';

type Of<T extends Event['type']> = Extract<Event, { type: T }>;

export interface HostFacts {
  /** `Debian 12.5, Linux 6.1.0 x86_64, 10.0.0.7`. */
  readonly summary: string;
  /** As JSON; of the first `LISTED_HOSTS` only. */
  readonly all: string;
}

/** Characters of output, for failures and again for all else. */
const ROOM = 4_000_000;
const MAX_WARNINGS = 200;

/** A run as the reports need it that are written at its end. Of several runs, as `kplay converge` makes them, it is the last. */
export class RunRecord {
  start: Of<'run-start'> | undefined;
  end: Of<'run-end'> | undefined;
  /** Why it went no further, or never began. */
  stopped: Of<'stopped'> | undefined;
  recap: Readonly<Record<string, Counts>> = {};
  readonly plays = new Map<number, PlayRecord>();
  readonly facts = new Map<string, HostFacts>();
  readonly warnings = new Set<string>();
  #room: OutputBudget = { failures: ROOM, others: ROOM };

  handle(event: Event): void {
    const atMs = Date.parse(event.time);
    switch (event.type) {
      case 'run-start':
        this.plays.clear();
        this.#room = { failures: ROOM, others: ROOM };
        return void Object.assign(this, { start: event, end: undefined, recap: {} });
      case 'run-end':
        return void (this.end = event);
      case 'stopped':
        return void (this.stopped ??= event);
      case 'recap':
        return void (this.recap = event.hosts);
      case 'warning':
        return this.#warn(warningText(event));
      case 'play-start':
        return void this.plays.set(event.play, new PlayRecord(event, this.#room));
      case 'no-hosts':
        return void (this.#play(event.play, event.name).note = event.why === 'no match' ? 'no hosts matched' : 'no more hosts left');
      case 'task-start':
        return this.#play(event.task.play).start(event.task, event.hosts, atMs);
      case 'item':
        return this.#play(event.outcome.task.play).item(event.outcome, event.item);
      case 'outcome':
        return this.#outcome(event.outcome, atMs);
      case 'unknown-outcome': {
        const { task, host } = event;
        const message = 'the task was interrupted and its result is unknown';
        this.#play(task.play).end({ task, host, message, status: 'failed', result: {}, changes: [], durationMs: 0 }, atMs, 'unknown');
      }
    }
  }

  #play(number: number, name = ''): PlayRecord {
    if (!this.plays.has(number)) this.plays.set(number, new PlayRecord({ name }, this.#room));
    return this.plays.get(number)!;
  }

  #warn(text: string): void {
    this.warnings.add(this.warnings.size < MAX_WARNINGS ? published(text, 2000) : 'More warnings were omitted.');
  }

  #outcome(outcome: Outcome, atMs: number): void {
    const { task, host, result } = outcome;
    this.#play(task.play).end(outcome, atMs);
    const facts = result['ansible_facts'];
    if (gathersFacts(task.action) && isFields(facts) && (!this.facts.has(host) || 'ansible_distribution' in facts))
      this.facts.set(host, hostFacts(facts, this.#play(task.play).placeOf(host) < LISTED_HOSTS));
  }
}

/** Tokens are kept in environments and in facts of one's own. */
const hostFacts = ({ ansible_env: _env, ansible_local: _local, ...facts }: Fields, isListed: boolean): HostFacts => {
  const words = (...names: string[]): string => names.flatMap(name => facts[`ansible_${name}`] ?? []).join(' ');
  const route = facts['ansible_default_ipv4'];
  const parts = [
    words('distribution', 'distribution_version'),
    words('system', 'kernel', 'architecture'),
    isFields(route) && route['address'],
  ];
  return { summary: clipped(parts.filter(Boolean).join(', '), 200), all: isListed ? fieldsText(facts) : '' };
};

/** A report that is one text, made of the record when it is closed. */
export const recordReport = (write: Write, render: (record: RunRecord) => string | undefined): Report => {
  const record = new RunRecord();
  return {
    handle: event => record.handle(event),
    close: () => {
      const text = render(record);
      if (text !== undefined) write(text);
      return Promise.resolve();
    },
  };
};
