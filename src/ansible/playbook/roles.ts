import { dirname } from 'node:path';
import { realpathSync } from '../../model/files/reads.ts';
import type { Source } from '../../model/source.ts';
import type { Value } from '../value/value.ts';
import { Float } from '../value/value.ts';
import type { YamlNode } from '../yaml/node.ts';
import { evaluateTextEarly } from './compilation.ts';
import { collectionOfPlaybook } from './collection-playbook.ts';
import type { TaskContext } from './compilation.ts';
import { Fields, asText, toBoolean, toNode, scalarText } from './fields.ts';
import { isKeyword } from './keywords.ts';
import { findRole, roleVars, roleYaml } from './role-files.ts';
import type { FromFiles, RoleSource } from './role-files.ts';
import { checkKeywords, inheritKeywords, varsOf } from './inherit.ts';
import { handlerLists, roleComplete, taskList } from './tasks.ts';
import { argumentCheck } from './arguments/role-arguments.ts';
import type { Node, RawVars, Role, InheritedKeywords, Task } from './types.ts';

/** One use of a role, however it is written. */
interface RoleUse {
  readonly name: string;
  readonly at: Source;
  readonly params: RawVars;
  readonly entryVars: RawVars;
  /** Its entry's own keywords, which are part of what makes two uses the same. */
  readonly own: Pick<InheritedKeywords, 'when' | 'tags'>;
  readonly from: FromFiles;
  readonly fromInclude: boolean;
  readonly public: boolean;
  /** Overrides what meta/main.yml says. */
  readonly allowDuplicates?: boolean;
  readonly validate: boolean;
}

export interface CompiledRole {
  readonly role: Role;
  /** Tasks of its dependencies, its own, and after each the `role_complete` mark. */
  readonly nodes: readonly Node[];
  readonly handlers: readonly (readonly Task[])[];
}

/** An entry of `roles:` or of a role's dependencies, with its keywords merged into the context's. Undefined: an error was reported. */
export const compileRoleEntry = (node: YamlNode, context: TaskContext): CompiledRole | undefined => {
  const { diagnostics } = context.compilation;
  const text = typeof node.value === 'number' ? String(node.value) : asText(node.value);
  if (text !== undefined) {
    if (text.includes(',')) return void diagnostics.error('E_SYNTAX', node.at, `Invalid old style role requirement: ${text}`);
    return compileNamedRole(text, node.at, new Fields(node), context);
  }
  if (node.kind !== 'mapping') return void diagnostics.error('E_SYNTAX', node.at, `Invalid role definition: ${scalarText(node.value)}`);
  const fields = new Fields(node);
  const name = fields.get('role') ?? fields.get('name');
  const written = asText(name?.value);
  if (!name || written === undefined || written === '')
    return void diagnostics.error('E_SYNTAX', node.at, 'role definitions must contain a role name');
  checkKeywords(fields, 'RoleInclude', diagnostics, keyword => !isKeyword('RoleInclude', keyword));
  return compileNamedRole(written, name.at, fields, context);
};

const compileNamedRole = (written: string, at: Source, fields: Fields, context: TaskContext): CompiledRole | undefined => {
  const { diagnostics } = context.compilation;
  const name = evaluateTextEarly(written, at, context);
  if (name === undefined) return undefined;
  const params = new Map<string, Value>();
  for (const key of fields.names()) {
    const value = fields.get(key);
    if (value && !isKeyword('RoleInclude', key)) params.set(key, value.value);
  }
  const entryVars = varsOf(fields, 'RoleInclude', diagnostics);
  const { when, tags } = inheritKeywords({ when: [], tags: [], environment: [], moduleDefaults: [] }, fields, diagnostics);
  const isPublic = context.compilation.options.privateRoleVars !== true;
  const use = { name, at, params, entryVars, own: { when, tags }, from: {}, fromInclude: false, public: isPublic, validate: true };
  return compileRole(use, { ...context, keywords: inheritKeywords(context.keywords, fields, diagnostics) });
};

/** A role with its dependencies. The context's keywords already include those of the use. */
export const compileRole = (use: RoleUse, context: TaskContext): CompiledRole | undefined => {
  const { compilation, play } = context;
  const parent = context.role;
  const besides = parent && !use.fromInclude ? dirname(parent.path) : undefined;
  const places = {
    folder: play.folder,
    besides,
    collections: [...collectionOfPlaybook(play.folder), ...textsIn(context.keywords.collections?.value)],
  };
  const { name, collection, path, tried } = findRole(use.name, places, compilation.options);
  if (path === undefined) {
    compilation.diagnostics.error('E_FILE', use.at, `the role '${use.name}' was not found in ${tried.join(':')}`);
    return undefined;
  }
  const source: RoleSource = { name, path, at: use.at, from: use.from, ...(collection !== undefined && { collection }) };
  if (context.dependents.includes(source.path)) {
    const message =
      'A recursion loop was detected with the roles specified. Make sure child roles do not have dependencies on parent roles';
    compilation.diagnostics.error('E_SYNTAX', use.at, message);
    return undefined;
  }
  if (!compilation.mayImport(use.name, context.chain.length + context.dependents.length, use.at)) return undefined;
  return compileFoundRole(use, source, context);
};
/** The texts of a list, or of a single one. */
const textsIn = (value: Value = []): readonly string[] =>
  (Array.isArray(value) ? value : [value]).map(asText).filter(text => text !== undefined);

