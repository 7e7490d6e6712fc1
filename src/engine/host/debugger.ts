import { KplayError } from '../../model/errors.ts';
import { CTRL_C } from '../../model/prompt.ts';
import { taskName } from '../../ansible/playbook/select.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import { repr } from '../../ansible/value/repr.ts';
import { withVariables, type Scope } from '../../ansible/value/scope.ts';
import { fromPlain, type Value } from '../../ansible/value/value.ts';
import { isFailed, isSkipped, isUnreachable, outcomeOf, type Result, statusOf } from '../result/result.ts';
import type { TaskRun } from '../task/execution.ts';
import type { Batch } from './batch.ts';

/** The values of `debugger`, and the results that each stops at. Ignored errors do not count. */
const BREAKS_ON: Readonly<Record<string, (result: Result) => boolean>> = {
  always: () => true,
  on_failed: result => isFailed(result) && result.keywordValues?.ignoreErrors !== true,
  on_unreachable: isUnreachable,
  on_skipped: isSkipped,
};

/**
 * Runs a task. If its `debugger` keyword applies, prompts on the terminal to continue or to run the task again with other arguments and
 * variables (https://docs.ansible.com/ansible/latest/playbook_guide/playbooks_debugger.html).
 */
export const runWithDebugger = async (batch: Batch, given: TaskRun, run: (taskRun: TaskRun) => Promise<Result>): Promise<Result> => {
  const { ask } = batch.context.io;
  for (let taskRun = given; ;) {
    const result = await run(taskRun);
    const breaksOn = BREAKS_ON[result.keywordValues?.debugger ?? 'never'];
    if (!breaksOn?.(result) || !ask) return result;
    const changed = await batch.inDebugger(() => debugSession(batch, taskRun, result, question => ask(question, true, {})));
    if (changed === undefined) return result;
    taskRun = { ...taskRun, task: changed };
  }
};

/** Returns the task to run again, or undefined to continue. */
const debugSession = async (
  batch: Batch,
  { task: written, host, info }: TaskRun,
  result: Result,
  ask: (question: string) => Promise<string>,
): Promise<Task | undefined> => {
  const { fields, message = '' } = outcomeFields(result, host.name, info);
  const prompt = `[${host.name}] TASK: ${taskName(written)} (debug)> `;
  let task = written;
  let output = `${host.name}: ${message}\n`;
  for (;;) {
    const line = (await ask(output + prompt)).trim();
    const [, command = '', rest = ''] = /^(\w+)\s*(.*)$/s.exec(line) ?? [];
    if (['c', 'continue'].includes(line)) return undefined;
    if (['r', 'redo'].includes(line)) return task;
    if (['q', 'quit', CTRL_C].includes(line)) throw new KplayError('E_INTERRUPTED', 'User interrupted execution');
    const evaluate = (text: string): Value =>
      batch.context.templating.resolve(`{{ ${text} }}`, debuggerScope(batch.variables.scope(host, task), task, host.name, fields));
    try {
      if (['p', 'pprint'].includes(command) && rest !== '') output = `${repr(evaluate(rest))}\n`;
      else {
        task = assigned(task, line, evaluate);
        output = '';
      }
    } catch (error) {
      if (!(error instanceof KplayError)) throw error;
      output = `***${error.message}\n`;
    }
  }
};
const outcomeFields = (result: Result, host: string, info: TaskRun['info']) => {
  const { result: fields, message } = outcomeOf(info, host, result, statusOf(result, false));
  return { fields, ...(message !== undefined && { message }) };
};

/** `task`, `task_vars`, `host` and `result`, as in Ansible. */
const debuggerScope = (scope: Scope, task: Task, host: string, fields: Result['fields']): Scope => {
  const args = new Map<Value, Value>([...task.args].map(([name, { value }]) => [name, value]));
  const fieldsOfTask = new Map<Value, Value>([
    ['name', task.name?.value ?? null],
    ['action', task.actionAsWritten],
    ['args', args],
  ]);
  return withVariables(
    scope,
    new Map<string, Value>([
      ['task', fieldsOfTask],
      ['task_vars', scope.lookup('vars') ?? null],
      ['host', host],
      ['result', new Map([['_result', fromPlain(fields)]])],
    ]),
  );
};

/** `task.args['name'] = …` and `task_vars['name'] = …`. `update_task` does nothing, because every run evaluates the task again. */
const assigned = (task: Task, line: string, evaluate: (text: string) => Value): Task => {
  const [, what, key = '', text = ''] = /^(task\.args|task_vars)\[(.+?)\]\s*=\s*(.+)$/s.exec(line) ?? [];
  if (what === undefined && !['', 'u', 'update_task'].includes(line))
    throw new KplayError(
      'E_SYNTAX',
      "unknown command; use p EXPRESSION, task.args['name'] = …, task_vars['name'] = …, (r)edo, (c)ontinue or (q)uit",
    );
  if (what === undefined) return task;
  const [name, value] = [String(evaluate(key)), evaluate(text)];
  if (what === 'task.args') return { ...task, args: new Map([...task.args, [name, { value, at: task.at }]]) };
  return { ...task, includeParams: [...task.includeParams, new Map([[name, value]])] };
};
