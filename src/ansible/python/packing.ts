import { join } from 'node:path';
import { existsSync, readdirSync, readFileSync } from '../../model/files/reads.ts';
import { type Archive, archiveOf } from './archive.ts';
import { ansibleVersion, type FoundModule, type ModuleFinder } from './finder.ts';
import { importsOf } from './imports.ts';

type Files = Map<string, Uint8Array>;
const text = (content: string): Uint8Array => Buffer.from(content);
const EMPTY = text('');

/** The installed Ansible's shared code, and the program that runs modules with it: Python can start the archive itself. */
export const commonArchive = (ansible: string): Archive => {
  const files: Files = new Map([
    ['__main__.py', ownFile('kplay_server.py')],
    ['kplay_libraries.py', ownFile('kplay_libraries.py')],
    ['ansible_collections/__init__.py', EMPTY],
    ['ansible/__init__.py', text(`__version__ = '${ansibleVersion(ansible)}'\n`)],
  ]);
  const root = join(ansible, 'ansible/module_utils');
  const imports = new Map<string, readonly string[]>();
  for (const file of readdirSync(root, { recursive: true, encoding: 'utf8' }).toSorted()) {
    if (!file.endsWith('.py')) continue;
    const path = join('ansible/module_utils', file);
    const source = readFileSync(join(root, file));
    files.set(path, source);
    const isPackage = path.endsWith('/__init__.py');
    const pythonName = path.slice(0, isPackage ? -'/__init__.py'.length : -'.py'.length).replaceAll('/', '.');
    imports.set(pythonName, usedBy(pythonName, source.toString(), isPackage));
  }
  files.set(IMPORTS, asJson(imports));
  return archiveOf(files);
};
/** In every archive: the names of all that a file may import, by what Python calls the file. */
const IMPORTS = 'imports.json';
const asJson = (map: ReadonlyMap<string, unknown>): Uint8Array => text(JSON.stringify(Object.fromEntries(map)));
const ownFile = (name: string): Uint8Array => readFileSync(join(import.meta.dirname, name));
const usedBy = (pythonName: string, source: string, isPackage: boolean): readonly string[] => {
  const packageName = isPackage ? pythonName : pythonName.slice(0, pythonName.lastIndexOf('.'));
  return [...new Set(importsOf(source, packageName))];
};

/** A module with the code that it shares with others of its collection or project. All else is in the common archive. */
export const moduleArchive = (module: FoundModule, source: string, finder: ModuleFinder, common: string): Archive => {
  const files: Files = new Map();
  const put = (pythonName: string, content: Uint8Array, isPackage = false): void => {
    const parts = pythonName.split('.');
    for (let depth = 1; depth < parts.length; depth++) {
      const path = `${parts.slice(0, depth).join('/')}/__init__.py`;
      if (!files.has(path)) files.set(path, EMPTY);
    }
    files.set(`${parts.join('/')}${isPackage ? '/__init__' : ''}.py`, content);
  };
  const imports = new Map<string, readonly string[]>();
  const waiting: string[] = [];
  const take = (pythonName: string, content: string, isPackage = false): void => {
    put(pythonName, text(content), isPackage);
    const used = usedBy(pythonName, content, isPackage);
    imports.set(pythonName, used);
    waiting.push(...used.flatMap(withParents));
  };
  take(module.pythonName, source);
  const seen = new Set<string>();
  for (let name = waiting.pop(); name !== undefined; name = waiting.pop()) {
    if (seen.has(name)) continue;
    seen.add(name);
    const found = utility(name, finder);
    if (found) take(name, found.source, found.isPackage);
  }
  const isThere = (name: string): boolean => !name.startsWith('ansible_collections.') || imports.has(name);
  files.set(IMPORTS, asJson(new Map([...imports].map(([name, used]) => [name, used.filter(isThere)]))));
  // Python looks into the first archive that has a package, which leads it on to the other.
  for (const name of ['ansible', 'ansible/module_utils']) {
    const file = `${name}/__init__.py`;
    if (name === 'ansible' || files.has(file)) files.set(file, text(leadingOn(name, common)));
  }
  return archiveOf(new Map([...files].toSorted(([one], [other]) => (one < other ? -1 : 1))));
};
const leadingOn = (name: string, common: string): string =>
  `__path__.append(__file__.rsplit('/', ${name.split('/').length + 2})[0] + '/${common}/${name}')\n`;

/** `a.b.c` needs the packages `a` and `a.b` too. */
const withParents = (name: string): readonly string[] => {
  const parts = name.split('.');
  return parts.map((_part, index) => parts.slice(0, index + 1).join('.'));
};

/** Shared code of the project or of a collection, by its Python name. */
const utility = (name: string, finder: ModuleFinder): { readonly source: string; readonly isPackage: boolean } | undefined => {
  const own = /^ansible\.module_utils\.(.+)/.exec(name)?.[1];
  if (own !== undefined) return inDirectories(finder.utilities, own);
  const [, collection, rest] = /^ansible_collections\.([^.]+\.[^.]+)\.plugins\.(module_utils\..+)/.exec(name) ?? [];
  const directory = collection === undefined ? undefined : finder.collection(collection);
  if (directory === undefined || rest === undefined) return undefined;
  const found = inDirectories([join(directory, 'plugins')], rest);
  if (found) return found;
  const to = finder.utilityRedirect(collection!, rest.slice('module_utils.'.length));
  if (to === undefined) return undefined;
  const target = to.startsWith('ansible_collections.')
    ? to
    : to.replace(/^([^.]+\.[^.]+)\./, 'ansible_collections.$1.plugins.module_utils.');
  return { source: `import sys\nimport ${target} as target\nsys.modules[__name__] = target\n`, isPackage: false };
};
const inDirectories = (
  directories: readonly string[],
  name: string,
): { readonly source: string; readonly isPackage: boolean } | undefined => {
  for (const directory of directories) {
    const path = join(directory, ...name.split('.'));
    for (const [file, isPackage] of [
      [`${path}.py`, false],
      [join(path, '__init__.py'), true],
    ] as const)
      if (existsSync(file)) return { source: readFileSync(file, 'utf8'), isPackage };
  }
  return undefined;
};
