import { KplayError } from '../../../model/errors.ts';
import type { Value } from '../../value/value.ts';
import type { Compilation } from '../compilation.ts';
import { asWarning } from '../diagnostics.ts';
import { asText, holdsTemplate, toBoolean, scalarText } from '../fields.ts';
import { compileInclude } from '../include.ts';
import type { IncludedTasks } from '../include.ts';
import { isStatement } from '../modules.ts';
import { findIncludedTasks } from '../paths.ts';
import { isSelected } from '../select.ts';
import type { Node, Play, Task } from '../types.ts';
import { loopCertainlyRuns, type Visit } from './report.ts';
import { ControllerWrites } from './controller-writes.ts';

export interface Survey {
  readonly visits: readonly Visit[];
  /** Every dynamic include could be followed, so that no tasks are missing. */
  readonly complete: boolean;
}

/** All tasks that can be known before the run. Includes of literal names are followed, and the diagnostics of their files are reported. */
export const survey = (plays: readonly Play[], compilation: Compilation): Survey => {
  const walker = new Walker(compilation);
  for (const play of plays) walker.play(play);
  return { visits: walker.visits, complete: walker.complete };
};

interface WalkContext {
  readonly play: Play;
  readonly certain: boolean;
  readonly handler: boolean;
  /** `--tags` and `--skip-tags` apply here. */
  readonly tagged: boolean;
}

class Walker {
  readonly visits: Visit[] = [];
  complete = true;
  readonly #compilation: Compilation;
  #mayHaveWritten = false;
  /** A task such as `meta: end_play` may have ended this play for its hosts without a failure. */
  #mayHaveEnded = false;
  readonly #roles = new Set<string>();
  /** Files and roles that were followed, and whether it was certain that they run. */
  readonly #followed = new Map<string, boolean>();
  readonly #controllerWrites: ControllerWrites;
  constructor(compilation: Compilation) {
    this.#compilation = compilation;
    this.#controllerWrites = new ControllerWrites(compilation);
  }

  play(play: Play): void {
    this.#mayHaveEnded = false;
    this.#roles.clear();
    const { startAtTask } = this.#compilation.options;
    const certain = this.#hasHosts(play) && play.importWhen.length === 0 && startAtTask === undefined;
    for (const { nodes } of play.sections) this.#nodes(nodes, { play, certain, handler: false, tagged: true });
    // A mistake in tasks that only run after a failure is an error as well.
    for (const nodes of [play.rolling?.gate ?? [], play.rolling?.rollback ?? []]) {
      this.#mayHaveEnded = false;
      this.#roles.clear();
      this.#nodes(nodes, { play, certain, handler: false, tagged: false });
    }
    for (const list of play.handlers) this.#nodes(list, { play, certain: false, handler: true, tagged: true });
  }

  #hasHosts({ hosts, keywordVars }: Play): boolean {
    const { matchesHosts, render } = this.#compilation.options;
    try {
      const value = (Array.isArray(hosts.value) ? hosts.value : [hosts.value]).map(each =>
        typeof each === 'string' ? render(each, keywordVars) : each,
      );
      return matchesHosts?.(value.length === 1 ? (value[0] ?? null) : value) === true;
    } catch (error) {
      // `checkHosts` reports what is wrong with a play's hosts.
      if (error instanceof KplayError) return false;
      throw error;
    }
  }

  #nodes(nodes: readonly Node[], context: WalkContext): void {
    for (const node of nodes) {
      if (node.kind === 'task') this.#task(node, context);
      else {
        this.#nodes(node.block, { ...context, certain: context.certain && node.rescue.length === 0 });
        this.#nodes(node.rescue, { ...context, certain: false });
        this.#nodes(node.always, context);
      }
    }
  }

  #task(task: Task, context: WalkContext): void {
    if (task.implicit) {
      if (task.role && !task.role.allowDuplicates) this.#roles.add(task.role.key);
      return;
    }
    const again = task.role !== undefined && this.#roles.has(task.role.key);
    const certainlyReached = context.certain && !this.#mayHaveEnded && !again && this.#runs(task, context);
    this.visits.push({ task, play: context.play, handler: context.handler, certainlyReached, afterControllerWrite: this.#mayHaveWritten });
    this.#mayHaveWritten ||= this.#controllerWrites.mayWrite(task, context.play);
    if (isStatement(task.actionAsWritten, 'meta'))
      this.#mayHaveEnded ||= /^end_|^\W/.test(scalarText(task.args.get('_raw_params')?.value ?? ''));
    // What is written behind it is there for another day.
    if (task.action === 'fail' && task.when.length === 0) this.#mayHaveEnded = true;
    if (isStatement(task.actionAsWritten, 'include_tasks', 'include_role'))
      this.#include(task, { ...context, certain: certainlyReached && task.when.length === 0 && loopCertainlyRuns(task) });
  }

  /** Chosen by the tags, and its failure is not ignored. */
  #runs({ tags, ignoreErrors, failedWhen, async }: Task, { tagged }: WalkContext): boolean {
    const { options } = this.#compilation;
    const selection = { tags: options.tags ?? [], skipTags: options.skipTags ?? [] };
    const isChosen = !tagged || (!holdsTemplate([...tags]) && isSelected({ tags }, selection));
    const forgiven = toBoolean(ignoreErrors?.value, ignoreErrors !== undefined) || failedWhen !== undefined || async !== undefined;
    return isChosen && !forgiven;
  }

  #include(task: Task, context: WalkContext): void {
    const literal = includeOf(task, context, this.#compilation);
    if (literal === undefined) {
      this.complete = false;
      this.#mayHaveEnded = true;
      this.#mayHaveWritten = true;
      return;
    }
    const key = JSON.stringify([literal.file ?? [...literal.args].map(([name, value]) => [name, scalarText(value)]), task.role?.key]);
    const before = this.#followed.get(key);
    if (before === true || before === context.certain) return;
    this.#followed.set(key, context.certain);
    const included = compileInclude(
      { task, play: context.play, handler: context.handler, vars: new Map(), ...literal },
      this.#compilation.options,
      this.#compilation,
    );
    this.#addDiagnostics(included, context.certain);
    this.#nodes(included.nodes, context);
    for (const list of included.handlers) this.#nodes(list, { ...context, certain: false, handler: true });
  }
  #addDiagnostics({ diagnostics }: IncludedTasks, certain: boolean): void {
    for (const each of diagnostics) this.#compilation.diagnostics.add(certain ? each : asWarning(each));
  }
}

/** An include's arguments when they are literal and the file is there. */
const includeOf = (
  task: Task,
  { handler, play }: WalkContext,
  { options }: Compilation,
): { readonly args: ReadonlyMap<string, Value>; readonly file?: string } | undefined => {
  if (task.loop !== undefined) return undefined;
  const args = new Map([...task.args].filter(([name]) => name !== 'apply').map(([name, { value }]) => [name, value] as const));
  if ([...args.values()].some(holdsTemplate) || args.has('_variable_params')) return undefined;
  if (isStatement(task.actionAsWritten, 'include_role')) return { args };
  const name = asText(args.get('_raw_params')) ?? '';
  const path = name === '' ? undefined : findIncludedTasks(task, name, handler, play.folder, options.files).path;
  return path === undefined ? undefined : { args, file: path };
};
