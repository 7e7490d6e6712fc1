import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isFolder } from '../../model/files/file-at.ts';
import { str } from '../value/repr.ts';
import { parseYaml } from '../yaml/parse.ts';
import { collectionInfo } from './collection-files.ts';
import { INSTALL_INFO } from './roles.ts';

/** A role or collection that is in a directory; what nobody installed may have no version. */
interface Found {
  readonly name: string;
  readonly version: string | undefined;
}

const directoriesIn = (directory: string): readonly string[] =>
  isFolder(directory) ? readdirSync(directory).toSorted().filter(name => isFolder(join(directory, name))) : []; // prettier-ignore

export const rolesIn = (directory: string): readonly Found[] =>
  directoriesIn(directory)
    .filter(name => ['main.yml', 'main.yaml'].some(file => existsSync(join(directory, name, 'meta', file))))
    .map(name => {
      const info = join(directory, name, INSTALL_INFO);
      const version = existsSync(info) ? parseYaml(readFileSync(info, 'utf8'), info).get('version')?.value : undefined;
      return { name, version: version ? str(version) : undefined };
    });

/** `directory` is one that holds `ansible_collections`. */
export const collectionsIn = (directory: string): readonly Found[] => {
  const root = join(directory, 'ansible_collections');
  return directoriesIn(root).flatMap(namespace =>
    directoriesIn(join(root, namespace)).map(name => ({ name: `${namespace}.${name}`, version: versionOf(join(root, namespace, name)) })),
  );
};
const versionOf = (collection: string): string | undefined =>
  ['MANIFEST.json', 'galaxy.yml'].some(file => existsSync(join(collection, file))) ? collectionInfo(collection).version : undefined;
