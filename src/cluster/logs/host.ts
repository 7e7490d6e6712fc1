import type { Response } from '../../model/session.ts';
import { type Folders, hostScript } from './host-script.ts';
import { keyOf, type Line, type Query, timeAt, timeOf } from './line.ts';

export interface LogHost {
  /** The Node's name. */
  readonly name: string;
  readonly folders: Folders;
  run(script: string): Promise<Response>;
}

/** The maximum delay between a line's timestamp and its arrival in the file. */
const WRITING_MS = 5000;
/** The limit for one source in one poll. */
const MOST_NEWS = 1_000_000;

/** Reads the lines that match a query from a host's own log files. */
export class HostLines {
  readonly #host: LogHost;
  readonly #query: Query;
  readonly #warn: (message: string) => void;
  #readUpTo = '';
  #seen: ReadonlySet<string> = new Set();

  constructor(host: LogHost, query: Query, warn: (message: string) => void) {
    this.#host = host;
    this.#query = query;
    this.#warn = warn;
  }

  history(): Promise<readonly Line[]> {
    return this.#read(this.#query);
  }

  /** The lines after that time that were written since the last call. */
  async news(after: string): Promise<readonly Line[]> {
    const lines = await this.#read({ ...this.#query, since: after > this.#readUpTo ? after : this.#readUpTo, tail: MOST_NEWS });
    return lines.filter(({ time }) => time > after);
  }

  async #read(query: Query): Promise<readonly Line[]> {
    const { name: host, folders, run } = this.#host;
    const { stdout, stderr } = await run(hostScript(query, folders));
    if (stderr.length > 0) this.#warn(`${host}: ${stderr.toString().split('\n')[0]}`);
    const [seconds, ...sources] = stdout.toString().replace(/\n$/, '').split('\n= ');
    const lines = sources
      .flatMap(entriesOf)
      .filter(({ time, message }) => time >= query.since && message.includes(query.grep))
      .map(({ time, source, message }) => ({ time, host, source, message }));
    const seen = this.#seen;
    this.#seen = new Set(lines.map(keyOf));
    this.#readUpTo = timeAt(Number(seconds) * 1000 - WRITING_MS);
    return lines.filter(line => !seen.has(keyOf(line)));
  }
}

type Entry = Omit<Line, 'host'>;

const entriesOf = (section: string): readonly Entry[] => {
  const [heading = '', ...lines] = section.split('\n');
  const [kind, source = ''] = heading.split(' ');
  if (kind === 'journal') return lines.map(journalEntry).toReversed();
  return lines.map(line => {
    const space = line.indexOf(' ');
    const text = line.slice(space + 1);
    return { time: timeOf(line.slice(0, space)), source, message: kind === 'docker' ? unescaped(text) : text };
  });
};

/** Decodes each escape separately: after a power failure, a line may not be valid JSON. */
const unescaped = (text: string): string =>
  text.replaceAll(/\\(u[\da-f]{4}|["\\/bfnrt])/g, escape => JSON.parse(`"${escape}"`) as string).replace(/\n$/, '');

/** journalctl(1), json: text, bytes as numbers, or a list of those where an entry has a field more than once. */
type Field = string | readonly number[] | readonly Field[] | null | undefined;
const textOf = (field: Field): string => {
  if (!Array.isArray(field)) return String(field ?? '');
  return typeof field[0] === 'number' ? Buffer.from(field).toString() : field.map(textOf).join(' ');
};

/** Uses the same source names as the collector. */
const journalEntry = (json: string): Entry => {
  const fields = JSON.parse(json) as Readonly<Record<string, Field>>;
  const field = (name: string): string => textOf(fields[name]);
  const service = (name: string): string | undefined => /^(.*)\.service$/.exec(field(name))?.[1];
  const microseconds = field('__REALTIME_TIMESTAMP');
  return {
    time: `${new Date(Number(microseconds.slice(0, -3))).toISOString().slice(0, -1)}${microseconds.slice(-3)}000Z`,
    source: field('CONTAINER_NAME') || service('UNIT') || service('_SYSTEMD_UNIT') || field('SYSLOG_IDENTIFIER') || 'journal',
    message: field('MESSAGE'),
  };
};
