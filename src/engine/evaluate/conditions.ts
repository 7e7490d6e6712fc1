import type { Located, Task } from '../../ansible/playbook/types.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import { fromPlain, type Value } from '../../ansible/value/value.ts';
import type { LayeredScope } from '../../ansible/vars/layered.ts';
import { extendError, KplayError } from '../../model/errors.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { factsIn, failure, isSkipped, isUnreachable, type Result } from '../result/result.ts';
import type { Templating } from './templating.ts';

/** A condition as written. */
export type Condition = string | boolean;

/** Undefined if all conditions are true. */
export const firstFalseCondition = (conditions: readonly Located[], scope: Scope, templar: Templating): Condition | undefined => {
  for (const { value, at } of conditions) {
    try {
      if (!templar.condition(value, scope, at)) return typeof value === 'boolean' ? value : String(value);
    } catch (error) {
      if (!(error instanceof KplayError)) throw error;
      const lead = error.code === 'E_UNDEFINED' ? `error while evaluating conditional (${asWritten(value)}): ` : '';
      const message = `The conditional check '${asWritten(value)}' failed. The error was: ${lead}${error.message}`;
      throw extendError(error, { message, at, detail: undefined });
    }
  }
  return undefined;
};
const asWritten = (value: Value): string => (value === true ? 'True' : value === false ? 'False' : String(value));

/**
 * The variables that a task's results have set so far: the registered name and facts. They share one layer, so that lookups in a loop do
 * not get slower with each item.
 */
export class ResultVariables {
  readonly #values = new Map<string, Value>();
  readonly #isTainted = new Map<string, boolean>();

  add({ register }: Task, { fields, facts }: Result): this {
    const set = (name: string, value: Plain, isTainted: boolean): void => {
      this.#values.set(name, fromPlain(value));
      this.#isTainted.set(name, isTainted);
    };
    for (const [name, value] of Object.entries(factsIn(fields) ?? {})) set(name, value, facts?.get(name)?.tainted !== false);
    if (register !== undefined) set(register, fields, true);
    return this;
  }
  over(scope: LayeredScope): LayeredScope {
    return this.#values.size > 0 ? scope.withTopLayer(this.#values, name => this.#isTainted.get(name) !== false) : scope;
  }
}

/** The scope that changed_when, failed_when and until see: the result under its registered name, and the facts it brought. */
export const withResult = (task: Task, scope: LayeredScope, result: Result): LayeredScope =>
  new ResultVariables().add(task, result).over(scope);

/** Applies changed_when and failed_when, unless the module skipped. A condition that cannot be evaluated fails the task. */
export const applyResultConditions = (task: Task, scope: LayeredScope, result: Result, templar: Templating): Result => {
  if (isUnreachable(result) || isSkipped(result)) return result;
  const fields: Record<string, Fields[string]> = { failed: false, ...result.fields };
  const holds = (conditions: readonly Located[]): boolean =>
    firstFalseCondition(conditions, withResult(task, scope, { ...result, fields }), templar) === undefined;
  let judging = 'changed_when_result';
  let refused: Result | undefined;
  try {
    if (task.changedWhen?.length) fields['changed'] = holds(task.changedWhen);
    judging = 'failed_when_result';
    if (task.failedWhen?.length) fields['failed'] = fields[judging] = holds(task.failedWhen);
  } catch (error) {
    refused = failure(error);
    fields['failed'] = true;
    fields[judging] = refused.message ?? '';
  }
  const { message, ...rest } = result;
  if (fields['failed'] !== true) return { ...rest, fields };
  const { hint } = refused ?? {};
  return {
    ...rest,
    fields,
    message: refused?.message ?? message ?? String(fields['msg'] ?? 'the failed_when condition is true'),
    ...(hint !== undefined && { hint }),
  };
};
