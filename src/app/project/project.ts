import { join } from 'node:path';
import type { Host } from '../../inventory/group.ts';
import type { Inventory } from '../../inventory/inventory.ts';
import type { Catalog } from '../../model/catalog.ts';
import { ANSIBLE_CORE } from '../../model/semantics.ts';
import { loadInventory } from '../../inventory/load.ts';
import { describeInventory } from '../../inventory/plugin.ts';
import { readLimit, selectHosts } from '../../inventory/pattern.ts';
import { type CompileOptions, type Files, filesOf } from '../../ansible/playbook/options.ts';
import { isStatement } from '../../ansible/playbook/modules.ts';
import { parsePairs } from '../../ansible/value/text/split-arguments.ts';
import { ModuleFinder } from '../../ansible/python/finder.ts';
import { InstalledAnsible } from '../../ansible/python/installation.ts';
import { ForeignModules } from '../../ansible/python/modules.ts';
import type { Play, Role } from '../../ansible/playbook/types.ts';
import { catalog } from '../../tasks/index.ts';
import { controllerIo } from '../../ansible/template/controller-io.ts';
import { AnsibleCore } from '../../ansible/python/ansible-core.ts';
import { FilterPlugins } from '../../ansible/template/plugins/filter-plugins.ts';
import { PythonPlugins } from '../../ansible/template/plugins/python-plugins.ts';
import { Templar } from '../../ansible/template/templar.ts';
import { parseYaml, parseYamlAll } from '../../ansible/yaml/parse.ts';
import { OMIT } from '../../ansible/value/omit.ts';
import { type NamedValues, type Scope, TaintTracker } from '../../ansible/value/scope.ts';
import type { Vault } from '../../ansible/vault/vault.ts';
import { readExtraVars } from '../../ansible/vars/extra.ts';
import { HostVariables, type VarsPlugins } from '../../ansible/vars/host.ts';
import { type LayeredScope, layeredScope, type Vars } from '../../ansible/vars/layered.ts';
import { HostVars, type MagicContext, magicVariables } from '../../ansible/vars/magic.ts';
import { layersByPrecedence } from '../../ansible/vars/precedence.ts';
import type { hosts } from '../settings/definitions/hosts.ts';
import type { taskRules } from '../settings/definitions/task-rules.ts';
import { fromHome } from '../settings/value-types.ts';
import type { InventorySettings } from '../settings/settings.ts';
import { realClock } from '../clock.ts';
import { constructedContext } from './constructed-context.ts';
import type { FactSettings } from './fact-cache.ts';
import { withoutRejectedModules } from './rejected-modules.ts';
import { varsPlugins } from './vars-plugins.ts';
import { clusterFilters } from '../../cluster/filters/index.ts';

