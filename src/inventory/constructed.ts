import { dirname, isAbsolute } from 'node:path';
import { KplayError } from '../model/errors.ts';
import { isFolder } from '../model/files/file-at.ts';
import { isYes } from '../ansible/value/boolean.ts';
import { isText, isTruthy, unwrapText } from '../ansible/value/kinds.ts';
import { merged } from '../ansible/value/merge.ts';
import { dateAsText } from '../ansible/value/datetime.ts';
import { str } from '../ansible/value/repr.ts';
import type { Dict, Value } from '../ansible/value/value.ts';
import type { YamlNode } from '../ansible/yaml/node.ts';
import type { Host } from './group.ts';
import { safeGroupName } from './group-names.ts';
import { shortName } from './hostname.ts';
import type { Inventory } from './inventory.ts';

type HostVars = ReadonlyMap<string, Value>;
/** A template's value. Cached facts beat `vars` and are never templated; `extraVars` beat both. */
export type Evaluate = (template: string, host: Host, vars: HostVars, extraVars: HostVars) => Value;

/** What group_vars and host_vars add for one host. */
interface VarsFiles {
  /** With the groups' variables from the sources. */
  readonly groups: readonly HostVars[];
  readonly host: readonly HostVars[];
}

/** What expressions may see, beside what the sources say. */
export interface ConstructedContext {
  readonly evaluate: Evaluate;
  /** With `use_vars_plugins`: reads the group_vars and host_vars in these directories. */
  readonly withFiles: (inventory: Inventory, directories: readonly string[]) => (host: Host) => VarsFiles;
  /** With `use_extra_vars`: those of `-e`. */
  readonly extraVars: HostVars;
  /** The default of `use_extra_vars`. */
  readonly usesExtraVars?: boolean;
  /** `hash_behaviour` is `merge`. */
  readonly merges?: boolean;
}

const OPTIONS = ['plugin', 'strict', 'compose', 'groups', 'keyed_groups', 'leading_separator', 'use_vars_plugins', 'use_extra_vars'];

/**
 * `plugin: constructed`: variables (`compose`) and groups (`groups`, `keyed_groups`) for the hosts that earlier sources name, from what those
 * sources say about them. Without `strict` an expression that fails is passed over. Throws E_INVENTORY with the place.
 * (ansible/plugins/inventory/constructed.py)
 */
export const populateFromConstructed = (inventory: Inventory, root: YamlNode, context: ConstructedContext): void => {
  const stray = root.entries().find(({ key }) => !OPTIONS.includes(str(key.value)));
  if (stray)
    throw new KplayError('E_INVENTORY', `constructed: the option "${str(stray.key.value)}" is not supported`, {
      at: stray.key.at,
      hint: `supported options: ${OPTIONS.join(', ')}`,
    });
  const construction = new Construction(inventory, root, context);
  for (const host of inventory.hosts.values()) construction.apply(host);
};

/** Where a later source repeats a directory, that position counts. */
const directoriesOf = (sources: readonly string[]): readonly string[] => {
  const directories = sources.filter(source => isAbsolute(source)).map(source => (isFolder(source) ? source : dirname(source)));
  return [...new Set(directories.toReversed())].toReversed();
};

/** Undefined if the template fails and `strict` is off. `what` names it in errors. */
type Evaluator = (what: string, template: string) => Value | undefined;

class Construction {
  readonly #inventory: Inventory;
  readonly #root: YamlNode;
  readonly #context: ConstructedContext;
  readonly #strict: boolean;
  readonly #leadingSeparator: boolean;
  readonly #fromFiles: ReadonlyMap<Host, VarsFiles> | undefined;
  readonly #extraVars: HostVars;
  readonly #compose: Dict;
  readonly #groups: Dict;
  readonly #keyed: readonly Value[];

  constructor(inventory: Inventory, root: YamlNode, context: ConstructedContext) {
    this.#inventory = inventory;
    this.#root = root;
    this.#context = context;
    this.#strict = this.#flag('strict', false);
    this.#leadingSeparator = this.#flag('leading_separator', true);
    const withFiles = this.#flag('use_vars_plugins', false) && context.withFiles(inventory, directoriesOf(inventory.parsedSources));
    // Read before anything changes, as every change makes vars plugins start over.
    this.#fromFiles = withFiles ? new Map([...inventory.hosts.values()].map(host => [host, withFiles(host)])) : undefined;
    this.#extraVars = this.#flag('use_extra_vars', context.usesExtraVars ?? false) ? context.extraVars : new Map();
    this.#compose = this.#mapping('compose');
    this.#groups = this.#mapping('groups');
    const keyed = root.get('keyed_groups')?.value ?? [];
    this.#keyed = Array.isArray(keyed) ? keyed : [keyed];
  }

