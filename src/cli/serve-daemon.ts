import { realClock } from '../app/clock.ts';
import { DaemonCommandRunner } from '../app/daemon/command-runner.ts';
import { startDaemonServer } from '../app/daemon/connections/server.ts';
import { packageInfo } from '../app/package-info.ts';
import { runCli } from './program.ts';

const preload = (): Promise<unknown> =>
  Promise.all([import('./commands/run.ts'), import('../app/run/playbooks.ts'), import('../app/report/plain.ts')]);

/** Makes this process the connection daemon of one version. Resolves with the name of its socket in the directory. */
export const serveDaemon = async (directory: string, version: string): Promise<string> => {
  const commands = new DaemonCommandRunner({ ...packageInfo(), run: runCli, preload });
  return (await startDaemonServer({ directory, version, clock: realClock, commands })).name;
};
