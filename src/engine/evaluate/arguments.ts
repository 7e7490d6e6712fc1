import { extendError, KplayError } from '../../model/errors.ts';
import type { Plain } from '../../model/module.ts';
import { type ThirdPartyRegistry, isThirdParty, type ModuleDefinition as Definition } from '../../model/catalog.ts';
import type { Source } from '../../model/source.ts';
import { argumentMessage, WRONG_MODE } from '../../ansible/playbook/arguments/argument-message.ts';
import type { Located, Task } from '../../ansible/playbook/types.ts';
import type { Templating } from './templating.ts';
import { type WithTaint, withTaint, type Scope } from '../../ansible/value/scope.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Value } from '../../ansible/value/value.ts';

/** Removes `omit` values, at any depth. */
const withoutOmitted = (value: Value, omit: Value | undefined): Value | undefined => {
  if (omit !== undefined && value === omit) return undefined;
  if (Array.isArray(value)) {
    const kept = value.map(item => withoutOmitted(item, omit));
    return kept.includes(undefined) ? kept.filter(item => item !== undefined) : value;
  }
  if (!(value instanceof Map)) return value;
  const kept = new Map<Value, Value>();
  for (const [key, item] of value) {
    const inner = withoutOmitted(item, omit);
    if (inner !== undefined) kept.set(key, inner);
  }
  return kept;
};

/** The task's module_defaults, lowest precedence first: those of the module that it stands for, then its own. */
const defaultsFor = (
  task: Task,
  definition: Definition,
  ...rest: readonly [Templating, Scope, ArgumentCache]
): readonly (readonly [string, Value])[] =>
  task.moduleDefaults.length === 0
    ? []
    : [definition.standsFor, task.action].flatMap(action => (action === undefined ? [] : defaultsOf(action, task, definition, ...rest)));

/** The defaults of the module's action groups, then its own. The innermost definition of a name wins. */
const defaultsOf = (
  action: string,
  task: Task,
  definition: Definition,
  templar: Templating,
  scope: Scope,
  { groups, currentName }: ArgumentCache,
): readonly (readonly [string, Value])[] => {
  const name = action.slice(action.lastIndexOf('.') + 1);
  const { collections = [] } = definition;
  // A project's module may have the name of one in ansible.builtin, but gets neither its defaults nor its groups.
  const isProjects = isThirdParty(definition) && collections.length === 0;
  const places = [...(isProjects ? [] : ['ansible.builtin']), 'ansible.legacy', ...collections];
  const names = new Set([name, action, ...places.map(of => `${of}.${name}`), ...collections.map(of => `${of}.${definition.name}`)]);
  const isNamed = (key: string): boolean => names.has(key) || (key.split('.').length > 2 && names.has(currentName(key)));
  const grouped = isProjects ? new Set([`ansible.legacy.${name}`]) : names;
  const byGroup = new Map<string, Value>();
  let own: Value = null;
  for (const { value } of task.moduleDefaults)
    for (const [key, args] of value instanceof Map ? value : []) {
      const [, group] = /^group\/(.*)/.exec(String(key)) ?? [];
      if (isNamed(String(key))) own = args;
      else if (group !== undefined && !grouped.isDisjointFrom(groups(group))) byGroup.set(group, args);
    }
  return [...byGroup.values(), own].flatMap(args => {
    const resolved = templar.resolve(args, scope);
    return resolved instanceof Map ? [...resolved].map(([key, item]) => [String(key), item] as const) : [];
  });
};

export type Arguments = Record<string, unknown>;

/** Enough for the items of a loop that are prefetched together. Arguments that differ from host to host must not fill the memory. */
const MAX_CHECKED = 256;
const MAX_KEY_CHARS = 4096;

/** Validated arguments by task. Most hosts have the same ones, and each set is needed for prefetching and for running. */
export class ArgumentCache {
  readonly #checked = new WeakMap<Task, Map<string, Arguments>>();
  /** The modules of a group that module_defaults names. */
  readonly groups: (name: string) => ReadonlySet<string>;
  readonly currentName: (name: string) => string;
  constructor({ actionGroup = () => new Set(), currentName = name => name }: Pick<ThirdPartyRegistry, 'actionGroup' | 'currentName'> = {}) {
    this.groups = actionGroup;
    this.currentName = currentName;
  }

