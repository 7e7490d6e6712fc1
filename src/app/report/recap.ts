import type { Counts } from '../../model/event.ts';
import { isFields } from '../../model/json.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { wrapText } from '../../model/text/wrap-text.ts';
import { counted } from './event-text.ts';
import { FEW_HOSTS, hostNames, NAMES_WIDTH } from './host-names.ts';
import { type Paint, painter, type Tone } from './paint.ts';

const COLUMNS: readonly (readonly [keyof Counts, Tone])[] = [
  ['ok', 'ok'],
  ['changed', 'changed'],
  ['unreachable', 'unreachable'],
  ['failed', 'failed'],
  ['skipped', 'skipped'],
  ['rescued', 'ok'],
  ['ignored', 'warning'],
];

/** Ansible's recap lines, hosts by name. Widths count what is seen, not the color codes. */
export const recapLines = (hosts: Readonly<Record<string, Counts>>, paint: Paint): string[] =>
  Object.entries(hosts)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([host, counts]) => {
      const columns = COLUMNS.map(([key, tone]) => {
        const column = `${key}=${String(counts[key]).padEnd(4)}`;
        return counts[key] === 0 ? column : paint(tone, column);
      });
      return `${paint(hostTone(counts), host.padEnd(26))} : ${columns.join(' ')}`;
    });

/** For a terminal: omits all-zero counters if Ansible's lines are too long, and groups many hosts by their result. */
export const fittedRecapLines = (hosts: Readonly<Record<string, Counts>>, paint: Paint, columns = Infinity): string[] => {
  const all = Object.entries(hosts);
  if (all.length > FEW_HOSTS) return summedLines(all, paint, columns);
  if (recapLines(hosts, painter(false)).every(line => line.length <= columns)) return recapLines(hosts, paint);
  const nameWidth = Math.max(...all.map(([host]) => host.length));
  const used = COLUMNS.filter(([key]) => key === 'ok' || all.some(([, counts]) => counts[key] > 0));
  return all
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([host, counts]) => {
      const cells = used.map(([key, tone]) => {
        const text = `${key}=${String(counts[key]).padEnd(Math.max(...all.map(([, other]) => String(other[key]).length)))}`;
        return { width: text.length + 1, text: counts[key] === 0 ? text : paint(tone, text) };
      });
      const [name, line] = [(width: number) => paint(hostTone(counts), host.padEnd(width)), cells.map(({ text }) => text).join(' ')];
      const fits = cells.reduce((sum, { width }) => sum + width, nameWidth + 2) <= columns;
      return fits ? [`${name(nameWidth)} : ${line}`] : [name(0), `  ${line}`];
    });
};

/** The worst comes last, where it is still on the screen. */
const RECAP_STATES = ['ok', 'changed', 'unreachable', 'failed'] as const;

const summedLines = (hosts: readonly (readonly [string, Counts])[], paint: Paint, columns: number): string[] =>
  RECAP_STATES.flatMap((fate, rank) => {
    const group = hosts.filter(([, counts]) => (RECAP_STATES.findLast(key => counts[key] > 0) ?? 'ok') === fate);
    if (group.length === 0) return [];
    const spans = COLUMNS.flatMap(([key]) => {
      const values = group.map(([, counts]) => counts[key]).toSorted((a, b) => a - b);
      const [least, most] = [values[0], values.at(-1)];
      return most === 0 ? [] : [`${key}=${least === most ? most : `${least}–${most}`}`];
    });
    const width = Math.max(20, columns - 2);
    const names = hostNames(
      group.map(([host]) => host),
      rank < 2 ? NAMES_WIDTH.other : NAMES_WIDTH.failed,
    );
    return [
      `${paint(fate, `${counted(group.length, 'host')} ${fate}`)} : ${spans.join(' ')}`,
      ...wrapText(names, width, { breaksLong: false, atHyphens: false }).map(line => `  ${line}`),
    ];
  });

const hostTone = ({ failed, unreachable, changed }: Counts): Tone => {
  if (failed > 0 || unreachable > 0) return 'failed';
  return changed > 0 ? 'changed' : 'ok';
};

/** The set_stats values as Ansible's default callback prints them: hosts by name, then the run. */
export const customStatsLines = ({ _run: run, ...hosts }: Readonly<Record<string, Fields>>): string[] => [
  ...Object.keys(hosts)
    .toSorted()
    .map(host => `\t${host}: ${oneLine(hosts[host] ?? {})}`),
  ...(run === undefined ? [] : ['', `\tRUN: ${oneLine(run)}`]),
];
const oneLine = (stats: Fields): string => JSON.stringify(stats, sorted, 1).replaceAll('\n', '');
const sorted = (_key: string, value: Plain): Plain =>
  isFields(value) ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))) : value;
