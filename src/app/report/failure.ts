import type { Event, Outcome, TaskInfo } from '../../model/event.ts';
import { withoutCollection } from '../../model/builtin.ts';
import type { Plain } from '../../model/module.ts';
import { place } from '../../model/source.ts';

/** `role : name`, or the action when the task has no name. An include_role goes by its own name, or by the role's (IncludeRole.get_name). */
export const taskTitle = ({ name, action, role, includes }: TaskInfo): string => {
  const title = name.trim() || action;
  if (includes !== undefined) return withoutCollection(title) === action ? `${title} : ${includes}` : title;
  return role === undefined ? title : `${role} : ${title}`;
};

/** As in Ansible: the host, and the one that the task was delegated to. */
export const hostLabel = ({ host, delegate }: Outcome): string =>
  delegate === undefined || delegate === host ? host : `${host} -> ${delegate}`;

/** A failure as it is explained to people: a short message, the place, all output of the host, and what to do. */
export interface Failure {
  readonly host: string;
  readonly item?: string;
  readonly task: string;
  readonly at: string;
  readonly message: string;
  readonly stderr: string;
  readonly stdout: string;
  readonly hint?: string;
}

export const failureOf = (outcome: Outcome, item?: string): Failure => {
  const { task, result, message, hint } = outcome;
  const msg = text(result['msg']);
  return {
    host: hostLabel(outcome),
    ...(item === undefined ? {} : { item }),
    task: taskTitle(task),
    at: place(task.at),
    message: message ?? (msg || 'failed without a message'),
    stderr: text(result['stderr']) || text(result['module_stderr']),
    stdout: text(result['stdout']) || text(result['module_stdout']),
    ...(hint === undefined ? {} : { hint }),
  };
};

/** Indented lines that explain Ansible's one-line `fatal:`. Standard output is shown only if there is no stderr. */
export const failureLines = ({ host, item, task, at, message, stderr, stdout, hint }: Failure): string[] => [
  `  ${host}${item === undefined ? '' : ` (item=${item})`}: ${message}`,
  `  task: ${task}`,
  `  at: ${at}`,
  ...streamLines('stderr', stderr),
  ...(stderr === '' ? streamLines('stdout', stdout) : []),
  ...(hint === undefined ? [] : [`  hint: ${hint}`]),
];

/** The lines below the message that a rolling play was stopped. */
export const stoppedLines = ({ detail, hint, at }: Extract<Event, { type: 'stopped' }>): string[] => [
  ...detail.split('\n').filter(line => line !== ''),
  ...(at ? [`at: ${place(at)}`] : []),
  ...(hint === '' ? [] : [`hint: ${hint}`]),
];

const streamLines = (title: string, body: string): string[] => {
  const trimmed = body.trimEnd();
  if (trimmed === '') return [];
  const lines = trimmed.split('\n');
  return lines.length === 1 ? [`  ${title}: ${trimmed}`] : [`  ${title}:`, ...lines.map(line => `    ${line}`)];
};
const text = (value: Plain | undefined): string => (typeof value === 'string' ? value : '');
