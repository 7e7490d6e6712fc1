import { existsSync, readdirSync, readFileSync } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import { isFolder } from '../../model/files/file-at.ts';
import type { Catalog } from '../../model/catalog.ts';
import type { Value } from '../value/value.ts';
import { Vault } from '../vault/vault.ts';
import type { RawVars, Role } from './types.ts';

/** The controller's files. `read` gives text with vault already removed; it throws E_FILE and E_VAULT. */
export interface Files {
  exists(path: string): boolean;
  isFolder(path: string): boolean;
  /** Names in a directory, sorted. */
  list(path: string): readonly string[];
  read(path: string): string;
}

/** The disk, with the passwords of a run. */
export const filesOf = (vault: Vault): Files => ({
  exists: existsSync,
  isFolder,
  list: path => readdirSync(path).toSorted(),
  read: path => vault.text(readBytes(path), path),
});
const readBytes = (path: string): Buffer => {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new KplayError('E_FILE', `cannot read ${path}: ${(error as Error).message}`);
  }
};
/** The disk without passwords. */
export const diskFiles: Files = filesOf(new Vault());

/** What one look at a template finds, without evaluating it. Throws E_SYNTAX where it does not parse. */
export interface Inspection {
  /** Every name it may ask for. */
  readonly names: Iterable<string>;
  /** Names whose being undefined certainly makes it fail. */
  readonly required: Iterable<string>;
  /** It asks something that changes from one evaluation to the next. */
  readonly impure: boolean;
}
export interface Inspector {
  /** `condition` is what `when` takes; `file` a template file's text, header and all. */
  inspect(text: string, kind: 'text' | 'condition' | 'file'): Inspection;
  /** Makes the user's own filters, tests and lookups known that are in the directory of a playbook or role. */
  addPlugins(directory: string): void;
  /** Whether there is a lookup of this name, which `with_NAME` loops over. */
  hasLookup(name: string): boolean;
}

export interface CompileOptions {
  readonly catalog: Catalog;
  readonly inspector: Inspector;
  /** Directories of roles beside the playbook's own `roles`, absolute, in order. */
  readonly rolesPath: readonly string[];
  readonly files: Files;
  /** Decrypts the `!vault` values of what is compiled when they are used. */
  readonly vault?: Vault;
  /** Directories that hold `ansible_collections`, beside the playbook's own `collections`. */
  readonly collectionsPath?: readonly string[];
  /** Directories of the user's own modules that count before those of playbooks and roles. */
  readonly modulePath?: readonly string[];
  /** The same, but they count after them. */
  readonly library?: readonly string[];
  /** Playbooks are only looked at: what a task would fail with is a warning, one for each module that kplay has not got. */
  readonly runsNothing?: boolean;
  /** Names that inventory, extra vars, facts or Ansible itself define. */
  readonly isDefined: (name: string) => boolean;
  /**
   * Evaluates a text that must be known before the run (the name of a role or of an imported file) with these variables and those that
   * hold for every host (extra vars, playbook_dir …), or for a role (role_path …). Throws E_UNDEFINED, E_TEMPLATE.
   */
  readonly render: (text: string, vars: RawVars, role?: Pick<Role, 'name' | 'path'>) => Value;
  /**
   * Does a play's `hosts` match any host (limit and all)? Left out or undefined: it cannot be known. What only fails once a host gets there
   * is an error only in plays that surely have hosts, and a warning or nothing elsewhere.
   */
  readonly matchesHosts?: (hosts: Value) => boolean | undefined;
  /** May a host of this pattern be the controller itself, so that its tasks write the controller's files? Left out: it may. */
  readonly mayBeController?: (hosts: Value) => boolean;
  /** Of plays that do not say; `linear` where nothing does. */
  readonly strategy?: string;
  /** What a key is that a mapping has twice; left out: a warning. */
  readonly duplicateKeys?: 'warn' | 'error' | 'ignore';
  /** Whether roles keep their variables to themselves that do not say (`public`). Left out: those of include_role do. */
  readonly privateRoleVars?: boolean;
  readonly tags?: readonly string[];
  readonly skipTags?: readonly string[];
  readonly startAtTask?: string;
}
