import { moduleOf } from '../../../ansible/playbook/module-choice.ts';
import { withTaint } from '../../../ansible/value/scope.ts';
import type { ModuleDefinition } from '../../../model/catalog.ts';
import { KplayError } from '../../../model/errors.ts';
import { argumentsOrError, NeedsAnsible } from '../../evaluate/arguments.ts';
import { invocationFields } from '../../result/invocation.ts';
import { failure, isFailed } from '../../result/result.ts';
import { keywordsOf, type TaskOnHost } from '../../state/task-on-host.ts';
import type { ModuleExecution, TaskExecution } from '../execution.ts';
import type { Stage } from '../pipeline.ts';
import { withRetries } from './retry.ts';

/** Finds the task's module, and templates and validates its arguments. */
export const bindModule: Stage<TaskExecution, ModuleExecution> = (execution, next) => {
  const { context, task, scope } = execution;
  const chosen = moduleFor(execution);
  if (!chosen) throw new KplayError('E_SYNTAX', `couldn't resolve module/action '${task.action}'`, { at: task.at });
  const bind = (module: ModuleDefinition) => ({
    module,
    ...withTaint(scope, () => argumentsOrError(task, module, context.templating, scope, context.argumentCache)),
  });
  const bound = bind(chosen);
  const ansibles = bound.value instanceof NeedsAnsible ? context.project.catalog.thirdParty?.module?.(task.actionAsWritten) : undefined;
  const { module, value: args, tainted } = ansibles ? bind(ansibles) : bound;
  // In Ansible the module itself rejects invalid arguments, so `failed_when` and `retries` apply to that failure.
  if (args instanceof KplayError) return withRetries(execution, () => Promise.resolve(failure(args)));
  return next({ ...execution, module, args, isTainted: tainted });
};

/** A rescue finds the module's arguments in `ansible_failed_result.invocation`. */
export const addInvocationToFailure: Stage<ModuleExecution> = async (execution, next) => {
  const { module, args } = execution;
  const result = await next(execution);
  return module.kind === 'module' && isFailed(result) ? { ...invocationFields(module, args), ...result } : result;
};

/** On a host that only one of Ansible's connection plugins can reach, every module that uses the host runs through Ansible. */
const moduleFor = (subject: TaskOnHost): ModuleDefinition | undefined => {
  const { context, variables, host, task, scope } = subject;
  const { catalog } = context.project;
  const module = moduleOf(task, catalog);
  if (module === undefined || module.kind === 'action-plugin' || (module.kind === 'action' && module.usesHost !== true)) return module;
  const keywords = keywordsOf(subject);
  const delegate = keywords.delegate();
  const needsPlugin =
    delegate === undefined
      ? context.addresses.needsPlugin(scope, keywords.value, undefined)
      : context.addresses.needsPlugin(variables.delegateScope(delegate, task), keywords.value, { from: host.name, to: delegate });
  return needsPlugin ? (catalog.thirdParty?.asAction(task.actionAsWritten) ?? module) : module;
};