  of(task: Task, definition: Definition, given: Record<string, unknown>): Arguments {
    // These modules take template values, which may differ even if their JSON is equal.
    if (definition.kind === 'action' || isThirdParty(definition)) return checked(task, definition, given);
    const key = JSON.stringify(given);
    // JSON also turns NaN into null.
    if (key.length > MAX_KEY_CHARS || key.includes('null')) return checked(task, definition, given);
    let known = this.#checked.get(task);
    if (!known) this.#checked.set(task, (known = new Map()));
    let args = known.get(key);
    if (!args) {
      if (known.size === MAX_CHECKED) known.clear();
      known.set(key, (args = checked(task, definition, given)));
    }
    return args;
  }
}
const checked = (task: Task, definition: Definition, given: Record<string, unknown>): Arguments => {
  const parsed = definition.args.safeParse(given);
  if (!parsed.success) throw refused(parsed.error.issues, given, definition, task);
  const feature = definition.needsAnsible?.(parsed.data);
  if (feature === undefined) return parsed.data as Arguments;
  throw new NeedsAnsible('E_ARGS', `${feature} is not supported by kplay's own ${definition.name} module`, {
    at: task.at,
    hint: "install Ansible on the controller: kplay then runs this task with Ansible's module",
  });
};
/** Arguments that are valid, but only for Ansible's module. */
export class NeedsAnsible extends KplayError {}

/**
 * A task's arguments, templated and validated against the module's schema. Those in `without` become empty strings. Throws E_ARGS,
 * E_UNDEFINED or E_TEMPLATE.
 */
export const argumentsOf = (
  task: Task,
  definition: Definition,
  templar: Templating,
  scope: Scope,
  argumentCache: ArgumentCache,
  without: readonly string[] = [],
): Arguments => {
  const omit = scope.lookup('omit');
  const given: Record<string, unknown> = {};
  const nameOf = (name: string): string => definition.aliases?.[name] ?? name;
  const staysValue = (name: string): boolean =>
    isThirdParty(definition) || (definition.kind === 'action' && definition.values?.includes(name) === true);
  const put = (name: string, value: Value, at: Source): void => {
    const kept = withoutOmitted(value, omit);
    const canonical = name === '_raw_params' && definition.freeForm ? definition.freeForm : nameOf(name);
    // `omit` also removes a value from module_defaults.
    if (kept === undefined) return void delete given[canonical];
    if (!definition.args.shape[canonical] && definition.open !== true) throw unsupported(name, definition, at);
    given[canonical] = staysValue(canonical) ? kept : toPlain(kept);
  };
  const unsafeWrites = definition.args.shape['unsafe_writes'] && fromEnvironment('ANSIBLE_UNSAFE_WRITES', task, templar, scope);
  if (unsafeWrites !== undefined) put('unsafe_writes', unsafeWrites, task.at);
  for (const [variable, name] of Object.entries(definition.environment ?? {})) {
    const value = fromEnvironment(variable, task, templar, scope);
    if (value !== undefined && value !== '') put(name, value, task.at);
  }
  for (const [name, value] of defaultsFor(task, definition, templar, scope, argumentCache)) put(name, value, task.at);
  const raw = definition.kind === 'action' ? (definition.raw ?? []) : [];
  const resolved = (name: string, { value, at }: Located): Value => {
    if (without.includes(name)) return '';
    return raw.includes(name) ? value : located(() => templar.resolve(value, scope, at), at);
  };
  for (const [name, argument] of expanded(task, templar, scope)) put(name, resolved(nameOf(name), argument), argument.at);
  return argumentCache.of(task, definition, given);
};

/** A variable from the task's `environment`. Ansible's modules read some arguments from there. */
const fromEnvironment = (name: string, { environment }: Task, templar: Templating, scope: Scope): Value | undefined =>
  environment
    .flatMap(({ value }) => (value instanceof Map ? [value] : templar.resolve(value, scope)))
    .map(variables => (variables instanceof Map ? variables.get(name) : undefined))
    .filter(value => value !== undefined)
    .map(value => templar.resolve(value, scope))
    .at(-1);

