import { TASK_KEYWORD_TYPES } from '../../ansible/playbook/check/keywords.ts';
import { toBoolean } from '../../ansible/playbook/fields.ts';
import { SINGLE_KEYWORDS } from '../../ansible/playbook/inherit.ts';
import type { Located, Loop, Task } from '../../ansible/playbook/types.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import type { Value } from '../../ansible/value/value.ts';
import { withCiphertext } from '../../ansible/value/vaulted.ts';
import { KplayError } from '../../model/errors.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { Keywords } from '../evaluate/keywords.ts';
import { isUnknownValue } from '../evaluate/unknown-value.ts';
import type { HostState } from './host-state.ts';
import type { RunContext } from './run-context.ts';
import type { TaskOnHost } from './task-on-host.ts';

const TYPES: Readonly<Record<string, string | undefined>> = TASK_KEYWORD_TYPES;
const KEYWORDS = { ...SINGLE_KEYWORDS, async_val: 'async', async: 'async', poll: 'poll', retries: 'retries', delay: 'delay' } as const;
/** Ansible keeps the command line of these modules as free-form text, even if it is given as `cmd`. */
const HAS_CMD: readonly string[] = ['command', 'shell', 'script'];

/**
 * `ansible_failed_task`: the task's keywords and arguments under Ansible's names. They are evaluated unless the task has a loop. A template
 * that fails, or that would run a lookup a second time, stays as written.
 */
export const failedTask = ({ context, variables }: Pick<TaskOnHost, 'context' | 'variables'>, host: HostState, task: Task): Fields => {
  const templar = context.pureTemplating;
  const scope = variables.scope(host, task, templar);
  const keywords = new Keywords(templar, task, () => scope);
  const evaluated = (written: Value, evaluate = (): Value | undefined => templar.resolve(written, scope)): Value | undefined => {
    try {
      return task.loop ? written : evaluate();
    } catch (error) {
      if (error instanceof KplayError || isUnknownValue(error)) return written;
      throw error;
    }
  };
  const defaults = defaultsOf(context);
  const single = Object.entries(KEYWORDS).map(([name, property]): [string, Value] => {
    const keyword = task[property];
    const value = keyword && evaluated(keyword.value, () => converted(keywords.of(keyword), TYPES[property]));
    return [name, value ?? defaults[name] ?? null];
  });
  const args = [...task.args].flatMap(([name, { value }]): [Value, Value][] => {
    const given = evaluated(value) ?? null;
    if (name === '_variable_params' && given instanceof Map) return [...given];
    return given === context.omit ? [] : [[name === 'cmd' && HAS_CMD.includes(task.action) ? '_raw_params' : name, given]];
  });
  const fields = new Map<Value, Value>([
    ...single,
    ['name', task.name ? keywords.name() : ''],
    ['action', task.actionAsWritten],
    ['args', new Map([...args, ...(task.action === 'shell' && !task.loop ? [['_uses_shell', true] as const] : [])])],
    ['collections', [task.collections?.value ?? []].flat()],
    ['tags', task.tags.flatMap(tag => evaluated(tag) ?? [])],
    ['vars', new Map(task.vars)],
    ['notify', task.notify.length > 0 ? evaluated(valuesOf(task.notify), () => [...keywords.notifications()])! : null],
    ['environment', evaluated(valuesOf(task.environment), () => [new Map(keywords.environment())])!],
    ['module_defaults', evaluated(valuesOf(task.moduleDefaults))!],
    ['register', task.register ?? null],
    ['when', valuesOf(task.when)],
    ['changed_when', valuesOf(task.changedWhen)],
    ['failed_when', valuesOf(task.failedWhen)],
    ['until', valuesOf(task.until)],
    ['loop', task.loop?.items.value ?? null],
    ['loop_with', task.loop && task.loop.style !== 'loop' ? task.loop.style : null],
    ['loop_control', loopControl(task.loop)],
  ]);
  return toPlain(withCiphertext(fields)) as Readonly<Record<string, Plain>>;
};

const valuesOf = (list: readonly Located[] = []): Value[] => list.map(({ value }) => value);

const converted = (value: Value | undefined, type: string | undefined): Value | undefined => {
  if (value === undefined || value === null || type === undefined) return value;
  return type === 'bool' ? toBoolean(value, false) : Number(toPlain(value));
};

const defaultsOf = ({ config, mode, addresses: { defaults } }: RunContext): Readonly<Record<string, Value | undefined>> => ({
  connection: defaults.connection ?? 'ssh',
  remote_user: defaults.user,
  become: defaults.become ?? false,
  become_method: defaults.becomeMethod ?? 'sudo',
  become_user: defaults.becomeUser,
  no_log: config.noLog ?? false,
  check_mode: mode.check,
  diff: mode.diff,
  any_errors_fatal: config.anyErrorsFatal ?? false,
  throttle: 0,
  timeout: config.taskTimeoutSeconds ?? 0,
  async_val: 0,
  async: 0,
  poll: 15,
  delay: 5,
});

const flagAsWritten = (flag: boolean | Located | undefined): Value | undefined => (typeof flag === 'object' ? flag.value : flag);
const loopControl = (loop: Loop | undefined): Value =>
  new Map<Value, Value>([
    ['loop_var', loop?.loopVar ?? 'item'],
    ['index_var', loop?.indexVar ?? null],
    ['label', loop?.label?.value ?? null],
    ['pause', loop?.pause?.value ?? 0],
    ['extended', flagAsWritten(loop?.extended) || null],
    ['extended_allitems', flagAsWritten(loop?.allItems) ?? true],
    ['break_when', valuesOf(loop?.breakWhen)],
  ]);
