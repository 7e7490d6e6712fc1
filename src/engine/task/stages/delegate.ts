import { KplayError } from '../../../model/errors.ts';
import { isTemplate } from '../../../ansible/playbook/fields.ts';
import { ScopeDict, withVariables } from '../../../ansible/value/scope.ts';
import { markUnsafe } from '../../../ansible/value/unsafe.ts';
import type { LayeredScope } from '../../../ansible/vars/layered.ts';
import type { TaskRun } from '../execution.ts';
import type { TaskRunner } from '../run-task.ts';

/**
 * A delegated task as it runs once: its delegate is chosen, by `random` perhaps, and `ansible_delegated_vars` tells of that one. One that cannot be named yet is left:
 * `when` may be false.
 */
export const delegated = (runner: TaskRunner, taskRun: TaskRun, scope: LayeredScope): readonly [TaskRun, LayeredScope] => {
  const { task, host } = taskRun;
  const { delegateTo } = task;
  if (!delegateTo) return [taskRun, scope];
  try {
    const delegate = runner.keywords(host, task, scope).delegate();
    if (delegate === undefined) return [taskRun, scope];
    const theirs = runner.variables.hostScope(delegate);
    const named = withVariables(theirs, new Map([['inventory_hostname', host.name]]));
    const vars = new Map([['ansible_delegated_vars', new Map([[delegate, new ScopeDict(named)]])]]);
    const chosen = { ...taskRun, task: { ...task, delegateTo: { ...delegateTo, value: markUnsafe(delegate) } } };
    return [isTemplate(delegateTo.value) ? chosen : taskRun, scope.withTopLayer(vars, () => true)];
  } catch (error) {
    if (error instanceof KplayError) return [taskRun, scope];
    throw error;
  }
};
