import { isTemplate } from '../../../ansible/template/language/syntax.ts';
import { firstFalseCondition } from '../../evaluate/conditions.ts';
import { withPackageManager } from '../../evaluate/package-manager.ts';
import { skipped } from '../../result/result.ts';
import { keywordsOf } from '../../state/task-on-host.ts';
import type { TaskExecution } from '../execution.ts';
import type { Stage } from '../pipeline.ts';

/** From here on, each keyword is evaluated at most once. */
export const cacheKeywords: Stage<TaskExecution> = (execution, next) =>
  next({ ...execution, evaluated: { scope: execution.scope, keywords: new Map() } });

/** The module's name may be a template: `action: "{{ ansible_pkg_mgr }} name=vim"`. */
export const resolveActionName: Stage<TaskExecution> = (execution, next) => {
  const { context, task, scope } = execution;
  if (!isTemplate(task.action)) return next(execution);
  return next({ ...execution, task: { ...task, action: String(context.templating.resolve(task.action, scope, task.at)) } });
};

/** Skips the execution if its `when` is false. */
export const evaluateWhen: Stage<TaskExecution> = (execution, next) => {
  const condition = firstFalseCondition(execution.task.when, execution.scope, execution.context.templating);
  return condition === undefined ? next(execution) : Promise.resolve(skipped(condition));
};

/** Replaces `package` with the module of the host's package manager. */
export const resolvePackageManager: Stage<TaskExecution> = (execution, next) => {
  const { context, task, scope } = execution;
  const resolved = withPackageManager(task, scope, context.templating, context.project.catalog);
  return next(resolved === task ? execution : { ...execution, task: resolved });
};

/** Fails the execution if one of its keywords is undefined or has the wrong type. */
export const validateKeywords: Stage<TaskExecution> = (execution, next) => {
  keywordsOf(execution).check(execution.context.pureTemplating);
  return next(execution);
};

/** Evaluates `notify` before the module runs, as Ansible does: it sees the loop's item, but not the task's result. */
export const resolveNotify: Stage<TaskExecution> = (execution, next) => {
  if (execution.task.notify.length === 0) return next(execution);
  const notifications = keywordsOf(execution).notifications();
  return next({ ...execution, notifications }).then(result => ({ ...result, notifications }));
};
