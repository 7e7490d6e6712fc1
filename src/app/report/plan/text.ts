import { relative } from 'node:path';
import type { Plain } from '../../../model/module.ts';
import type { Deviation, Plan, PlannedChange, PlannedTask, Prediction, Until } from '../../../model/plan.ts';
import type { Source } from '../../../model/source.ts';
import { lineWidth, wrapText } from '../../../model/text/wrap-text.ts';
import { showInvisible } from '../../../model/text/invisible.ts';
import { diffText, paintDiff } from '../diff.ts';
import { painter, type Tone } from '../paint.ts';

export interface PlanView {
  readonly color: boolean;
  readonly columns?: number | undefined;
  /** Paths are shown relative to this directory. */
  readonly cwd: string;
  /** Nothing is left out: no host, no variant, no task that does nothing. */
  readonly showsAll: boolean;
}

const MAX_VARIANTS = 4;
const MAX_LINES = 8;
const MARKS: Readonly<Record<Prediction['state'], readonly [string, Tone]>> = {
  unreachable: ['!', 'unreachable'],
  fails: ['!', 'failed'],
  changes: ['~', 'changed'],
  unknown: ['?', 'skipped'],
  nothing: ['=', 'ok'],
};

/** A plan for people: the tasks that do anything, each with its hosts, and the sum. */
export const planText = (plan: Plan, view: PlanView): string => {
  const paint = painter(view.color);
  const shown = plan.tasks.filter(({ prospects }) => view.showsAll || prospects.some(isWorthShowing));
  const blocks = shown.map(task => ({ task, play: task.id.split(' ')[0], ...taskLines(task, plan.hosts.length, view) }));
  const tasks = blocks.flatMap(({ task, play, heading, body }, index) => {
    const next = blocks[index + 1];
    const title = play === blocks[index - 1]?.play ? [] : [paint('strong', fit(`PLAY ${task.play}`, view).join('\n')), ''];
    // Tasks in a row that wait for the same one say so once.
    return [...title, heading, ...(next?.play === play && next?.body === body ? [] : [body, ''])];
  });
  return [...tasks, ...sumLines(plan, view), ''].join('\n');
};
const isWorthShowing = ({ state, changes }: Prediction): boolean => state !== 'nothing' || changes.length > 0;

const taskLines = (task: PlannedTask, all: number, view: PlanView): { readonly heading: string; readonly body: string } => {
  const paint = painter(view.color);
  const states = Object.keys(MARKS);
  const variants = folded(task.prospects.filter(one => view.showsAll || isWorthShowing(one))).toSorted(
    (a, b) => states.indexOf(a.state) - states.indexOf(b.state) || b.hosts.length - a.hosts.length,
  );
  const [mark, tone] = MARKS[variants[0]!.state];
  const title = fit(`${mark} ${task.handler ? 'handler: ' : ''}${task.name}`, view, 0, 2);
  const at = placeOf(task.at, view);
  const room = lineWidth(view.columns) - title.at(-1)!.length - at.length;
  const heading = title.map(line => paint(tone, line)).join('\n') + (room >= 2 ? ' '.repeat(room) + paint('faint', at) : '');
  const body = [...Map.groupBy(variants, ({ state, guard }) => `${state} ${guard?.permits}`).values()].flatMap(same => {
    const rest = view.showsAll || same.length <= MAX_VARIANTS ? [] : same.slice(MAX_VARIANTS - 1);
    const others = `${count(rest.flatMap(({ hosts }) => hosts).length, 'more host')} with ${rest.length} other results (use -v to show them)`;
    return [
      ...same.slice(0, same.length - rest.length).flatMap(one => variantLines(one, all, view)),
      ...(rest.length > 0 ? fit(others, view, 4) : []),
    ];
  });
  return { heading, body: body.join('\n') };
};

