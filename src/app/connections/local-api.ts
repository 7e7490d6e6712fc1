import { homedir } from 'node:os';
import { join } from 'node:path';
import { Kubernetes } from '../../cluster/kubernetes/client.ts';
import { connectLocal } from '../../hosts/transport/local.ts';
import { realClock } from '../clock.ts';
import type { managementCluster } from '../settings/definitions/commands.ts';
import type { ValuesOf } from '../settings/option.ts';
import type { Env } from '../system.ts';
import { tunnelOver } from './api-tunnel.ts';

/** The namespace has a default on the command line. */
export type KubeconfigOptions = ValuesOf<typeof managementCluster.options> & { readonly namespace: string };

const TIMEOUT_MS = 10_000;

/** The same precedence as kubectl's. */
export const kubeconfigOf = ({ kubeconfig }: Pick<KubeconfigOptions, 'kubeconfig'>, env: Env): string =>
  kubeconfig ?? (env['KUBECONFIG'] || join(homedir(), '.kube/config'));

/** Runs `work` with a Kubernetes API that is reached directly from the controller. */
export const withLocalApi = async <T>(kubeconfig: string, signal: AbortSignal, work: (api: Kubernetes) => Promise<T>): Promise<T> => {
  const here = { name: 'this machine', connection: 'local', host: 'localhost', timeoutMs: TIMEOUT_MS } as const;
  const connection = await connectLocal(here, realClock);
  try {
    using api = await Kubernetes.connect(tunnelOver(connection, { host: here.name, signal }), { kubeconfig });
    return await work(api);
  } finally {
    await connection.close();
  }
};
