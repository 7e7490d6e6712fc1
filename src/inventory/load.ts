import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { existsSync, readdirSync } from '../model/files/reads.ts';
import { KplayError, extendError } from '../model/errors.ts';
import { isFolder } from '../model/files/file-at.ts';
import { pythonRegex } from '../ansible/value/text/python-regex.ts';
import { Vault } from '../ansible/vault/vault.ts';
import { Inventory, type InventoryRules } from './inventory.ts';
import { type Reader, type ReaderContext, readerOf } from './readers.ts';
import { SourceFile } from './source-file.ts';

// INVENTORY_ENABLED and INVENTORY_IGNORE_EXTS of ansible-core.
const READERS = ['host_list', 'script', 'auto', 'yaml', 'ini', 'toml'];
const IGNORED_EXTENSIONS = ['.pyc', '.pyo', '.swp', '.bak', '~', '.rpm', '.md', '.txt', '.rst', '.orig', '.ini', '.cfg', '.retry'];
const NEVER_A_SOURCE = /^\.|^(?:host_vars|group_vars|vars_plugins)$/;
const MACHINE_INVENTORY = '/etc/ansible/hosts';

export interface LoadOptions extends Partial<Omit<ReaderContext, 'inventory'>>, InventoryRules {
  /** What relative paths are taken from. */
  readonly cwd?: string;
  /** Ends of names that are passed over in directories of sources, instead of Ansible's. */
  readonly ignoreExtensions?: readonly string[] | undefined;
  /** Python's regular expressions: names they fit somewhere are passed over too. */
  readonly ignorePatterns?: readonly string[] | undefined;
  /** Inventory plugins by their short names, in the order in which they try a source. */
  readonly enabled?: readonly string[] | undefined;
  /**
   * Whether a source that none of them can read ends it, or is a warning. Where it is not said, half an inventory is the wrong one: only if no source exists
   * does the run go on, with localhost.
   */
  readonly anyUnparsedFails?: boolean | undefined;
  /** The same of all sources together. */
  readonly allUnparsedFail?: boolean;
  /** Whether it is told that no source could be read. */
  readonly warnsOfNone?: boolean;
  /** Sources, and files in directories of sources, that are not even opened. */
  readonly passesOver?: (source: string) => boolean;
}

/**
 * Reads inventory sources in their order: INI and YAML files, executables, directories of them, and lists of hosts (`a,b` or `a,`). Throws
 * E_INVENTORY or E_YAML with the place, E_FILE for what is not there, E_VAULT.
 */
export const loadInventory = (sources: readonly string[], { cwd = process.cwd(), ...options }: LoadOptions = {}): Inventory => {
  const inventory = new Inventory(options);
  const loader = new Loader(inventory, options);
  let isParsed = false;
  const missing: string[] = [];
  for (const source of sources.filter(name => name !== '')) {
    const path = resolve(cwd, source.replace(/^~(?=\/|$)/, homedir()));
    const isList = source.includes(',') && !existsSync(path);
    if (loader.source(isList ? source : path)) isParsed = true;
    else if (!isList && !existsSync(path)) missing.push(path);
    if (!isList) inventory.folders.push(isFolder(path) ? path : dirname(path));
  }
  if (isParsed && options.anyUnparsedFails === undefined && missing[0] !== undefined) throw unparsed(missing[0]);
  if (!isParsed && options.allUnparsedFail === true)
    throw new KplayError('E_INVENTORY', 'No inventory was parsed, please check your configuration and options.');
  if (!isParsed && options.warnsOfNone === true) inventory.warn('No inventory was parsed, only implicit localhost is available');
  inventory.reconcile();
  warnOfConflicts(inventory);
  return inventory;
};

const unparsed = (source: string): KplayError => new KplayError('E_INVENTORY', `Completely failed to parse inventory source ${source}`);

