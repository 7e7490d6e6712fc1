import { accessSync, constants } from 'node:fs';
import { extname } from 'node:path';
import { existsSync } from '../model/files/reads.ts';
import { KplayError } from '../model/errors.ts';
import { isProgram } from '../model/program.ts';
import { isTruthy } from '../ansible/value/kinds.ts';
import { str } from '../ansible/value/repr.ts';
import type { Vault } from '../ansible/vault/vault.ts';
import type { YamlNode } from '../ansible/yaml/node.ts';
import { pythonClass } from '../ansible/yaml/python-class.ts';
import { type ConstructedContext, populateFromConstructed } from './constructed.ts';
import { expandHosts, parseAddress } from './hostname.ts';
import { parseIni, populateFromIni } from './ini.ts';
import type { Inventory } from './inventory.ts';
import { populateFromPlugin, type RunPlugin } from './plugin.ts';
import { populateFromScript } from './script.ts';
import { SourceFile } from './source-file.ts';
import { populateFromYaml } from './yaml.ts';

/** What Ansible calls an inventory plugin. */
export interface Reader {
  readonly name: string;
  /** Whether it tries a source at all: a list of hosts or an absolute path. */
  takes(source: string): boolean;
  /** Throws E_INVENTORY and the like where it cannot; what it has read until then stays, as in Ansible. */
  read(file: SourceFile): void;
}

export interface ReaderContext {
  readonly inventory: Inventory;
  readonly vault: Vault;
  /** For `plugin: constructed`; without it such files are refused. */
  readonly constructed?: ConstructedContext | undefined;
  /** Runs plugins that are Ansible's or the user's own; without it their files are refused. */
  readonly runPlugin?: RunPlugin | undefined;
  /** The extensions of YAML inventories. */
  readonly yamlExtensions?: readonly string[] | undefined;
  /** Whether the stderr of a script that succeeds is shown. */
  readonly showsScriptStderr?: boolean;
}

const isReadable = (path: string): boolean => {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
};
const isHostList = (source: string): boolean => source.includes(',') && !existsSync(source);
/** Files without an extension are tried by whoever reads YAML. */
const hasExtension = (path: string, extensions: readonly string[]): boolean => ['', ...extensions].includes(extname(path));
const YAML_EXTENSIONS = ['.yaml', '.yml', '.json'];
const isConfig = (path: string): boolean => /\.ya?ml$/.test(path);

/** Ansible's own by name, and for any other name one that runs the user's plugin. */
export const readerOf = (name: string, context: ReaderContext): Reader => {
  const { inventory, vault, yamlExtensions = YAML_EXTENSIONS, showsScriptStderr = true } = context;
  const plugin = (file: SourceFile, asked: string): void => runPlugin(file, asked, context);
  const readers: Readonly<Record<string, Omit<Reader, 'name'>>> = {
    host_list: { takes: isHostList, read: ({ origin }) => addList(inventory, origin.file, plainHost) },
    advanced_host_list: {
      takes: isHostList,
      read: ({ origin }) => addList(inventory, origin.file, entry => rangeOfHosts(inventory, entry)),
    },
    script: {
      takes: path => isReadable(path) && isProgram(path),
      read: ({ origin }) => populateFromScript(inventory, origin, vault, showsScriptStderr),
    },
    auto: {
      takes: path => isReadable(path) && isConfig(path),
      read: file => {
        const name = pluginName(file);
        inventory.remark(1, `Using inventory plugin '${name}' to process inventory source '${file.origin.file}'`);
        plugin(file, name);
      },
    },
    constructed: {
      takes: path => isReadable(path) && hasExtension(path, ['.config', ...YAML_EXTENSIONS]),
      read: file => {
        const asked = pluginName(file);
        if (!isConstructed(asked)) throw new KplayError('E_INVENTORY', `Incorrect plugin name in file: ${asked}`);
        plugin(file, asked);
      },
    },
    yaml: {
      takes: path => isReadable(path) && hasExtension(path, yamlExtensions),
      read: file => populateFromYaml(inventory, groupsOf(file), file.origin),
    },
    ini: {
      takes: isReadable,
      read: ({ ini, origin }) =>
        populateFromIni(
          inventory,
          parseIni(ini, origin.file, name => inventory.groupName(name)),
          origin,
        ),
    },
    toml: { takes: path => isReadable(path) && extname(path) === '.toml', read: file => plugin(file, 'toml') },
  };
  return {
    name,
    ...(readers[name] ?? { takes: path => !name.includes('.') || isConfig(path), read: file => configured(file, name, plugin) }),
  };
};
/** Plugins of collections are asked only for a file that names them: to start Python takes its time. */
const configured = (file: SourceFile, name: string, run: (file: SourceFile, name: string) => void): void => {
  const asked = name.includes('.') ? pluginName(file) : name;
  if (lastName(asked) !== lastName(name)) throw new KplayError('E_INVENTORY', `Incorrect plugin name in file: ${asked}`);
  run(file, asked);
};
const lastName = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