const compileFoundRole = (use: RoleUse, source: RoleSource, context: TaskContext): CompiledRole => {
  const { compilation } = context;
  compilation.addPlugins(source.path);
  const meta = metaOf(source, context);
  const dependencies: Role[] = [];
  const role: Role = {
    name: source.name,
    path: source.path,
    defaults: roleVars(source, 'defaults', compilation),
    vars: roleVars(source, 'vars', compilation),
    params: use.params,
    entryVars: use.entryVars,
    ...(context.role ? { parent: context.role } : {}),
    dependencies,
    public: use.public,
    key: keyOf(use, source),
    allowDuplicates: use.allowDuplicates ?? toBoolean(meta?.get('allow_duplicates')?.value, false),
  };
  // It inherits none of those around it.
  const collections = [...(source.collection === undefined ? [] : [source.collection]), ...textsIn(meta?.get('collections')?.value)];
  const inner: TaskContext = {
    ...context,
    keywords: { ...context.keywords, collections: { value: collections, at: source.at } },
    role,
    dependents: [],
    includedFrom: use.fromInclude ? [role.path, ...context.includedFrom] : context.includedFrom,
  };
  const depending = { ...inner, dependents: [...context.dependents, role.path] };
  const before = (meta?.get('dependencies')?.items() ?? []).flatMap(node => compileRoleEntry(dependency(node), depending) ?? []);
  dependencies.push(...before.map(each => each.role));
  const check = use.validate ? argumentCheck(source, use.params, meta, inner) : [];
  const nodes = [
    ...check,
    ...taskList(roleYaml(source, 'tasks', compilation, use.from.tasks), `The tasks/main.yml file for role '${role.name}'`, inner),
  ];
  const handlers = handlerLists(roleYaml(source, 'handlers', compilation, use.from.handlers), inner);
  return {
    role,
    nodes: [...before.flatMap(each => each.nodes), ...nodes, roleComplete(inner, use.at)],
    handlers: [...before.flatMap(each => each.handlers), ...handlers],
  };
};

const metaOf = (source: RoleSource, { compilation }: TaskContext): Fields | undefined => {
  const node = roleYaml(source, 'meta', compilation);
  const isEmpty = node?.kind === 'scalar' ? node.value === null || node.value === '' : node?.items().length === 0;
  if (!node || (node.kind !== 'mapping' && isEmpty)) return undefined;
  if (node.kind !== 'mapping')
    return void compilation.diagnostics.error('E_SYNTAX', node.at, `the 'meta/main.yml' for role ${source.name} is not a dictionary`);
  const meta = new Fields(node);
  checkKeywords(meta, 'RoleMetadata', compilation.diagnostics);
  compilation.searchCollections(meta);
  const dependencies = meta.get('dependencies');
  if (dependencies && dependencies.kind !== 'sequence' && dependencies.value !== null)
    compilation.diagnostics.error('E_SYNTAX', dependencies.at, 'Expected role dependencies to be a list.');
  return meta;
};

/** galaxy's form `src: https://host/ansible-role-x.git` names a role too. */
const dependency = (node: YamlNode): YamlNode => {
  const src = node.get('src');
  if (!src || node.get('role') || node.get('name')) return node;
  const value = (scalarText(src.value).split(',')[0] ?? '').replace(/^.*\//, '').replace(/\.(?:git|tar\.gz)$/, '');
  const name = { key: toNode('name', src.at), value: toNode(value, src.at) };
  return {
    kind: 'mapping',
    at: node.at,
    value: node.value,
    items: () => [],
    entries: () => [...node.entries(), name],
    get: key => (key === 'name' ? name.value : node.get(key)),
  };
};

const keyOf = ({ params, own, from, entryVars, fromInclude }: RoleUse, { name, path }: RoleSource): string =>
  JSON.stringify([
    name,
    real(path),
    fingerprint(new Map(params)),
    own.when.map(({ value }) => fingerprint(value)),
    own.tags,
    Object.entries(from).toSorted(),
    fingerprint(new Map(entryVars)),
    fromInclude,
  ]);
const real = (path: string): string => {
  try {
    return realpathSync(path);
  } catch {
    return path;
  }
};
/** Equal for equal values. */
const fingerprint = (value: Value): unknown => {
  if (Array.isArray(value)) return value.map(fingerprint);
  if (value instanceof Map)
    return { map: [...value].map(([key, item]) => JSON.stringify([fingerprint(key), fingerprint(item)])).toSorted() };
  if (value instanceof Float) return { float: value.value };
  if (typeof value === 'bigint') return { int: String(value) };
  return value instanceof Object ? { text: asText(value) } : value;
};
