import { resolve } from 'node:path';
import { existsSync } from '../../model/files/reads.ts';
import { Host } from '../../inventory/group.ts';
import { KplayError } from '../../model/errors.ts';
import { ANSIBLE_CORE } from '../../model/semantics.ts';
import { lineageOf, withDependencies } from '../../ansible/playbook/compilation.ts';
import { holdsTemplate } from '../../ansible/playbook/fields.ts';
import type { FlatOptions } from '../options.ts';
import type { Selection } from '../../ansible/playbook/select.ts';
import type { Play, Role, Task } from '../../ansible/playbook/types.ts';
import { type Scope, TaintTracker } from '../../ansible/value/scope.ts';
import type { Value } from '../../ansible/value/value.ts';
import { readListedVars } from '../../ansible/vars/files.ts';
import { type Layer, type LayeredScope, layeredScope, type Resolve, type Vars } from '../../ansible/vars/layered.ts';
import { HostVars, magicVariables, type MagicContext, type PlayContext } from '../../ansible/vars/magic.ts';
import { layersByPrecedence, type VariableSources } from '../../ansible/vars/precedence.ts';
import type { RunContext } from './run-context.ts';
import type { ControllerServices } from '../evaluate/controller.ts';
import type { HostState } from './host-state.ts';
import { fixedConnectionVariables, connectionVariables } from '../evaluate/connection-variables.ts';
import { HostList } from './host-list.ts';
import { registerDefinedSecrets, registerVariableSecrets, placeOf } from '../evaluate/register-secrets.ts';
import type { Templating } from '../evaluate/templating.ts';

/** Roles that included this one or imported it, nearest first; not those that depend on it. */
const including = (role: Role): readonly Role[] => {
  const inward = lineageOf(role);
  return inward.filter((parent, at) => parent !== role && !parent.dependencies.includes(inward[at + 1]!)).toReversed();
};
const namesOf = (roles: readonly Role[]): Pick<PlayContext, 'roles' | 'dependencies'> => ({
  roles: roles.map(({ name }) => name),
  dependencies: [...new Set(roles.flatMap(role => role.dependencies.flatMap(withDependencies)).map(({ name }) => name))],
});

/** The variables of one play's hosts and tasks. */
export class Variables {
  readonly play: Play;
  readonly #context: RunContext;
  readonly #varsFiles = new Map<string, Vars>();
  /** Public roles with their dependencies; include_role may add more. */
  #roles: readonly Role[];
  /** The play's roles, and those included since. */
  #known: readonly Role[];
  #names: ReturnType<typeof namesOf>;
  readonly #reachedAnyway: Vars;
  #playName = '';
  #hosts = new HostList([]);
  #batch = new HostList([]);
  readonly #views = new Map<string, { readonly version: number; readonly revision: number; readonly scope: Scope }>();
  readonly #strangers = new Map<string, Host>();
  readonly #hostvars: HostVars;
  readonly #tainted = new TaintTracker();
  /** Where reserved names and secrets were looked for. What a task stores later is looked at when it is stored. */
  readonly #lookedThrough = new WeakSet<Vars>();

  constructor(context: RunContext, play: Play) {
    this.#context = context;
    this.play = play;
    this.#reachedAnyway = fixedConnectionVariables(context.options.connection);
    this.#known = play.roles;
    this.#names = namesOf(play.roles);
    this.#roles = play.roles.filter(role => role.public).flatMap(withDependencies);
    this.#hostvars = new HostVars(context.options.inventory, host => this.#view(host));
  }

