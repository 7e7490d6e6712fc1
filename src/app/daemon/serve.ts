import { startKeeperServer } from './connections/server.ts';
import { realClock } from '../clock.ts';
import { packageInfo } from '../package-info.ts';
import { KeeperCommandRunner } from './command-runner.ts';

/** Makes this process the keeper of connections for one version. Resolves with the name of its socket in the folder. */
export const serveKeeper = async (folder: string, version: string): Promise<string> => {
  const { name } = await startKeeperServer({ folder, version, clock: realClock, commands: new KeeperCommandRunner(packageInfo()) });
  return name;
};
