import { dirname } from 'node:path';
import type { Source } from '../../model/source.ts';
import { str } from '../value/repr.ts';
import type { YamlNode } from '../yaml/node.ts';
import { pythonClass } from '../yaml/python-class.ts';
import { readAction } from './action.ts';
import type { Action } from './types.ts';
import { lineageOf } from './compilation.ts';
import type { Compilation, TaskContext } from './compilation.ts';
import { Fields, asText, isTemplate, locatedList, scalarText } from './fields.ts';
import { roleNameOf, taskFileOf } from './arguments/include-arguments.ts';
import { isIdentifier, isKeyword } from './keywords.ts';
import type { KeywordOwner } from './keywords.ts';
import { loopOf } from './loop.ts';
import { isStatement } from './modules.ts';
import { NO_KEYWORDS, checkKeywords, inheritKeywords, varsOf } from './inherit.ts';
import { isAnsibles } from './module-choice.ts';
import type { Block, Located, Node, Role, Task } from './types.ts';

const BLOCK = ['block', 'rescue', 'always'] as const;

/** A list of tasks and blocks. `what` names it in the error message when it is no list: a keyword, or `The … file`. */
export const taskList = (node: YamlNode | undefined, what: string, context: TaskContext): readonly Node[] => {
  if (node === undefined || node.value === null) return [];
  if (node.kind !== 'sequence') {
    const given = `${str(node.value)} should be a list or None but is ${pythonClass(node.value)}`;
    const lead = what.startsWith('The ')
      ? `${what} must contain a list of tasks.`
      : `A malformed block was encountered while loading ${what}:`;
    context.compilation.diagnostics.error('E_SYNTAX', node.at, `${lead} ${given}`);
    return [];
  }
  return node.items().flatMap(item => taskOrBlock(item, context));
};

const taskOrBlock = (node: YamlNode, context: TaskContext): readonly Node[] => {
  const { diagnostics } = context.compilation;
  if (node.kind === 'mapping') {
    const fields = new Fields(node);
    return BLOCK.some(name => fields.has(name)) ? [block(fields, context)] : task(fields, context);
  }
  if (node.value !== null)
    diagnostics.error(
      'E_SYNTAX',
      node.at,
      `A malformed block was encountered while loading a block. The ds (${str([node.value])}) should be a dict but was a <class 'list'>`,
      'start each task with "- name: …" and put the module below it',
    );
  return [];
};

/** If a single `notify` evaluates to `omit`, the enclosing block's applies. */
const withInherited = (own: readonly Located[], outer: readonly Located[]): readonly Located[] => {
  const [[only], [first]] = [own, outer];
  if (only === undefined || own.length > 1 || first === undefined || !isTemplate(only.value)) return own;
  return [{ ...only, outer: outer.length === 1 ? first : { value: outer.map(({ value }) => value), at: first.at } }];
};

/** The context inside a block, task or role that has keywords of its own. */
export const nestedContext = (context: TaskContext, fields: Fields, holder: KeywordOwner): TaskContext => {
  const { diagnostics } = context.compilation;
  context.compilation.searchCollections(fields);
  const vars = varsOf(fields, holder, diagnostics);
  return {
    ...context,
    keywords: inheritKeywords(context.keywords, fields, diagnostics),
    notify: fields.has('notify') ? withInherited(locatedList(fields.get('notify')), context.notify) : context.notify,
    outerVars: vars.size > 0 ? [...context.outerVars, vars] : context.outerVars,
  };
};

