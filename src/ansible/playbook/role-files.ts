import { basename, extname, join, resolve } from 'node:path';
import type { Source } from '../../model/source.ts';
import type { Value } from '../value/value.ts';
import type { YamlNode } from '../yaml/node.ts';
import type { Compilation } from './compilation.ts';
import { scalarText } from './fields.ts';
import type { CompileOptions, Files } from './options.ts';
import { expand } from './paths.ts';
import type { FileSearch } from './paths.ts';
import type { RawVars } from './types.ts';

/** Which file of a sub-directory to take in place of `main`. */
export type FromFiles = Readonly<Partial<Record<'tasks' | 'vars' | 'defaults' | 'handlers', string>>>;

const EXTENSIONS = ['.yml', '.yaml', '.json'];

/** Where roles are looked for, beside what the options say. */
interface RolePlaces {
  /** The playbook's directory. */
  readonly folder: string;
  /** The directory of the role that depends on this one. */
  readonly besides: string | undefined;
  /** Names of collections that a short name may be in. */
  readonly collections: readonly string[];
}
interface RoleSearch extends FileSearch {
  /** As messages call it, with its collection. */
  readonly name: string;
  readonly collection?: string;
}

/** Beside the playbook, or around one that is in a collection itself. */
const ownCollections = (folder: string): string =>
  folder.includes('/ansible_collections/') ? folder.replace(/\/ansible_collections\/.*/, '') : join(folder, 'collections');

/** Where a role is: in a collection, beside the playbook, in the roles path, beside the role that depends on it, or as a path. */
export const findRole = (name: string, { folder, besides, collections }: RolePlaces, options: CompileOptions): RoleSearch => {
  const { files, rolesPath, collectionsPath = [] } = options;
  const [, named, short = name] = /^(\w+\.\w+)\.(\w+)$/.exec(name) ?? [];
  for (const collection of named === undefined ? collections : [named])
    for (const place of [ownCollections(folder), ...collectionsPath]) {
      const path = join(place, 'ansible_collections', ...collection.split('.'), 'roles', short);
      if (files.exists(path)) return { name: `${collection}.${short}`, collection, path, tried: [] };
    }
  const tried = [join(folder, 'roles'), ...rolesPath, ...(besides === undefined ? [] : [besides]), folder];
  const below = tried.map(path => expand(resolve(path, name))).find(path => files.exists(path));
  if (below !== undefined) return { name, path: below, tried };
  // One that is found only as a path is called by its last part.
  return files.exists(expand(name)) ? { name: basename(name), path: expand(name), tried } : { name, tried };
};

/** The files of `role/sub/main` or of what a `*_from` names instead; variables may be a directory of files. */
const roleFiles = (rolePath: string, sub: string, main: string | undefined, directories: boolean, files: Files): readonly string[] => {
  const extensions = main === undefined ? [...EXTENSIONS, ''] : ['', ...EXTENSIONS];
  for (const extension of extensions) {
    const path = resolve(rolePath, sub, `${main ?? 'main'}${extension}`);
    if (!files.exists(path)) continue;
    if (!files.isFolder(path)) return [path];
    if (directories) return varsDirectory(path, files);
  }
  return [];
};
const varsDirectory = (path: string, files: Files): readonly string[] =>
  files
    .list(path)
    .filter(name => !name.startsWith('.') && !name.endsWith('~'))
    .flatMap(name => {
      const extension = extname(name);
      const inner = join(path, name);
      if (files.isFolder(inner)) return extension === '' ? varsDirectory(inner, files) : [];
      return extension === '' || EXTENSIONS.includes(extension) ? [inner] : [];
    });

export interface RoleSource {
  readonly name: string;
  readonly collection?: string;
  readonly path: string;
  readonly at: Source;
  readonly from: FromFiles;
}

/** `role/sub/main.yml` (or what `*_from` says), or undefined when there is none. */
export const roleYaml = (
  source: RoleSource,
  sub: 'tasks' | 'handlers' | 'meta',
  compilation: Compilation,
  main?: string,
): YamlNode | undefined => {
  const [path] = roleFiles(source.path, sub, main, false, compilation.options.files);
  if (path === undefined) missing(source, sub, main, compilation);
  else if (!isInside(path, sub, source, compilation)) return undefined;
  return path === undefined ? undefined : compilation.load(path, source.at);
};
/** Reports a file of somewhere else. */
const isInside = (path: string, sub: string, { name, path: role, at }: RoleSource, { diagnostics }: Compilation): boolean => {
  const folder = join(role, sub);
  if (path.startsWith(`${folder}/`)) return true;
  const message = `Failed loading '${path}' for role (${name}) as it is not inside the expected role path: '${folder}'`;
  diagnostics.error('E_SYNTAX', at, message);
  return false;
};
const missing = ({ at }: RoleSource, sub: string, main: string | undefined, { diagnostics }: Compilation): void => {
  if (main !== undefined) diagnostics.error('E_SYNTAX', at, `Could not find specified file in role: ${sub}/${main}`);
};

/** Variables of `role/vars` or `role/defaults`. */
export const roleVars = (source: RoleSource, sub: 'vars' | 'defaults', compilation: Compilation): RawVars => {
  const main = source.from[sub];
  const paths = roleFiles(source.path, sub, main, true, compilation.options.files);
  if (paths.length === 0) missing(source, sub, main, compilation);
  const vars = new Map<string, Value>();
  for (const path of paths.filter(each => isInside(each, sub, source, compilation))) {
    const root = compilation.load(path, source.at);
    if (!root || root.value === null) continue;
    if (root.kind === 'mapping') for (const { key, value } of root.entries()) vars.set(scalarText(key.value), value.value);
    else
      compilation.diagnostics.error(
        'E_SYNTAX',
        root.at,
        `The ${sub}/main.yml file for role '${source.name}' must contain a dictionary of variables`,
      );
  }
  return vars;
};
