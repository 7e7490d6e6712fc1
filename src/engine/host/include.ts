import { compileInclude, type IncludedTasks } from '../../ansible/playbook/include.ts';
import { findIncludedTasks } from '../../ansible/playbook/paths.ts';
import { selectNodes } from '../../ansible/playbook/select.ts';
import type { RawVars, Task } from '../../ansible/playbook/types.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { type Scope, withTaint } from '../../ansible/value/scope.ts';
import { markUnsafe } from '../../ansible/value/unsafe.ts';
import type { Value } from '../../ansible/value/value.ts';
import { TaintedVars } from '../../ansible/vars/precedence.ts';
import { KplayError } from '../../model/errors.ts';
import type { Status, TaskInfo } from '../../model/event.ts';
import { limitError, LIMITS } from '../../model/limits/limits.ts';
import type { Fields } from '../../model/module.ts';
import { firstFalseCondition, withResult } from '../evaluate/conditions.ts';
import { HIDDEN_INCLUDED_ITEM, HIDDEN_ITEM, itemsOrFalseCondition, itemVars, labelOf, loopControlOf } from '../evaluate/loop.ts';
import { registerItemSecrets } from '../evaluate/register-secrets.ts';
import type { Templating } from '../evaluate/templating.ts';
import { combine, DEFAULT_KEYWORDS, failure, outcomeOf, type Result, skipped, statusOf, withItemVars } from '../result/result.ts';
import { failedTask } from '../state/failed-task.ts';
import { resultStorer } from '../state/store-result.ts';
import { keywordsOf } from '../state/task-on-host.ts';
import type { Batch } from './batch.ts';
import { type Cursor, followedBy, type HostRun, type Next } from './cursor.ts';
import type { Round } from './lockstep.ts';

/** What one host includes for one loop item. */
interface IncludeRequest {
  readonly args: ReadonlyMap<string, Value>;
  readonly vars: RawVars;
  /** include_tasks: the file; include_role: the role's name. */
  readonly what: string;
  readonly file?: string;
  /** The item's label, in a loop. */
  readonly item?: string;
}

/**
 * Runs include_tasks and include_role. Once all hosts have evaluated the include, those with the same target run it together. Different
 * targets run one after another, in the order in which they were requested.
 */
export const include = (hostRun: HostRun, task: Task, info: TaskInfo, round: Round, cursor: Cursor): Next | undefined => {
  const { batch, host } = hostRun;
  const once = batch.variables.keywords(host, task).runsOnce();
  if (once && round.hosts[0] !== host.name) return undefined;
  const { asked, result } = evaluateInclude(hostRun, task, info);
  const status = statusOf(result, cursor.rescued);
  if (status === 'rescued') host.failedAt(failedTask(batch, host, task), result.fields);
  if (task.register !== undefined || status !== 'ok') resultStorer(batch.context, task, result)(host);
  if (status !== 'ok') report(hostRun, info, result, status);
  if (task.role && status !== 'skipped') host.beginRole(task.role.key);
  const wanted = requestsIn(round);
  const keys = keysOf(asked);
  for (const [index, one] of asked.entries()) {
    round.included.add(keys[index]!);
    const others = wanted.get(keys[index]!);
    if (others) others.hosts.push(host.name);
    else wanted.set(keys[index]!, { one, hosts: [host.name] });
  }
  if (status === 'failed' || status === 'rescued') hostRun.failAt({ task, result, round, once });
  return asked.length === 0 ? undefined : () => runIncluded(hostRun, task, info, round, cursor, new Set(keys));
};

/** Compiles what all hosts requested, and runs this host's part. */
const runIncluded = async (
  hostRun: HostRun,
  task: Task,
  info: TaskInfo,
  asked: Round,
  cursor: Cursor,
  keys: ReadonlySet<string>,
): Promise<void> => {
  const { batch, host } = hostRun;
  const lists = await hostRun.together([...cursor.path, -1], async round => {
    const included = asked.shared('included', () =>
      [...requestsIn(asked)].map(([key, { one, hosts }]) => {
        const outcome = compile(hostRun, task, one, cursor);
        const { what, file = what, item } = one;
        if ('nodes' in outcome) batch.context.io.emit({ type: 'included', task: info, file, hosts, ...(item !== undefined && { item }) });
        return { key, ...outcome };
      }),
    );
    for (const one of included) {
      if (!keys.has(one.key)) continue;
      if ('nodes' in one) host.count('ok', false);
      else {
        report(hostRun, info, one.refused, statusOf(one.refused, cursor.rescued));
        if (cursor.rescued) host.failedAt(failedTask(batch, host, task), one.refused.fields);
        hostRun.failAt({ task, result: one.refused, round, once: batch.variables.keywords(host, task).runsOnce() });
      }
    }
    const own = new Map(included.flatMap(one => (keys.has(one.key) && 'nodes' in one ? [[one.key, one.nodes]] : [])));
    return [...asked.included].map(key => own.get(key) ?? []);
  });
  const all = lists.flat();
  let from = 0;
  for (const [index, nodes] of lists.entries()) {
    from += nodes.length;
    await hostRun.nodes(nodes, {
      ...cursor,
      path: [...cursor.path, index],
      includes: (cursor.includes ?? 0) + 1,
      remaining: { nodes: all, from, ...followedBy(cursor.remaining) },
    });
  }
};

