import { extname, join } from 'node:path';
import { existsSync, readdirSync, readFileSync, reportRead } from '../../model/files/reads.ts';
import { isFolder } from '../../model/files/file-at.ts';
import { Routing } from './routing.ts';

/** A module that somebody else wrote, as it lies on the controller. */
export interface FoundModule {
  /** `community.general.ini_file`; of one in a `library` directory only its own name. */
  readonly name: string;
  readonly file: string;
  /** What Python calls it: `ansible_collections.community.general.plugins.modules.ini_file`. */
  readonly pythonName: string;
}

/** An action plugin: it runs on the controller, and may be all there is of a module. */
export interface FoundAction {
  readonly name: string;
  /** Where it is; another one may be meant by it. */
  readonly action: string;
}

/** Files beside modules that are none (Ansible's MODULE_IGNORE_EXTS). */
const NO_MODULE = ['.pyc', '.pyo', '.swp', '.bak', '.rpm', '.md', '.txt', '.rst', '.yaml', '.yml', '.ini', '.ps1', '.psm1'];
/** Their action plugins only choose between modules of which one has the action's own name. */
const CHOOSERS = ['dnf'];
/** One action plugin does for all modules whose names begin so (Ansible's NETWORK_GROUP_MODULES). */
const NETWORK_GROUPS: ReadonlySet<string> = new Set(
  'eos nxos ios iosxr junos enos ce vyos sros dellos9 dellos10 dellos6 asa aruba aireos bigip ironware onyx netconf exos voss slxos'.split(
    ' ',
  ),
);
const MOST_REDIRECTS = 10;

/** Finds modules where Ansible would: directories of the project, collections, the installed Ansible. */
export class ModuleFinder {
  /** Directories of the project's own modules, and what they hold by name. */
  readonly #libraries: string[] = [];
  readonly #own = new Map<string, FoundModule>();
  /** The same of directories that count after those of playbooks and roles. */
  readonly #configured = new Map<string, FoundModule>();
  readonly #ownActions = new Map<string, FoundAction>();
  readonly #configuredActions = new Map<string, FoundAction>();
  readonly #utilities: string[] = [];
  readonly #collectionRoots: string[] = [];
  /** Those that `collections:` names, for names without one. */
  readonly #searched = new Set<string>();
  readonly #routings = new Map<string, Routing>();
  readonly #locateAnsible: () => string | undefined;
  #ansible: { readonly path: string | undefined } | undefined;

  constructor(collectionsPath: readonly string[], locateAnsible: () => string | undefined) {
    this.#collectionRoots.push(...collectionsPath.map(path => join(path, 'ansible_collections')));
    this.#locateAnsible = locateAnsible;
  }