const variantLines = (prospect: Prediction, all: number, view: PlanView): readonly string[] => {
  const paint = painter(view.color);
  const { hosts, guard, changes } = prospect;
  const lines = prospectLines(prospect, view);
  const cut =
    view.showsAll || lines.length <= MAX_LINES ? lines : [...lines.slice(0, MAX_LINES - 1), `and ${lines.length - MAX_LINES + 1} more`];
  const verdict = guard && (guard.permits ? `guard permits: ${guard.says}` : `guard refuses: ${guard.says}`);
  const diffs = changes.flatMap(({ path, key, diff }) =>
    diff ? diffText([{ key, ...diff, ...(path !== undefined && { path }) }], {}) : [],
  );
  return [
    ...fit(hostsText(hosts, all, view), view, 4).map(line => paint('strong', line)),
    ...cut.flatMap(line => fit(line, view, 6, 2)),
    ...(verdict ? fit(verdict, view, 6, 2).map(line => paint(guard.permits ? 'ok' : 'failed', line)) : []),
    ...diffs.filter(diff => diff !== '').map(diff => paintDiff(diff.trimEnd(), paint).replaceAll(/^/gm, '      ')),
  ];
};

/** Prospects that differ only by the names of their hosts become one. */
const folded = (prospects: readonly Prediction[]): readonly Prediction[] => {
  const general = prospects.map(prospect => {
    const { hosts, proofs: _proofs, ...rest } = prospect;
    rest.changes = [...new Map(rest.changes.map(change => [JSON.stringify(change), change])).values()];
    const name = new RegExp(`(?<![\\w-])${hosts[0]!.replaceAll(/\W/g, '\\$&')}(?!\\w)`, 'g');
    const unnamed = (key: string, value: unknown): unknown =>
      typeof value === 'string' && hosts.length === 1 && /^(path|before|after|message|says)$/.test(key)
        ? value.replace(name, '<host>')
        : value;
    return { prospect, text: JSON.stringify(rest, unnamed) };
  });
  return [...Map.groupBy(general, ({ text }) => text)].map(([text, same]) =>
    same.length === 1 ? same[0]!.prospect : { ...(JSON.parse(text) as Prediction), hosts: same.flatMap(({ prospect }) => prospect.hosts) },
  );
};

const prospectLines = ({ state, changes, until, opens, message }: Prediction, view: Pick<PlanView, 'cwd'>): readonly string[] => {
  if (state === 'fails' || state === 'unreachable') return [message === undefined ? state : `${state}: ${message}`];
  const lines = [...new Set([...Map.groupBy(changes, ({ path, key }) => path ?? key).values()].flatMap(changeLines))];
  const open = opens ? [`more tasks may follow that this plan cannot predict${opens === 'all' ? ', on any host' : ''}`] : [];
  if (until) return [untilText(until, view), ...lines.map(line => `based on the current state: ${line}`), ...open];
  return [...(lines.length === 0 ? ['nothing'] : lines), ...open];
};
const untilText = (until: Until, view: Pick<PlanView, 'cwd'>): string =>
  'task' in until
    ? `unknown until "${until.task}" (${placeOf(until.at, view)}) has run`
    : `unknown until the run: ${until.because} may differ between runs`;

const VERBS: Readonly<Record<string, string>> = { command: 'runs', script: 'runs', request: 'requests', wait: 'waits for' };
/** One line for an object, and one for each command. */
const changeLines = (changes: readonly PlannedChange[]): readonly string[] => {
  const [{ path, key }] = changes as [PlannedChange];
  if (key === 'no_log') return ['changes hidden by no_log'];
  if (Object.hasOwn(VERBS, key)) return changes.map(({ after, diff }) => `${VERBS[key]}: ${firstLine(String(diff?.after ?? after))}`);
  const isNew = changes.some(change => change.key === 'state' && change.before === 'absent');
  const parts = changes.filter(change => !isNew || change.key !== 'content').map(changeText);
  return [`${path === undefined ? '' : `${path}: `}${[...new Set(parts)].join(', ')}`];
};
const changeText = ({ key, before, after }: PlannedChange): string => {
  if (after === undefined) return key;
  if (key === 'state' && after === 'absent') return 'removed';
  if (key === 'state' && before === 'absent') return after === 'present' ? 'new' : `new ${valueText(after)}`;
  return `${key} ${before === null || before === undefined ? '' : `${valueText(before)} -> `}${valueText(after)}`;
};
const valueText = (value: Plain): string => (value === null ? 'none' : typeof value === 'string' ? value : JSON.stringify(value));
const firstLine = (text: string): string => text.trim().replace(/\s*\n[^]*/, ' ...');

