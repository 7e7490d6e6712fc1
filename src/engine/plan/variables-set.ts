import type { Task } from '../../ansible/playbook/types.ts';
import type { ModuleDefinition } from '../../model/catalog.ts';
import { factsIn, type Result } from '../result/result.ts';

export interface VariablesSet {
  /** Those of `set_fact`. */
  readonly names: readonly string[];
  /** The task may set variables whose names or host are known only when it runs. */
  readonly setsOthers: boolean;
}

const BRINGS_VARIABLES = /^(include_vars|setup|getent|\w+_facts|add_host|group_by)$/;

/** What a task sets besides its `register`. `result` is undefined where the task could not be evaluated. */
export const variablesSetBy = (task: Task, module: ModuleDefinition | undefined, result: Result | undefined): VariablesSet => {
  const found = result && [result, ...(result.items ?? [])].flatMap(({ fields }) => Object.keys(factsIn(fields) ?? {}));
  if (module?.kind !== 'action' || module.facts !== 'set_fact')
    return { names: [], setsOthers: (found ?? []).length > 0 || BRINGS_VARIABLES.test(task.action) };
  const names = found ?? [...task.args.keys()];
  return { names, setsOthers: task.delegateFacts !== undefined || names.some(name => !/^\w+$/.test(name) || name === '_variable_params') };
};

/** The items of a loop may read the result of the one before. */
export const readsOwnResult = ({ register, when, args, loop }: Task): boolean =>
  register !== undefined &&
  loop !== undefined &&
  [...when, ...args.values(), ...(loop.breakWhen ?? [])].some(({ value }) => new RegExp(`\\b${register}\\b`).test(String(value)));