interface NamedHosts {
  readonly names: readonly string[];
  readonly port?: number;
}
const addList = (inventory: Inventory, list: string, namesOf: (entry: string) => NamedHosts): void => {
  for (const entry of list.split(',').map(part => part.trim())) {
    if (entry === '') continue;
    const { names, ...port } = namesOf(entry);
    for (const name of names)
      if (!inventory.hosts.has(name)) inventory.addHost(name, { group: 'ungrouped', origin: { file: list, folder: null }, ...port });
  }
};
const plainHost = (entry: string): NamedHosts => {
  const { host, ...port } = parseAddress(entry) ?? { host: entry };
  return host.includes('[') ? { names: [entry] } : { names: [host], ...port };
};
/** What is no range is a name; a range of what cannot be counted is an error. */
const rangeOfHosts = (inventory: Inventory, entry: string): NamedHosts => {
  try {
    return expandHosts(entry);
  } catch (error) {
    if (!(error instanceof KplayError) || error.code === 'E_LIMIT') throw error;
    if (error.code === 'E_SYNTAX') throw new KplayError('E_INVENTORY', `Invalid data from string, could not parse: ${error.message}`);
    inventory.remark(3, `Unable to parse address from hostname, leaving unchanged: ${error.message}`);
    return { names: [entry] };
  }
};

/** The name that a plugin's configuration begins with. */
const pluginName = ({ yaml, origin }: SourceFile): string => {
  const name = yaml.kind === 'mapping' ? yaml.get('plugin')?.value : undefined;
  if (isTruthy(name ?? null)) return str(name!);
  throw new KplayError('E_INVENTORY', `no root 'plugin' key found, '${origin.file}' is not a valid YAML inventory plugin config file`);
};

const isConstructed = (plugin: string): boolean => /^(?:ansible\.builtin\.)?constructed$/.test(plugin);
const runPlugin = (file: SourceFile, name: string, { inventory, constructed, runPlugin: run }: ReaderContext): void => {
  const { origin } = file;
  if (constructed && isConstructed(name)) return populateFromConstructed(inventory, optionsOf(file), constructed);
  if (!run) {
    const at = (file.yaml.kind === 'mapping' ? file.yaml.get('plugin') : undefined)?.at;
    throw new KplayError('E_INVENTORY', `inventory config '${origin.file}' specifies unknown plugin '${name}'`, { at });
  }
  populateFromPlugin(inventory, run(name, origin.file, inventory), origin);
};
const optionsOf = ({ yaml, origin }: SourceFile): YamlNode => {
  if (yaml.kind === 'mapping' && yaml.entries().length > 0) return yaml;
  const what = isTruthy(yaml.value) ? 'inventory source has invalid structure, it should be a dictionary' : `${origin.file} is empty`;
  throw new KplayError('E_INVENTORY', what);
};

const groupsOf = ({ yaml }: SourceFile): YamlNode => {
  if (!isTruthy(yaml.value)) throw new KplayError('E_INVENTORY', 'Parsed empty YAML file');
  if (yaml.kind !== 'mapping')
    throw new KplayError('E_INVENTORY', `YAML inventory has invalid structure, it should be a dictionary, got: ${pythonClass(yaml.value)}`);
  if (isTruthy(yaml.get('plugin')?.value ?? null))
    throw new KplayError('E_INVENTORY', 'Plugin configuration YAML file, not YAML inventory');
  return yaml;
};
