import { join } from 'node:path';
import { collectionsIn, rolesIn } from '../../ansible/galaxy/list.ts';
import type { Config } from '../settings/config.ts';
import { galaxyPaths } from '../settings/settings.ts';
import type { Kind } from './install.ts';

interface Installed {
  readonly directory: string;
  readonly all: ReturnType<typeof rolesIn>;
}

/** The roles and collections in each directory of the search paths. `path` is searched first. */
export const installedContent = (config: Config, kind: Kind | undefined, path: string | undefined): readonly Installed[] => {
  const configured = galaxyPaths(config);
  const withPath = (paths: readonly string[]): readonly string[] => (path === undefined ? paths : [...new Set([path, ...paths])]);
  const [rolesPath, collectionsPath] = [withPath(configured.rolesPath), withPath(configured.collectionsPath)];
  return [
    ...(kind === 'collections' ? [] : rolesPath.map(directory => ({ directory, all: rolesIn(directory) }))),
    ...(kind === 'roles'
      ? []
      : collectionsPath.map(directory => ({ directory: join(directory, 'ansible_collections'), all: collectionsIn(directory) }))),
  ];
};
