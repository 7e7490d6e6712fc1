import { randomBytes } from 'node:crypto';
import { Duplex } from 'node:stream';
import { KplayError } from '../../../model/errors.ts';
import type { Channel } from '../../shell/channel.ts';
import { sh } from '../../shell/sh.ts';

/**
 * SSH_OPEN_ADMINISTRATIVELY_PROHIBITED and SSH_OPEN_UNKNOWN_CHANNEL_TYPE (RFC 4254, 5.1): sshd_config(5) has AllowTcpForwarding no or a PermitOpen
 * without this address, or the server has no forwarding at all.
 */
const FORBIDDEN: readonly unknown[] = [1, 3];
export const isForwardingForbidden = (error: unknown): boolean =>
  error instanceof Error && error.cause instanceof Error && 'reason' in error.cause && FORBIDDEN.includes(error.cause.reason);

/**
 * Programs that connect their standard streams to a TCP address. They print a marker once the connection is open. nc itself does not tell when that is, so
 * with nc a refused connection looks like one that was closed.
 */
const BASH = `exec 3<>"/dev/tcp/$1/$2" || exit; echo "$0"; { cat <&3; kill $$; } & cat >&3; kill $!`;
const PYTHON = `import os, socket, sys, threading
s = socket.create_connection((sys.argv[2], int(sys.argv[3])))
os.write(1, (sys.argv[1] + "\\n").encode())
def back():
    while True:
        b = s.recv(65536)
        if not b: os._exit(0)
        while b: b = b[os.write(1, b):]
threading.Thread(target=back, daemon=True).start()
while True:
    b = os.read(0, 65536)
    if not b: os._exit(0)
    s.sendall(b)`;
const RELAY = `if command -v bash >/dev/null; then exec bash -c "$4" "$1" "$2" "$3"; fi
if command -v python3 >/dev/null; then exec python3 -c "$5" "$1" "$2" "$3"; fi
echo "$1"; exec nc "$2" "$3"`;

/** Opens a TCP stream from the host through a program there, for when sshd forwards none. Fails with E_CONNECT if that cannot connect either. */
export const forwardThroughProgram = async (
  name: string,
  start: (command: string) => Promise<Channel>,
  host: string,
  port: number,
): Promise<Duplex> => {
  const marker = `kplay-${randomBytes(9).toString('hex')}`;
  const channel = await start(sh`exec /bin/sh -c ${RELAY} sh ${marker} ${host} ${port} ${BASH} ${PYTHON}`);
  const { stdout, stderr, closed } = channel;
  const errors: Buffer[] = [];
  stderr.on('data', (chunk: Buffer) => errors.push(chunk));
  let output = Buffer.alloc(0);
  const { promise: open, resolve, reject } = Promise.withResolvers<void>();
  const onData = (chunk: Buffer): void => {
    output = Buffer.concat([output, chunk]);
    if (output.includes(`${marker}\n`)) resolve();
  };
  stdout.on('data', onData);
  void closed.then(reason =>
    reject(new KplayError('E_CONNECT', `${host} port ${port} cannot be reached from ${name}: ${errors.join('').trim() || reason}.`)),
  );
  await open;
  stdout.off('data', onData);
  const stream = duplexOf(channel);
  const rest = output.subarray(output.indexOf(`${marker}\n`) + marker.length + 1);
  if (rest.length > 0) stream.push(rest);
  return stream;
};

/** A program's stdin and stdout as one stream. The end of the program is the end of the stream, not an error, as with a socket. */
export const duplexOf = ({ stdin, stdout, close }: Channel): Duplex => {
  const stream = new Duplex({
    read: () => void stdout.resume(),
    write: (chunk, _encoding, done) => void stdin.write(chunk, done),
    final: done => void stdin.end(done),
    destroy: (error, done) => {
      close();
      done(error);
    },
  });
  stdin.on('error', error => stream.destroy(error));
  stdout
    .on('data', chunk => {
      if (!stream.push(chunk)) stdout.pause();
    })
    .once('end', () => stream.push(null));
  return stream;
};
