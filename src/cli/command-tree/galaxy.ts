import * as galaxy from '../../app/settings/definitions/galaxy.ts';
import type { CommandDefinition } from '../command.ts';

type GalaxyFlags = Parameters<typeof import('../commands/galaxy.ts').installFromGalaxy>[2];
const galaxyInstall = (kind: 'roles' | 'collections' | undefined): CommandDefinition => ({
  usage: 'install [names...]',
  summary: `install ${kind ?? 'roles and collections'} with their dependencies`,
  options: [galaxy.galaxyInstall, galaxy.galaxyServer],
  run: async (system, names: string[], flags: GalaxyFlags) =>
    (await import('../commands/galaxy.ts')).installFromGalaxy(names, kind, flags, system),
});
const galaxyList = (kind: 'roles' | 'collections' | undefined): CommandDefinition => ({
  usage: 'list [name]',
  summary: `list installed ${kind ?? 'roles and collections'} with their versions`,
  options: [galaxy.galaxyList],
  run: async (system, name: string | undefined, flags: GalaxyFlags) =>
    (await import('../commands/galaxy.ts')).listInstalled(name, kind, flags.path ?? flags.pathToo, system),
});

export const GALAXY_COMMANDS: readonly CommandDefinition[] = [
  galaxyInstall(undefined),
  galaxyList(undefined),
  { usage: 'role', summary: 'install or list roles only', commands: [galaxyInstall('roles'), galaxyList('roles')] },
  { usage: 'collection', summary: 'install or list collections only', commands: [galaxyInstall('collections'), galaxyList('collections')] },
];