/** The hosts, variables, templates and modules that a command works with, before anything is run. */
export class Project {
  readonly inventory: Inventory;
  readonly #load: () => Inventory;
  readonly extraVars: Vars;
  readonly templar: Templar;
  readonly limit: readonly string[];
  readonly vault: Vault;
  readonly catalog: Catalog;
  readonly ansible: InstalledAnsible;
  readonly #merges: boolean;
  readonly #plugins = new FilterPlugins();
  readonly #ansibleCore: AnsibleCore;
  readonly #taint = new TaintTracker();
  readonly #variables = new Map<string, HostVariables>();
  /** Whether a pattern matches a local host, by the inventory's revision and the pattern. Cached, as it is needed for every task. */
  readonly #matchesLocalHost = new Map<string, boolean>();
  /** `directories` are playbook directories, which may contain inventory plugins. `onPython` is called before any Python process starts. */
  constructor(
    {
      inventory,
      extraVars,
      limit,
      vault,
      semantics,
      ansiblePython,
      collectionsPath,
      ...reading
    }: Pick<InventorySettings, keyof typeof hosts.options | 'vault' | 'ansiblePython' | 'collectionsPath'> & Omit<FactSettings, 'secrets'>,
    { directories = [], onPython }: { readonly directories?: readonly string[]; readonly onPython?: () => void } = {},
  ) {
    this.vault = vault;
    this.varsPlugins = directory => varsPlugins(this.#ansibleCore, reading, directory);
    this.ansible = new InstalledAnsible(process.env, ansiblePython);
    this.#ansibleCore = new AnsibleCore({
      env: process.env,
      installed: this.ansible,
      collectionsPath,
      secrets: vault.secrets,
      extraVars: () => this.extraVars,
      ...(onPython && { onStart: onPython }),
    });
    for (const directory of directories) this.#ansibleCore.addFolder(directory);
    this.#merges = reading.hashBehaviour === 'merge';
    this.extraVars = readExtraVars(extraVars, {
      splitPairs: text => parsePairs(text, false),
      cwd: process.cwd(),
      vault,
      merges: this.#merges,
    });
    this.templar = new Templar(
      controllerIo({
        clock: realClock,
        managed: reading.managed,
        env: process.env,
        vault,
        parseYaml: text => parseYaml(text, '<from_yaml>').value,
        parseYamlAll: text => parseYamlAll(text, '<from_yaml_all>').map(({ value }) => value),
        hostNames: patterns => selectHosts(this.inventory, patterns, []).hosts.map(({ name }) => name),
      }),
      {
        filters: clusterFilters,
        plugins: this.#plugins,
        python: new PythonPlugins(this.#ansibleCore),
        semantics,
        keepsTypes: reading.jinjaNative,
        ...(reading.jinjaExtensions && { extensions: reading.jinjaExtensions }),
      },
    );
    const varsPluginsOf = (unfinished: Inventory): VarsPlugins | undefined => {
      this.#share(unfinished);
      return this.varsPlugins(directories[0] ?? process.cwd());
    };
    this.#load = () =>
      loadInventory(inventory, {
        ...reading,
        enabled: reading.inventoryPlugins,
        vault,
        runPlugin: (plugin, path, unfinished) => {
          this.#share(unfinished);
          return this.#ansibleCore.inventory(plugin, path);
        },
        constructed: constructedContext(
          { ...reading, vault },
          { templar: this.templar, extraVars: this.extraVars, varsPlugins: varsPluginsOf },
        ),
      });
    this.inventory = this.#load();
    this.#share(this.inventory);
    this.limit = limit === undefined ? [] : readLimit(limit);
    const foreign = new ForeignModules(new ModuleFinder(collectionsPath, () => this.ansible.found?.packages), this.#ansibleCore);
    const known = catalog(undefined, {
      places: foreign.places,
      own: name => foreign.own(name),
      redirected: name => (isStatement(name) ? undefined : foreign.redirected(name)),
      get: name => (isStatement(name) ? undefined : foreign.get(name)),
    });
    this.catalog = withoutRejectedModules(known, reading.pluginFilters);
  }

  /** The Python vars plugins for a playbook directory. */
  readonly varsPlugins: (directory: string) => VarsPlugins | undefined;

  /** Stops the project's Python processes. */
  close(): void {
    this.#ansibleCore.close();
  }

  /** Reads the inventory's sources again, for the rest of the run. */
  refreshInventory(): void {
    this.inventory.refresh(this.#load());
    this.#share(this.inventory);
  }

  /** Makes it the inventory that plugins in Python see. */
  #share(inventory: Inventory): void {
    this.#ansibleCore.shareInventory({ revision: () => inventory.revision, describe: () => describeInventory(inventory) });
  }

  /** The variables that are the same for every host, and those of a role about itself. */
  scope(playVars: Vars, directory: string, role?: Pick<Role, 'name' | 'path'>): Scope {
    return layeredScope(
      layersByPrecedence({ playVars: [playVars], extraVars: this.extraVars, merges: this.#merges }),
      (value, scope) => this.templar.resolve(value, scope, { as: 'variable' }),
      this.#magic(directory, role && { role: { ...role, parents: [] } }),
      this.#taint,
    );
  }

  /** A host's variables, without facts. */
  hostScope(host: Host, directory: string): Scope {
    const scopeOf = (one: Host, hostvars?: HostVars): LayeredScope =>
      layeredScope(
        layersByPrecedence({ host: this.#hostVariables(directory).layers(one), extraVars: this.extraVars, merges: this.#merges }),
        (value, scope) => this.templar.resolve(value, scope, { as: 'variable' }),
        this.#magic(directory, hostvars && { hostvars }),
        this.#taint,
      );
    return scopeOf(host, new HostVars(this.inventory, name => scopeOf(this.inventory.host(name)!).lenient()));
  }

  #magic(directory: string, more?: Partial<MagicContext>): NamedValues {
    return magicVariables({
      inventory: this.inventory,
      playbookDir: directory,
      omit: this.templar.version === '2.18' ? '__omit_place_holder__' : OMIT,
      ansibleVersion: ANSIBLE_CORE[this.templar.version],
      checkMode: false,
      diffMode: false,
      forks: 1,
      verbosity: 0,
      sources: [],
      runTags: [],
      skipTags: [],
      playbookPython: () => this.ansible.found?.python,
      ...more,
    });
  }

  /** The variables of inventory, group_vars and host_vars, for plays in this directory. Each file is read once. */
  #hostVariables(directory: string): HostVariables {
    let known = this.#variables.get(directory);
    if (!known)
      this.#variables.set(
        directory,
        (known = new HostVariables(this.inventory, directory, { vault: this.vault, plugins: this.varsPlugins(directory) })),
      );
    return known;
  }

  /** Returns a test for whether a variable is defined for at least one host. */
  isDefined(directory: string): (name: string) => boolean {
    let names: Set<string> | undefined;
    const collect = (): Set<string> => {
      const variables = this.#hostVariables(directory);
      const all = new Set([
        ...this.extraVars.keys(),
        ...this.scope(new Map(), directory).names(),
        'hostvars',
        'vars',
        'inventory_hostname',
      ]);
      for (const host of this.inventory.hosts.values())
        for (const vars of variables.layers(host)) for (const name of vars.keys()) all.add(name);
      return all;
    };
    return name => name.startsWith('ansible_') || (names ??= collect()).has(name);
  }

  compileOptions(
    directory: string,
    {
      rolesPath,
      collectionsPath,
      modulePath,
      library,
      actionPlugins,
      ...rules
    }: Pick<
      InventorySettings,
      keyof typeof taskRules.options | 'rolesPath' | 'collectionsPath' | 'modulePath' | 'library' | 'actionPlugins'
    >,
    files: Files = filesOf(this.vault),
  ): CompileOptions {
    this.#addPlugins(directory, rolesPath, files);
    for (const actions of actionPlugins) this.catalog.thirdParty?.addActions(fromHome(actions), 'last');
    return {
      catalog: this.catalog,
      inspector: this.templar,
      rolesPath,
      collectionsPath,
      modulePath,
      library,
      files,
      vault: this.vault,
      isDefined: rules.errorOnUndefinedVars ? this.isDefined(directory) : () => true,
      duplicateKeys: rules.duplicateKeys,
      ...(rules.privateRoleVars !== undefined && { privateRoleVars: rules.privateRoleVars }),
      render: (text, vars, role) => this.templar.resolve(text, this.scope(vars, directory, role)),
      ...(rules.strategy !== undefined && { strategy: rules.strategy }),
      matchesHosts: hosts => {
        const parts = (Array.isArray(hosts) ? hosts : [hosts]).map(String);
        return this.inventory.match(parts, this.limit).hosts.length > 0;
      },
      mayBeController: hosts => {
        const parts = (Array.isArray(hosts) ? hosts : [hosts]).map(String);
        const key = JSON.stringify([this.inventory.revision, directory, ...parts]);
        let reached = this.#matchesLocalHost.get(key);
        if (reached === undefined) {
          reached = this.inventory.match(parts, this.limit).hosts.some(host => this.#isLocal(host, directory));
          this.#matchesLocalHost.set(key, reached);
        }
        return reached;
      },
    };
  }

  /** Adds the user's filters: those beside the playbook, and those of every role that it could use. */
  #addPlugins(directory: string, rolesPath: readonly string[], files: Files): void {
    this.#plugins.add(directory);
    for (const roles of [join(directory, 'roles'), ...rolesPath])
      if (files.isFolder(roles)) for (const role of files.list(roles)) this.#plugins.add(join(roles, role));
  }
  /** Whether the host is the controller, or may be: its connection may be a template. */
  #isLocal(host: Host, directory: string): boolean {
    const layers = this.#hostVariables(directory).layers(host);
    const connections = layers.map(vars => vars.get('ansible_connection'));
    const addresses = [host.name, ...layers.map(vars => vars.get('ansible_host'))];
    return (
      connections.some(one => one !== undefined && one !== 'ssh') || addresses.some(one => /^(localhost|127\.|::1)/.test(String(one ?? '')))
    );
  }

  hostsOf({ hosts, keywordVars }: Play, directory: string): readonly string[] {
    const pattern = this.templar.resolve(hosts.value, this.scope(keywordVars, directory));
    return this.inventory.match((Array.isArray(pattern) ? pattern : [pattern]).map(String), this.limit).hosts.map(({ name }) => name);
  }
}
