import { dirname } from 'node:path';
import type { Source } from '../../model/source.ts';
import type { Action } from './types.ts';
import { evaluateEarly, evaluateTextEarly } from './compilation.ts';
import type { TaskContext } from './compilation.ts';
import { type Fields, toBoolean } from './fields.ts';
import { FILE_ARGUMENTS, roleNameOf, taskFileOf } from './arguments/include-arguments.ts';
import { findImport } from './paths.ts';
import { compileRole } from './roles.ts';
import type { FromFiles } from './role-files.ts';
import { nestedContext, taskList } from './tasks.ts';
import type { Node } from './types.ts';

const NO_LOOP = "You cannot use loops on 'import_WHAT' statements. You should use 'include_WHAT' instead.";
const isLooped = (fields: Fields): boolean => fields.names().some(name => name === 'loop' || name.startsWith('with_'));

/** `import_tasks`: the file's tasks stand in its place and inherit its keywords. */
export const importTasks = (fields: Fields, action: Action, context: TaskContext): readonly Node[] => {
  const { diagnostics } = context.compilation;
  if (isLooped(fields)) diagnostics.error('E_SYNTAX', action.at, NO_LOOP.replaceAll('WHAT', 'tasks'));
  const file = taskFileOf(action, context);
  const inner = nestedContext(context, fields, 'Task');
  const name = file && evaluateTextEarly(file.value, file.at, inner);
  if (!file || name === undefined) return [];
  const { path, tried } = findImport(name, {
    files: context.compilation.options.files,
    folder: context.play.folder,
    handlers: context.handlers,
    includedFrom: context.includedFrom,
    ...(context.role ? { rolePath: context.role.path } : {}),
  });
  if (path === undefined) return missing(file.at, name, tried, context);
  if (!context.compilation.mayImport(path, context.chain.length, file.at)) return [];
  return importedTasks(
    path,
    { ...inner, includedFrom: [directoryPart(name), ...context.includedFrom], chain: [...context.chain, path] },
    file.at,
  );
};
/** Python's dirname: nothing for a bare name. */
export const directoryPart = (name: string): string => (name.includes('/') ? dirname(name) : '');
const missing = (at: Source, name: string, tried: readonly string[], { compilation }: TaskContext): [] => {
  compilation.diagnostics.error(
    'E_FILE',
    at,
    `Could not find or access '${name}' on the Ansible Controller.`,
    `searched: ${tried.join(', ')}`,
  );
  return [];
};
const importLoop = (at: Source, message: string, { compilation }: TaskContext): [] => {
  compilation.diagnostics.error('E_SYNTAX', at, message);
  return [];
};

/** The tasks of a file, as they inherit from `context`. */
export const importedTasks = (path: string, context: TaskContext, at: Source): readonly Node[] => {
  const { compilation } = context;
  const root = compilation.load(path, at);
  if (root === undefined) return [];
  if (root.value === null || root.value === '' || (root.kind === 'sequence' && root.items().length === 0))
    compilation.diagnostics.warn('E_SYNTAX', root.at, `file ${path} is empty and had no tasks to include`);
  else if (root.kind !== 'sequence') compilation.diagnostics.error('E_SYNTAX', root.at, 'included task files must contain a list of tasks');
  return root.kind === 'sequence' ? taskList(root, 'tasks', context) : [];
};

/** `import_role`: the role's tasks (its dependencies' first) stand in its place; its handlers and variables join the play. */
export const importRole = (fields: Fields, action: Action, context: TaskContext): readonly Node[] => {
  const { diagnostics } = context.compilation;
  if (context.handlers) return importLoop(action.at, `Using '${action.asWritten}' as a handler is not supported.`, context);
  if (isLooped(fields)) diagnostics.error('E_SYNTAX', action.at, NO_LOOP.replaceAll('WHAT', 'role'));
  const named = roleNameOf(action, context);
  const inner = nestedContext(context, fields, 'Task');
  const name = named && evaluateTextEarly(named.value, named.at, inner);
  if (!named || name === undefined) return [];
  const from: { -readonly [Directory in keyof FromFiles]: FromFiles[Directory] } = {};
  for (const [key, folder] of Object.entries(FILE_ARGUMENTS)) {
    const value = action.args.get(key);
    const text = value && evaluateTextEarly(value.value, value.at, inner);
    if (text !== undefined) from[folder] = text;
  }
  const vars = inner.outerVars.length > context.outerVars.length ? inner.outerVars.at(-1) : undefined;
  const option = (key: string, preset: boolean): boolean => {
    const value = action.args.get(key);
    return toBoolean(value && evaluateEarly(value.value, value.at, inner), preset);
  };
  const compiled = compileRole(
    {
      name,
      at: named.at,
      params: new Map(),
      entryVars: vars ?? new Map(),
      own: { when: [], tags: [] },
      from,
      fromInclude: true,
      public: option('public', context.compilation.options.privateRoleVars !== true),
      allowDuplicates: option('allow_duplicates', true),
      validate: option('rolespec_validate', true),
    },
    { ...inner, chain: [...context.chain, name] },
  );
  if (!compiled) return [];
  context.play.roles.push(compiled.role);
  context.play.handlers.push(...compiled.handlers);
  return compiled.nodes;
};