/** Like `argumentsOf`, but returns E_ARGS instead of throwing it: invalid arguments fail the module, not the evaluation of the task. */
export const argumentsOrError = (...of: Parameters<typeof argumentsOf>): Arguments | KplayError => {
  try {
    return argumentsOf(...of);
  } catch (error) {
    if (error instanceof KplayError && error.code === 'E_ARGS') return error;
    throw error;
  }
};

/** set_fact's arguments as template values, which preserves floats and the output of to_json. */
export const factsOf = (task: Task, templar: Templating, scope: Scope): ReadonlyMap<string, WithTaint<Value>> =>
  new Map(
    [...expanded(task, templar, scope)].map(([name, { value, at }]) => [name, withTaint(scope, () => templar.fact(value, scope, at))]),
  );

/** Adds the argument's position to an error without one, and Ansible's wording for undefined variables, which playbooks match on. */
const located = <T>(work: () => T, at: Source): T => {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof KplayError) || error.at) throw error;
    const isUndefined = error.code === 'E_UNDEFINED';
    const lead = isUndefined ? 'The task includes an option with an undefined variable. The error was: ' : '';
    throw extendError(error, {
      message: lead + error.message,
      at,
      ...(isUndefined && {
        fields: { msg: `${lead}${error.message}\n\nThe error appears to be in '${at.file}': line ${at.line}, column ${at.col}` },
      }),
    });
  }
};

/** `args: "{{ a_dict }}"` and its like: one templated mapping that supplies several arguments. */
function* expanded(task: Task, templar: Templating, scope: Scope): Iterable<readonly [string, Located]> {
  for (const [name, argument] of task.args) {
    if (name !== '_variable_params') {
      // set_fact takes templates for names.
      yield [name.includes('{{') ? String(templar.resolve(name, scope)) : name, argument];
      continue;
    }
    const value = templar.resolve(argument.value, scope);
    if (!(value instanceof Map)) throw new KplayError('E_ARGS', `invalid or malformed argument: '${str(value)}'`, { at: argument.at });
    for (const [key, item] of value) yield [String(key), { value: item, at: argument.at }];
  }
}

const unsupported = (name: string, definition: Definition, at: Source): KplayError =>
  new KplayError(
    'E_ARGS',
    `Unsupported parameters for (${definition.name}) module: ${name}. Supported parameters include: ${Object.keys(definition.args.shape).sort().join(', ')}.`,
    { at },
  );

interface Issue {
  readonly path: readonly PropertyKey[];
  readonly message: string;
  readonly code?: string;
}
/** Ansible's message: all missing arguments, or else the invalid ones. */
const refused = (
  issues: readonly Issue[],
  given: Readonly<Record<string, unknown>>,
  { missingMessage }: Definition,
  task: Task,
): KplayError => {
  const missing = issues.filter(
    ({ path: [name, ...inner] }) => name !== undefined && inner.length === 0 && given[String(name)] === undefined,
  );
  const message =
    missing.length > 0
      ? (missingMessage ??
        `missing required arguments: ${missing
          .map(({ path }) => String(path[0]))
          .toSorted()
          .join(', ')}`)
      : issues
          .map(({ path, message: text }) =>
            path.length > 0 ? argumentMessage(path.map(String).join('.'), valueAt(given, path), text) : text,
          )
          .join('; ');
  const name = issues[0]?.path[0];
  const details = `bad symbolic permission for mode: ${String(given['mode'])}`;
  return new KplayError('E_ARGS', message, {
    ...(message === WRONG_MODE && { fields: { details } }),
    at: (name !== undefined && task.args.get(String(name))?.at) || task.at,
  });
};
const valueAt = (given: unknown, path: readonly PropertyKey[]): Plain | undefined =>
  path.reduce((value, key) => (value as Record<PropertyKey, unknown> | undefined)?.[key], given) as Plain | undefined;
