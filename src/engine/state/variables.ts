import { lineageOf, withDependencies } from '../../ansible/playbook/compilation.ts';
import type { Selection } from '../../ansible/playbook/select.ts';
import type { Play, Role, Task } from '../../ansible/playbook/types.ts';
import { type Scope, TaintTracker } from '../../ansible/value/scope.ts';
import type { Value } from '../../ansible/value/value.ts';
import { type Layer, type LayeredScope, layeredScope, type Resolve, type Vars } from '../../ansible/vars/layered.ts';
import { HostVars, type MagicContext, magicVariables, type PlayContext } from '../../ansible/vars/magic.ts';
import { layersByPrecedence, type VariableSources } from '../../ansible/vars/precedence.ts';
import { Host } from '../../inventory/group.ts';
import { ANSIBLE_CORE } from '../../model/semantics.ts';
import { connectionVariables, fixedConnectionVariables } from '../evaluate/connection-variables.ts';
import type { ControllerServices } from '../evaluate/controller.ts';
import { Keywords } from '../evaluate/keywords.ts';
import { placeOf, registerDefinedSecrets, registerVariableSecrets } from '../evaluate/register-secrets.ts';
import type { Templating } from '../evaluate/templating.ts';
import type { AnsibleConfig } from '../options.ts';
import type { Result } from '../result/result.ts';
import { HostList } from './host-list.ts';
import type { HostState } from './host-state.ts';
import type { RunContext } from './run-context.ts';
import { VarsFiles } from './vars-files.ts';

