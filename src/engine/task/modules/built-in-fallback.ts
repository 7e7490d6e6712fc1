import { asksForCollection } from '../../../ansible/playbook/module-choice.ts';
import { KplayError } from '../../../model/errors.ts';
import { argumentsOrError } from '../../evaluate/arguments.ts';
import { isFailed, type Result } from '../../result/result.ts';
import type { ModuleExecution } from '../execution.ts';
import { runApiModule } from './api.ts';

/** kplay's Kubernetes modules need nothing on the host, so they stand in for those of kubernetes.core where these cannot run. */

/** Failures before the first request to the cluster, each of a task that the built-in module may be able to do. */
const OBSTACLES: readonly (readonly [message: RegExp, reason: string])[] = [
  [/ requires Python, which was not found on the host/, 'the host has no Python'],
  [/^Failed to import the required Python library \(kubernetes\b/, "the host's Python has no kubernetes package"],
  [/^Could not create API client: Invalid kube-config file\. No configuration found/, 'it found no kubeconfig'],
  [/^Failed to load resource definition: .*No such file or directory/, 'src is not on the host'],
  [/^Unsupported parameters for /, "the task has arguments that only kplay's module takes"],
];

const warn = ({ context, task }: ModuleExecution, name: string, reason: string): void =>
  context.io.emit({
    type: 'warning',
    at: task.at,
    message: `kplay's own ${name} runs instead of Ansible's, because ${reason}. Its results can differ. To choose it, set native: true`,
  });

/** Warns if the task asks for the collection's module, but was compiled for the built-in one. */
export const warnIfStandingIn = (execution: ModuleExecution): void => {
  const { context, task, module } = execution;
  if (!asksForCollection(task.actionAsWritten, task, module)) return;
  const isInstalled = context.project.catalog.thirdParty?.module?.(task.actionAsWritten) !== undefined;
  warn(execution, module.name, isInstalled ? "the task has arguments that only kplay's module takes" : 'the collection is not installed');
};

/** The result of Ansible's module, or of the built-in one if Ansible's could not start. */
export const orBuiltIn = async (execution: ModuleExecution, result: Result): Promise<Result> => {
  const { context, task, scope } = execution;
  if (task.isAnsibles !== true || task.native === false || task.async !== undefined || !isFailed(result)) return result;
  const module = context.project.catalog.get(task.actionAsWritten);
  const [, reason] = OBSTACLES.find(([message]) => message.test(String(result.fields['msg']))) ?? [];
  if (module?.kind !== 'api' || reason === undefined) return result;
  const args = argumentsOrError(task, module, context.templating, scope, context.argumentCache);
  if (args instanceof KplayError) return result;
  try {
    const own = await runApiModule({ ...execution, module, args }, module);
    warn(execution, module.name, reason);
    return own;
  } catch (error) {
    // If the built-in module finds no kubeconfig or manifest either, Ansible's message is the one that the playbook expects.
    if (error instanceof KplayError && (error.code === 'E_PROBE' || error.code === 'E_FILE')) return result;
    warn(execution, module.name, reason);
    throw error;
  }
};
