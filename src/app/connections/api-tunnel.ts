import { randomBytes } from 'node:crypto';
import type { Duplex } from 'node:stream';
import { probeScript } from '../../engine/remote/probe-script.ts';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import { mapProbes, probesIn, type ProbeTree, type Probes } from '../../model/probe.ts';
import type { Become, Connection } from '../../model/session.ts';
import { realClock } from '../clock.ts';

interface TunnelOptions {
  /** The name of the remote host, for messages. */
  readonly host: string;
  readonly become?: Become | undefined;
  readonly signal: AbortSignal;
}

/** A tunnel to an HTTP API through a connection, for use outside of a task. */
export const tunnelOver = (connection: Connection, { host, become, signal }: TunnelOptions): ApiTunnel => ({
  run: randomBytes(6).toString('hex'),
  host,
  clock: realClock,
  signal,
  connect: async (to, port) => (await connection.forward(to, port)) as Duplex,
  async observe<Seen>(probes: Probes<Seen>) {
    const { script, read } = probeScript(probesIn(probes as ProbeTree));
    const seen = read((await connection.run({ script, signal, ...(become && { become }) })).stdout);
    const failed = [...seen.values()].find(one => one instanceof Error);
    if (failed) throw failed;
    return mapProbes(probes as ProbeTree, probe => seen.get(probe)) as Seen;
  },
  waiting: () => undefined,
});
