import * as z from 'zod';
import { type GuardClient, jsonOf, type Login, type Reply } from './guard.ts';

export const MASTERS = 'masters';

export const portOf = (host: string, ask: GuardClient): string => ask.variable(host, 'kube_api_port') ?? '6443';
export const addressOf = (host: string, ask: GuardClient): string =>
  ask.variable(host, 'node_address') ?? ask.variable(host, 'ansible_host') ?? host;
export const bracketed = (address: string): string => (address.includes(':') ? `[${address}]` : address);

/** Client certificates on a control plane node that may list Nodes and Pods, as role `pki` and kubeadm name them. */
const CLIENTS = ['scheduler', 'apiserver-kubelet-client'];
export const loginsOf = (master: string, ask: GuardClient): readonly Login[] => {
  const directory = ask.variable(master, 'kube_pki') ?? '/etc/kubernetes/pki';
  return CLIENTS.map(client => ({ ca: `${directory}/ca.crt`, cert: `${directory}/${client}.crt`, key: `${directory}/${client}.key` }));
};

/** `no rights`: HTTP 403, because RBAC is not loaded yet or denies all our clients. `dead`: nothing listens. `silent`: no response. */
export type Serving = 'ready' | 'not ready' | 'no rights' | 'dead' | 'silent';

/**
 * Whether an API server is ready: https://kubernetes.io/docs/reference/using-api/health-checks/. Tries anonymously, then with the host's
 * certificates. Authentication is configured at startup, so a 401 is permanent and proves that the server is up; a 403 may be transient.
 */
export const servingAt = async (from: string, place: string, ask: GuardClient): Promise<Serving> => {
  const url = `https://${place}/readyz`;
  let said = serving(await ask.http(from, { url }));
  for (const login of said === 'unauthenticated' || said === 'no rights' ? loginsOf(from, ask) : []) {
    const answer = serving(await ask.http(from, { url, login }));
    if (answer === 'ready' || answer === 'not ready') return answer;
    if (answer === 'no rights') said = answer;
  }
  return said === 'unauthenticated' ? 'ready' : said;
};
const serving = ({ status }: Reply): Serving | 'unauthenticated' => {
  if (status === 'refused') return 'dead';
  if (status === 'silent') return 'silent';
  if (status === 401) return 'unauthenticated';
  if (status === 403) return 'no rights';
  // A server that is rate limiting is serving requests.
  return status === 200 || status === 429 ? 'ready' : 'not ready';
};

/** Reads a path from the first API server that responds and authorizes one of its host's client certificates. */
export const fromApi = async <T>(path: string, shape: z.ZodType<T>, ask: GuardClient): Promise<T | undefined> => {
  for (const master of ask.hostsOf(MASTERS)) {
    const url = `https://${bracketed(addressOf(master, ask))}:${portOf(master, ask)}${path}`;
    for (const login of loginsOf(master, ask)) {
      const answer = await ask.http(master, { url, login });
      if (answer.status === 'refused') break;
      const read = shape.safeParse(jsonOf(answer)).data;
      if (read !== undefined) return read;
    }
  }
  return undefined;
};

const endpoints = z.object({
  kind: z.literal('Endpoints'),
  subsets: z.array(z.object({ addresses: z.array(z.object({ ip: z.string() })).default([]) })).default([]),
});
/** The addresses of all API servers, from the endpoints of the Service `kubernetes`; empty if they cannot be read. */
export const registeredServers = async (ask: GuardClient): Promise<readonly string[]> => {
  const found = await fromApi('/api/v1/namespaces/default/endpoints/kubernetes', endpoints, ask);
  return found?.subsets.flatMap(({ addresses }) => addresses.map(({ ip }) => ip)) ?? [];
};
