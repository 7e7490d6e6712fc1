import { durationText } from '../duration.ts';
import { fileName } from '../event-text.ts';
import { stoppedLines } from '../failure.ts';
import { COUNTERS, type Page } from './html-page.ts';
import { playOnPage } from './html-play.ts';
import { LISTED_HOSTS } from './play-record.ts';
import { clipped } from './result-output.ts';
import type { RunRecord } from './run-record.ts';

/** Undefined if no run started and no error was reported. */
export const pageOf = (record: RunRecord): Page | undefined => {
  const { start, stopped, recap, warnings } = record;
  if (start === undefined && stopped === undefined) return undefined;
  const longestMs = [...record.plays.values()].flatMap(({ tasks }) => tasks).reduce((most, task) => Math.max(most, task.durationMs), 1);
  const parts = [...record.plays].map(([number, play]) => playOnPage(play, `p${number}`, longestMs));
  const plays = parts.map(({ play }) => play);
  const failures = plays.flatMap(({ tasks }) => tasks.flatMap(({ results }) => results.filter(({ isFailure }) => isFailure)));
  const isTolerated = ({ status }: (typeof failures)[number]): boolean => status === 'ignored' || status === 'rescued';
  return {
    title: start?.playbooks.map(fileName).join(', ') ?? 'kplay',
    verdict: verdictOf(record),
    facts: factsOf(record),
    arguments: argumentsOf(record),
    totals: COUNTERS.map(name => ({ name, count: Object.values(recap).reduce((sum, counts) => sum + counts[name], 0) })),
    ...(stopped && { stopped: { message: clipped(stopped.message), lines: clipped(stoppedLines(stopped).join('\n')) } }),
    failures: failures.filter(result => !isTolerated(result)),
    tolerated: failures.filter(isTolerated),
    plays,
    changes: parts.flatMap(({ changes }) => changes),
    recap: hostsOf(record),
    warnings: [...warnings],
  };
};

const verdictOf = ({ start, end, stopped }: RunRecord): Page['verdict'] => {
  if (start === undefined) return { kind: 'bad', text: 'Not started' };
  if (end === undefined) return { kind: 'odd', text: 'Unfinished' };
  if (end.exitCode === 130) return { kind: 'odd', text: 'Interrupted' };
  if (end.exitCode !== 0) return { kind: 'bad', text: end.exitCode === 4 ? 'Unreachable hosts' : 'Failed' };
  if (stopped) return { kind: 'bad', text: 'Stopped' };
  return { kind: 'good', text: start.check ? 'Checked' : 'Done' };
};

const factsOf = ({ start, end, stopped, recap, plays }: RunRecord): Page['facts'] => {
  const utc = (time: string): string => `${time.slice(0, 19).replace('T', ' ')} UTC`;
  if (start === undefined) return [['At', utc(stopped!.time)]];
  return given({
    Started: utc(start.time),
    Ended: end && utc(end.time),
    Duration: end && durationText(end.durationMs),
    Hosts: String(Object.keys(recap).length),
    Tasks: String([...plays.values()].reduce((sum, { tasks }) => sum + tasks.length, 0)),
    Mode: start.check ? 'check mode: nothing was changed' : undefined,
    By: start.origin && `${start.origin.user} on ${start.origin.controller}`,
    kplay: start.version,
  });
};

const argumentsOf = ({ start }: RunRecord): Page['arguments'] => {
  if (start === undefined) return [];
  const { run, playbooks, origin } = start;
  const all = Object.entries({ run, playbooks, ...origin?.arguments, 'Node.js': origin?.node });
  return given(Object.fromEntries(all.map(([name, value]) => [name, clipped([value ?? []].flat().join(', '), 2000)])));
};
const given = (values: Readonly<Record<string, string | undefined>>): (readonly [string, string])[] =>
  Object.entries(values).flatMap(([name, value]) => (value ? [[name, value] as const] : []));

/** By name; of many, those that failed come first. */
const hostsOf = ({ recap, facts }: RunRecord): Page['recap'] => {
  const hosts = Object.entries(recap)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([host, counts]) => ({
      host,
      counts: COUNTERS.map(name => counts[name]),
      bad: counts.failed + counts.unreachable > 0,
      facts: facts.get(host),
    }));
  return hosts.length > LISTED_HOSTS ? hosts.toSorted((a, b) => Number(b.bad) - Number(a.bad)) : hosts;
};
