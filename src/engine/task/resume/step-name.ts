import { SpeculationRejected } from '../../../ansible/template/io.ts';
import { isThirdParty } from '../../../model/catalog.ts';
import { KplayError } from '../../../model/errors.ts';
import { containsSecret, digest, titleOf, writtenOf } from '../../journal/digest.ts';
import type { StepName } from '../../journal/entry.ts';
import type { Journal } from '../../journal/journal.ts';
import { keywordsOf } from '../../state/task-on-host.ts';
import type { ModuleExecution } from '../execution.ts';
import { editDigest, isEdit } from '../journal-edits.ts';

/** Actions that only touch the run's variables and inventory. A resumed run evaluates them again, so they are not recorded. */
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
/** A set_fact that would get a different value the second time. */
export const isNondeterministic = ({ module, task }: ModuleExecution): boolean =>
  module.name === 'set_fact' && [...task.args.values()].some(({ value }) => typeof value === 'string' && NONDETERMINISTIC.test(value));

/** Whether running the task twice would do its work twice. Third-party modules are assumed to. */
export const isCommand = ({ module, args }: ModuleExecution): boolean => {
  if (module.kind !== 'module') return isThirdParty(module);
  if (module.name === 'uri') return !/^(?:GET|HEAD|OPTIONS)$/i.test(String(args['method']));
  return module.reconnection !== undefined || (module.checkMode === 'skip' && module.reach === 'world');
};
/** False for modules whose act only waits or sends a request. */
export const changesByActing = ({ module }: ModuleExecution): boolean =>
  module.kind !== 'action' && !['wait_for', 'uri'].includes(module.name);

export const isNoLog = (execution: ModuleExecution): boolean => {
  const { context, module, args } = execution;
  if (module.name === 'pause' && args['echo'] === false) return true;
  try {
    return keywordsOf(execution).flag('noLog', context.config.noLog);
  } catch (error) {
    // The error fails the task after the module has run.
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
    // A host that holds a permit runs a run_once task for itself.
    const isShared = once && !permits.isAlone(host.name) && resumed?.past.has(name) !== true;
    return isShared ? { ...name, once: true } : name;
  };
  const work = [isReevaluated(execution) ? writtenOf(task) : [module.name, args], delegate];
  const context = isCommand(execution) ? contextOf(execution) : [];
  const keyed = (): StepName => named(journal.keyedDigest([work, context]));
  const plain = (): StepName => named(digest(work, secrets));
  // The journal may have the step under another kind of key: `no_log` was added or removed, or an older kplay keyed hidden steps by their
  // titles.
  const titled = (): StepName => named(digest([[...titleOf(task), ...task.args.keys()], delegate], secrets));
  const earlier = resumed && [keyed(), plain(), ...(isHidden ? [titled()] : [])].find(name => resumed.past.has(name));
  return earlier ?? (isHidden || context.length > 0 || containsSecret(work, secrets) ? keyed() : plain());
};

/** The items of a loop may differ only in these keywords. */
const contextOf = ({ context, task, scope }: ModuleExecution): readonly unknown[] =>
  [...task.environment, task.becomeUser, task.remoteUser].flatMap(keyword => {
    if (keyword === undefined) return [];
    try {
      return [context.pureTemplating.resolve(keyword.value, scope)];
    } catch (error) {
      // The value differs on every evaluation, or the error fails the task later.
      if (error instanceof SpeculationRejected || error instanceof KplayError) return [keyword.value];
      throw error;
    }
  });