class Loader {
  readonly #inventory: Inventory;
  readonly #vault: Vault;
  readonly #readers: readonly Reader[];
  readonly #anyFails: boolean | undefined;
  readonly #ignoredExtensions: readonly string[];
  readonly #ignored: readonly Pick<RegExp, 'test'>[];
  readonly #passesOver: LoadOptions['passesOver'];
  constructor(
    inventory: Inventory,
    {
      vault = new Vault(),
      enabled = READERS,
      ignoreExtensions,
      ignorePatterns = [],
      anyUnparsedFails,
      passesOver,
      ...context
    }: LoadOptions,
  ) {
    this.#inventory = inventory;
    this.#vault = vault;
    this.#readers = enabled.map(name => readerOf(name, { ...context, inventory, vault }));
    this.#anyFails = anyUnparsedFails;
    this.#passesOver = passesOver;
    this.#ignoredExtensions = ignoreExtensions ?? IGNORED_EXTENSIONS;
    this.#ignored = [NEVER_A_SOURCE, ...ignorePatterns.map(pattern => pythonRegex(pattern))];
  }

  /** Whether there was anything in it that could be read. */
  source(source: string): boolean {
    if (this.#passesOver?.(source)) return false;
    const isParsed = isFolder(source) ? this.#directory(source) : this.#file(source);
    const isMissing = !existsSync(source);
    if (isParsed) this.#inventory.parsedSources.push(source);
    if (isParsed || (source === MACHINE_INVENTORY && isMissing)) return isParsed;
    if (this.#anyFails ?? !(isMissing || isFolder(source))) throw unparsed(source);
    this.#inventory.warn(`Unable to parse ${source} as an inventory source`);
    return false;
  }

  #directory(directory: string): boolean {
    const names = readdirSync(directory).filter(name => !this.#isIgnored(name));
    return names
      .toSorted()
      .map(name => this.source(join(directory, name)))
      .includes(true);
  }
  #isIgnored(name: string): boolean {
    return this.#ignored.some(pattern => pattern.test(name)) || this.#ignoredExtensions.some(extension => name.endsWith(extension));
  }

  /** The first reader that can has it. */
  #file(path: string): boolean {
    const file = new SourceFile(path, this.#inventory, this.#vault);
    const failures: Failure[] = [];
    for (const reader of this.#readers) {
      if (!reader.takes(path)) {
        this.#inventory.remark(3, `${reader.name} declined parsing ${path} as it did not pass its verify_file() method`);
        continue;
      }
      try {
        reader.read(file);
        this.#inventory.remark(3, `Parsed ${path} inventory source with ${reader.name} plugin`);
        return true;
      } catch (error) {
        if (!(error instanceof KplayError)) throw error;
        failures.push({ reader: reader.name, error });
      }
    }
    if ((this.#anyFails ?? existsSync(path)) && failures.length > 0) throw mostTelling(failures, file);
    for (const { reader, error } of failures) this.#inventory.warn(` * Failed to parse ${path} with ${reader} plugin: ${withPlace(error)}`);
    return false;
  }
}

interface Failure {
  readonly reader: string;
  readonly error: KplayError;
}
/** Of a file that nobody can read: the error of the format it seems to be in. */
const mostTelling = (failures: readonly Failure[], file: SourceFile): KplayError => {
  const of = (reader: string): KplayError | undefined => failures.find(failure => failure.reader === reader)?.error;
  // A plugin's own error, and not that its configuration is no list of hosts.
  const namesPlugin = of('yaml')?.message.startsWith('Plugin configuration') === true;
  const isYaml = /\.(?:ya?ml|json)$/.test(file.origin.file) || /^(?:---|[\w.]+:\s*$)/m.test(file.ini);
  const told = [
    failures.find(({ error }) => error.code === 'E_LIMIT')?.error,
    of('script'),
    ...(isYaml ? [namesPlugin ? of('auto') : undefined, of('yaml')].filter(error => error?.at ?? namesPlugin) : []),
    failures.at(-1)?.error,
  ];
  const error = told.find(one => one !== undefined)!;
  return extendError(error, { message: `Completely failed to parse inventory source ${file.origin.file}: ${error.message}` });
};

const withPlace = ({ message, at, detail }: KplayError): string =>
  [at === undefined ? message : `${at.file}:${at.line}: ${message}`, ...(detail === undefined ? [] : [detail])].join('\n');

const warnOfConflicts = (inventory: Inventory): void => {
  for (const name of inventory.groups.keys())
    if (inventory.hosts.has(name)) inventory.warn(`Found both group and host with same name: ${name}`);
};