  apply(host: Host): void {
    const before = this.#variables(host);
    const evaluator =
      (vars: HostVars, extraVars: HostVars): Evaluator =>
      (what, template) =>
        this.#evaluateOrSkip(what, () => this.#context.evaluate(template, host, vars, extraVars));
    for (const [name, expression] of this.#compose) {
      const value = evaluator(before, this.#extraVars)(`${str(name)} of the host ${host.name}`, `{{${str(expression)}}}`);
      if (value !== undefined) this.#inventory.set(host.name, str(name), value);
    }
    const vars = this.#variables(host);
    for (const [name, condition] of this.#groups) {
      const group = safeGroupName(str(name));
      // As in Ansible, these conditions do not see extra variables.
      const holds = evaluator(vars, new Map())(
        `whether the host ${host.name} is in ${group}`,
        `{% if ${str(condition)} %}True{% else %}False{% endif %}`,
      );
      if (holds === undefined || str(holds) !== 'True') continue;
      this.#inventory.addGroup(group);
      this.#inventory.addChild(group, host.name);
    }
    for (const keyed of this.#keyed) {
      if (!(keyed instanceof Map) || keyed.size === 0) throw this.#error('keyed_groups', `an entry must be a mapping, not ${str(keyed)}`);
      this.#key(host, keyed, evaluator(vars, this.#extraVars));
    }
  }

  /** The variables of a host's groups, its own, and its identity. */
  #variables(host: Host): HostVars {
    const files = this.#fromFiles?.get(host);
    const levels = files
      ? [...files.groups, host.vars, ...files.host]
      : [...this.#inventory.groupsOf(host).map(group => group.vars), host.vars];
    const vars = new Map<string, Value>();
    for (const [name, value] of levels.flatMap(level => [...level]))
      vars.set(name, this.#context.merges ? merged(vars.get(name), value) : value);
    return vars
      .set('inventory_hostname', host.name)
      .set('inventory_hostname_short', shortName(host.name))
      .set('group_names', [...this.#inventory.groupNames(host)]);
  }

  #key(host: Host, keyed: Dict, evaluate: Evaluator): void {
    const expression = str(keyed.get('key') ?? null);
    const key = evaluate(`a group of the host ${host.name}`, `{{${expression}}}`);
    if (key === undefined) return;
    const fallback = keyed.get('default_value') ?? null;
    const trailing = keyed.get('trailing_separator') ?? null;
    if (fallback !== null && trailing !== null)
      throw this.#error('keyed_groups', 'default_value and trailing_separator are mutually exclusive');
    if (!isTruthy(key) && !(unwrapText(key) === '' && fallback !== null)) {
      const empty = Array.isArray(key) || key instanceof Map;
      if (this.#strict && !empty) throw this.#error('keyed_groups', `${expression} is empty for the host ${host.name}`);
      return;
    }
    const parentTemplate = keyed.get('parent_group') ?? null;
    const parent = isTruthy(parentTemplate) ? evaluate('parent_group', str(parentTemplate)) : null;
    if (parent === undefined) return;
    const prefix = str(keyed.get('prefix') ?? '');
    const separator = str(keyed.get('separator') ?? '_');
    const lead = prefix === '' && !this.#leadingSeparator ? '' : separator;
    for (const bare of this.#bareNames(key, { separator, fallback, trailing: trailing !== false })) {
      const group = safeGroupName(prefix + lead + bare);
      this.#inventory.addGroup(group);
      this.#inventory.addHost(host.name, { group });
      if (isTruthy(parent)) this.#inventory.addGroup(safeGroupName(str(parent)));
      if (isTruthy(parent)) this.#inventory.addChild(safeGroupName(str(parent)), group);
    }
  }
  #bareNames(key: Value, how: { separator: string; fallback: Value; trailing: boolean }): readonly string[] {
    const named = (value: Value): string => str(unwrapText(value) === '' && how.fallback !== null ? how.fallback : value);
    if (Array.isArray(key)) return key.map(named);
    if (key instanceof Map)
      return [...key].map(([name, value]) =>
        unwrapText(value) === '' && how.fallback === null && !how.trailing ? str(name) : `${str(name)}${how.separator}${named(value)}`,
      );
    if (isText(dateAsText(key))) return [named(key)];
    throw this.#error('keyed_groups', `a key must be a string, a list or a mapping, not ${str(key)}`);
  }

  /** Undefined: it fails, and may. */
  #evaluateOrSkip(what: string, evaluate: () => Value): Value | undefined {
    try {
      return evaluate();
    } catch (error) {
      if (!(error instanceof KplayError)) throw error;
      if (this.#strict) throw this.#error('strict', `cannot evaluate ${what}: ${error.message}`);
      return undefined;
    }
  }

  #flag(name: string, otherwise: boolean): boolean {
    return isYes(this.#root.get(name)?.value ?? otherwise);
  }
  #mapping(name: string): Dict {
    const value = this.#root.get(name)?.value ?? new Map();
    if (value instanceof Map) return value;
    throw this.#error(name, `expected a mapping, got ${str(value)}`);
  }
  #error(option: string, message: string): KplayError {
    return new KplayError('E_INVENTORY', `constructed: ${option}: ${message}`, { at: (this.#root.get(option) ?? this.#root).at });
  }
}
