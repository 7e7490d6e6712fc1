import { join } from 'node:path';
import type { Connection } from '../../../../src/model/session.ts';
import type { ConnectorOptions } from '../../../../src/hosts/transport/connector.ts';
import type { DaemonLocation } from '../../../../src/app/daemon/connections/location.ts';
import { outputOf } from '../../../hosts/transport/_shells.ts';
import { addressOf, type Sshd, connectorTo } from '../../../hosts/transport/_sshd.ts';
import { SocketDaemonClient } from '../../../../src/app/daemon/connections/client.ts';
import { realClock } from '../../../../src/app/clock.ts';

export const MINUTE_MS = 60_000;
const ENTRY = join(import.meta.dirname, '../../../../src/cli/daemon.ts');

export const locationIn = (directory: string): DaemonLocation => ({
  directory,
  version: 'v1',
  command: [process.execPath, ENTRY],
  env: {},
});

/** What the runs of one user share. */
export interface DaemonUser {
  readonly location: DaemonLocation;
  readonly warnings: string[];
}

/** Options for a run that wants connections kept for a minute. */
export const daemonOptions = ({ location, warnings }: DaemonUser, clock = realClock): Partial<ConnectorOptions> => ({
  daemon: {
    keepMs: MINUTE_MS,
    createClient: askPassphrase =>
      new SocketDaemonClient({ location: () => location, clock, askPassphrase, warn: message => warnings.push(message) }),
  },
});

/** The connection of a new run. Like each run, it has its own connector. */
export const connectRun = (
  sshd: Sshd,
  user: DaemonUser,
  options: Partial<ConnectorOptions> = {},
  address = addressOf(sshd),
): Promise<Connection> => connectorTo([sshd], { ...daemonOptions(user, options.clock), ...options }).connect(address);

/** Identifies the TCP connection of a login by its port on this side. */
export const portOf = async (connection: Connection): Promise<string> =>
  (await outputOf(connection, 'echo $SSH_CONNECTION')).split(' ')[1] ?? '';
