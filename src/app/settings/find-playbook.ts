import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { didYouMean } from '../../model/text/nearest.ts';
import { collectionPlaybooks } from '../../ansible/playbook/collection-playbook.ts';

interface Places {
  readonly cwd: string;
  /** Directory of the config file in use. */
  readonly configDir?: string;
  /** The package's own directory. */
  readonly home: string;
  /** Directories that hold `ansible_collections`. */
  readonly collectionsPath: readonly string[];
}
const PLAYBOOK = /\.(ya?ml|json)$/;

/**
 * Finds a playbook by collection name, by path, or by bare name: in the current directory, in playbooks/ next to the config file, or among
 * the built-in runbooks. The extension is optional. Fails with E_FILE, listing the directories searched.
 */
export const findPlaybook = (name: string, { cwd, configDir, home, collectionsPath }: Places): string => {
  const bare = [cwd, ...(configDir === undefined ? [] : [join(configDir, 'playbooks')]), join(home, 'playbooks')];
  const directories = name.includes('/') ? [cwd] : [...new Set(bare.map(directory => resolve(directory)))];
  const names = PLAYBOOK.test(name) ? [name] : [name, `${name}.yml`, `${name}.yaml`];
  const found = [
    ...collectionPlaybooks(name, collectionsPath),
    ...directories.flatMap(directory => names.map(each => resolve(directory, each))),
  ].find(isFile);
  if (found === undefined) throw missingError(name, directories);
  return found;
};

const isFile = (path: string): boolean => existsSync(path) && !statSync(path).isDirectory();

const missingError = (name: string, directories: readonly string[]): KplayError => {
  const places = directories.map(directory => dirname(resolve(directory, name)));
  const known = places.flatMap(playbooksIn);
  const hint =
    didYouMean(basename(name), known) ??
    didYouMean(
      basename(name),
      known.map(each => each.replace(PLAYBOOK, '')),
    );
  return new KplayError('E_FILE', `the playbook: ${name} could not be found`, {
    detail: `searched in ${places.join(', ')}`,
    ...(hint !== undefined && { hint }),
  });
};
const playbooksIn = (directory: string): readonly string[] =>
  existsSync(directory) && statSync(directory).isDirectory() ? readdirSync(directory).filter(name => PLAYBOOK.test(name)) : [];
