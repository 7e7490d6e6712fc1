import { withRuntimeLimits } from '../../model/limits/limits.ts';
import { type ErrorCode, KplayError } from '../../model/errors.ts';
import type { Outcome, Status, TaskInfo } from '../../model/event.ts';
import { isFields, orderedFields } from '../../model/json.ts';
import type { Changes, Fields, Plain } from '../../model/module.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import type { WithTaint } from '../../ansible/value/scope.ts';
import type { Value } from '../../ansible/value/value.ts';

/** The result of one execution of a task on one host: Ansible's result fields and the changes behind them. */
export interface Result {
  readonly fields: Fields;
  readonly changes: Changes;
  /** What `register` stores as `diff`. Reports use `changes` instead. */
  readonly diff?: Plain;
  /** The module's arguments. `register` keeps them for the items of a loop. */
  readonly invocation?: Plain;
  /** The variables of include_vars, with their types. */
  readonly included?: ReadonlyMap<Value, Value>;
  readonly hint?: string;
  /** Set if the failure was a thrown KplayError. */
  readonly code?: ErrorCode;
  /** Short text of a failure. */
  readonly message?: string;
  readonly keywordValues?: ResultKeywords;
  /** The handlers to notify if the task changed something. In a loop, those of all items that ran. */
  readonly notifications?: readonly string[];
  /** One of the task's own templates could not be evaluated. This ends the task's loop. */
  readonly unevaluated?: true;
  /** `changed_when`, `failed_when` and `until` do not apply. */
  readonly isFinal?: true;
  /** Replayed from the journal; nothing was run. */
  readonly isReplayed?: true;
  /** In a loop: the result of each item. */
  readonly items?: readonly Result[];
  /** set_fact's facts as template values, because JSON would lose their types. */
  readonly facts?: ReadonlyMap<string, WithTaint<Value>>;
  /** Call if the result counts as changed: schedules the written files for a disk sync. */
  readonly onChanged?: () => void;
}
/** The keywords that decide how a result is treated, evaluated for one execution. */
export interface ResultKeywords {
  readonly ignoreErrors: boolean;
  readonly ignoreUnreachable: boolean;
  readonly noLog: boolean;
  /** The host it was delegated to. */
  readonly delegate: string | undefined;
  /** Its facts belong to the delegate. */
  readonly delegateFacts?: boolean;
  readonly diff?: boolean;
  readonly debugger?: string | undefined;
}
export const DEFAULT_KEYWORDS: ResultKeywords = { ignoreErrors: false, ignoreUnreachable: false, noLog: false, delegate: undefined };

const truthy = (value: Plain | undefined): boolean =>
  value === true || (value !== undefined && value !== null && value !== false && value !== 0 && value !== '');
/** `failed_when_result` decides, even if `until` was never met. In a loop, that of the items does. */
export const isFailed = ({ fields, items = [] }: Result): boolean => {
  const judged = [fields, ...items.map(item => item.fields)].filter(one => one['failed_when_result'] !== undefined);
  return judged.length > 0 ? judged.some(one => truthy(one['failed_when_result'])) : truthy(fields['failed']);
};
export const isChanged = ({ fields }: Result): boolean => truthy(fields['changed']);
export const isSkipped = ({ fields }: Result): boolean => truthy(fields['skipped']);
export const isUnreachable = ({ fields }: Result): boolean => truthy(fields['unreachable']);

export const factsIn = (fields: Fields): Fields | undefined => {
  const facts = fields['ansible_facts'];
  return isFields(facts) ? facts : undefined;
};

const UNREACHABLE: ReadonlySet<string> = new Set(['E_CONNECT', 'E_AUTH', 'E_HOST_KEY', 'E_LINK_LOST', 'E_ROUTE']);

/** Converts a KplayError to a failed or unreachable result. Any other error is a bug and is rethrown. */
export const failure = (thrown: unknown): Result => {
  const error = withRuntimeLimits(thrown);
  if (!(error instanceof KplayError) || error.code === 'E_INTERRUPTED') throw error;
  const { code, message, detail, hint, fields } = error;
  const unreachable = UNREACHABLE.has(code);
  return {
    fields: {
      changed: false,
      ...(unreachable ? { unreachable: true } : { failed: true }),
      msg: message,
      ...(detail !== undefined && detail !== '' && { stderr: detail }),
      ...fields,
    },
    changes: [],
    code,
    message,
    ...(hint !== undefined && { hint }),
  };
};

/** The result as `register` stores it. */
export const registered = (result: Result): Plain => {
  const { invocation: _invocation, ...fields } = returned(result);
  return withoutInternal(fields);
};
/** The result as `ansible_failed_result` has it. */
export const returned = ({ fields, diff, invocation, items }: Result): Fields => ({
  ...fields,
  ...(diff !== undefined && { diff }),
  ...(invocation !== undefined && { invocation }),
  ...(items && { results: items.map(returned) }),
});
const isInternal = (key: string): boolean => key.startsWith('_ansible_');
const hasInternal = (value: Plain): boolean =>
  Array.isArray(value)
    ? value.some(hasInternal)
    : isFields(value) && Object.entries(value).some(([key, item]) => isInternal(key) || hasInternal(item));
/** Ansible's strip_internal_keys. What has none is not copied, and so keeps the types of its keys. */
export const withoutInternal = (value: Plain): Plain => {
  if (!hasInternal(value)) return value;
  if (!isFields(value)) return Array.isArray(value) ? value.map(withoutInternal) : value;
  return orderedFields(Object.entries(value).flatMap(([key, item]) => (isInternal(key) ? [] : [[key, withoutInternal(item)]])));
};

