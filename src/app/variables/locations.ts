import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../inventory/group.ts';
import { parseIni } from '../../inventory/ini.ts';
import { expandHosts } from '../../inventory/hostname.ts';
import { Inventory } from '../../inventory/inventory.ts';
import { SourceFile } from '../../inventory/source-file.ts';
import { KplayError } from '../../model/errors.ts';
import { fileAt, isFolder } from '../../model/files/file-at.ts';
import type { Source } from '../../model/source.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Value } from '../../ansible/value/value.ts';
import { withCiphertext } from '../../ansible/value/vaulted.ts';
import { equals } from '../../ansible/value/compare.ts';
import type { Vault } from '../../ansible/vault/vault.ts';
import type { YamlNode } from '../../ansible/yaml/node.ts';

interface Definition {
  /** The hosts or the group that it is for; undefined in a file of variables. */
  readonly owners?: readonly string[];
  readonly name: string;
  readonly value: Value;
  readonly at: Source;
}

/**
 * Finds the line that defines a variable. Variables do not remember it, so the files are read again, and only when there is a mistake to
 * report.
 */
export class VariableLocations {
  readonly #inventory: Inventory;
  readonly #sources: readonly string[];
  readonly #directories: readonly string[];
  readonly #vault: Vault;
  readonly #read = new Map<string, readonly Definition[]>();

  constructor(inventory: Inventory, sources: readonly string[], playDirectories: readonly string[], vault: Vault) {
    this.#inventory = inventory;
    this.#sources = sources;
    this.#directories = [...inventory.folders, ...playDirectories];
    this.#vault = vault;
  }

  /** Undefined for what a script or a plugin has set. */
  ofHost(host: Host, name: string, value: Value): Source | undefined {
    const groups = ['all', ...this.#inventory.groupsOf(host).map(group => group.name)];
    const inInventory = this.#sources.flatMap(path => this.#definitions(path, inventoryDefinitions));
    const of = (kind: string, owner: string): readonly Definition[] => [
      ...inInventory.filter(({ owners }) => owners?.includes(owner)),
      ...this.#directories
        .flatMap(directory => ['', '.yml', '.yaml', '.json'].map(extension => join(directory, kind, owner + extension)))
        .flatMap(path => this.#definitions(path, ({ yaml }) => varsDefinitions(yaml))),
    ];
    return lastOf([...groups.flatMap(group => of('group_vars', group)), ...of('host_vars', host.name)], name, value);
  }

  /** In the files of `-e @FILE`. */
  inFiles(paths: readonly string[], name: string, value: Value): Source | undefined {
    const definitions = paths.flatMap(path => this.#definitions(path, ({ yaml }) => varsDefinitions(yaml)));
    return lastOf(definitions, name, value);
  }

  /** Of a file, or of all files below a directory. */
  #definitions(path: string, read: (file: SourceFile) => readonly Definition[]): readonly Definition[] {
    const known =
      this.#read.get(path) ?? filesAt(path).flatMap(file => orNone(() => read(new SourceFile(file, new Inventory(), this.#vault))));
    this.#read.set(path, known);
    return known;
  }
}

const lastOf = (definitions: readonly Definition[], name: string, value: Value): Source | undefined =>
  definitions.findLast(one => one.name === name && equals(withCiphertext(one.value), withCiphertext(value)))?.at;

/** Only what can be an inventory or a file of variables: a directory of inventories also holds keys and backups. */
const filesAt = (path: string): readonly string[] => {
  if (!isFolder(path)) return fileAt(path)?.isFile() ? [path] : [];
  const names = readdirSync(path).filter(name => /^[^.]+(?:\.(?:ya?ml|json|ini))?$/.test(name) && !/^(?:group|host)_vars$/.test(name));
  return names.toSorted().flatMap(name => filesAt(join(path, name)));
};

/** A file in another format has no definitions. */
const orNone = (read: () => readonly Definition[]): readonly Definition[] => {
  try {
    return read();
  } catch (error) {
    if (error instanceof KplayError) return [];
    throw error;
  }
};

const varsDefinitions = (node: YamlNode | undefined, owners?: readonly string[]): readonly Definition[] =>
  (node?.entries() ?? []).map(({ key, value }) => ({ name: str(key.value), value: value.value, at: key.at, ...(owners && { owners }) }));

const inventoryDefinitions = (file: SourceFile): readonly Definition[] => [
  ...orNone(() => groupDefinitions(file.yaml)),
  ...orNone(() =>
    parseIni(file.ini, file.origin.file).flatMap((entry): readonly Definition[] => {
      if (entry.kind === 'var') return [{ ...entry, owners: [entry.group] }];
      return entry.kind === 'hosts' ? [...entry.vars].map(([name, value]) => ({ owners: entry.names, name, value, at: entry.at })) : [];
    }),
  ),
];

const groupDefinitions = (groups: YamlNode | undefined): readonly Definition[] =>
  (groups?.entries() ?? []).flatMap(({ key, value: group }) => [
    ...varsDefinitions(group.get('vars'), [str(key.value)]),
    ...(group.get('hosts')?.entries() ?? []).flatMap(host => varsDefinitions(host.value, expandHosts(str(host.key.value)).names)),
    ...groupDefinitions(group.get('children')),
  ]);
