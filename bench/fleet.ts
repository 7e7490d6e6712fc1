import { chmodSync, lchownSync, lstatSync, mkdirSync, readdirSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Event } from '../src/model/event.ts';
import type { Endpoint } from './sshd.ts';
import { median } from './table.ts';

/** h00001 at 127.1.0.1, and so on: all of 127.0.0.0/8 is loopback. */
export const fleetOf = (count: number): readonly Endpoint[] =>
  Array.from({ length: count }, (_, i) => ({
    name: `h${String(i + 1).padStart(5, '0')}`,
    address: `127.1.${Math.floor(i / 250)}.${(i % 250) + 1}`,
  }));

/** Copies one host's files for another host, replacing the host name and address in contents and link targets. */
export const replicate = (from: string, to: string, one: Endpoint, other: Endpoint): void => {
  const of = (text: string): string => text.replaceAll(one.name, other.name).replaceAll(`${one.address}:`, `${other.address}:`);
  const info = lstatSync(from);
  if (info.isSymbolicLink()) symlinkSync(of(readlinkSync(from)), to);
  else if (info.isDirectory()) {
    mkdirSync(to);
    for (const entry of readdirSync(from)) replicate(join(from, entry), join(to, entry), one, other);
  } else writeFileSync(to, of(readFileSync(from, 'utf8')));
  lchownSync(to, info.uid, info.gid);
  if (!info.isSymbolicLink()) chmodSync(to, info.mode & 0o7777);
};

/** Per-host statistics from the events of a run with --profile. */
export interface Spread {
  /** Seconds per host, summed over all tasks, excluding the wait for a free fork. */
  readonly median: number;
  readonly slowest: number;
  /** Mean number of requests per host, including look-ahead. */
  readonly requests: number;
}
export const spreadOf = (stdout: string): Spread => {
  const started = new Map<string, number>();
  const spent = new Map<string, number>();
  let requests = 0;
  for (const line of stdout.trim().split('\n')) {
    const event = JSON.parse(line) as Event;
    if (event.type === 'host-start') started.set(event.host, Date.parse(event.time));
    if (event.type === 'spent' && !event.joined && event.on !== 'connect' && event.on !== 'wait') requests += 1;
    if (event.type !== 'outcome') continue;
    const { host } = event.outcome;
    spent.set(host, (spent.get(host) ?? 0) + (Date.parse(event.time) - started.get(host)!) / 1000);
  }
  const each = [...spent.values()];
  return { median: median(each), slowest: Math.max(...each), requests: requests / spent.size };
};

/** Least-squares fit: the fixed cost, and the cost per host. */
export const fit = (points: readonly (readonly [x: number, y: number])[]): { readonly base: number; readonly each: number } => {
  const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
  const [mx, my] = [mean(points.map(([x]) => x)), mean(points.map(([, y]) => y))];
  const each = mean(points.map(([x, y]) => (x - mx) * (y - my))) / mean(points.map(([x]) => (x - mx) ** 2));
  return { base: my - each * mx, each };
};