  /** `name`: the play's, without its templates. */
  begin(name: string, hosts: readonly HostState[]): void {
    this.#playName = name;
    this.#hosts = new HostList(hosts);
  }
  enter(batch: readonly HostState[]): void {
    this.#batch = new HostList(batch);
  }
  /** --tags and --skip-tags. Tags that are templates see no host, but the play's variables; those of included tasks also what the include sees. */
  selection(include?: Task): Selection {
    const { templating, options } = this.#context;
    const { extraVars } = options;
    const own = include?.role;
    // Of include_role's tasks, the role that it stands in is a parent already.
    const parents = own && include.action === 'include_role' ? [own, ...including(own)] : own && including(own);
    const scope = this.#layered({ playVars: this.#playVars(), ...this.#ofTask(include), extraVars }, templating, {
      hostvars: this.#hostvars,
      ...(own && parents && { role: { name: own.name, path: own.path, parents } }),
    });
    const render = (tag: string): readonly string[] => {
      const value = tag.includes('{{') ? templating.resolve(tag, scope) : tag;
      return (Array.isArray(value) ? value : [value]).map(String);
    };
    return { ...options.selection, render };
  }
  addRoles(roles: readonly Role[]): void {
    this.#known = [...this.#known, ...roles];
    this.#names = namesOf(this.#known);
    this.#roles = [...this.#roles, ...roles.filter(role => role.public).flatMap(withDependencies)];
  }
  controllerServices(templar: Templating = this.#context.templating): ControllerServices {
    const { options, vault, madeOnce, contents } = this.#context;
    return { templar, files: options.files, vault, folder: this.play.folder, madeOnce, contents };
  }

  /** All variables of a task on a host. */
  scope(host: HostState, task: Task, templar: Templating = this.#context.templating): LayeredScope {
    const own = task.role;
    const parts: VariableSources = { ...this.#ofHost(host, task), ...this.#ofPlay(host), ...this.#ofTask(task) };
    const about = {
      hostvars: this.#hostvars,
      ...(own && { role: { name: own.name, path: own.path, parents: including(own) } }),
      searchPath: [...task.folders, this.play.folder],
    };
    const merges = this.#context.options.hashBehaviour === 'merge';
    const known = layersByPrecedence({ ...parts, merges });
    for (const one of known) this.#lookThrough(one, host);
    const layer = (vars: Vars): Layer => ({ vars, final: false, isTainted: () => false });
    const isGiven = (name: string): boolean => known.some(({ vars }) => vars.has(name));
    const vars = new Map(connectionVariables(host.name, task, this.#context.options.connection, isGiven));
    // A localhost that no inventory names.
    if (this.#context.options.inventory.host(host.name)?.implicit) vars.set('ansible_python_interpreter', '{{ ansible_playbook_python }}');
    return this.#over([layer(this.#reachedAnyway), layer(vars), ...known], templar, about, () => `${host.name} ${placeOf(task)}`);
  }

  #lookThrough({ vars, final }: Layer, host: HostState): void {
    if (this.#lookedThrough.has(vars)) return;
    this.#lookedThrough.add(vars);
    this.#context.warnOfReserved(vars.keys());
    if (!final) registerDefinedSecrets(this.#context.options.secrets, host.name, vars);
  }

  /** A host's variables without any task, for delegation and guards. */
  hostScope(name: string): LayeredScope {
    const host = this.#context.hosts(name);
    return this.#layered({ ...this.#ofHost(host), ...this.#ofPlay(host) }, this.#context.templating, { hostvars: this.#hostvars }, name);
  }

  /** Variables for the play's own keywords, without any host. */
  playScope(): LayeredScope {
    const { extraVars, hashBehaviour } = this.#context.options;
    return layeredScope(
      layersByPrecedence({ playVars: [this.play.keywordVars, this.#answers()], extraVars, merges: hashBehaviour === 'merge' }),
      this.#resolver(this.#context.templating, () => 'the play'),
      this.#magic({ hostvars: this.#hostvars }),
      this.#tainted,
    );
  }

  /** `hostvars[host]`: no play, no task, and no hostvars of its own. */
  #view(name: string): Scope {
    const host = this.#context.hosts(name);
    const known = this.#views.get(name);
    const version = host.version + this.#context.otherShards.size;
    const { revision } = this.#context.options.inventory;
    if (known?.version === version && known.revision === revision) return known.scope;
    const scope = this.#layered(this.#ofHost(host), this.#context.templating, {}, name).lenient();
    this.#views.set(name, { version, revision, scope });
    return scope;
  }

  #layered(parts: VariableSources, templar: Templating, about: Partial<MagicContext>, reader = 'the play'): LayeredScope {
    const merges = this.#context.options.hashBehaviour === 'merge';
    return this.#over(layersByPrecedence({ ...parts, merges }), templar, about, () => reader);
  }
  #over(known: readonly Layer[], templar: Templating, about: Partial<MagicContext>, reader: () => string): LayeredScope {
    return layeredScope(known, this.#resolver(templar, reader), this.#magic(about), this.#tainted);
  }
  #resolver(templar: Templating, reader: () => string): Resolve {
    return (written, scope, name) => {
      const value = templar.variable(written, scope);
      // What looking ahead reads is read again in the task's turn.
      if (name !== undefined && templar === this.#context.templating)
        registerVariableSecrets(this.#context.options.secrets, reader(), name, value);
      return value;
    };
  }

  #ofHost(state: HostState, task?: Task): VariableSources {
    const { inventory, extraVars, varsRoot, interceptor, shard } = this.#context.options;
    const host = inventory.host(state.name) ?? this.#stranger(state.name);
    const sources = {
      host: this.#context.hostVariables(foldersOf(varsRoot, this.play.folder, task)).layers(host),
      facts: state.facts,
      includeVars: state.included,
      setFacts: shard?.owns(state.name) === false && inventory.hosts.has(state.name) ? this.#context.otherShards : state.known,
      untaintedFacts: state.ownFacts,
      extraVars,
    };
    return interceptor?.variables?.(state, sources) ?? sources;
  }

  /** Somebody's delegate whom no inventory names: what is said of `all` counts for it, too. */
  #stranger(name: string): Host {
    const host = this.#strangers.get(name) ?? new Host(name);
    this.#strangers.set(name, host);
    return host;
  }

  /** Of the play's roles and, if there is one, of a task and the roles around it. */
  #ofTask(task: Task | undefined): VariableSources {
    const own = task?.role;
    const lineage = own ? lineageOf(own) : [];
    const around = lineage.slice(0, -1);
    const dependencies = own ? own.dependencies.flatMap(withDependencies) : [];
    return {
      roleDefaults: [...this.#roles, ...dependencies, ...around, ...(own ? [own] : [])].map(role => role.defaults),
      roleVars: this.#roles.map(role => role.vars),
      ownRoleVars: [
        ...around.flatMap(role => [role.vars, role.entryVars]),
        ...dependencies.map(role => role.vars),
        ...(own ? [own.vars, own.entryVars] : []),
      ],
      ...(task && { blockVars: task.outerVars, taskVars: task.vars, includeParams: task.includeParams }),
      roleParams: lineage.map(role => role.params),
    };
  }

  #ofPlay(host: HostState): VariableSources {
    return { playVars: this.#playVars(), varsFiles: this.#filesFor(host) };
  }
  #playVars(): readonly Vars[] {
    return [this.play.vars, this.#answers()];
  }
  /** To vars_prompt. */
  #answers(): Vars {
    const { answers } = this.#context.options;
    return new Map<string, Value>(
      this.play.varsPrompt.flatMap(prompt => {
        const value = answers?.get(prompt);
        return value === undefined ? [] : [[prompt.name, value] as [string, Value]];
      }),
    );
  }

  /** What vars_files hold for a host. Their names may need its inventory variables and facts, and the files before them. */
  #filesFor(host: HostState): readonly Vars[] {
    const found: Vars[] = [];
    for (const { value } of this.play.varsFiles) {
      const { setFacts: _, includeVars: __, ...known } = this.#ofHost(host);
      const scope = this.#layered({ ...known, playVars: this.#playVars(), varsFiles: found }, this.#context.templating, {
        searchPath: [this.play.folder],
      });
      const vars = this.#file(value, scope, host.hasFact('module_setup'));
      if (vars) found.push(vars);
    }
    return found;
  }

  /** One entry of vars_files: a name, or a list of which the first that exists counts. One that needs facts is left out until they are gathered. */
  #file(entry: Value, scope: Scope, isGathered: boolean): Vars | undefined {
    const names: string[] = [];
    for (const name of Array.isArray(entry) ? entry : [entry]) {
      try {
        names.push(String(this.#context.templating.resolve(name, scope)));
      } catch (error) {
        if (!isGathered && error instanceof KplayError && error.code === 'E_UNDEFINED') return undefined;
        throw error;
      }
      const path = [resolve(this.play.folder, 'vars', names.at(-1)!), resolve(this.play.folder, names.at(-1)!)].find(one =>
        existsSync(one),
      );
      if (path !== undefined) return this.#read(path);
    }
    // Of names without templates it was told before the run.
    if (holdsTemplate(entry))
      this.#context.warnOnce(`vars file ${names.join(', ')} was not found, and is left out as Ansible does`, this.play.at);
    return undefined;
  }
  #read(path: string): Vars {
    let vars = this.#varsFiles.get(path);
    if (!vars) this.#varsFiles.set(path, (vars = readListedVars(path, { vault: this.#context.vault })));
    return vars;
  }

  #magic(about: Partial<MagicContext>) {
    const { options } = this.#context;
    return magicVariables({
      inventory: options.inventory,
      playbookDir: this.play.folder,
      omit: this.#context.omit,
      ansibleVersion: ANSIBLE_CORE[options.templar.version],
      checkMode: options.check && options.interceptor?.foresees !== true,
      diffMode: options.diff,
      forks: options.forks,
      verbosity: options.verbosity,
      sources: options.sources,
      runTags: options.selection.tags.length > 0 ? options.selection.tags : ['all'],
      skipTags: options.selection.skipTags,
      ...(options.limitText !== undefined && { limit: options.limitText }),
      ...(options.playbookPython && { playbookPython: options.playbookPython }),
      play: this.#playContext(),
      ...about,
    });
  }

  #playContext(): PlayContext {
    return {
      name: this.#playName,
      allHosts: this.#hosts.all,
      hosts: this.#hosts.present,
      failed: this.#hosts.failed,
      batch: this.#batch.present,
      ...this.#names,
    };
  }
}

/** Where group_vars and host_vars are, besides the inventory's: beside the playbook, or as `playbook_vars_root` says in folders that a task came through. */
const foldersOf = (root: FlatOptions['varsRoot'], playFolder: string, task: Task | undefined): readonly string[] => {
  const [first = playFolder, ...rest] = (root ?? 'top') === 'top' ? [] : (task?.folders ?? []);
  return root === 'all' ? [first, ...rest] : [first];
};
