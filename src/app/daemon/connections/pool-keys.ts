import { hash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { listAgentKeys } from '../../../hosts/transport/ssh/agent.ts';
import { type Hop, keyFilesOf } from '../../../hosts/transport/ssh/hop.ts';
import type { Route } from '../../../hosts/transport/ssh/route.ts';

/**
 * Makes the key of a login in the connection pool. It covers everything that a login depends on: the whole route, and the credentials as
 * they are now. A run with another password, another key in the same file or other keys in the agent gets a new login. Host keys are not
 * part of it, because they are verified again.
 */
export class PoolKeys {
  /** Reads that have not finished. Most hosts are reached with the same keys and at the same time. */
  readonly #digests = new Map<string, Promise<string>>();
  readonly #agentKeys = new Map<string, Promise<readonly Buffer[]>>();

  async keyOf({ target, jumps }: Route): Promise<string> {
    const hops = [...jumps, target];
    const credentials = await Promise.all(hops.map(hop => this.#credentialsOf(hop)));
    return hash('sha256', JSON.stringify([hops, credentials]), 'base64');
  }

  async #credentialsOf(hop: Hop): Promise<readonly string[]> {
    const { agentSocket, timeoutMs } = hop;
    const digests = await Promise.all(keyFilesOf(hop).map(file => sharePending(this.#digests, file, digestOf)));
    const agentKeys =
      agentSocket === undefined ? [] : await sharePending(this.#agentKeys, agentSocket, socket => listAgentKeys(socket, timeoutMs));
    return [...digests, ...agentKeys.map(key => key.toString('base64'))];
  }
}

/** Calls `read`, or waits for a call with the same name that has not finished. */
const sharePending = <T>(pending: Map<string, Promise<T>>, name: string, read: (name: string) => Promise<T>): Promise<T> => {
  let reading = pending.get(name);
  if (!reading) pending.set(name, (reading = read(name).finally(() => pending.delete(name))));
  return reading;
};

/** The digest of a file's contents, or the code of the error that reading it gives. */
const digestOf = (file: string): Promise<string> =>
  readFile(file).then(
    text => hash('sha256', text, 'base64'),
    (error: NodeJS.ErrnoException) => String(error.code),
  );
