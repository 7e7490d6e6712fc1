import { isThirdParty, type ModuleDefinition } from '../../../model/catalog.ts';
import { KplayError } from '../../../model/errors.ts';
import { SpeculationRejected } from '../../../ansible/template/io.ts';
import type { LayeredScope } from '../../../ansible/vars/layered.ts';
import { containsSecret, digest, titleOf, writtenOf } from '../../journal/digest.ts';
import type { StepName } from '../../journal/entry.ts';
import type { Journal } from '../../journal/journal.ts';
import type { Arguments } from '../../evaluate/arguments.ts';
import type { TaskRun } from '../execution.ts';
import type { TaskRunner } from '../run-task.ts';
import { editDigest, isEdit } from '../journal-edits.ts';

/** A task whose `when` holds and whose arguments are known. */
export interface Execution {
  readonly runner: TaskRunner;
  readonly taskRun: TaskRun;
  readonly scope: LayeredScope;
  readonly definition: ModuleDefinition;
  readonly args: Arguments;
}

/** Actions that only work on the run's own variables and inventory. A resumed run evaluates them anew, so what they hold need not be written. */
const EVALUATED: ReadonlySet<string> = new Set([
  'add_host',
  'assert',
  'debug',
  'fail',
  'group_by',
  'include_vars',
  'set_fact',
  'set_stats',
  'validate_argument_spec',
]);
const NONDETERMINISTIC = /\bnow *\(|\| *(?:[\w.]+\.)?(?:random\w*|shuffle|strftime)\b|\b(?:pipe|lines|random_choice)\\?["']/;

export const isEvaluated = ({ definition }: Execution): boolean => definition.kind === 'action' && EVALUATED.has(definition.name);
/** A set_fact that would come to something else a second time. */
export const isNondeterministic = ({ definition, taskRun }: Execution): boolean =>
  definition.name === 'set_fact' &&
  [...taskRun.task.args.values()].some(({ value }) => typeof value === 'string' && NONDETERMINISTIC.test(value));

/** Would a second run do its work a second time? Of what others wrote nobody knows. */
export const isCommand = ({ definition, args }: Execution): boolean => {
  if (definition.kind !== 'module') return isThirdParty(definition);
  if (definition.name === 'uri') return !/^(?:GET|HEAD|OPTIONS)$/i.test(String(args['method']));
  return definition.reconnection !== undefined || (definition.checkMode === 'skip' && definition.reach === 'world');
};
/** Is an act of it a change? Waiting and asking are acts, too. */
export const changesByActing = ({ definition }: Execution): boolean =>
  definition.kind !== 'action' && !['wait_for', 'uri'].includes(definition.name);

export const isNoLog = ({ runner, taskRun: { host, task }, scope, definition, args }: Execution): boolean => {
  if (definition.name === 'pause' && args['echo'] === false) return true;
  try {
    return runner.keywords(host, task, scope).flag('noLog', runner.context.options.noLog);
  } catch (error) {
    // The task fails of it when it has run.
    if (error instanceof KplayError) return true;
    throw error;
  }
};

export const stepName = (execution: Execution, journal: Journal, isHidden: boolean): StepName => {
  const { runner, taskRun, scope, definition, args } = execution;
  const { secrets, resumed } = journal;
  const { host, task } = taskRun;
  const delegate = task.delegateTo && runner.keywords(host, task, scope).delegate();
  const about = {
    ...(isCommand(execution) && { command: digest(titleOf(task), secrets) }),
    ...(isEdit(definition) && { edit: editDigest(journal, definition, args) }),
  };
  const named = (key: string): StepName => {
    const name = { host: host.name, key, ...about };
    // A host that holds a permit runs such a task for itself.
    const isShared = taskRun.once === true && !runner.permits.isAlone(host.name) && resumed?.past.has(name) !== true;
    return isShared ? { ...name, once: true } : name;
  };
  const does = [isEvaluated(execution) ? writtenOf(task) : [definition.name, args], delegate];
  const context = isCommand(execution) ? contextOf(execution) : [];
  const keyed = (): StepName => named(journal.keyedDigest([does, context]));
  const plain = (): StepName => named(digest(does, secrets));
  // It may be in the journal under another kind of key: `no_log` was added or removed, or an earlier kplay knew hidden steps by their titles.
  const titled = (): StepName => named(digest([[...titleOf(task), ...task.args.keys()], delegate], secrets));
  const earlier = resumed && [keyed(), plain(), ...(isHidden ? [titled()] : [])].find(name => resumed.past.has(name));
  return earlier ?? (isHidden || context.length > 0 || containsSecret(does, secrets) ? keyed() : plain());
};

/** The items of a loop may differ in nothing but these. */
const contextOf = ({ runner, taskRun: { task }, scope }: Execution): readonly unknown[] =>
  [...task.environment, task.becomeUser, task.remoteUser].flatMap(keyword => {
    if (keyword === undefined) return [];
    try {
      return [runner.context.pureTemplating.resolve(keyword.value, scope)];
    } catch (error) {
      // It differs each time, or the task fails of it in its turn.
      if (error instanceof SpeculationRejected || error instanceof KplayError) return [keyword.value];
      throw error;
    }
  });