/** The distinct requests of this round, each with its hosts. */
const requestsIn = (round: Round): Map<string, { readonly one: IncludeRequest; readonly hosts: string[] }> =>
  round.shared('wanted', () => new Map());

const report = ({ batch, host }: HostRun, info: TaskInfo, result: Result, status: Status): void => {
  host.count(status, false);
  batch.context.io.emit({ type: 'outcome', outcome: outcomeOf(info, host.name, result, status) });
  if (status === 'failed') batch.fail(host, info, result);
};

/** A key for each different include; a host that includes the same twice runs it twice. */
const keysOf = (asked: readonly IncludeRequest[]): readonly string[] => {
  const times = new Map<string, number>();
  return asked.map(({ what, args, vars }) => {
    const key = JSON.stringify([what, toPlain(new Map(args)), toPlain(new Map(vars))]);
    times.set(key, (times.get(key) ?? 0) + 1);
    return `${times.get(key)} ${key}`;
  });
};

/** Evaluates `when`, the loop and the arguments. A KplayError becomes a failed result. */
const evaluateInclude = (
  { batch, host }: HostRun,
  task: Task,
  info: TaskInfo,
): { readonly asked: readonly IncludeRequest[]; readonly result: Result } => {
  const { variables, context } = batch;
  try {
    const scope = variables.scope(host, task);
    const { value: items, tainted } = withTaint(scope, () =>
      task.loop ? itemsOrFalseCondition(task, scope, context.templating) : [undefined],
    );
    if (typeof items !== 'object') return { asked: [], result: skipped(items) };
    if (items.length === 0) return { asked: [], result: combine([]) };
    const loop = task.loop && loopControlOf(task.loop, scope, context.templating);
    const asked: IncludeRequest[] = [];
    const results: Result[] = [];
    for (const index of items.keys()) {
      const vars: RawVars = loop ? itemVars(loop, items as readonly Value[], index) : new Map();
      const inner = scope.withTopLayer(vars, () => tainted);
      const condition = firstFalseCondition(task.when, inner, context.templating);
      const keywords = keywordsOf({ context, variables, host, task, scope: inner });
      const { noLog: isHidden } = context.config;
      const noLog = condition === undefined ? keywords.flag('noLog', isHidden) : (keywords.flagIfDefined('noLog', isHidden) ?? true);
      const keywordValues = { ...DEFAULT_KEYWORDS, noLog };
      if (loop) registerItemSecrets(context.secrets, host.name, task, items[index]!, noLog);
      const label = loop && labelOf(loop, items[index]!, inner, context.templating);
      if (condition === undefined) {
        const item = noLog && label !== undefined ? HIDDEN_INCLUDED_ITEM : label;
        const one = requestOf(task, inner, asIncludeVars(vars, tainted), batch);
        asked.push({ ...one, ...(item !== undefined && { item }) });
        results.push(
          withItemVars({ fields: { ...(!loop && { changed: false }), ...returned(task, one) }, changes: [], keywordValues }, vars),
        );
      } else {
        const result = withItemVars({ ...skipped(condition), keywordValues }, vars);
        results.push(result);
        if (label !== undefined)
          context.io.emit({ type: 'item', outcome: outcomeOf(info, host.name, result, 'skipped'), item: noLog ? HIDDEN_ITEM : label });
      }
      if (
        loop?.breakWhen &&
        firstFalseCondition(loop.breakWhen, withResult(task, inner, results.at(-1)!), context.templating) === undefined
      )
        break;
    }
    return { asked, result: loop ? combine(results) : results[0]! };
  } catch (error) {
    const result = failure(error);
    // A missing file fails the host even with ignore_errors.
    if (result.code === 'E_FILE') return { asked: [], result };
    const keywords = variables.keywords(host, task);
    const keywordValues = {
      ...DEFAULT_KEYWORDS,
      ignoreErrors: keywords.flagIfDefined('ignoreErrors') === true,
      noLog: keywords.flagIfDefined('noLog', context.config.noLog) ?? true,
    };
    return { asked: [], result: { ...result, keywordValues } };
  }
};

