import pLimit from 'p-limit';
import { HostLines, type LogHost } from './host.ts';
import { inOrder, keyOf, type Line, type Query } from './line.ts';
import type { StoredLines } from './store.ts';

type Store = Pick<StoredLines, 'history' | 'news' | 'silent'>;
interface Reading {
  readonly query: Query;
  readonly hosts: readonly LogHost[];
  readonly store: Store | undefined;
  readonly signal: AbortSignal;
  readonly warn: (message: string) => void;
}

const HOSTS_AT_ONCE = 50;

/** Reads from the log store, and falls back to each host from the time when the store lacks its lines. */
export class LogReader {
  /** Hosts that were needed as a fallback and did not respond. */
  readonly unreached = new Set<string>();
  readonly #reading: Reading;
  readonly #direct = new Map<string, HostLines>();
  /** The time of each host's last line that came from the store. */
  readonly #storedUpTo = new Map<string, string>();
  #store: Store | undefined;
  /** The start of the requested time range. */
  #start: string;

  constructor(reading: Reading) {
    this.#reading = reading;
    this.#store = reading.store;
    this.#start = reading.query.since;
  }

  async history(): Promise<readonly Line[]> {
    const { tail } = this.#reading.query;
    const stored = await this.#fromStore(store => store.history());
    const known = new Set(stored.map(keyOf));
    const direct = await this.#fromHosts(host => host.history());
    const lines = inOrder([...stored, ...direct.filter(line => !known.has(keyOf(line)))]).slice(-tail);
    if (lines.length === tail) this.#start = lines[0]!.time;
    return lines;
  }

  /** The lines that have arrived since the history or the last call. */
  async news(): Promise<readonly Line[]> {
    const stored = await this.#fromStore(async store => (await store.news(this.#start)).filter(({ host }) => !this.#direct.has(host)));
    return inOrder([...stored, ...(await this.#fromHosts((host, name) => host.news(this.#knownUpTo(name))))]);
  }

  #knownUpTo(host: string): string {
    const stored = this.#storedUpTo.get(host) ?? '';
    return stored > this.#start ? stored : this.#start;
  }

  async #fromStore(ask: (store: Store) => Promise<readonly Line[]>): Promise<readonly Line[]> {
    const { hosts, signal, warn } = this.#reading;
    const names = hosts.map(({ name }) => name).filter(name => !this.#direct.has(name));
    if (this.#store)
      try {
        const silent = await this.#store.silent(names);
        if (silent.length > 0) warn(`the log store has no lines from ${silent.join(', ')} in the last minute: reading them over SSH`);
        this.#turnTo(silent);
        const lines = await ask(this.#store);
        for (const { host, time } of lines) if (time > this.#knownUpTo(host)) this.#storedUpTo.set(host, time);
        return lines;
      } catch (error) {
        signal.throwIfAborted();
        warn(`the log store is not responding (${(error as Error).message}): reading from the hosts over SSH`);
        this.#store = undefined;
      }
    this.#turnTo(names);
    return [];
  }

  #turnTo(names: readonly string[]): void {
    const { hosts, query, warn } = this.#reading;
    for (const host of hosts) if (names.includes(host.name)) this.#direct.set(host.name, new HostLines(host, query, warn));
  }

  async #fromHosts(ask: (host: HostLines, name: string) => Promise<readonly Line[]>): Promise<readonly Line[]> {
    const { signal, warn } = this.#reading;
    const answers = await pLimit(HOSTS_AT_ONCE).map([...this.#direct], ([name, host]) =>
      ask(host, name).catch((error: Error) => {
        signal.throwIfAborted();
        warn(`cannot read the logs of ${name}: ${error.message}`);
        this.unreached.add(name);
        return [];
      }),
    );
    return answers.flat();
  }
}
