import type { Task } from '../../../ansible/playbook/types.ts';
import { toPlain } from '../../../ansible/value/plain.ts';
import type { Fields } from '../../../model/module.ts';
import type { Secrets } from '../../../model/secrets.ts';
import type { StepResult } from '../../journal/entry.ts';
import { censored, factsIn, isChanged, isFailed, isSkipped, type Result } from '../../result/result.ts';

/** What the journal stores of a result: all of it only if the playbook can read it, and never file contents. */
export const endingOf = (secrets: Secrets, task: Task, result: Result, isHidden: boolean): StepResult => {
  const { changes, diff, facts, onChanged: _onChanged, keywordValues: _keywordValues, ...rest } = result;
  const isRead = factsIn(result.fields) !== undefined;
  const flags: StepResult = {
    ...(isChanged(result) && { changed: true }),
    ...(isFailed(result) && { failed: true }),
    ...(isSkipped(result) && { skipped: true }),
    ...(isRead && { isRead }),
  };
  if (isHidden || !(isRead || flags.failed || task.register !== undefined)) return flags;
  // set_fact evaluates what it stores separately from what it returns.
  const stored = facts && { ansible_facts: toPlain(new Map([...facts].map(([name, { value }]) => [name, value]))) };
  const isOfContent = changes.some(({ key }) => key === 'content');
  const kept = { ...rest, fields: { ...rest.fields, ...stored }, ...(diff !== undefined && !isOfContent && { diff }) };
  return { ...flags, result: secrets.masked(kept as unknown as Fields) };
};

/** Rebuilds a result. Undefined if the task needs more of it than the journal has. */
export const resultOf = (secrets: Secrets, task: Task, ending: StepResult): Result | undefined => {
  const whole = ending.result && secrets.unmasked(ending.result);
  if (whole) return { ...(whole as unknown as Result), changes: [] };
  return ending.isRead || task.register !== undefined ? undefined : bareResult(ending);
};

const bareResult = ({ changed, failed, skipped }: StepResult): Result => {
  const result = { fields: { changed: changed === true, ...(failed && { failed }), ...(skipped && { skipped }) }, changes: [] };
  return failed ? censored(result) : result;
};

/** The result of a command that is treated as completed. Its output is unknown, so only a literal `changed_when` applies. */
export const assumedResult = ({ changedWhen }: Task, ending: StepResult | undefined): Result => {
  const changed = ending ? ending.changed === true : changedWhen?.some(({ value }) => value === false) !== true;
  const output = { stdout: '', stdout_lines: [], stderr: '', stderr_lines: [] };
  return {
    fields: { changed, failed: false, rc: 0, ...output, msg: 'treated as completed (--take-as-done); its output is unknown' },
    changes: [],
  };
};
