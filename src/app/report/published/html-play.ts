import { place } from '../../../model/source.ts';
import { toneOfDiffLine } from '../diff.ts';
import { durationText } from '../duration.ts';
import { counted } from '../event-text.ts';
import { taskTitle } from '../failure.ts';
import { FEW_HOSTS, hostNames } from '../host-names.ts';
import type { Cell, PageChange, PagePlay, PageResult, PageTask } from './html-page.ts';
import { isFailure, LISTED_HOSTS, type PlayRecord, type Result, type TaskRecord, type HostTiming } from './play-record.ts';

const GLYPHS: Readonly<Record<Result['status'], string>> = {
  ok: '·',
  changed: '●',
  skipped: '–',
  failed: '✕',
  unreachable: '!',
  ignored: '~',
  rescued: '↺',
  unknown: '?',
};

/** A play's part of the page, and the differences that its tasks made. Ids of its parts begin with `id`. */
export const playOnPage = (play: PlayRecord, id: string, longestMs: number): { play: PagePlay; changes: readonly PageChange[] } => {
  const { name, at, note, hosts, tasks } = play;
  const isCounted = hosts.length > LISTED_HOSTS;
  const statuses = new Set<string>(tasks.flatMap(({ results }) => [...results.values()].map(({ status }) => status)));
  const columns = isCounted ? Object.keys(GLYPHS).filter(status => statuses.has(status)) : hosts;
  const parts = tasks.map((task, index) => taskOnPage(play, task, `${id}-t${index + 1}`));
  const startedMs = tasks[0]?.startedMs;
  return {
    play: {
      name,
      at: at ? place(at) : '',
      ...(note !== undefined && { note }),
      time:
        startedMs === undefined
          ? ''
          : `${counted(hosts.length, 'host')}, started ${clockText(startedMs)}, took ${durationText(Math.max(0, play.endedMs - startedMs))}`,
      columns,
      isCounted,
      tasks: parts.map(({ task, shown }, index) => ({
        ...task,
        percent: Math.round((100 * tasks[index]!.durationMs) / longestMs),
        cells: columns.map(column => (isCounted ? countCell(shown, column) : hostCell(shown, column))),
      })),
    },
    changes: parts.flatMap(({ changes }) => changes),
  };
};

/** A result, and what the page makes of it. */
type Shown = readonly [Result, PageResult];

const taskOnPage = (
  play: PlayRecord,
  { info, startedMs, durationMs, results }: TaskRecord,
  id: string,
): { task: Omit<PageTask, 'percent' | 'cells'>; shown: readonly Shown[]; changes: readonly PageChange[] } => {
  const about = { task: taskTitle(info), at: place(info.at) };
  const inOrder = <T>(all: readonly T[], hostOf: (one: T) => string): T[] =>
    all.toSorted((a, b) => play.placeOf(hostOf(a)) - play.placeOf(hostOf(b)));
  const names = (hosts: readonly string[], width = 300): string => hostNames(inOrder(hosts, String), width);
  const sorted = inOrder([...results.values()], ({ hosts }) => hosts[0]!);
  const differences = [...Map.groupBy(sorted.flatMap(differencesOf), ({ item, text }) => `${item}\n${text}`).values()];
  const shown = sorted.map((result, index): Shown => {
    const { status, hosts, turns, said } = result;
    const change = differences.findIndex(group => group.some(one => one.result === result));
    const page = {
      ...about,
      ...said,
      id: `${id}-r${index + 1}`,
      status,
      isFailure: isFailure(result),
      count: hosts.length,
      hosts: hosts.length === 1 ? turnLabel(turns[0]!) : names(hosts, isFailure(result) ? 20_000 : 300),
      exampleHost: hosts.length > 1 && play.hosts.length > FEW_HOSTS ? hosts[0]! : '',
      turns: inOrder(turns, ({ host }) => host)
        .slice(0, hosts.length > LISTED_HOSTS ? 5 : undefined)
        .map(turnRow),
      items: (said?.items ?? []).map(item => ({ ...item, isFailure: isFailure(item) })),
      itemsLeftOut: said?.itemsLeftOut ?? 0,
      ...(change >= 0 && { change: `${id}-c${change + 1}` }),
    };
    return [result, page];
  });
  const changes = differences.map((group, index) => {
    const { item, text } = group[0]!;
    const hosts = names([...new Set(group.flatMap(({ result }) => result.hosts))]);
    return { ...about, id: `${id}-c${index + 1}`, ...(item !== undefined && { item }), hosts, lines: diffLines(text) };
  });
  const { action, handler, tags = [] } = info;
  const times = { started: clockText(startedMs), duration: durationText(durationMs) };
  const task = { ...times, id, title: about.task, at: about.at, action, handler, tags, results: shown.map(([, page]) => page) };
  return { task, shown, changes };
};

const differencesOf = (result: Result): { result: Result; item: string | undefined; text: string }[] =>
  [{ label: undefined, output: result.said?.output }, ...(result.said?.items ?? [])].flatMap(({ label, output }) =>
    output?.diff ? [{ result, item: label, text: output.diff }] : [],
  );
const diffLines = (diff: string): PageChange['lines'] =>
  diff
    .trimEnd()
    .split('\n')
    .map(text => ({ tone: /^(---|\+\+\+) (before|after)/.test(text) ? 'head' : toneOfDiffLine(text), text }));

const hostCell = (shown: readonly Shown[], host: string): Cell | null => {
  const [result, page] = shown.findLast(([{ hosts }]) => hosts.includes(host)) ?? [];
  if (!result || !page) return null;
  const { status, turns } = result;
  const turn = turns.find(one => one.host === host);
  const title = turn && status !== 'unknown' ? `${turnLabel(turn)}: ${status}, ${durationText(turn.durationMs)}` : `${host}: ${status}`;
  return { status, glyph: GLYPHS[status], title, link: page.isFailure ? page.id : (page.change ?? page.id) };
};

const countCell = (shown: readonly Shown[], status: string): Cell | null => {
  const results = shown.map(([, page]) => page).filter(page => page.status === status);
  const count = results.reduce((sum, page) => sum + page.count, 0);
  return results[0]
    ? { status: results[0].status, glyph: String(count), title: `${status} on ${counted(count, 'host')}`, link: results[0].id }
    : null;
};

const turnLabel = ({ host, delegate }: HostTiming): string => (delegate === undefined ? host : `${host} -> ${delegate}`);
const turnRow = (turn: HostTiming): readonly string[] => {
  const { endedMs, durationMs } = turn;
  return [turnLabel(turn), clockText(endedMs - durationMs), clockText(endedMs), durationText(durationMs)];
};
/** `09:30:00.125`, in UTC. */
const clockText = (atMs: number): string => new Date(atMs).toISOString().slice(11, 23);
