import { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';

export const CHANNELS = 'v4.channel.k8s.io';
/** The size of the kubelet's read buffer. */
const MOST_FRAME_BYTES = 32 << 10;

/**
 * A stream to one port of a pod. Each message starts with its channel, 0 for data and 1 for errors; a channel's first has only the port
 * (k8s.io/kubelet/pkg/cri/streaming/portforward/websocket.go).
 */
export const forwardedStream = (socket: WebSocket): Duplex => {
  const greeted = new Set<number | undefined>();
  const stream = new Duplex({
    read: () => socket.resume(),
    write(chunk: Buffer, _encoding, done) {
      for (let at = 0; at < chunk.length; at += MOST_FRAME_BYTES) {
        const end = at + MOST_FRAME_BYTES;
        socket.send(Buffer.concat([Buffer.of(0), chunk.subarray(at, end)]), end < chunk.length ? undefined : error => done(error));
      }
      if (chunk.length === 0) done();
    },
    destroy(error, done) {
      socket.terminate();
      done(error);
    },
  });
  socket.on('message', (message: Buffer) => {
    const [channel] = message;
    if (!greeted.has(channel)) greeted.add(channel);
    else if (channel !== 0) stream.push(null);
    else if (!stream.push(message.subarray(1))) socket.pause();
  });
  // The reader only needs to know that the stream has ended.
  socket.on('error', () => undefined).on('close', () => stream.push(null));
  return stream.on('error', () => undefined);
};
