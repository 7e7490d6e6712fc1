import * as z from 'zod';
import { keyOf, type Line, type Query, timeOf } from './line.ts';
import type { StoreAccess } from './store-access.ts';

const document = z.object({
  '@timestamp': z.string(),
  id: z.string(),
  indexed: z.number(),
  host: z.string().default('-'),
  app: z.string().default('-'),
  namespace: z.string().optional(),
  pod: z.string().optional(),
  container: z.string().optional(),
  message: z.string(),
});
type Document = z.output<typeof document>;
const hits = z.object({ hits: z.object({ hits: z.array(z.object({ _source: document })) }) });
const pulses = z.object({
  aggregations: z.object({ hosts: z.object({ buckets: z.array(z.object({ key: z.string() })) }) }).optional(),
});

const PAGE = 500;
const PULSE = { term: { stream: 'pulse' } };
/** The maximum delay with which one indexer's lines become visible after another's later lines. */
const OVERTAKING_MS = 30_000;

/** The ID of a file's line from the collector of kube_defaults 1. Its successor reads the files again, and stores them under other IDs. */
const PYTHON_ID = /^[\da-f]{20}-[\da-f]{10}-/;

/** Reads the lines that match a query from the log store. */
export class StoredLines {
  readonly #access: StoreAccess;
  readonly #query: Query;
  readonly #filters: readonly object[];
  /** The index times of recently returned lines, to drop duplicates. */
  readonly #seen = new Map<string, number>();
  #newestMs = 0;

  /** Without `hosts`, includes hosts that have left the inventory. */
  constructor(access: StoreAccess, query: Query, hosts?: readonly string[]) {
    const { name, namespace, since, grep } = query;
    this.#access = access;
    this.#query = query;
    this.#filters = [
      { range: { '@timestamp': { gte: since } } },
      // The index also matches the same characters in another order. Those lines are filtered out here.
      { match: { 'message.trigrams': { query: [...grep].slice(0, 200).join(''), operator: 'and', zero_terms_query: 'all' } } },
      ...(name === undefined ? [] : [{ bool: { should: [{ term: { app: name } }, { term: { pod: name } }] } }]),
      ...(namespace === undefined ? [] : [{ term: { namespace } }]),
      ...(hosts ? [{ terms: { host: hosts } }] : []),
    ];
  }

  history(): Promise<readonly Line[]> {
    return this.#newest([], this.#query.tail);
  }

  /** The lines after that time that have arrived since the last call, however late. */
  news(after: string): Promise<readonly Line[]> {
    const fromMs = this.#newestMs - OVERTAKING_MS;
    for (const [id, indexed] of this.#seen) if (indexed < fromMs) this.#seen.delete(id);
    const filters = [
      { range: { '@timestamp': { gt: after } } },
      { range: { indexed: { gte: new Date(fromMs) } } },
      { bool: { must_not: { ids: { values: [...this.#seen.keys()] } } } },
    ];
    return this.#newest(filters, Number.POSITIVE_INFINITY);
  }

  /** The hosts from which no line has arrived in the last minute. */
  async silent(hosts: readonly string[]): Promise<readonly string[]> {
    if (!this.#access.hasPulse) return [];
    const answer = await this.#access.search({
      size: 0,
      query: { bool: { filter: [PULSE, { range: { '@timestamp': { gte: 'now-1m' } } }] } },
      aggs: { hosts: { terms: { field: 'host', size: 10_000 } } },
    });
    const heard = new Set(pulses.parse(answer).aggregations?.hosts.buckets.map(({ key }) => key));
    return hosts.filter(host => !heard.has(host));
  }

  async #newest(filters: readonly object[], most: number): Promise<readonly Line[]> {
    const lines: Line[] = [];
    /** For each line, whether its first copy came from the collector of kube_defaults 1. */
    const origins = new Map<string, boolean>();
    for await (const one of this.#backwards(filters)) {
      this.#seen.set(one.id, one.indexed);
      this.#newestMs = Math.max(this.#newestMs, one.indexed);
      if (!one.message.includes(this.#query.grep)) continue;
      const [line, isPython] = [lineOf(one), PYTHON_ID.test(one.id)];
      const key = keyOf(line);
      if (origins.get(key) === !isPython) continue;
      origins.set(key, isPython);
      lines.push(line);
      if (lines.length >= most) break;
    }
    return lines.toReversed();
  }

  async *#backwards(filters: readonly object[]): AsyncGenerator<Document> {
    let last: Document | undefined;
    do {
      const answer = await this.#access.search({
        size: PAGE,
        query: { bool: { filter: [...this.#filters, ...filters], must_not: PULSE } },
        sort: [{ '@timestamp': 'desc' }, { id: 'desc' }],
        // Kept as text: a number cannot hold nanoseconds.
        ...(last && { search_after: [last['@timestamp'], last.id] }),
      });
      const page = hits.parse(answer).hits.hits.map(hit => hit['_source']);
      yield* page;
      last = page[PAGE - 1];
    } while (last);
  }
}

const lineOf = ({ '@timestamp': time, host, app, namespace, pod, container, message }: Document): Line => ({
  time: timeOf(time),
  host,
  source: pod === undefined ? app : [namespace, pod, container].filter(Boolean).join('/'),
  message,
});
