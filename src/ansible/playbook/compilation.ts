import { extname, join } from 'node:path';
import { LIMITS, limitError } from '../../model/limits/limits.ts';
import type { Diagnostic } from '../../model/errors.ts';
import { isThirdParty } from '../../model/catalog.ts';
import type { Source } from '../../model/source.ts';
import type { Value } from '../value/value.ts';
import { parseYaml } from '../yaml/parse.ts';
import type { YamlNode } from '../yaml/node.ts';
import type { Action } from './types.ts';
import { asText, type Fields, isTemplate, locatedList, scalarText } from './fields.ts';
import { DiagnosticCollector } from './diagnostics.ts';
import { isKnownModule, isStatement, mayBeAnsibleModule, shortName } from './modules.ts';
import type { CompileOptions } from './options.ts';
import type { Located, Node, RawVars, Role, InheritedKeywords, Task } from './types.ts';

/** The play whose tasks are being read. Imported roles are added to it. */
export interface PlayDraft {
  /** The directory of its playbook. */
  readonly folder: string;
  /** Its own variables and those of its vars_files, as far as they can be read. */
  readonly vars: RawVars;
  readonly roles: Role[];
  readonly handlers: (readonly Task[])[];
}

/** Compiles the tasks that stand in for an import statement. */
type Import = (fields: Fields, action: Action, context: TaskContext) => readonly Node[];
/** Handed to a compilation, since imported files hold tasks too: else tasks.ts and imports.ts would import each other. */
interface Imports {
  readonly importTasks: Import;
  readonly importRole: Import;
}

/** One compilation of a playbook, or of what a task includes during a run. */
export class Compilation {
  readonly options: CompileOptions;
  readonly imports: Imports;
  readonly diagnostics = new DiagnosticCollector();
  readonly #parsed: Map<string, YamlNode>;
  /** Directories of the user's own modules that were found so far. */
  readonly modulePath: string[] = [];
  readonly #userModules = new Set<string>();
  #imports = 0;
  #isPastLimit = false;
  /** Files that `outer` has read are not read again. */
  constructor(options: CompileOptions, imports: Imports, outer?: Compilation) {
    this.options = options;
    this.imports = imports;
    this.#parsed = outer ? outer.#parsed : new Map();
    const { modulePath = [], library = [] } = options;
    for (const folder of [...modulePath, ...library]) {
      this.#addModules(folder);
      if (folder.endsWith('/action_plugins')) options.catalog.thirdParty?.addActions(folder, 'first');
      else options.catalog.thirdParty?.addLibrary(folder, modulePath.includes(folder) ? 'first' : 'last');
    }
  }

  /** The collections that a play, role, block or task names for its modules. */
  searchCollections(fields: Fields): void {
    for (const { value } of locatedList(fields.get('collections'))) this.options.catalog.thirdParty?.searchCollection(scalarText(value));
  }

  /** Looks for the user's own modules, filters and so on in the directory of a playbook or role. */
  addPlugins(folder: string): void {
    this.options.inspector.addPlugins(folder);
    for (const sub of ['library', 'action_plugins']) this.#addModules(join(folder, sub));
    this.options.catalog.thirdParty?.addProject(folder);
    const collection = /ansible_collections\/([^/]+)\/([^/]+)(?:\/|$)/.exec(folder);
    if (collection) this.options.catalog.thirdParty?.searchCollection(`${collection[1]}.${collection[2]}`);
  }
  #addModules(folder: string): void {
    const { files } = this.options;
    if (this.modulePath.includes(folder) || !files.isFolder(folder)) return;
    this.modulePath.push(folder);
    for (const name of files.list(folder)) this.#userModules.add(name.slice(0, name.length - extname(name).length));
  }
  /** A module that kplay does not have but Ansible may: of ansible.builtin, of some collection, or the user's own. */
  isAnsibleOnly(name: string): boolean {
    const { catalog } = this.options;
    if (isKnownModule(name, catalog)) return false;
    // Then Ansible does not know it either.
    if (/^(?!ansible\.(?:builtin|legacy)\.)\w+\.\w+\.\w/.test(name) && catalog.thirdParty?.hasModule?.(name) === false) return false;
    return mayBeAnsibleModule(name) || this.#userModules.has(name);
  }
  /** `ansible.builtin.copy` is `copy`. An unknown name stays as it is, and so does that of another's module. */
  shortName(name: string): string {
    if (isStatement(name)) return shortName(name);
    const module = this.options.catalog.get(name);
    if (module) return isThirdParty(module) ? name : module.name;
    return this.isAnsibleOnly(name) ? shortName(name) : name;
  }

  /**
   * Whether a file or role may be imported inside `depth` others. After the first refusal none may: a file that imports itself twice would
   * never end.
   */
  mayImport(name: string, depth: number, at: Source): boolean {
    if (this.#isPastLimit) return false;
    const isTooDeep = depth > LIMITS.importDepth.max;
    this.#isPastLimit = isTooDeep || ++this.#imports > LIMITS.imports.max;
    if (!this.#isPastLimit) return true;
    const error = isTooDeep
      ? limitError('E_SYNTAX', 'importDepth', `${name} imports itself recursively, or the nesting of imports`)
      : limitError('E_SYNTAX', 'imports', `with ${name}, the playbook`);
    this.diagnostics.addError(error, at);
    return false;
  }

  /** A YAML file; undefined when it cannot be read, which is reported at `at`. */
  load(path: string, at: Source): YamlNode | undefined {
    const node = this.#parsed.get(path) ?? this.#read(path, at);
    if (node) this.#parsed.set(path, node);
    return node;
  }
  #read(path: string, at: Source): YamlNode | undefined {
    try {
      const { files, vault, duplicateKeys } = this.options;
      const warn = (warning: Diagnostic): void => {
        if (duplicateKeys !== 'ignore') this.diagnostics.add(duplicateKeys === 'error' ? { ...warning, severity: 'error' } : warning);
      };
      return parseYaml(files.read(path), path, { warn, ...(vault && { vault }) });
    } catch (error) {
      return void this.diagnostics.addError(error, at);
    }
  }
}

