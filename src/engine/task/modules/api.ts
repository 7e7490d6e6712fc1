import type { Duplex } from 'node:stream';
import { KplayError } from '../../../model/errors.ts';
import type { ApiTunnel } from '../../../model/api-tunnel.ts';
import type { RunContext } from '../../state/run-context.ts';
import type { ExecutionContext } from '../../remote/targets.ts';
import type { TaskRun } from '../execution.ts';

/** Gives one task a tunnel through its host's connection, and closes every stream of it at the end. */
export const withApiTunnel = async <T>(
  { options, observer }: RunContext,
  { task, info, host }: TaskRun,
  { where, timeoutMs }: { readonly where: ExecutionContext; readonly timeoutMs?: number },
  invocation: (tunnel: ApiTunnel) => Promise<T>,
): Promise<T> => {
  const { clock, emit } = options;
  const streams = new Set<Duplex>();
  const [over, late] = [new AbortController(), new AbortController()];
  if (timeoutMs !== undefined)
    clock.wait(timeoutMs, over.signal).then(
      () => late.abort(new KplayError('E_TIMEOUT', `The task took longer than ${timeoutMs / 1000} s`, { at: task.at })),
      () => undefined,
    );
  const { address, connection } = where.target;
  const tunnel: ApiTunnel = {
    run: options.run,
    host: address.name,
    clock,
    signal: AbortSignal.any([options.signal, late.signal]),
    async connect(to, port) {
      const stream = (await connection.forward(to, port)) as Duplex;
      streams.add(stream);
      stream.once('close', () => streams.delete(stream));
      return stream;
    },
    observe: probes => observer.observe(where, probes),
    waiting: reason => emit({ type: 'host-wait', task: info, host: host.name, reason }),
  };
  try {
    return await invocation(tunnel);
  } finally {
    over.abort();
    for (const stream of streams) stream.destroy();
  }
};
