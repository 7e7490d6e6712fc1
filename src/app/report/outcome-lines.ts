import { withoutInternal } from '../../engine/result/result.ts';
import type { Outcome, Status } from '../../model/event.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { hostLabel } from './failure.ts';
import type { Paint, Tone } from './paint.ts';
import { asJson, type ResultFormat } from './result-format.ts';

interface LineOptions {
  /** How many -v. */
  readonly verbosity: number;
  readonly paint: Paint;
  /** Left out: JSON. */
  readonly format?: ResultFormat;
}

/** The line of one host and task in Ansible's default callback (ansible/plugins/callback/default.py); none for a finished include. */
export const outcomeLines = (outcome: Outcome, options: LineOptions): string[] => {
  const { paint } = options;
  const { status, result, task } = outcome;
  const shown = (tone: Tone, line: string): string[] => [paint(tone, line)];
  switch (status) {
    case 'ok':
    case 'changed':
      if (isInclude(task.action)) return [];
      return shown(status, `${status}: [${hostLabel(outcome)}]${earlier(outcome)}${resultSuffix(outcome, options)}`);
    case 'skipped':
      return shown('skipped', `skipping: [${outcome.host}]${resultSuffix({ ...outcome, result: withoutItems(outcome) }, options)}`);
    default: {
      const unreachable = status === 'unreachable' || result['unreachable'] === true;
      const fatal = `fatal: [${hostLabel(outcome)}]: ${unreachable ? 'UNREACHABLE' : 'FAILED'}! => ${resultText(outcome, options)}`;
      const why = unreachable ? [] : exceptionLines(outcome, options);
      return [...why, paint(unreachable ? 'unreachable' : 'failed', fatal), ...ignoringLine(status, paint)];
    }
  }
};

const earlier = ({ replayed }: Outcome): string => (replayed ? ' (earlier)' : '');

/** The line of one loop item. */
export const itemLine = (outcome: Outcome, item: string, options: LineOptions): string => {
  const { paint } = options;
  const { status, host } = outcome;
  if (status === 'ok' || status === 'changed') {
    return paint(status, `${status}: [${hostLabel(outcome)}] => (item=${item})${earlier(outcome)}${resultSuffix(outcome, options)}`);
  }
  // The trailing blank is Ansible's own.
  if (status === 'skipped') return paint('skipped', `skipping: [${host}] => (item=${item}) ${resultSuffix(outcome, options)}`);
  const line = paint('failed', `failed: [${hostLabel(outcome)}] (item=${item}) => ${resultText(outcome, options)}`);
  return [...exceptionLines(outcome, options), line].join('\n');
};

/** The lines that Ansible prints before a failure with a Python exception. */
const exceptionLines = ({ result: { exception } }: Outcome, { paint, verbosity }: LineOptions): string[] => {
  if (typeof exception !== 'string') return [];
  const lead = 'An exception occurred during task execution. To see the full traceback, use -vvv. The error was: ';
  return [paint('failed', verbosity < 3 ? lead + exception.trim().split('\n').at(-1) : `The full traceback is:\n${exception}`)];
};

/** The line after a loop. Its items have been printed, so there is one only if all were skipped, the host was lost, or the failure is ignored. */
export const loopLines = (outcome: Outcome, options: LineOptions): string[] => {
  const { paint } = options;
  if (outcome.status === 'skipped')
    return [paint('skipped', `skipping: [${outcome.host}]${resultSuffix({ ...outcome, result: withoutItems(outcome) }, options)}`)];
  // As Ansible reduces a debug task's result to its message, it does not see the items in it any more.
  const isDebug = shortName(outcome.task.action) === 'debug' && !['ok', 'changed'].includes(outcome.status);
  if (outcome.status === 'unreachable' || isDebug)
    return outcomeLines({ ...outcome, result: { ...withoutItems(outcome), _ansible_verbose_always: false } }, options);
  return ignoringLine(outcome.status, paint);
};

export const IGNORING = '...ignoring';
const ignoringLine = (status: Status, paint: Paint): string[] => (status === 'ignored' ? [paint('skipped', IGNORING)] : []);

const withoutItems = ({ result: { results: _items, ...rest } }: Outcome): Fields => rest;
/** Includes print their `included:` line instead of a result. */
const isInclude = (action: string): boolean => ['include_tasks', 'include_role'].includes(shortName(action));
/** `copy` of `ansible.builtin.copy`. */
export const shortName = (action: string): string => action.slice(action.lastIndexOf('.') + 1);

const resultSuffix = (outcome: Outcome, options: LineOptions): string => {
  const quiet = outcome.result['_ansible_verbose_override'] ?? ['setup', 'gather_facts'].includes(shortName(outcome.task.action));
  return quiet !== true && (options.verbosity > 0 || isResultAlwaysShown(outcome)) ? ` => ${resultText(outcome, options)}` : '';
};

/** debug and assert show their result without -v, on several lines, unless they could not be evaluated. */
const isResultAlwaysShown = ({ result, task, status, code }: Outcome): boolean =>
  status !== 'skipped' &&
  result['censored'] === undefined &&
  (result['_ansible_verbose_always'] ?? (code === undefined && ['debug', 'assert'].includes(shortName(task.action)))) === true;

/** Whether the result is little more than a message of the playbook's author, which needs no summary. */
export const isMessage = ({ task, result, message }: Outcome): boolean =>
  ['debug', 'assert', 'fail'].includes(shortName(task.action)) && result['msg'] === message;

const resultText = (outcome: Outcome, { verbosity, format = asJson() }: LineOptions): string =>
  format(shownFields(outcome, verbosity), isResultAlwaysShown(outcome) || verbosity > 2).replace(/\n$/, '');

/** The result without fields that are internal, that the line itself shows, or that are too long for this verbosity. */
export const shownFields = ({ result, task }: Outcome, verbosity: number): Fields => {
  const hidden = new Set(['failed', 'skipped', 'exception', 'warnings', 'deprecations', ...(verbosity < 3 ? ['invocation', 'diff'] : [])]);
  const shown = Object.entries(result)
    .filter(([key]) => !key.startsWith('_ansible_') && !hidden.has(key))
    .map(([key, value]): [string, Plain] => [key, key === 'results' ? withoutInternal(value) : value]);
  return Object.fromEntries(shortName(task.action) === 'debug' ? debugFields(shown) : shown);
};

/** debug prints its message alone, or else the variable alone. */
const debugFields = (fields: [string, Plain][]): [string, Plain][] => {
  const alone = fields.filter(([key]) => key === 'msg');
  return alone.length > 0 ? alone : fields.filter(([key]) => !['changed', 'failed', 'skipped', 'skip_reason'].includes(key));
};
