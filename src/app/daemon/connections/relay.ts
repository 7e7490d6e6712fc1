import type { Socket } from 'node:net';
import type { Duplex, Readable } from 'node:stream';
import type { Channel } from '../../../hosts/shell/channel.ts';
import { LinkLost } from '../../../hosts/transport/shell/link-lost.ts';
import { forward, startProgram } from '../../../hosts/transport/ssh/channels.ts';
import { type ChannelReply, type ChannelRequest, frameHeader, FRAMES, type ProgramEnd, serializeError, toLine } from './protocol.ts';
import type { Lease } from './server-session.ts';

/** Opens a program or a TCP stream over a run's login and relays its bytes, until it or the socket ends. */
export const relay = async (socket: Socket, request: ChannelRequest, lease: Lease | undefined): Promise<void> => {
  const reply = (message: ChannelReply): string => toLine(message);
  const login = lease?.handle?.login;
  if (!lease || !login) return void socket.end(reply({ error: serializeError(new LinkLost('the host', 'closed', false)), lost: 'closed' }));
  const { target } = lease.route;
  lease.sockets.add(socket);
  socket.on('close', () => lease.sockets.delete(socket));
  try {
    if ('command' in request) relayProgram(socket, await startProgram(login, target, request.command, request.env), login.lostReason);
    else relayStream(socket, await forward(login, target, request.host, request.port));
  } catch (error) {
    socket.end(reply({ error: serializeError(error), ...lostField(login.lostReason()) }));
  }
};

const OPENED = toLine({} satisfies ChannelReply);
const lostField = (lost: string | undefined): { lost?: string } => (lost === undefined ? {} : { lost });

const relayProgram = (socket: Socket, channel: Channel, lostReason: () => string | undefined): void => {
  if (socket.destroyed) return channel.close();
  socket.write(OPENED);
  const relayOutput = (kind: number, output: Readable): void => {
    output.on('data', (bytes: Buffer) => {
      socket.cork();
      socket.write(frameHeader(kind, bytes.length));
      const hasRoom = socket.write(bytes);
      socket.uncork();
      if (hasRoom || socket.destroyed) return;
      output.pause();
      socket.once('drain', () => output.resume());
    });
  };
  relayOutput(FRAMES.stdout, channel.stdout);
  relayOutput(FRAMES.stderr, channel.stderr);
  channel.stdin.on('error', () => undefined);
  socket.pipe(channel.stdin);
  socket.on('close', () => channel.close());
  void channel.closed.then(reason => {
    const end = Buffer.from(JSON.stringify({ reason, ...lostField(lostReason()) } satisfies ProgramEnd));
    if (socket.writable) socket.end(Buffer.concat([frameHeader(FRAMES.end, end.length), end]));
  });
};

const relayStream = (socket: Socket, stream: Duplex): void => {
  if (socket.destroyed) return void stream.destroy();
  socket.write(OPENED);
  stream.on('error', () => socket.destroy()).on('close', () => socket.end());
  socket.on('close', () => stream.destroy());
  socket.pipe(stream).pipe(socket);
};
