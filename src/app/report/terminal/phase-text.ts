import type { TaskInfo } from '../../../model/event.ts';
import { durationText } from '../duration.ts';
import { counted } from '../event-text.ts';
import type { Paint } from '../paint.ts';
import { firstLine, fittedNames, truncate } from './fit-text.ts';
import { type HostState, type Phase, type PhaseHost, stateOf } from './phase.ts';
import type { Size } from './screen.ts';

/** Phase names are padded to this width, so that their figures line up. */
const NAME_WIDTH = 44;
/** Below this width, a name gets the room of less important text. */
const MIN_NAME_WIDTH = 20;
/** The share of a row that a host name may take. */
const HOST_SHARE = 0.3;
/** If not all hosts fit, the first states are shown first. */
const PRIORITY: readonly HostState[] = ['waiting', 'running', 'failed', 'queued', 'idle', 'pending', 'done'];

/** A runbook's task names make sense without their role. */
export const taskName = ({ name, action }: TaskInfo): string => firstLine(name.trim() || action);

/** One line. Where it is too long, figures are dropped from the left, and then the name is truncated. */
export const phaseTitle = (phase: Phase, { columns }: Size, nowMs: number, total: number, paint: Paint): string => {
  const { hosts, ended, changes } = phase;
  const name = firstLine(phase.name) + (ended || total < 2 ? '' : ` (${phase.number}/${total})`);
  const done = hosts.filter(host => stateOf(host) === 'done').length;
  const isBatched = !ended && hosts.some(({ batch }) => batch === 'current') && hosts.some(({ batch }) => batch !== 'current');
  const figures = [
    isBatched ? `${done}/${hosts.length} hosts done` : counted(hosts.length, 'host'),
    ...(changes === 0 ? [] : [`${changes} changed`]),
    ...(ended?.result === 'skipped' ? [] : [durationText((ended?.atMs ?? nowMs) - phase.startedMs)]),
    ...(ended?.result === 'skipped' || ended?.result === 'interrupted' ? [ended.result] : []),
  ];
  const room = (): number => columns - figures.join(', ').length - 2;
  while (figures.length > 1 && room() < Math.min(name.length, MIN_NAME_WIDTH)) figures.shift();
  const title = truncate(name, room()).padEnd(Math.min(NAME_WIDTH, room()));
  return `${ended ? title : paint('strong', title)}  ${paint('faint', figures.join(', '))}`;
};

/** A row for each host of a running phase. If they do not all fit, the hosts that have waited or run longest, and a count of the rest. */
export const hostRows = (phase: Phase, { rows, columns }: Size, nowMs: number, paint: Paint): readonly string[] => {
  const { hosts } = phase;
  const names = fittedNames(
    hosts.map(({ name }) => firstLine(name)),
    Math.max(8, Math.floor(columns * HOST_SHARE)),
  );
  const layout = {
    columns,
    nameWidth: Math.max(...names.map(({ length }) => length)),
    countWidth: Math.max(...hosts.map(({ finishedTasks }) => String(finishedTasks).length)),
  };
  const all = hosts.map((host, index) => ({ host, lines: hostLines(host, names[index]!, layout, nowMs, paint) }));
  const lines = all.flatMap(row => row.lines);
  if (lines.length <= rows) return lines;
  const rank = (host: PhaseHost): number => PRIORITY.indexOf(stateOf(host));
  const since = ({ current }: PhaseHost): number => current?.sinceMs ?? 0;
  let used = 1;
  const shown = new Set(
    all
      .toSorted((a, b) => rank(a.host) - rank(b.host) || since(a.host) - since(b.host))
      .filter(row => !['pending', 'done'].includes(stateOf(row.host)) && (used += row.lines.length) <= rows),
  );
  const hidden = all.filter(row => !shown.has(row)).map(({ host }) => host);
  return [...all.filter(row => shown.has(row)).flatMap(row => row.lines), paint('faint', hiddenHostsLine(hidden))].slice(0, rows);
};

interface Layout {
  readonly columns: number;
  readonly nameWidth: number;
  readonly countWidth: number;
}

/** What a host waits for gets a second line if it does not fit on the first. */
const hostLines = (host: PhaseHost, name: string, { columns, nameWidth, countWidth }: Layout, nowMs: number, paint: Paint): string[] => {
  const { current, failedTask, finishedTasks } = host;
  const count = `${String(finishedTasks).padStart(countWidth)} ${finishedTasks === 1 ? 'task ' : 'tasks'}  `;
  const progress = columns - nameWidth - count.length < 2 * MIN_NAME_WIDTH ? '' : count;
  const lead = `${name.padEnd(nameWidth)}  ${paint('faint', progress)}`;
  const room = columns - nameWidth - 2 - progress.length;
  if (!current) return [lead + (failedTask ? paint('failed', `failed: ${taskName(failedTask)}`) : paint('faint', stateOf(host)))];
  const elapsed = stateOf(host) === 'queued' ? 'queued' : durationText(nowMs - current.sinceMs);
  const task = truncate(taskName(current.task), room - elapsed.length - 2);
  const line = `${lead}${task}  ${paint('faint', elapsed)}`;
  if (current.waitReason === undefined) return [line];
  const reason = firstLine(current.waitReason);
  if (task.length + elapsed.length + reason.length + 4 <= room) return [`${line}  ${paint('changed', reason)}`];
  return [line, `  ${paint('changed', reason)}`];
};

const hiddenHostsLine = (hidden: readonly PhaseHost[]): string => {
  const byState = Map.groupBy(hidden, stateOf);
  const counts = PRIORITY.filter(state => byState.has(state)).map(state => `${byState.get(state)!.length} ${state}`);
  return `… ${counted(hidden.length, 'more host')}: ${counts.join(', ')}`;
};