/** What `register` stores for an include: its arguments. */
const returned = ({ action }: Task, { args, what }: IncludeRequest): Fields => {
  const { _raw_params: _, file: __, apply: ___, ...rest } = toPlain(new Map(args)) as Fields;
  return { ...(action === 'include_tasks' && { include: what }), include_args: rest };
};

/** Loop variables for the included tasks: never templated again, and still tainted. */
const asIncludeVars = (vars: RawVars, tainted: boolean): RawVars =>
  new (tainted ? TaintedVars : Map)([...vars].map(([name, value]) => [name, markUnsafe(value)] as const));

const requestOf = (
  task: Task,
  scope: Scope,
  vars: RawVars,
  { context, handlers, play }: Batch,
  templar = context.templating,
): IncludeRequest => {
  const { files } = context.project;
  const omit = scope.lookup('omit');
  const args = new Map<string, Value>();
  for (const [name, { value }] of task.args) {
    const resolved = name === 'apply' ? value : templar.resolve(value, scope);
    if (resolved !== omit) args.set(name, resolved);
  }
  const named = args.get('_raw_params') ?? args.get('file') ?? args.get('name') ?? args.get('role');
  const what = String(named ?? '');
  if (task.action === 'include_role') return { args, vars, what };
  const { path: found, tried } = findIncludedTasks(
    task,
    what,
    handlers.some(list => list.includes(task)),
    play.folder,
    files,
  );
  if (found === undefined)
    throw new KplayError('E_FILE', `Could not find or access '${what}' on the controller`, {
      at: task.at,
      detail: `Searched in:\n${tried.map(one => `\t${one}`).join('\n')}`,
    });
  return { args, vars, what, file: found };
};

/** As in Ansible, a file that does not parse ends the run; a role that does not exist fails the hosts that include it. */
const compile = (
  { batch }: HostRun,
  task: Task,
  asked: IncludeRequest,
  cursor: Cursor,
): { readonly nodes: IncludedTasks['nodes'] } | { readonly refused: Result } => {
  if (cursor.includes === LIMITS.includeDepth.max)
    return { refused: failure(limitError('E_LIMIT', 'includeDepth', `the nesting of includes at ${asked.what}`, { at: task.at })) };
  const included = compiled(batch, task, asked, cursor.handler);
  const found = included.diagnostics.find(({ severity }) => severity === 'error');
  if (found) {
    const error = new KplayError(found.code, found.message, { at: found.at, ...(found.hint && { hint: found.hint }) });
    if (found.code === 'E_FILE') return { refused: failure(error) };
    throw error;
  }
  batch.handlers.push(...included.handlers);
  batch.variables.addRoles(included.roles);
  try {
    return { nodes: selectedBy(batch, task, included) };
  } catch (error) {
    return { refused: failure(error) };
  }
};
const compiled = ({ play, context }: Batch, task: Task, { args, vars, file }: IncludeRequest, handler: boolean): IncludedTasks =>
  compileInclude({ task, play, handler, args, vars, ...(file !== undefined && { file }) }, context.project.compile);
const selectedBy = ({ isSelectedByTags, variables }: Batch, task: Task, { nodes }: IncludedTasks): IncludedTasks['nodes'] =>
  isSelectedByTags ? selectNodes(nodes, variables.selection(task)) : nodes;

/** The tasks that an include would add if it ran now, for prefetching. Nothing is registered. */
export const prefetchInclude = (batch: Batch, task: Task, vars: RawVars, scope: Scope, templar: Templating): IncludedTasks['nodes'] => {
  const asked = requestOf(task, scope, asIncludeVars(vars, true), batch, templar);
  const known = batch.prefetchedIncludes.get(task) ?? new Map<string, IncludedTasks['nodes']>();
  batch.prefetchedIncludes.set(task, known);
  const [key = ''] = keysOf([asked]);
  const nodes = known.get(key) ?? selectedBy(batch, task, compiled(batch, task, asked, false));
  known.set(key, nodes);
  return nodes;
};
