import type { Outcome } from '../../../model/event.ts';
import { isFields } from '../../../model/json.ts';
import type { Fields } from '../../../model/module.ts';
import { diffText } from '../diff.ts';
import { failureOf } from '../failure.ts';
import { shortName } from '../outcome-lines.ts';
import { pythonJson } from '../python-json.ts';
import { HIDDEN } from '../../../model/secrets.ts';
import { withoutKeysAndPasswords, withoutNamedSecrets } from './secrets.ts';

/** The output of a task or a loop item on a host. Each text may be empty, and is limited in length. */
export interface Output {
  /** The reason for a failure or a skip, or the module's message. */
  readonly message: string;
  readonly hint: string;
  readonly stdout: string;
  readonly stderr: string;
  /** The rest of the result, as JSON. */
  readonly fields: string;
  readonly diff: string;
}

const MAX_TEXT = 16_000;
const MAX_MESSAGE = 2000;

/** Cuts the middle of a long text, because commands print the cause of a failure last. */
export const clipped = (text: string, most = MAX_TEXT): string => {
  if (text.length <= most) return text;
  const [head, tail] = [text.slice(0, most / 2), text.slice(-most / 2)];
  // By way of bytes, as a slice would keep the whole text in memory.
  return Buffer.from(`${head}\n… ${text.length - most} characters omitted …\n${tail}`).toString();
};

/** A text as a report has it. */
export const published = (text: string, most?: number): string => clipped(withoutKeysAndPasswords(text), most);

/** Fields that are shown elsewhere, duplicated, or vary between hosts. `invocation` may contain passwords. */
const LEFT_OUT: ReadonlySet<string> = new Set(
  'changed failed skipped msg stdout stderr module_stdout module_stderr stdout_lines stderr_lines diff invocation ansible_loop_var ansible_loop start end delta'.split(
    ' ',
  ),
);

/** `isLoop`: its items have outputs of their own. */
export const outputOf = (outcome: Outcome, isLoop = false): Output => {
  const { result, changes, diff, message, hint = '' } = outcome;
  const { stdout, stderr } = failureOf(outcome);
  const { msg = '' } = result;
  const said = typeof msg === 'string' ? msg : pythonJson(withoutNamedSecrets(msg), 2);
  const fields = otherFields(outcome, isLoop);
  return {
    message: message ? published(message, MAX_MESSAGE) + exitText(result) : published(said),
    hint: published(hint, MAX_MESSAGE),
    stdout: published(stdout),
    stderr: published(stderr),
    fields: fieldsText(message && said !== '' && said !== message ? { ...fields, msg } : fields),
    // `diff: false` is how a playbook keeps a file's secrets out of logs.
    diff: diff === false || isLoop ? '' : published(diffText(changes, result)),
  };
};

const exitText = ({ rc }: Fields): string => (typeof rc === 'number' && rc !== 0 ? ` (rc ${rc})` : '');

export const fieldsText = (fields: Fields): string =>
  Object.keys(fields).length === 0 ? '' : published(pythonJson(withoutNamedSecrets(fields), 2));

/**
 * Omits what may contain secrets and is not shown in a terminal either: variable values, slurped files, the arguments of a command
 * that succeeded, and loop items that have a label.
 */
const otherFields = ({ result, task, message }: Outcome, isLoop: boolean): Fields => {
  const { ansible_facts: facts, ansible_loop_var: item, content } = result;
  const isShown = (key: string): boolean =>
    !LEFT_OUT.has(key) &&
    !key.startsWith('_ansible_') &&
    key !== item &&
    !(isLoop && key === 'results') &&
    !(key === 'cmd' && message === undefined);
  return {
    ...Object.fromEntries(Object.entries(result).filter(([key]) => isShown(key))),
    ...(isFields(facts) && { ansible_facts: gathersFacts(task.action) ? 'see the recap' : Object.keys(facts) }),
    ...(content !== undefined && shortName(task.action) === 'slurp' && { content: HIDDEN }),
  };
};

export const gathersFacts = (action: string): boolean => ['setup', 'gather_facts'].includes(shortName(action));
