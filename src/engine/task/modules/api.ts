import type { Duplex } from 'node:stream';
import type { ApiTunnel } from '../../../model/api-tunnel.ts';
import type { AnyApiModule } from '../../../model/catalog.ts';
import { KplayError } from '../../../model/errors.ts';
import { convergeApi } from '../../remote/converge.ts';
import type { Result } from '../../result/result.ts';
import type { ModuleExecution, TaskExecution } from '../execution.ts';
import { awaitHostCall, type HostCall, openHostCall, resultOfCall, withInvocation } from './host-call.ts';

/** Runs a module that calls an API (Kubernetes, etcd) from the controller, through the connection to the task's host. */
export const runApiModule = async (execution: ModuleExecution, module: AnyApiModule): Promise<Result> => {
  const call = await openHostCall(execution);
  const work = withApiTunnel(execution, call.invocation, tunnel => convergeApi({ ...call.invocation, module }, call.runtime, tunnel));
  return withInvocation(execution, resultOfCall(await awaitHostCall(execution, call, work)));
};

/** Closes every stream of the tunnel when `use` ends. */
const withApiTunnel = async <T>(
  { context, task, info, host }: TaskExecution,
  { where, timeoutMs }: HostCall['invocation'],
  use: (tunnel: ApiTunnel) => Promise<T>,
): Promise<T> => {
  const { clock, emit, signal } = context.io;
  const streams = new Set<Duplex>();
  const [finished, timeout] = [new AbortController(), new AbortController()];
  if (timeoutMs !== undefined)
    clock.wait(timeoutMs, finished.signal).then(
      () => timeout.abort(new KplayError('E_TIMEOUT', `The task timed out after ${timeoutMs / 1000} s`, { at: task.at })),
      () => undefined,
    );
  const { address, connection } = where.target;
  const tunnel: ApiTunnel = {
    run: context.runId,
    host: address.name,
    clock,
    signal: AbortSignal.any([signal, timeout.signal]),
    async connect(to, port) {
      const stream = (await connection.forward(to, port)) as Duplex;
      streams.add(stream);
      stream.once('close', () => streams.delete(stream));
      return stream;
    },
    observe: probes => context.observer.observe(where, probes),
    waiting: reason => emit({ type: 'host-wait', task: info, host: host.name, reason }),
  };
  try {
    return await use(tunnel);
  } finally {
    finished.abort();
    for (const stream of streams) stream.destroy();
  }
};
