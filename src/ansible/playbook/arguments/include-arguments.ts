import type { Source } from '../../../model/source.ts';
import type { Action } from '../types.ts';
import type { TaskContext } from '../compilation.ts';
import type { DiagnosticCollector } from '../diagnostics.ts';
import { Fields, asText, toNode } from '../fields.ts';
import { checkKeywords } from '../inherit.ts';
import type { Located } from '../types.ts';
import { pythonClass } from '../../yaml/python-class.ts';

/** Which file include_tasks or import_tasks names; the rest of its arguments checked. */
export const taskFileOf = ({ asWritten, name, at, args }: Action, { compilation }: TaskContext): Located | undefined => {
  const wrong = [...args.keys()].filter(key => !['file', '_raw_params', 'apply', '_variable_params'].includes(key));
  if (wrong.length > 0) compilation.diagnostics.error('E_SYNTAX', at, `Invalid options for ${asWritten}: ${wrong.join(',')}`);
  checkApply(args.get('apply'), at, asWritten, name === 'include_tasks', compilation.diagnostics);
  const file = args.get('_raw_params');
  if (file && file.value !== null && file.value !== '') return file;
  compilation.diagnostics.error('E_SYNTAX', at, `No file specified for ${asWritten}`);
  return undefined;
};

const checkApply = (
  apply: Located | undefined,
  at: Source,
  asWritten: string,
  allowed: boolean,
  diagnostics: DiagnosticCollector,
): void => {
  if (apply === undefined || apply.value === null) return;
  if (!allowed) diagnostics.error('E_SYNTAX', at, `Invalid options for ${asWritten}: apply`);
  else if (!(apply.value instanceof Map))
    diagnostics.error('E_SYNTAX', apply.at, `Expected a dict for apply but got ${pythonClass(apply.value)} instead`);
  else checkKeywords(new Fields(toNode(apply.value, apply.at)), 'Block', diagnostics);
};

/** Arguments that name a file to take in place of `main`, with the role's directory that it is in. */
export const FILE_ARGUMENTS = { tasks_from: 'tasks', vars_from: 'vars', defaults_from: 'defaults', handlers_from: 'handlers' } as const;
export const ROLE_ARGS: readonly string[] = [
  'name',
  'role',
  ...Object.keys(FILE_ARGUMENTS),
  'apply',
  'public',
  'allow_duplicates',
  'rolespec_validate',
  '_variable_params',
];

/** Arguments of include_role and import_role, checked as Ansible does when it loads them. Undefined: no role is named. */
export const roleNameOf = ({ asWritten, name, at, args }: Action, { compilation }: TaskContext): Located | undefined => {
  const wrong = [...args.keys()].filter(key => !ROLE_ARGS.includes(key));
  if (wrong.length > 0) compilation.diagnostics.error('E_SYNTAX', at, `Invalid options for ${asWritten}: ${wrong.join(',')}`);
  checkApply(args.get('apply'), at, asWritten, name === 'include_role', compilation.diagnostics);
  for (const key of Object.keys(FILE_ARGUMENTS)) {
    const from = args.get(key);
    if (from && asText(from.value) === undefined)
      compilation.diagnostics.error('E_SYNTAX', from.at, `Expected a string for ${key} but got ${pythonClass(from.value)} instead`);
  }
  const role = args.get('name') ?? args.get('role');
  if (role && role.value !== null) return role;
  compilation.diagnostics.error('E_SYNTAX', at, `'name' is a required field for ${asWritten}.`);
  return undefined;
};
