import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FetchContext } from '../../ansible/galaxy/download.ts';
import { install } from '../../ansible/galaxy/install.ts';
import { collectionsIn, rolesIn } from '../../ansible/galaxy/list.ts';
import { NO_LOCK, lockFileOf, readLock, writeLock } from '../../ansible/galaxy/lock.ts';
import { requirementsNamed } from '../../ansible/galaxy/names.ts';
import { type Requirements, readRequirements } from '../../ansible/galaxy/requirements.ts';
import { GalaxyServer, type ServerSettings } from '../../ansible/galaxy/server.ts';
import { KplayError } from '../../model/errors.ts';
import { str } from '../../ansible/value/repr.ts';
import { parseYaml } from '../../ansible/yaml/parse.ts';
import { realClock } from '../../app/clock.ts';
import { type Config, galaxyServers, loadConfig } from '../../app/settings/config.ts';
import type { galaxyInstall } from '../../app/settings/definitions/galaxy.ts';
import { DEFAULTS, type Options } from '../../app/settings/definitions/index.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { galaxyPaths } from '../../app/settings/settings.ts';
import { fromHome } from '../../app/settings/value-types.ts';
import { listenForInterruption } from '../../app/signals.ts';
import { useProxy } from '../../app/proxy.ts';
import type { System } from '../../app/system.ts';

type Kind = 'roles' | 'collections';
type InstallFlags = Options & ValuesOf<typeof galaxyInstall.options>;

/** `kplay galaxy install`, of one kind or both. */
export const installFromGalaxy = async (
  names: readonly string[],
  kind: Kind | undefined,
  flags: InstallFlags,
  system: System,
): Promise<number> => {
  const file = flags.requirements ?? flags.roleFile;
  if ((names.length === 0) === (file === undefined))
    throw new KplayError('E_USAGE', 'specify either the names to install or a requirements file with -r');
  const config = await loadConfig(system.cwd, system.env);
  const warn = (message: string): void => void system.stderr.write(`[WARNING]: ${message}\n`);
  const { signal, dispose } = listenForInterruption(system.signals, () => undefined, system.stdout);
  useProxy(system);
  try {
    const stallSeconds = (flags.galaxyTimeout ?? config.galaxyTimeout) || DEFAULTS.galaxyTimeout;
    const around: FetchContext = { cwd: system.cwd, signal, clock: realClock, stallSeconds };
    const settings = serverSettings(flags, config, system);
    const servers = settings.map(one => new GalaxyServer(one, around));
    const found = file === undefined ? await requirementsNamed(names, kind, servers, around) : readRequirements(file, system.cwd);
    const requirements: Requirements = { roles: [], collections: [], ...(kind === undefined ? found : { [kind]: found[kind] }) };
    const lockFile = file && lockFileOf(file);
    const before = lockFile === undefined ? NO_LOCK : readLock(lockFile);
    const path = flags.path ?? flags.pathToo;
    const { rolesPath, collectionsPath } = galaxyPaths(config);
    const { force, forceWithDeps, deps = true, upgrade = false, pre = false } = flags;
    const lock = await install(requirements, {
      ...around,
      options: {
        rolesPath: path ?? rolesPath[0]!,
        collectionsPaths: path === undefined ? collectionsPath : [path],
        force: forceWithDeps ? 'all' : force ? 'requested' : 'nothing',
        withDependencies: deps,
        upgrade,
        preReleases: pre,
      },
      servers,
      serverOf: source =>
        servers.find(({ settings: one }) => [one.name, one.url].includes(source)) ?? new GalaxyServer({ url: source }, around),
      lock: upgrade ? NO_LOCK : before,
      say: line => void system.stdout.write(`${line}\n`),
      warn,
    });
    if (lockFile !== undefined) writeLock(lockFile, kind === undefined ? lock : { ...before, [kind]: lock[kind] });
    return 0;
  } finally {
    dispose();
  }
};

/** `kplay galaxy list`, of one kind or both: lines that can be searched for, as ansible-galaxy prints them for roles. */
export const listInstalled = async (
  name: string | undefined,
  kind: Kind | undefined,
  path: string | undefined,
  system: System,
): Promise<number> => {
  const configured = galaxyPaths(await loadConfig(system.cwd, system.env));
  const withPath = (paths: readonly string[]): readonly string[] => (path === undefined ? paths : [...new Set([path, ...paths])]);
  const [rolesPath, collectionsPath] = [withPath(configured.rolesPath), withPath(configured.collectionsPath)];
  const places = [
    ...(kind === 'collections' ? [] : rolesPath.map(folder => ({ folder, all: rolesIn(folder) }))),
    ...(kind === 'roles'
      ? []
      : collectionsPath.map(folder => ({ folder: join(folder, 'ansible_collections'), all: collectionsIn(folder) }))),
  ];
  const found = places
    .map(({ folder, all }) => ({ folder, listed: all.filter(one => name === undefined || one.name === name) }))
    .filter(({ listed }) => listed.length > 0);
  for (const { folder, listed } of found)
    system.stdout.write(`# ${folder}\n${listed.map(one => `- ${one.name}, ${one.version ?? '(unknown version)'}\n`).join('')}`);
  if (found.length > 0) return 0;
  system.stderr.write(
    `[WARNING]: ${name === undefined ? 'nothing is' : `${name} is not`} installed in ${places.map(({ folder }) => folder).join(', ')}\n`,
  );
  return name === undefined ? 0 : 1;
};

/** The server that was typed, those of the list, or the one that is set. */
const serverSettings = (flags: Options, config: Config, { cwd, env }: System): readonly ServerSettings[] => {
  const listed = galaxyServers((config.serverList ?? []).filter(Boolean), cwd, env);
  const named = listed.filter(({ name, url }) => [name, url].includes(flags.server));
  if (named.length > 0) return named;
  if (listed.length > 0 && flags.server === undefined) return listed;
  return [{ url: flags.server ?? config.server ?? DEFAULTS.server, token: config.token ?? storedToken(config) }];
};
/** As `ansible-galaxy login` once wrote it. */
const storedToken = ({ tokenPath = fromHome('~/.ansible/galaxy_token') }: Config): string | undefined => {
  const token = existsSync(tokenPath) ? parseYaml(readFileSync(tokenPath, 'utf8'), tokenPath).get('token')?.value : undefined;
  return token ? str(token) : undefined;
};
