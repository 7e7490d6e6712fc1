import { globSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileAt } from '../../model/files/file-at.ts';
import { asText, isTemplate } from '../../ansible/playbook/fields.ts';
import type { CompileOptions } from '../../ansible/playbook/options.ts';
import { findRole } from '../../ansible/playbook/role-files.ts';
import { withDependencies } from '../../ansible/playbook/compilation.ts';
import { everyTask } from '../../ansible/playbook/select.ts';
import type { Play } from '../../ansible/playbook/types.ts';
import { packageInfo } from '../package-info.ts';

/** The directory of the runbooks that come with kplay. */
export const shippedDirectory = (): string => join(packageInfo().home, 'playbooks');

const includedRoles = (play: Play, options: CompileOptions): readonly string[] =>
  everyTask([play]).flatMap(({ action, args }) => {
    const name = action === 'include_role' ? asText((args.get('name') ?? args.get('role'))?.value) : undefined;
    if (name === undefined || isTemplate(name)) return [];
    return findRole(name, { folder: play.folder, besides: undefined, collections: [] }, options).path ?? [];
  });

/** Whether one of the plays uses a role that comes with kplay. A user's role of the same name does not count. */
export const usesShippedRoles = (plays: readonly Play[], options: CompileOptions): boolean => {
  const paths = new Set(
    plays.flatMap(play => [...play.roles.flatMap(withDependencies).map(({ path }) => path), ...includedRoles(play, options)]),
  );
  return [...paths].some(path => isIn(path, 'roles'));
};

/** The file names of the shipped runbooks that these plays come from. */
export const shippedRunbooks = (plays: readonly Play[]): readonly string[] =>
  [...new Set(plays.map(({ at }) => at.file))].filter(file => isIn(file, '.')).map(file => basename(file));

const isIn = (path: string, directory: string): boolean => {
  const shipped = join(shippedDirectory(), directory);
  return fileAt(path) !== undefined && fileAt(shipped) !== undefined && dirname(realpathSync(path)) === realpathSync(shipped);
};

/** Every word of the shipped runbooks, roles and templates: no variable that they define or read is a misspelling. */
export const shippedWords = (): ReadonlySet<string> => {
  const cwd = shippedDirectory();
  const files = globSync(['*.yaml', 'roles/**/*.{yml,j2}'], { cwd });
  return new Set(files.flatMap(file => readFileSync(join(cwd, file), 'utf8').match(/\w+/g) ?? []));
};
