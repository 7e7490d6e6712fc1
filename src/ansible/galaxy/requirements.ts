import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { decodeText } from '../../model/text/decode-text.ts';
import { KplayError, extendError } from '../../model/errors.ts';
import { didYouMean } from '../../model/text/nearest.ts';
import type { Source } from '../../model/source.ts';
import { str } from '../value/repr.ts';
import type { YamlNode } from '../yaml/node.ts';
import { parseYaml } from '../yaml/parse.ts';

/** A role that is asked for. */
export interface RoleRequirement {
  readonly name: string;
  /** A name on a Galaxy server, the address of a repository or an archive, or a path. */
  readonly src: string;
  /** Set where `src` is a repository. */
  readonly scm?: string;
  readonly version?: string;
  readonly at?: Source;
}

/** Where a collection comes from: a Galaxy server, or a place that holds it or several. */
export type CollectionType = 'galaxy' | 'git' | 'url' | 'file' | 'dir' | 'subdirs';
/** A collection that is asked for. */
export interface CollectionRequirement {
  /** `namespace.name`; known of those of a Galaxy server. */
  readonly name?: string;
  readonly type: CollectionType;
  /** An address or a path; of a Galaxy server its own, where one is asked for. */
  readonly source?: string;
  /** A version or a range such as `>=1.0.0,<2.0.0`; of a repository a branch, a tag or a commit. */
  readonly version?: string;
  readonly at?: Source;
}

export interface Requirements {
  readonly roles: readonly RoleRequirement[];
  readonly collections: readonly CollectionRequirement[];
}

/** Reads a requirements file as ansible-galaxy does: a list of roles, or `roles` and `collections`. Paths in it are relative to `cwd`. Fails with E_GALAXY or E_YAML. */
export const readRequirements = (file: string, cwd: string): Requirements => {
  const root = readYaml(file);
  if (root.kind === 'sequence') return { roles: rolesOf(root, cwd, [file]), collections: [] };
  if (root.kind !== 'mapping') throw wrong(root, 'expected a list of roles, or a mapping with `roles` and `collections`');
  for (const { key } of root.entries())
    if (!['roles', 'collections'].includes(str(key.value)))
      throw wrong(key, `unknown key "${str(key.value)}": expected \`roles\` or \`collections\``);
  const collections = itemsOf(root.get('collections')).map(node => collectionOf(node, cwd));
  return { roles: rolesOf(root.get('roles'), cwd, [file]), collections };
};

const readYaml = (file: string): YamlNode => {
  let bytes: Buffer;
  try {
    bytes = readFileSync(file);
  } catch (cause) {
    throw new KplayError('E_FILE', `cannot read the requirements file ${file}`, { cause });
  }
  return parseYaml(decodeText(bytes, file), file);
};
const wrong = ({ at }: YamlNode, message: string, hint?: string): KplayError => new KplayError('E_GALAXY', message, { at, hint });

const itemsOf = (list: YamlNode | undefined): readonly YamlNode[] => {
  if (list && list.kind !== 'sequence' && list.value !== null) throw wrong(list, 'expected a list');
  return list?.items() ?? [];
};
/** What a text in the list stands for, and where it is. */
const inText = <T extends object>(node: YamlNode, read: (text: string) => T): T & { readonly at: Source } => {
  if (node.value === null) throw wrong(node, 'empty requirement');
  try {
    return { ...read(str(node.value)), at: node.at };
  } catch (error) {
    throw error instanceof KplayError ? extendError(error, { at: node.at }) : error;
  }
};

/** Other keys are passed over, as by ansible-galaxy, but for those that were surely meant to be one of these. */
const refuseSlips = (node: YamlNode, known: readonly string[]): void => {
  for (const { key } of node.entries()) {
    const written = str(key.value);
    const hint = known.includes(written) ? undefined : didYouMean(written, known);
    if (hint !== undefined) throw wrong(key, `unknown key \`${written}\``, hint);
  }
};

/** `within` are the files that lead here by `include`. */
const rolesOf = (list: YamlNode | undefined, cwd: string, within: readonly string[]): readonly RoleRequirement[] =>
  itemsOf(list).flatMap(node => {
    refuseSlips(node, ['name', 'role', 'src', 'scm', 'version', 'include']);
    const include = textOf(node, 'include');
    if (include === undefined) return [roleOf(node)];
    const file = [resolve(cwd, include), resolve(dirname(within.at(-1)!), include)].find(existsSync);
    if (file === undefined) throw wrong(node, `the included requirements file ${include} does not exist`);
    if (within.includes(file)) throw wrong(node, `${include} includes itself`);
    return rolesOf(readYaml(file), cwd, [...within, file]);
  });

/** A role in a list of requirements or of another role's dependencies. */
export const roleOf = (node: YamlNode): RoleRequirement => {
  if (node.kind === 'scalar') return inText(node, roleInText);
  const name = textOf(node, 'role') ?? textOf(node, 'name');
  const written = textOf(node, 'src') ?? name;
  if (written === undefined) throw wrong(node, 'a role needs `name` or `src`');
  const { scm = textOf(node, 'scm'), ...role } = fromSource(written, name);
  const version = textOf(node, 'version');
  return { ...role, ...(scm !== undefined && { scm }), ...(version !== undefined && { version }), at: node.at };
};

