import type { Address, Become, Connection } from '../../model/session.ts';
import { sh } from '../shell/sh.ts';
import { becomePrefix } from './shell/become.ts';

/** Hears by which command a shell on a host was begun: one for the login, and one for each user that a task has become. */
export type SessionListener = (host: string, command: string, client?: string) => void;

const loginBy = ({ connection, user, host, port }: Address): string =>
  connection === 'local'
    ? '/bin/sh'
    : sh`ssh ${port === undefined ? [] : ['-p', String(port)]} ${user === undefined ? host : `${user}@${host}`}`;

/** A connection that tells how it is used. */
export const withSessionLog = (connection: Connection, address: Address, tell: SessionListener, client?: string): Connection => {
  const known = new Set<string>();
  const tellOf = (become: Become): void => {
    const command = becomePrefix(become);
    if (!known.has(command)) tell(address.name, command);
    known.add(command);
  };
  tell(address.name, loginBy(address), client);
  return {
    ...connection,
    run(request) {
      if (request.become) tellOf(request.become);
      return connection.run(request);
    },
    forward: (host, port) => connection.forward(host, port),
    close: keep => connection.close(keep),
  };
};