  /** The directory of a playbook or role: its own modules count for all tasks that are read afterwards. */
  addProject(directory: string): void {
    this.addLibrary(join(directory, 'library'), 'first');
    this.addActions(join(directory, 'action_plugins'), 'first');
    add(this.#utilities, join(directory, 'module_utils'));
    // Which of these a module imports is known only when it runs.
    reportRead('tree', join(directory, 'module_utils'));
    const own = join(directory, 'collections', 'ansible_collections');
    if (existsSync(own) && !this.#collectionRoots.includes(own)) this.#collectionRoots.unshift(own);
  }
  addLibrary(directory: string, place: 'first' | 'last'): void {
    if (!add(this.#libraries, directory)) return;
    reportRead('tree', directory);
    const modules = place === 'first' ? this.#own : this.#configured;
    // Of several files for one module the Python program counts.
    for (const entry of readdirSync(directory, { withFileTypes: true }).toSorted((one, other) => rank(one.name) - rank(other.name))) {
      const ending = extname(entry.name);
      const name = entry.name.slice(0, entry.name.length - ending.length);
      if (entry.isDirectory() || NO_MODULE.includes(ending) || name.startsWith('.') || name === '__init__' || modules.has(name)) continue;
      modules.set(name, { name, file: join(directory, entry.name), pythonName: `ansible.modules.${name}` });
    }
  }
  addActions(directory: string, place: 'first' | 'last'): void {
    reportRead('tree', directory);
    const actions = place === 'first' ? this.#ownActions : this.#configuredActions;
    for (const file of isFolder(directory) ? readdirSync(directory) : []) {
      const name = file.replace(/\.py$/, '');
      if (name !== file && name !== '__init__' && !actions.has(name)) actions.set(name, { name, action: join(directory, file) });
    }
  }
  searchCollection(name: string): void {
    this.#searched.add(name);
  }

  /** The project's own module of this name, which hides those of others. */
  own(name: string): FoundModule | FoundAction | undefined {
    const short = name.replace(/^ansible\.legacy\./, '');
    const module = this.#own.get(short) ?? this.#configured.get(short);
    // A deprecated one has a line before its name.
    return this.#ownActions.get(short) ?? this.#configuredActions.get(short) ?? module ?? this.#own.get(`_${short}`);
  }
  /** The collections in which names without one are looked for. */
  get searched(): readonly string[] {
    return [...this.#searched];
  }

  /** One of a collection or of the installed Ansible. */
  foreign(name: string): FoundModule | FoundAction | undefined {
    const parts = name.split('.');
    if (parts.length >= 3 && !/^ansible\.(?:builtin|legacy)\./.test(name)) return this.#inCollection(name);
    const short = parts.at(-1)!;
    for (const collection of parts.length === 1 ? this.#searched : []) {
      const found = this.#inCollection(`${collection}.${short}`);
      if (found) return found;
    }
    return this.#builtin(short);
  }

  #builtin(name: string): FoundModule | FoundAction | undefined {
    const root = this.ansible;
    if (root === undefined) return undefined;
    const full = `ansible.builtin.${name}`;
    const action = join(root, 'ansible/plugins/action', `${name}.py`);
    if (!CHOOSERS.includes(name) && existsSync(action)) return { name: full, action };
    const file = join(root, 'ansible/modules', `${name}.py`);
    if (existsSync(file)) return { name: full, file, pythonName: `ansible.modules.${name}` };
    const routing = this.#routing('ansible.builtin');
    // `yum` is the action plugin of `dnf`.
    const to = routing.redirect('modules', name) ?? routing.redirect('action', name);
    return to === undefined ? undefined : this.foreign(to);
  }

  /** The name of the module or action plugin that a collection redirects this name to; undefined if none does. */
  redirected(name: string): string | undefined {
    if (/^ansible\.(?:builtin|legacy)\./.test(name)) return undefined;
    const candidates = name.includes('.') ? [name] : this.searched.map(collection => `${collection}.${name}`);
    const full = candidates.find(candidate => this.hasModule(candidate));
    const target = full && this.#target(full);
    return target === full ? undefined : target;
  }
  /** Follows redirects until a name has an action plugin of its own, which comes before any module. */
  #target(full: string): string {
    let name = full;
    for (let step = 0; step < MOST_REDIRECTS && !name.startsWith('ansible.builtin.'); step++) {
      const [namespace = '', collection = '', ...rest] = name.split('.');
      const routing = this.#routing(`${namespace}.${collection}`);
      const action = routing.redirect('action', rest.join('.'));
      const to = action?.startsWith('ansible.builtin.') ? action : routing.redirect('modules', rest.join('.'));
      if (to === undefined || existsSync(`${join(this.collection(`${namespace}.${collection}`)!, 'plugins/action', ...rest)}.py`)) break;
      name = to;
    }
    return name;
  }

  #inCollection(full: string): FoundModule | FoundAction | undefined {
    const name = this.#target(full);
    const [namespace = '', collection = '', ...rest] = name.split('.');
    if (/^ansible\.(?:builtin|legacy)\./.test(name)) return this.own(name) ?? this.#builtin(rest.join('.'));
    return this.#fileOf(name, `${namespace}.${collection}`, rest);
  }
  #fileOf(name: string, collection: string, rest: readonly string[]): FoundModule | FoundAction | undefined {
    const directory = this.collection(collection);
    if (directory === undefined || rest.length === 0) return undefined;
    reportRead('tree', join(directory, 'plugins'));
    const [action, file] = ['action', 'modules'].map(kind => join(directory, 'plugins', kind, `${join(...rest)}.py`)) as [string, string];
    const [group = ''] = rest.at(-1)!.split('_');
    const ofGroup = NETWORK_GROUPS.has(group) && existsSync(join(directory, 'plugins/action', `${group}.py`));
    if (existsSync(action) || ofGroup || this.#routing(collection).actionOf(rest.join('.')) !== undefined) return { name, action };
    return existsSync(file) ? { name, file, pythonName: pythonNameOf(name) } : undefined;
  }

  /** The directory of a collection, `community.general`. */
  collection(name: string): string | undefined {
    const [namespace = '', collection = ''] = name.split('.');
    const installed = [...this.#collectionRoots, ...(this.ansible === undefined ? [] : [join(this.ansible, 'ansible_collections')])];
    return installed.map(root => join(root, namespace, collection)).find(directory => existsSync(directory));
  }
  /** Whether a collection has it, be it that an action plugin makes it, or that another name has taken its place. */
  hasModule(name: string): boolean {
    const [namespace = '', collection = '', ...rest] = name.split('.');
    const of = `${namespace}.${collection}`;
    const directory = this.collection(of);
    if (directory === undefined) return false;
    const kinds = ['modules', 'action'] as const;
    return kinds.some(
      kind =>
        this.#routing(of).redirect(kind, rest.join('.')) !== undefined ||
        ['.py', '.ps1', ''].some(ending => existsSync(`${join(directory, 'plugins', kind, ...rest)}${ending}`)),
    );
  }
  /** The modules of a group that `module_defaults` names without its `group/`, by their full names. */
  actionGroup(name: string, seen: ReadonlySet<string> = new Set()): ReadonlySet<string> {
    const full = (one: string, collection: string): string => (one.split('.').length >= 3 ? one : `${collection}.${one}`);
    const [namespace = '', collection = '', ...rest] = full(name, 'ansible.builtin').split('.');
    const of = `${namespace}.${collection}`;
    const group = `${of}.${rest.join('.')}`;
    if (seen.has(group)) return new Set();
    const { modules, groups } = this.#routing(of).group(rest.join('.'));
    const inner = groups.flatMap(one => [...this.actionGroup(full(one, of), new Set([...seen, group]))]);
    return new Set([...modules.map(one => full(one, of)), ...inner]);
  }

  /** The full name that a module's full name stands for now. */
  currentName(full: string): string {
    let name = full;
    for (let step = 0; step < MOST_REDIRECTS; step++) {
      const [namespace = '', collection = '', ...rest] = name.split('.');
      const to = this.#routing(`${namespace}.${collection}`).redirect('modules', rest.join('.'));
      if (to === undefined) return name;
      name = to;
    }
    return name;
  }

  /** What the name of a collection's shared code stands for now. */
  utilityRedirect(collection: string, name: string): string | undefined {
    return this.#routing(collection).redirect('module_utils', name);
  }
  /** The project's own shared code: the directories `module_utils` beside playbooks and roles. */
  get utilities(): readonly string[] {
    return this.#utilities;
  }
  /** The directory that holds the installed package `ansible`. Looked for when it is first needed. */
  get ansible(): string | undefined {
    return (this.#ansible ??= { path: this.#locateAnsible() }).path;
  }

  #routing(collection: string): Routing {
    let known = this.#routings.get(collection);
    if (!known) {
      const isCore = collection === 'ansible.builtin';
      const directory = isCore ? this.ansible : this.collection(collection);
      // Not cached: a later playbook may bring the collection.
      if (directory === undefined) return new Routing('');
      known = new Routing(join(directory, isCore ? 'ansible/config/ansible_builtin_runtime.yml' : 'meta/runtime.yml'));
      this.#routings.set(collection, known);
    }
    return known;
  }
}

/** What Python calls a module, by its full name or the one it has in a `library` directory. */
export const pythonNameOf = (name: string): string => {
  const [namespace = '', collection = '', ...rest] = name.split('.');
  const isOfCore = rest.length === 0 || (namespace === 'ansible' && ['builtin', 'legacy'].includes(collection));
  return isOfCore
    ? `ansible.modules.${name.split('.').at(-1)}`
    : `ansible_collections.${namespace}.${collection}.plugins.modules.${rest.join('.')}`;
};

/** False where the directory is known, or is none. */
const add = (directories: string[], directory: string): boolean => {
  if (directories.includes(directory) || !isFolder(directory)) return false;
  directories.push(directory);
  return true;
};
const rank = (file: string): number => (file.endsWith('.py') ? 0 : 1);

/** The version of the installed Ansible. */
export const ansibleVersion = (root: string): string =>
  /__version__ = '([^']+)'/.exec(readFileSync(join(root, 'ansible/module_utils/ansible_release.py'), 'utf8'))?.[1] ?? '2.18.0';
