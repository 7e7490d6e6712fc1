import type { FetchContext } from './download.ts';
import type { Lock } from './lock.ts';
import type { GalaxyServer } from './server.ts';

export interface InstallOptions {
  /** Roles are installed here. */
  readonly rolesPath: string;
  /** Collections are installed in the first; what the others have counts as there. */
  readonly collectionsPaths: readonly string[];
  /** Replace what was asked for though it is there, or what that needs as well. */
  readonly force: 'nothing' | 'requested' | 'all';
  /** What was asked for needs others, and they are installed too. */
  readonly withDependencies: boolean;
  /** Get the newest version though another one is there that would do. */
  readonly upgrade: boolean;
  readonly preReleases: boolean;
}

/** What an installation works with. */
export interface Installation extends FetchContext {
  readonly options: InstallOptions;
  /** The first that has something gives it. */
  readonly servers: readonly GalaxyServer[];
  /** The server of that name or address. */
  readonly serverOf: (source: string) => GalaxyServer;
  /** What came of these requirements the last time. */
  readonly lock: Lock;
  /** Tells the user what is done, and what should be known. */
  readonly say: (line: string) => void;
  readonly warn: (line: string) => void;
}