/** What the tasks of a list inherit from the place where it stands. */
export interface TaskContext {
  readonly compilation: Compilation;
  readonly play: PlayDraft;
  readonly keywords: InheritedKeywords;
  readonly notify: readonly Located[];
  readonly outerVars: readonly RawVars[];
  readonly includeParams: readonly RawVars[];
  readonly role?: Role;
  readonly includedFrom: readonly string[];
  readonly handlers: boolean;
  /** Files being imported, outermost first. */
  readonly chain: readonly string[];
  /** Paths of the roles whose dependencies are being compiled. */
  readonly dependents: readonly string[];
}

/** Variables that are known before the run: a play's keywords and the names of roles and imported files may be made of these. */
export const staticVars = ({
  play,
  role,
  outerVars,
  includeParams,
}: Pick<TaskContext, 'play' | 'role' | 'outerVars' | 'includeParams'>): RawVars => {
  const lineage = role ? lineageOf(role) : [];
  const layers = [
    ...play.roles.filter(each => each.public).flatMap(each => withDependencies(each).map(({ defaults }) => defaults)),
    ...lineage.map(each => each.defaults),
    play.vars,
    ...play.roles.filter(each => each.public).flatMap(each => withDependencies(each).map(({ vars }) => vars)),
    ...lineage.flatMap(each => [each.vars, each.entryVars]),
    ...outerVars,
    ...lineage.map(each => each.params),
    ...includeParams,
  ];
  return new Map(layers.flatMap(layer => [...layer]));
};
/** A role and those that depend on it or include it, outermost first. */
export const lineageOf = (role: Role): readonly Role[] => {
  const outward: Role[] = [];
  for (let one: Role | undefined = role; one; one = one.parent) outward.push(one);
  return outward.toReversed();
};
export const withDependencies = (role: Role): readonly Role[] => [...role.dependencies.flatMap(withDependencies), role];

/** A value that must be known before the run. Undefined if it cannot be; that is reported. */
export const evaluateEarly = (value: Value, at: Source, context: TaskContext, vars: RawVars = new Map()): Value | undefined => {
  if (!isTemplate(value) || typeof value !== 'string') return value;
  try {
    return context.compilation.options.render(value, new Map([...staticVars(context), ...vars]), context.role);
  } catch (error) {
    return void context.compilation.diagnostics.addError(error, at, TOO_EARLY);
  }
};
const TOO_EARLY =
  'this value is evaluated before the run starts: it can use vars, vars_files and extra vars, but not facts or inventory variables';

export const evaluateTextEarly = (value: Value, at: Source, context: TaskContext, vars?: RawVars): string | undefined => {
  const found = evaluateEarly(value, at, context, vars);
  const text = asText(found) ?? (typeof found === 'number' ? String(found) : undefined);
  if (found !== undefined && text === undefined)
    context.compilation.diagnostics.error('E_SYNTAX', at, `expected a name, got ${scalarText(found)}`);
  return text;
};