const block = (fields: Fields, context: TaskContext): Block => {
  const { diagnostics } = context.compilation;
  checkKeywords(fields, 'Block', diagnostics);
  const within = nestedContext(context, fields, 'Block');
  const list = (part: (typeof BLOCK)[number]): readonly Node[] => {
    const node = fields.get(part);
    if (!node || node.kind === 'sequence') return taskList(node, part, within);
    const given = `The ds (${str(node.value)}) should be a list but was a ${pythonClass(node.value)}`;
    const what = { block: 'a block.', rescue: 'rescue..', always: 'always.' }[part];
    diagnostics.error('E_SYNTAX', node.at, `A malformed block was encountered while loading ${what} ${given}`);
    return [];
  };
  for (const part of ['rescue', 'always'] as const)
    if (fields.get(part)?.items().length && !fields.get('block')?.items().length)
      diagnostics.error('E_SYNTAX', fields.keyAt(part), `'${part}' keyword cannot be used without 'block'`);
  const name = fields.text('name');
  const parts = { block: list('block'), rescue: list('rescue'), always: list('always') };
  return { kind: 'block', at: fields.at, ...within.keywords, ...(name ? { name } : {}), ...parts };
};

/** One task: itself, or what it imports. */
const task = (fields: Fields, context: TaskContext): readonly Node[] => {
  const { compilation } = context;
  const kind = context.handlers ? 'Handler' : 'Task';
  const action = readAction(fields, kind, compilation);
  const holder = action ? holderOf(action.asWritten, context.handlers) : kind;
  // Names that are no keyword of any task were reported by readAction.
  checkKeywords(fields, holder, compilation.diagnostics, name => !isKeyword(kind, name));
  if (!action) return reportRest(fields, kind, context);
  if (isStatement(action.asWritten, 'import_tasks')) return compilation.imports.importTasks(fields, action, context);
  if (isStatement(action.asWritten, 'import_role')) return compilation.imports.importRole(fields, action, context);
  if (context.handlers && isStatement(action.asWritten, 'include_role')) {
    compilation.diagnostics.error('E_SYNTAX', action.at, `Using '${action.asWritten}' as a handler is not supported.`);
    return [];
  }
  return [plainTask(fields, action, holder, context)];
};
/** A task without a module still has keywords that may be wrong. */
const reportRest = (fields: Fields, holder: KeywordOwner, context: TaskContext): readonly Node[] => {
  nestedContext(context, fields, holder);
  loopOf(fields, context.compilation);
  registerOf(fields, context.compilation);
  return [];
};

const holderOf = (asWritten: string, handlers: boolean): KeywordOwner => {
  if (isStatement(asWritten, 'include_tasks')) return handlers ? 'HandlerTaskInclude' : 'TaskInclude';
  if (isStatement(asWritten, 'include_role')) return 'IncludeRole';
  return handlers ? 'Handler' : 'Task';
};

const plainTask = (fields: Fields, action: Action, holder: KeywordOwner, context: TaskContext): Task => {
  const own = nestedContext(context, fields, holder);
  const loop = loopOf(fields, context.compilation);
  const register = registerOf(fields, context.compilation);
  const [name, async, poll, retries, delay] = [
    fields.text('name'),
    fields.located('async') ?? fields.located('async_val'),
    fields.located('poll'),
    fields.located('retries'),
    fields.located('delay'),
  ];
  checkStatement(action, context);
  return {
    ...emptyTask(context, fields.at),
    ...own.keywords,
    actionAsWritten: action.asWritten,
    action: action.name,
    ...(isAnsibles(action, own.keywords, context.compilation.options.catalog) && { isAnsibles: true }),
    args: action.args,
    ...(name ? { name } : {}),
    ...(loop ? { loop } : {}),
    ...(register === undefined ? {} : { register }),
    ...conditions(fields),
    ...(async ? { async } : {}),
    ...(poll ? { poll } : {}),
    ...(retries ? { retries } : {}),
    ...(delay ? { delay } : {}),
    vars: own.outerVars.length > context.outerVars.length ? (own.outerVars.at(-1) ?? new Map()) : new Map(),
    notify: own.notify,
    listen: listenOf(fields, context.role),
  };
};