/** All names where they fit a line, else how many and the first ones. */
const hostsText = (hosts: readonly string[], all: number, view: Pick<PlanView, 'columns' | 'showsAll'>): string => {
  const room = lineWidth(view.columns) - 20;
  const names = hosts.join(', ');
  if (view.showsAll || names.length <= room || hosts.length === 1) return names;
  if (hosts.length === all) return `all ${count(all, 'host')}`;
  return `${count(hosts.length, 'host')}: ${names.slice(0, Math.max(names.lastIndexOf(', ', room - 5), hosts[0]!.length))}, ...`;
};

const sumLines = ({ hosts, tasks }: Plan, view: PlanView): readonly string[] => {
  const paint = painter(view.color);
  const listed = new Set<string>();
  const line = (word: string, tone: Tone, holds: (prospect: Prediction) => boolean): readonly string[] => {
    const some = tasks.map(({ prospects }) => prospects.filter(holds).flatMap(one => one.hosts)).filter(({ length }) => length > 0);
    const where = new Set(some.flat());
    for (const host of where) listed.add(host);
    return some.length === 0 ? [] : [paint(tone, `  ${word.padEnd(13)}${count(some.length, 'task')} on ${count(where.size, 'host')}`)];
  };
  const lines = [
    ...(['changes', 'unknown', 'fails', 'unreachable'] as const).flatMap(word => line(word, MARKS[word][1], ({ state }) => state === word)),
    ...line('refused', 'failed', isRefused),
  ];
  if (lines.length === 0) return [paint('ok', `Nothing to do on ${count(hosts.length, 'host')}.`)];
  const quiet = hosts.filter(host => !listed.has(host)).length;
  const rest = quiet === 0 ? [] : [paint('ok', `  ${'nothing'.padEnd(13)}${count(quiet, 'host')}`)];
  return [paint('strong', `Plan of ${count(tasks.length, 'task')} for ${count(hosts.length, 'host')}:`), ...lines, ...rest];
};
/** A guard's verdict on a task with an unknown result may change before the task runs. */
export const isRefused = ({ state, guard }: Prediction): boolean => state === 'changes' && guard?.permits === false;

const REASONS: Readonly<Record<Deviation['of'], string>> = {
  playbook: "the task's definition has changed",
  hosts: 'the playbook, the inventory or a variable has changed',
  wanted: "the task's desired state has changed: a template, a file, a variable or the inventory differs",
  there: 'the host has changed since the plan was made',
  state: '',
};
/** What was planned and what is there, in lines that are not wrapped. */
export const deviationLines = ({ task, hosts, of, planned, found }: Deviation, cwd: string): readonly string[] => {
  const side = (word: string, prospect: Prediction | undefined): readonly string[] => {
    if (!prospect)
      return of === 'hosts' && (planned ?? found ?? word === 'planned') ? [`  ${`${word}:`.padEnd(9)}no such task for this host`] : [];
    return prospectLines(prospect, { cwd })
      .slice(0, MAX_LINES)
      .map((line, index) => `  ${(index === 0 ? `${word}:` : '').padEnd(9)}${line}`);
  };
  const who = hosts.length === 0 ? '' : `${hostsText(hosts, 0, { showsAll: false })}: `;
  const reason = REASONS[of] === '' ? [] : [`  ${REASONS[of]}`];
  return [`${who}"${task.name}" (${placeOf(task.at, { cwd })})`, ...side('planned', planned), ...side('now', found), ...reason].map(
    printable,
  );
};

const MAX_PLACE_CHARS = 40;
/** Shortens a long path to its end, which still identifies a role's file. */
const placeOf = ({ file, line }: Source, { cwd }: Pick<PlanView, 'cwd'>): string => {
  const path = file.startsWith(`${cwd}/`) ? relative(cwd, file) : file;
  return `${path.length > MAX_PLACE_CHARS ? path.split('/').slice(-3).join('/') : path}:${line}`;
};
const count = (many: number, noun: string): string => `${many.toLocaleString('en')} ${noun}${many === 1 ? '' : 's'}`;
/** Names of files and messages come from hosts, and must not steer the terminal. */
const printable = (text: string): string => showInvisible(text.replaceAll(/[\r\n]+/g, ' '));
const fit = (text: string, { columns }: PlanView, indent = 0, hanging = 0): readonly string[] =>
  wrapText(printable(text), lineWidth(columns) - indent - hanging, { atHyphens: false }).map(
    (line, index) => ' '.repeat(indent + (index > 0 ? hanging : 0)) + line,
  );