/** `src[,version[,name]]`, as in lists and on the command line. */
export const roleInText = (text: string): RoleRequirement => {
  const [src = '', version = '', name = '', ...more] = text.trim().split(',');
  if (more.length > 0)
    throw new KplayError('E_GALAXY', `"${text}" is not a valid role requirement`, { hint: 'use SOURCE[,VERSION[,NAME]]' });
  return { ...fromSource(src, name === '' ? undefined : name), ...(version !== '' && { version }) };
};

const fromSource = (written: string, name: string | undefined): Pick<RoleRequirement, 'name' | 'src' | 'scm'> => {
  const [, scm, rest = written] = /^(\w+)\+(.*)$/s.exec(written) ?? [];
  const isGitHub = /^https?:\/\/[^/]*github\.com\//.test(rest) && !rest.endsWith('.tar.gz');
  const kind = scm ?? (isGitHub ? 'git' : undefined);
  return { name: name ?? lastPart(rest), src: rest, ...(kind !== undefined && { scm: kind }) };
};
/** What a role is called by its address or path. */
const lastPart = (address: string): string =>
  /[/@]/.test(address) ? (address.split('/').at(-1) ?? '').replace(/,.*$/, '').replace(/\.git$|\.tar\.gz$/, '') : address;

const collectionOf = (node: YamlNode, cwd: string): CollectionRequirement => {
  if (node.kind === 'scalar') return inText(node, text => collectionInText(text, cwd));
  refuseSlips(node, ['name', 'source', 'type', 'version', 'signatures']);
  if (node.get('signatures') !== undefined)
    throw wrong(node, 'kplay does not check signatures', 'remove `signatures`: the lock file records digests instead');
  const [name, source, type] = [textOf(node, 'name'), textOf(node, 'source'), textOf(node, 'type')];
  const version = textOf(node, 'version');
  const rest = { ...(version !== undefined && version !== '*' && { version }), at: node.at };
  if (name === undefined && source === undefined) throw wrong(node, 'a collection needs `name`');
  if (type !== undefined && !isType(type)) throw wrong(node, `unknown collection type "${type}"`, `valid types: ${TYPES.join(', ')}`);
  const found = type ?? typeOf(name ?? source!, cwd);
  if (found === undefined) throw wrong(node, unknown(name ?? source!));
  if (found === 'galaxy') {
    if (name === undefined || !COLLECTION_NAME.test(name)) throw wrong(node, unknown(name ?? ''));
    return { name, type: found, ...(source !== undefined && { source }), ...rest };
  }
  const isNamed = source !== undefined && name !== undefined && COLLECTION_NAME.test(name);
  return { type: found, source: source ?? name!, ...(isNamed && { name }), ...rest };
};

/** `namespace.name[:version]`, an address or a path. */
export const collectionInText = (text: string, cwd: string): CollectionRequirement => {
  const type = typeOf(text, cwd);
  if (type !== undefined && type !== 'galaxy') return { type, source: text };
  const [, name = '', version = ''] = /^([^:<>=!]+)(?::|(?=[<>=!]))?(.*)$/s.exec(text) ?? [];
  if (!COLLECTION_NAME.test(name)) throw new KplayError('E_GALAXY', unknown(text));
  return { name, type: 'galaxy', ...(version !== '' && version !== '*' && { version }) };
};

const TYPES: readonly CollectionType[] = ['galaxy', 'git', 'url', 'file', 'dir', 'subdirs'];
const isType = (text: string): text is CollectionType => TYPES.includes(text as CollectionType);
const COLLECTION_NAME = /^[a-z_]\w*\.[a-z_]\w*$/i;
const unknown = (name: string): string => `"${name}" is not a collection name (namespace.name), a URL or the path of a collection`;

const typeOf = (text: string, cwd: string): CollectionType | undefined => {
  if (COLLECTION_NAME.test(text)) return 'galaxy';
  if (/^git(?:\+|@)/.test(text)) return 'git';
  if (/^(?:https?|file):\/\//.test(text)) return 'url';
  const path = resolve(cwd, text);
  if (existsSync(path)) {
    if (statSync(path).isFile()) return 'file';
    if (isCollection(path)) return 'dir';
    if (readdirSync(path).some(name => isCollection(join(path, name)))) return 'subdirs';
  }
  return undefined;
};
/** Does a directory hold the source of a collection, or an installed one? */
export const isCollection = (directory: string): boolean => ['galaxy.yml', 'MANIFEST.json'].some(name => existsSync(join(directory, name)));

/** The text of a scalar, as Python writes it; undefined for one that is not there or says nothing. */
const textOf = (node: YamlNode, key: string): string | undefined => {
  const found = node.get(key);
  if (found === undefined || found.value === null || found.value === '') return undefined;
  if (found.kind !== 'scalar') throw wrong(found, `\`${key}\` must be a string`);
  return str(found.value);
};
