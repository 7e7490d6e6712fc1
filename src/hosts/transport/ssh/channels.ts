import type { Duplex } from 'node:stream';
import type { ClientChannel } from 'ssh2';
import { KplayError } from '../../../model/errors.ts';
import type { Channel } from '../../shell/channel.ts';
import { LinkLost } from '../shell/link-lost.ts';
import type { Hop } from './hop.ts';
import type { Login } from './login.ts';
import type { Route } from './route.ts';

/** Opens a TCP stream from the host that is logged in to. */
export const forward = ({ client, lostReason }: Login, { identity }: Hop, host: string, port: number): Promise<Duplex> =>
  new Promise((resolve, reject) => {
    const lost = lostReason();
    if (lost !== undefined) return reject(new LinkLost(identity.inventoryName, lost, false));
    client.forwardOut('127.0.0.1', 0, host, port, (error, stream) => {
      const message = `${host} port ${port} cannot be reached from ${identity.inventoryName}`;
      if (error) reject(new KplayError('E_CONNECT', `${message}: ${error.message}.`, { cause: error }));
      else resolve(stream);
    });
  });

/** Starts a program on the host that is logged in to. */
export const startProgram = ({ client, lostReason }: Login, { identity }: Hop, command: string, env: Route['env']): Promise<Channel> =>
  new Promise((resolve, reject) => {
    const lost = lostReason();
    if (lost !== undefined) return reject(new LinkLost(identity.inventoryName, lost, false));
    client.exec(command, { env }, (error, channel) => {
      if (error) {
        const hint = 'sshd allows MaxSessions (10) channels per connection, and each become user needs one.';
        return reject(
          new KplayError('E_CONNECT', `${identity.inventoryName} refused to open another SSH channel: ${error.message}.`, { hint }),
        );
      }
      resolve(channelOf(channel, lostReason));
    });
  });

/** Apart from `startProgram`, so that the command is not kept as long as the channel. */
const channelOf = (channel: ClientChannel, lostReason: Login['lostReason']): Channel => {
  const closed = new Promise<string>(done => {
    channel.once('close', (code?: number | null, signal?: string) => {
      done(lostReason() ?? (code === undefined ? 'the channel was closed' : signal ? `killed by ${signal}` : `exit status ${code}`));
    });
  });
  const close = (): void => {
    channel.resume();
    channel.stderr.resume();
    channel.end();
    channel.close();
  };
  return { stdin: channel, stdout: channel, stderr: channel.stderr, closed, close };
};