/** `when` was false. */
export const skipped = (condition: string | boolean | undefined): Result => ({
  fields: {
    changed: false,
    skipped: true,
    skip_reason: 'Conditional result was False',
    ...(condition !== undefined && { false_condition: condition }),
  },
  changes: [],
});

/** The result of a loop. It is skipped only if all items are. */
export const combine = (items: readonly Result[]): Result => {
  if (items.length === 0)
    return { fields: { changed: false, skipped: true, skipped_reason: 'No items in the list', results: [] }, changes: [] };
  const failed = items.filter(({ fields }) => truthy(fields['failed']));
  const unreachable = items.some(isUnreachable);
  const skippedAll = items.every(isSkipped);
  const msg = failed.length > 0 ? 'One or more items failed' : skippedAll ? 'All items skipped' : 'All items completed';
  const hint = failed.find(item => item.hint)?.hint;
  const code = failed.find(item => item.code)?.code;
  return {
    fields: {
      changed: items.some(isChanged),
      ...(failed.length > 0 && { failed: true }),
      ...(unreachable && { unreachable: true }),
      skipped: skippedAll,
      msg,
      results: items.map(({ fields }) => fields),
    },
    changes: items.flatMap(({ changes }) => changes),
    items,
    ...(items.some(item => item.notifications) && { notifications: [...new Set(items.flatMap(item => item.notifications ?? []))] }),
    ...(!skippedAll && items.every(item => item.isReplayed ?? isSkipped(item)) && { isReplayed: true }),
    keywordValues: {
      ignoreErrors: failed.every(item => item.keywordValues?.ignoreErrors ?? false),
      ignoreUnreachable: items.filter(isUnreachable).every(item => item.keywordValues?.ignoreUnreachable ?? false),
      noLog: items.some(item => item.keywordValues?.noLog ?? false),
      // Each item has its own.
      delegate: undefined,
      debugger: items.at(-1)?.keywordValues?.debugger,
    },
    ...(failed.length > 0 && { message: failed.map(({ message }) => message ?? msg).join('; ') }),
    ...(hint !== undefined && { hint }),
    ...(code !== undefined && { code }),
  };
};

export const statusOf = (result: Result, rescued: boolean): Status => {
  if (isUnreachable(result)) return 'unreachable';
  if (isFailed(result)) return result.keywordValues?.ignoreErrors ? 'ignored' : rescued ? 'rescued' : 'failed';
  if (isSkipped(result)) return 'skipped';
  return isChanged(result) ? 'changed' : 'ok';
};

const CENSORED = "the output has been hidden due to the fact that 'no_log: true' was specified for this result";
export const censored = (result: Result): Result => ({
  fields: {
    censored: CENSORED,
    changed: isChanged(result),
    ...(result.fields['attempts'] !== undefined && { attempts: result.fields['attempts'] }),
    ...(isFailed(result) && { failed: true }),
    ...(isSkipped(result) && { skipped: true }),
  },
  changes: [],
  ...(isFailed(result) && { message: CENSORED }),
});

/** Whether `no_log` applies: through the keyword, or through the result (include_vars of an encrypted file, an action plugin). */
export const isHidden = ({ fields, keywordValues }: Pick<Result, 'fields' | 'keywordValues'>): boolean =>
  (keywordValues?.noLog ?? false) || truthy(fields['_ansible_no_log']);

const hidesAny = ({ _ansible_no_log: hidden, results }: Fields): boolean =>
  truthy(hidden) || (Array.isArray(results) && (results as readonly Plain[]).some(item => isFields(item) && hidesAny(item)));

/** What reports may see. In a loop, only the hidden items are censored. */
const visible = (result: Result): Result => {
  const { fields, items } = result;
  if (!isHidden(result) && !hidesAny(fields)) return result;
  if (isHidden(result) || !items) return censored(result);
  const shown = combine(items.map(visible));
  return { ...shown, fields: { ...fields, results: shown.fields['results']! } };
};

/** The result as reports see it: censored under no_log. */
export const outcomeOf = (task: TaskInfo, host: string, result: Result, status: Status, durationMs = 0): Outcome => {
  const { delegate, diff } = result.keywordValues ?? DEFAULT_KEYWORDS;
  const { fields, changes, message, hint } = visible(result);
  const { code } = result;
  const bad = ['failed', 'unreachable', 'ignored', 'rescued'].includes(status);
  return {
    task,
    host,
    status,
    result: fields,
    changes,
    durationMs,
    ...(delegate !== undefined && { delegate }),
    ...(diff !== undefined && { diff }),
    ...(result.isReplayed && { replayed: true }),
    ...(bad && { message: message ?? String(fields['msg'] ?? '') }),
    ...(bad && hint !== undefined && { hint }),
    ...(bad && code !== undefined && { code }),
  };
};

/** Adds the loop variables to an item's result. */
export const withItemVars = (result: Result, vars: ReadonlyMap<string, Value>): Result => ({
  ...result,
  fields: { ...result.fields, ...(toPlain(new Map(vars)) as Fields) },
});
export const failureText = (fields: Fields): { readonly message?: string } =>
  fields['failed'] === true ? { message: String(fields['msg'] ?? fields['message'] ?? 'failed') } : {};