/** The roles that included or imported this one, nearest first. Roles that only depend on it are left out. */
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
  readonly #varsFiles: VarsFiles;
  /** Public roles with their dependencies; include_role may add more. */
  #roles: readonly Role[];
  /** The play's roles, and those included since. */
  #known: readonly Role[];
  #names: ReturnType<typeof namesOf>;
  readonly #connectionDefaults: Vars;
  #playName = '';
  #hosts = new HostList([]);
  #batch = new HostList([]);
  readonly #views = new Map<string, { readonly version: number; readonly revision: number; readonly scope: Scope }>();
  readonly #unlistedHosts = new Map<string, Host>();
  readonly #hostvars: HostVars;
  readonly #tainted = new TaintTracker();
  /** Layers that were scanned for reserved names and secrets. Values that tasks store are scanned when they are stored. */
  readonly #scanned = new WeakSet<Vars>();
  readonly #readLiterals = new Map<string, Set<Value>>();

  constructor(context: RunContext, play: Play) {
    this.#context = context;
    this.play = play;
    this.#varsFiles = new VarsFiles(context, play);
    this.#connectionDefaults = fixedConnectionVariables(context.addresses.defaults);
    this.#known = play.roles;
    this.#names = namesOf(play.roles);
    this.#roles = play.roles.filter(role => role.public).flatMap(withDependencies);
    this.#hostvars = new HostVars(context.project.inventory, host => this.#view(host));
  }

  /** `name`: the play's templated name. */
  begin(name: string, hosts: readonly HostState[]): void {
    this.#playName = name;
    this.#hosts = new HostList(hosts);
  }
  enter(batch: readonly HostState[]): void {
    this.#batch = new HostList(batch);
  }
  /** --tags and --skip-tags. A templated tag sees the play's variables and those of its include, but no host's. */
  selection(include?: Task): Selection {
    const { templating, project, selection } = this.#context;
    const { extraVars } = project;
    const own = include?.role;
    // For the tasks of an include_role, the including role is already a parent.
    const parents = own && include.action === 'include_role' ? [own, ...including(own)] : own && including(own);
    const scope = this.#layered({ playVars: this.#playVars(), ...this.#ofTask(include), extraVars }, templating, {
      hostvars: this.#hostvars,
      ...(own && parents && { role: { name: own.name, path: own.path, parents } }),
    });
    const render = (tag: string): readonly string[] => {
      const value = tag.includes('{{') ? templating.resolve(tag, scope) : tag;
      return (Array.isArray(value) ? value : [value]).map(String);
    };
    return { ...selection, render };
  }
  addRoles(roles: readonly Role[]): void {
    this.#known = [...this.#known, ...roles];
    this.#names = namesOf(this.#known);
    this.#roles = [...this.#roles, ...roles.filter(role => role.public).flatMap(withDependencies)];
  }
  controllerServices(templar: Templating = this.#context.templating): ControllerServices {
    const { project, vault, madeOnce, contents } = this.#context;
    return { templar, files: project.files, vault, folder: this.play.folder, madeOnce, contents };
  }

  /** A task's keywords on a host. Its scope is built only if one of them is a template. */
  keywords(host: HostState, task: Task): Keywords {
    return new Keywords(this.#context.templating, task, () => this.scope(host, task), new Map());
  }

  /** What a changed task notifies. A plan may forecast a change without running the stages that evaluate `notify`. */
  notifications(host: HostState, task: Task, { notifications }: Result): readonly string[] {
    return notifications ?? this.keywords(host, task).notifications();
  }

  /** All variables of a task on a host. */
  scope(host: HostState, task: Task, templar: Templating = this.#context.templating): LayeredScope {
    const parts: VariableSources = { ...this.#ofHost(host, task), ...this.#ofPlay(host), ...this.#ofTask(task) };
    const merges = this.#context.config.hashBehaviour === 'merge';
    const known = layersByPrecedence({ ...parts, merges });
    for (const one of known) this.#scan(one, host);
    const layer = (vars: Vars): Layer => ({ vars, final: false, isTainted: () => false });
    const isGiven = (name: string): boolean => known.some(({ vars }) => vars.has(name));
    const vars = new Map(connectionVariables(host.name, task, this.#context.addresses.defaults, isGiven));
    // The implicit localhost.
    if (this.#context.project.inventory.host(host.name)?.implicit) vars.set('ansible_python_interpreter', '{{ ansible_playbook_python }}');
    const layers = [layer(this.#connectionDefaults), layer(vars), ...known];
    return this.#over(layers, templar, this.#aboutTask(task), () => `${host.name} ${placeOf(task)}`);
  }

  #scan({ vars, final }: Layer, host: HostState): void {
    if (this.#scanned.has(vars)) return;
    this.#scanned.add(vars);
    this.#context.warnOfReserved(vars.keys());
    if (!final) registerDefinedSecrets(this.#context.secrets, host.name, vars);
  }

  /** The variables of a host that a task is delegated to. As in Ansible, they include those of the task and its role. */
  delegateScope(name: string, task: Task): LayeredScope {
    const host = this.#context.hosts(name);
    const parts = { ...this.#ofHost(host, task), ...this.#ofPlay(host), ...this.#ofTask(task) };
    return this.#layered(parts, this.#context.templating, this.#aboutTask(task), name);
  }
  #aboutTask({ role, folders }: Task): Partial<MagicContext> {
    const ofRole = role && { role: { name: role.name, path: role.path, parents: including(role) } };
    return { hostvars: this.#hostvars, ...ofRole, searchPath: [...folders, this.play.folder] };
  }

  /** A host's variables without any task, for guards. */
  hostScope(name: string): LayeredScope {
    const host = this.#context.hosts(name);
    return this.#layered({ ...this.#ofHost(host), ...this.#ofPlay(host) }, this.#context.templating, { hostvars: this.#hostvars }, name);
  }

  /** Variables for the play's own keywords, without any host. */
  playScope(): LayeredScope {
    const { extraVars } = this.#context.project;
    const { hashBehaviour } = this.#context.config;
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
    const { revision } = this.#context.project.inventory;
    if (known?.version === version && known.revision === revision) return known.scope;
    const scope = this.#layered(this.#ofHost(host), this.#context.templating, {}, name).lenient();
    this.#views.set(name, { version, revision, scope });
    return scope;
  }

  #layered(parts: VariableSources, templar: Templating, about: Partial<MagicContext>, reader = 'the play'): LayeredScope {
    const merges = this.#context.config.hashBehaviour === 'merge';
    return this.#over(layersByPrecedence({ ...parts, merges }), templar, about, () => reader);
  }
  #over(known: readonly Layer[], templar: Templating, about: Partial<MagicContext>, reader: () => string): LayeredScope {
    return layeredScope(known, this.#resolver(templar, reader), this.#magic(about), this.#tainted);
  }
  #resolver(templar: Templating, reader: () => string): Resolve {
    return (written, scope, name) => {
      const value = templar.variable(written, scope);
      // What look-ahead reads is read again, and scanned, when the task runs.
      if (name !== undefined && templar === this.#context.templating && !this.#wasRead(name, written, value))
        registerVariableSecrets(this.#context.secrets, reader(), name, value);
      return value;
    };
  }
  /** Every task reads the connection variables. Their literal values are scanned only once. */
  #wasRead(name: string, written: Value, value: Value): boolean {
    if (value !== written || typeof value === 'object' || !name.startsWith('ansible_')) return false;
    const known = this.#readLiterals.get(name) ?? new Set();
    if (known.has(value)) return true;
    this.#readLiterals.set(name, known.add(value));
    return false;
  }

  #ofHost(state: HostState, task?: Task): VariableSources {
    const { project, config, planning, shard } = this.#context;
    const { inventory, extraVars } = project;
    const host = inventory.host(state.name) ?? this.#unlistedHost(state.name);
    const sources = {
      host: this.#context.hostVariables(varsDirectoriesOf(config.varsRoot, this.play.folder, task)).layers(host),
      facts: state.facts,
      includeVars: state.included,
      setFacts: shard?.owns(state.name) === false && inventory.hosts.has(state.name) ? this.#context.otherShards : state.known,
      untaintedFacts: state.ownFacts,
      extraVars,
    };
    return planning?.variables(state, sources) ?? sources;
  }

  /** A delegate that is not in the inventory. It still gets the variables of `all`. */
  #unlistedHost(name: string): Host {
    const host = this.#unlistedHosts.get(name) ?? new Host(name);
    this.#unlistedHosts.set(name, host);
    return host;
  }

  /** The variables of the play's roles and, given a task, those of the task and its enclosing roles. */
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
  /** The answers to vars_prompt. */
  #answers(): Vars {
    const { answers } = this.#context.project;
    return new Map<string, Value>(
      this.play.varsPrompt.flatMap(prompt => {
        const value = answers?.get(prompt);
        return value === undefined ? [] : [[prompt.name, value] as [string, Value]];
      }),
    );
  }

  /** The contents of vars_files for a host. A file name may use inventory variables, facts and earlier files. */
  #filesFor(host: HostState): readonly Vars[] {
    const found: Vars[] = [];
    for (const { value } of this.play.varsFiles) {
      const { setFacts: _, includeVars: __, ...known } = this.#ofHost(host);
      const scope = this.#layered({ ...known, playVars: this.#playVars(), varsFiles: found }, this.#context.templating, {
        searchPath: [this.play.folder],
      });
      const vars = this.#varsFiles.load(value, scope, host.hasFact('module_setup'));
      if (vars) found.push(vars);
    }
    return found;
  }

  #magic(about: Partial<MagicContext>) {
    const { project, selection, mode, planning } = this.#context;
    return magicVariables({
      inventory: project.inventory,
      playbookDir: this.play.folder,
      omit: this.#context.omit,
      ansibleVersion: ANSIBLE_CORE[project.templar.version],
      checkMode: mode.check && planning === undefined,
      diffMode: mode.diff,
      forks: mode.forks,
      verbosity: mode.verbosity,
      sources: project.sources,
      runTags: selection.tags.length > 0 ? selection.tags : ['all'],
      skipTags: selection.skipTags,
      ...(selection.limitText !== undefined && { limit: selection.limitText }),
      ...(project.playbookPython && { playbookPython: project.playbookPython }),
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

/** The directories searched for group_vars and host_vars besides the inventory's, according to `playbook_vars_root`. */
const varsDirectoriesOf = (root: AnsibleConfig['varsRoot'], playDirectory: string, task: Task | undefined): readonly string[] => {
  const [first = playDirectory, ...rest] = (root ?? 'top') === 'top' ? [] : (task?.folders ?? []);
  return root === 'all' ? [first, ...rest] : [first];
};