/** A task without any keywords of its own. */
const emptyTask = (context: TaskContext, at: Source): Omit<Task, 'actionAsWritten' | 'action' | 'args'> => ({
  kind: 'task',
  at,
  ...NO_KEYWORDS,
  implicit: false,
  vars: new Map(),
  outerVars: context.outerVars,
  includeParams: context.includeParams,
  notify: [],
  listen: [],
  ...(context.role ? { role: context.role } : {}),
  folders: [...new Set([...(context.role ? lineageOf(context.role).map(({ path }) => path) : []).toReversed(), dirname(at.file)])],
  includedFrom: context.includedFrom,
  outerKeywords: context.keywords,
});

/** Marks the end of a role's tasks. */
export const roleComplete = (context: TaskContext, at: Source): Task => ({
  ...emptyTask(context, at),
  tags: ['always'],
  implicit: true,
  actionAsWritten: 'meta',
  action: 'meta',
  args: new Map([['_raw_params', { value: 'role_complete', at }]]),
});

const CONDITIONS = { changed_when: 'changedWhen', failed_when: 'failedWhen', until: 'until' } as const;
const conditions = (fields: Fields): Pick<Task, 'changedWhen' | 'failedWhen' | 'until'> =>
  Object.fromEntries(
    Object.entries(CONDITIONS).flatMap(([keyword, property]) => {
      const list: readonly Located[] = locatedList(fields.get(keyword));
      return list.length > 0 ? [[property, list]] : [];
    }),
  );

const registerOf = (fields: Fields, { diagnostics }: Compilation): string | undefined => {
  const register = fields.located('register');
  if (register === undefined) return undefined;
  if (isIdentifier(asText(register.value))) return asText(register.value);
  diagnostics.error('E_SYNTAX', register.at, `Invalid variable name in 'register' specified: '${scalarText(register.value)}'`);
  return undefined;
};

const listenOf = (fields: Fields, role: Role | undefined): readonly string[] => {
  const topics = locatedList(fields.get('listen')).map(({ value }) => scalarText(value));
  if (!role) return topics;
  const short = role.name.slice(role.name.lastIndexOf('.') + 1);
  return [...new Set(topics.flatMap(topic => [topic, `${role.name} : ${topic}`, `${short} : ${topic}`]))];
};

const checkStatement = (action: Action, context: TaskContext): void => {
  if (isStatement(action.asWritten, 'include_tasks')) taskFileOf(action, context);
  else if (isStatement(action.asWritten, 'include_role')) roleNameOf(action, context);
  else if (isStatement(action.asWritten, 'meta')) checkMeta(action, context);
};
const checkMeta = ({ args, at }: Action, { compilation, role, handlers }: TaskContext): void => {
  if (asText(args.get('_raw_params')?.value) !== 'end_role') return;
  if (handlers) compilation.diagnostics.error('E_SYNTAX', at, "Cannot execute 'end_role' from a handler");
  else if (!role) compilation.diagnostics.error('E_SYNTAX', at, "Cannot execute 'end_role' from outside of a role");
};

/** A section's handlers. A block among them is replaced by its tasks, in a list of their own. */
export const handlerLists = (node: YamlNode | undefined, context: TaskContext): readonly (readonly Task[])[] =>
  handlersOf(taskList(node, 'handlers', { ...context, handlers: true }), context);

export const handlersOf = (nodes: readonly Node[], context: TaskContext): readonly (readonly Task[])[] => {
  const lists: Task[][] = [[]];
  for (const handler of nodes) {
    if (handler.kind === 'task') lists.at(-1)?.push(handler);
    else
      lists.push(
        handler.block.flatMap(node => bareHandler(node, context)),
        [],
      );
  }
  return lists.filter(list => list.length > 0);
};
const bareHandler = (node: Node, { compilation }: TaskContext): Task[] => {
  if (node.kind === 'task') return [node];
  compilation.diagnostics.error('E_SYNTAX', node.at, 'Using a block as a handler is not supported.');
  return [];
};
