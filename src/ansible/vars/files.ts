import { extname, join } from 'node:path';
import { readdirSync, readFileSync } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import { fileAt, isFolder } from '../../model/files/file-at.ts';
import { str } from '../value/repr.ts';
import type { Value } from '../value/value.ts';
import { Vault } from '../vault/vault.ts';
import type { YamlNode } from '../yaml/node.ts';
import { parseYaml, type YamlOptions } from '../yaml/parse.ts';
import type { Vars } from './layered.ts';

/** A mapping's entries as variables; nothing at all is none. Throws E_YAML for anything else. */
export const varsOf = (node: YamlNode): Vars => {
  if (node.kind !== 'mapping' && node.value)
    throw new KplayError('E_YAML', 'variables must be a mapping of names to values', { at: node.at });
  return new Map(node.entries().map(({ key, value }): [string, Value] => [str(key.value), value.value]));
};

/** A file of variables, YAML or JSON, untemplated. Throws E_FILE when it cannot be read, E_VAULT, E_YAML with the place. */
export const readVarsFile = (path: string, options: YamlOptions = {}): Vars => varsOf(readFile(path, options));

/** The same for `vars_files`, where a file may be a list of mappings too. */
export const readListedVars = (path: string, options: YamlOptions = {}): Vars => {
  const root = readFile(path, options);
  return root.kind === 'sequence' ? new Map(root.items().flatMap(item => [...varsOf(item)])) : varsOf(root);
};

const readFile = (path: string, options: YamlOptions): YamlNode => {
  const { vault = new Vault() } = options;
  return parseYaml(vault.text(readBytes(path), path), path, options);
};

const readBytes = (path: string): Buffer => {
  try {
    return readFileSync(path);
  } catch (cause) {
    throw new KplayError('E_FILE', `cannot read the variables file ${path}`, { cause });
  }
};

const EXTENSIONS: readonly string[] = ['', '.yml', '.yaml', '.json'];
type Kind = 'file' | 'folder';

/** group_vars and host_vars directories. Each directory is listed, and each file read, once. */
export class VarsDirectories {
  readonly #options: YamlOptions;
  readonly #listings = new Map<string, ReadonlyMap<string, Kind>>();
  readonly #files = new Map<string, Vars>();
  constructor(options: YamlOptions = {}) {
    this.#options = options;
  }

  /** What `directory` says about a group or host: the first of NAME (file or directory), NAME.yml, NAME.yaml and NAME.json that is there. */
  of(directory: string, name: string): readonly Vars[] {
    // A host named like a path (chroot) has no files.
    if (name.startsWith('/')) return [];
    const listing = this.#list(directory);
    const extension = EXTENSIONS.find(known => listing.has(name + known));
    if (extension === undefined) return [];
    const path = join(directory, name + extension);
    const files = listing.get(name + extension) === 'folder' ? this.#filesIn(path) : [path];
    return files.map(file => this.#read(file));
  }

  #filesIn(directory: string): readonly string[] {
    const names = [...this.#list(directory)].filter(([name]) => !name.startsWith('.') && !name.endsWith('~'));
    return names.flatMap(([name, kind]) => {
      const path = join(directory, name);
      const extension = extname(name);
      if (kind === 'folder') return extension === '' ? this.#filesIn(path) : [];
      return EXTENSIONS.includes(extension) ? [path] : [];
    });
  }

  #list(directory: string): ReadonlyMap<string, Kind> {
    const known = this.#listings.get(directory);
    if (known) return known;
    const there = isFolder(directory);
    const names = there ? readdirSync(directory).toSorted() : [];
    const listing = new Map(names.flatMap((name): [string, Kind][] => kindOf(directory, name)));
    this.#listings.set(directory, listing);
    return listing;
  }
  #read(path: string): Vars {
    const vars = this.#files.get(path) ?? readVarsFile(path, this.#options);
    this.#files.set(path, vars);
    return vars;
  }
}

const kindOf = (directory: string, name: string): [string, Kind][] => {
  const stat = fileAt(join(directory, name));
  if (!stat) return [];
  return [[name, stat.isDirectory() ? 'folder' : 'file']];
};
