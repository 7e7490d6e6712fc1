import { SpeculationRejected } from '../../../ansible/template/io.ts';
import { isThirdParty } from '../../../model/catalog.ts';
import { KplayError } from '../../../model/errors.ts';
import { containsSecret, digest, titleOf, writtenOf } from '../../journal/digest.ts';
import type { StepName } from '../../journal/entry.ts';
import type { Journal } from '../../journal/journal.ts';
import { keywordsOf } from '../../state/task-on-host.ts';
import type { ModuleExecution } from '../execution.ts';
import { editDigest, isEdit } from '../journal-edits.ts';

/** Actions that only work on the run's own variables and inventory. A resumed run evaluates them anew, so what they hold need not be written. */
const REEVALUATED: ReadonlySet<string> = new Set([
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

export const isReevaluated = ({ module }: ModuleExecution): boolean => module.kind === 'action' && REEVALUATED.has(module.name);
/** A set_fact that would come to something else a second time. */
export const isNondeterministic = ({ module, task }: ModuleExecution): boolean =>
  module.name === 'set_fact' && [...task.args.values()].some(({ value }) => typeof value === 'string' && NONDETERMINISTIC.test(value));

/** Would a second run do its work a second time? Of what others wrote nobody knows. */
export const isCommand = ({ module, args }: ModuleExecution): boolean => {
  if (module.kind !== 'module') return isThirdParty(module);
  if (module.name === 'uri') return !/^(?:GET|HEAD|OPTIONS)$/i.test(String(args['method']));
  return module.reconnection !== undefined || (module.checkMode === 'skip' && module.reach === 'world');
};
/** Is an act of it a change? Waiting and asking are acts, too. */
export const changesByActing = ({ module }: ModuleExecution): boolean =>
  module.kind !== 'action' && !['wait_for', 'uri'].includes(module.name);

export const isNoLog = (execution: ModuleExecution): boolean => {
  const { context, module, args } = execution;
  if (module.name === 'pause' && args['echo'] === false) return true;
  try {
    return keywordsOf(execution).flag('noLog', context.config.noLog);
  } catch (error) {
    // The task fails of it when it has run.
    if (error instanceof KplayError) return true;
    throw error;
  }
};

export const stepName = (execution: ModuleExecution, journal: Journal, isHidden: boolean): StepName => {
  const { permits, host, task, once, module, args } = execution;
  const { secrets, resumed } = journal;
  const delegate = task.delegateTo && keywordsOf(execution).delegate();
  const markers = {
    ...(isCommand(execution) && { command: digest(titleOf(task), secrets) }),
    ...(isEdit(module) && { edit: editDigest(journal, module, args) }),
  };
  const named = (key: string): StepName => {
    const name = { host: host.name, key, ...markers };
    // A host that holds a permit runs such a task for itself.
    const isShared = once && !permits.isAlone(host.name) && resumed?.past.has(name) !== true;
    return isShared ? { ...name, once: true } : name;
  };
  const work = [isReevaluated(execution) ? writtenOf(task) : [module.name, args], delegate];
  const context = isCommand(execution) ? contextOf(execution) : [];
  const keyed = (): StepName => named(journal.keyedDigest([work, context]));
  const plain = (): StepName => named(digest(work, secrets));
  // It may be in the journal under another kind of key: `no_log` was added or removed, or an earlier kplay knew hidden steps by their titles.
  const titled = (): StepName => named(digest([[...titleOf(task), ...task.args.keys()], delegate], secrets));
  const earlier = resumed && [keyed(), plain(), ...(isHidden ? [titled()] : [])].find(name => resumed.past.has(name));
  return earlier ?? (isHidden || context.length > 0 || containsSecret(work, secrets) ? keyed() : plain());
};

/** The items of a loop may differ in nothing but these. */
const contextOf = ({ context, task, scope }: ModuleExecution): readonly unknown[] =>
  [...task.environment, task.becomeUser, task.remoteUser].flatMap(keyword => {
    if (keyword === undefined) return [];
    try {
      return [context.pureTemplating.resolve(keyword.value, scope)];
    } catch (error) {
      // It differs each time, or the task fails of it in its turn.
      if (error instanceof SpeculationRejected || error instanceof KplayError) return [keyword.value];
      throw error;
    }
  });
