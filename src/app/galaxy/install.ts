import type { FetchContext } from '../../ansible/galaxy/download.ts';
import { install } from '../../ansible/galaxy/install.ts';
import { NO_LOCK, lockFileOf, readLock, writeLock } from '../../ansible/galaxy/lock.ts';
import { requirementsNamed } from '../../ansible/galaxy/names.ts';
import { type Requirements, readRequirements } from '../../ansible/galaxy/requirements.ts';
import { GalaxyServer } from '../../ansible/galaxy/server.ts';
import { realClock } from '../clock.ts';
import type { Config } from '../settings/config.ts';
import type { galaxyInstall } from '../settings/definitions/galaxy.ts';
import { DEFAULTS, type Options } from '../settings/definitions/index.ts';
import type { ValuesOf } from '../settings/option.ts';
import { galaxyPaths } from '../settings/settings.ts';
import type { System } from '../system.ts';
import { serverSettings } from './servers.ts';

export type Kind = 'roles' | 'collections';
export type InstallFlags = Options & ValuesOf<typeof galaxyInstall.options>;

interface InstallRequest {
  readonly names: readonly string[];
  /** A requirements file, instead of names. */
  readonly file: string | undefined;
  /** Undefined means both kinds. */
  readonly kind: Kind | undefined;
  readonly flags: InstallFlags;
  readonly config: Config;
}
interface InstallOutput {
  readonly print: (line: string) => void;
  readonly warn: (message: string) => void;
  readonly signal: AbortSignal;
}

/** Installs roles and collections, and updates the lock file next to a requirements file. */
export const installRequirements = async (
  { names, file, kind, flags, config }: InstallRequest,
  system: System,
  { signal, ...output }: InstallOutput,
): Promise<void> => {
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
    say: output.print,
    warn: output.warn,
  });
  if (lockFile !== undefined) writeLock(lockFile, kind === undefined ? lock : { ...before, [kind]: lock[kind] });
};
