import { KplayError } from '../../../model/errors.ts';
import { failure } from '../../result/result.ts';
import type { ModuleExecution } from '../execution.ts';
import type { Stage } from '../pipeline.ts';

/** Turns a module's error into a failed result, which `failed_when` and `until` can then evaluate. */
export const catchModuleErrors: Stage<ModuleExecution> = async (execution, next) => {
  try {
    return await next(execution);
  } catch (error) {
    // The expressions that an action such as `assert` evaluates are the task's own templates, and are not retried.
    if (execution.module.kind === 'action' && isTemplateError(error)) throw error;
    return failure(error);
  }
};

const isTemplateError = (error: unknown): boolean =>
  error instanceof KplayError && ['E_UNDEFINED', 'E_TEMPLATE', 'E_SYNTAX'].includes(error.code);

/** Hands the execution to the planner or the plan enforcer, if there is one. */
export const intercept: Stage<ModuleExecution> = (execution, next) => execution.interceptor?.execute(execution) ?? next(execution);
