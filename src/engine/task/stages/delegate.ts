import { isTemplate } from '../../../ansible/playbook/fields.ts';
import { ScopeDict, withVariables } from '../../../ansible/value/scope.ts';
import { markUnsafe } from '../../../ansible/value/unsafe.ts';
import { KplayError } from '../../../model/errors.ts';
import { keywordsOf } from '../../state/task-on-host.ts';
import type { TaskExecution } from '../execution.ts';
import type { Stage } from '../pipeline.ts';

/** `delegate_to`: evaluates the delegate once, as its template may be random, and defines `ansible_delegated_vars`. */
export const resolveDelegate: Stage<TaskExecution> = (execution, next) => next(delegated(execution));

const delegated = (execution: TaskExecution): TaskExecution => {
  const { variables, host, task, scope } = execution;
  const { delegateTo } = task;
  if (!delegateTo) return execution;
  try {
    const delegate = keywordsOf(execution).delegate();
    if (delegate === undefined) return execution;
    const delegateScope = withVariables(variables.delegateScope(delegate, task), new Map([['inventory_hostname', host.name]]));
    const vars = new Map([['ansible_delegated_vars', new Map([[delegate, new ScopeDict(delegateScope)]])]]);
    return {
      ...execution,
      task: isTemplate(delegateTo.value) ? { ...task, delegateTo: { ...delegateTo, value: markUnsafe(delegate) } } : task,
      scope: scope.withTopLayer(vars, () => true),
    };
  } catch (error) {
    // `when` may be false. Otherwise `validateKeywords` reports the error.
    if (error instanceof KplayError) return execution;
    throw error;
  }
};
