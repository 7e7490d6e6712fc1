import type { Diagnostic } from '../../model/errors.ts';
import type { Value } from '../value/value.ts';
import { TaintedVars } from '../vars/precedence.ts';
import { Compilation } from './compilation.ts';
import type { PlayDraft, TaskContext } from './compilation.ts';
import { Fields, asText, toBoolean, toNode } from './fields.ts';
import { directoryPart, importedTasks, importRole, importTasks } from './imports.ts';
import { FILE_ARGUMENTS } from './arguments/include-arguments.ts';
import type { CompileOptions } from './options.ts';
import { compileRole } from './roles.ts';
import type { FromFiles } from './role-files.ts';
import { handlersOf, nestedContext } from './tasks.ts';
import type { Node, Play, RawVars, Role, Task } from './types.ts';

/** An include_tasks or include_role whose turn has come, for one loop item. */
interface Include {
  readonly task: Task;
  readonly play: Play;
  /** The include is itself a handler. */
  readonly handler: boolean;
  /** The include's arguments, rendered, without those that were omitted. */
  readonly args: ReadonlyMap<string, Value>;
  /** include_tasks: the file, as `findIncludedTasks` found it. */
  readonly file?: string;
  /** Loop variables of this item, as values. */
  readonly vars: RawVars;
}
export interface IncludedTasks {
  readonly nodes: readonly Node[];
  /** To append to the play's. */
  readonly handlers: readonly (readonly Task[])[];
  /** To append to the play's; only public ones show their variables to the play. */
  readonly roles: readonly Role[];
  readonly role?: Role;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * The tasks that an include brings. They inherit what is around the include and what its `apply` says, not its own `when`, tags or loop;
 * its vars and the loop's are include parameters. Errors are in the diagnostics: Ansible ends the run with them.
 */
export const compileInclude = (include: Include, options: CompileOptions, outer?: Compilation): IncludedTasks => {
  const { task, play, handler, args } = include;
  const compilation = new Compilation({ ...options, modulePath: play.modulePath }, { importTasks, importRole }, outer);
  const draft: PlayDraft = { folder: play.folder, vars: play.vars, roles: [...play.roles], handlers: [] };
  const params: RawVars = new (include.vars instanceof TaintedVars ? TaintedVars : Map)([...task.vars, ...include.vars]);
  const around: TaskContext = {
    compilation,
    play: draft,
    keywords: task.outerKeywords,
    notify: task.notify,
    outerVars: [...task.outerVars, params],
    includeParams: [...task.includeParams, params],
    ...(task.role ? { role: task.role } : {}),
    includedFrom: task.includedFrom,
    handlers: handler,
    chain: [],
    dependents: [],
  };
  const apply = task.args.get('apply');
  const context = apply && apply.value instanceof Map ? nestedContext(around, new Fields(toNode(apply.value, apply.at)), 'Block') : around;
  const brought =
    include.file === undefined ? fromRole(include, params, context) : fromFile(include.file, nameOf(args, 'file'), context, task);
  return {
    ...brought,
    handlers: [...brought.handlers, ...draft.handlers],
    roles: [...draft.roles.slice(play.roles.length), ...(brought.role ? [brought.role] : [])],
    diagnostics: compilation.diagnostics.all(),
  };
};
type Brought = Pick<IncludedTasks, 'nodes' | 'handlers' | 'role'>;

const nameOf = (args: ReadonlyMap<string, Value>, key: string): string => asText(args.get('_raw_params')) ?? asText(args.get(key)) ?? '';

const fromFile = (file: string, name: string, context: TaskContext, { at }: Task): Brought => {
  const nodes = importedTasks(file, { ...context, includedFrom: [directoryPart(name), ...context.includedFrom], chain: [file] }, at);
  // An included handler file holds handlers: blocks among them are taken apart.
  return { nodes: context.handlers ? handlersOf(nodes, context).flat() : nodes, handlers: [] };
};

const fromRole = ({ task, args }: Include, entryVars: RawVars, context: TaskContext): Brought => {
  const from: { -readonly [Directory in keyof FromFiles]: FromFiles[Directory] } = {};
  for (const [key, folder] of Object.entries(FILE_ARGUMENTS)) {
    const name = asText(args.get(key));
    if (name !== undefined) from[folder] = name;
  }
  const compiled = compileRole(
    {
      name: asText(args.get('name')) ?? asText(args.get('role')) ?? '',
      at: task.args.get('name')?.at ?? task.at,
      params: new Map(),
      entryVars,
      own: { when: [], tags: [] },
      from,
      fromInclude: true,
      public: toBoolean(args.get('public'), context.compilation.options.privateRoleVars === false),
      allowDuplicates: toBoolean(args.get('allow_duplicates'), true),
      validate: toBoolean(args.get('rolespec_validate'), true),
    },
    context,
  );
  return compiled ?? { nodes: [], handlers: [] };
};
