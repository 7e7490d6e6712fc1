import { connect, createServer, type Socket } from 'node:net';

/** A proxy that adds latency in front of a local port. */
export interface Network {
  readonly port: number;
  /** The Date.now() at which each round trip completed. */
  readonly answered: readonly number[];
  stop(): Promise<void>;
}

/** How early the millisecond timers of both directions may fire in total. */
const EARLY_MS = 3;

/**
 * A TCP proxy that delays both directions. Timers of equal length fire in order, which keeps the bytes in order. A round trip starts when
 * the client sends after a response, and ends when data arrives at least one round-trip time later. Data already in flight does not count.
 */
export const slowNetwork = async (to: number, delayMs: number): Promise<Network> => {
  const sockets = new Set<Socket>();
  const answered: number[] = [];
  const later = (then: () => void, ms = delayMs): void => void (ms === 0 ? then() : setTimeout(then, ms));
  const server = createServer({ noDelay: true, allowHalfOpen: true, pauseOnConnect: true }, client => {
    let asked: number | undefined;
    const sent = (): void => void (asked ??= Date.now());
    const received = (): void => {
      if (asked === undefined || Date.now() - asked < 2 * delayMs - EARLY_MS) return;
      answered.push(Date.now());
      asked = undefined;
    };
    // The TCP handshake takes a round trip too: the server accepts after half of it, and the client can send after all of it.
    later(() => {
      const upstream = connect({ port: to, host: '127.0.0.1', noDelay: true, allowHalfOpen: true });
      for (const socket of [client, upstream]) {
        sockets.add(socket);
        socket.on('close', () => sockets.delete(socket)).on('error', () => undefined);
      }
      forward(client, upstream, sent, () => undefined);
      forward(upstream, client, () => undefined, received);
      later(() => client.resume());
    });
  });
  const forward = (from: Socket, into: Socket, left: () => void, arrived: () => void): void => {
    from.on('data', (chunk: Buffer) => {
      left();
      later(() => {
        if (into.destroyed) return;
        into.write(chunk);
        arrived();
      });
    });
    from.on('end', () => later(() => into.end()));
    from.on('close', () => later(() => into.destroy()));
  };
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  return {
    port: typeof address === 'object' && address ? address.port : 0,
    answered,
    stop: () =>
      new Promise(resolve => {
        server.close(() => resolve());
        for (const socket of sockets) socket.destroy();
      }),
  };
};
