import { connect } from 'node:net';
import type { Clock } from '../../model/clock.ts';
import type { Address, Connection } from '../../model/session.ts';
import { connectionOver } from './connection.ts';
import { spawnChannel } from './shell/process.ts';

/** Node gives its children sockets, which cannot be reopened as /dev/stdout or /dev/stderr. Ansible gives them pipes, and so do these two `cat`s. */
const PIPES = '{ { eval "$1" 2>&1 >&3 3>&- | cat >&2; } 3>&1 | cat; }';

/** A connection to the controller itself. */
export const connectLocal = ({ name, timeoutMs }: Address, clock: Clock): Promise<Connection> =>
  connectionOver({
    host: name,
    clock,
    timeoutMs,
    mostAside: Number.POSITIVE_INFINITY,
    start: command => spawnChannel(['/bin/sh', '-c', PIPES, '/bin/sh', command]),
    forward: (host, port) =>
      new Promise((resolve, reject) => {
        const socket = connect({ host, port });
        socket.once('connect', () => resolve(socket)).once('error', reject);
      }),
    end: () => undefined,
    lostReason: () => undefined,
  });
