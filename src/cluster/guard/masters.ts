import * as z from 'zod';
import { type GuardClient, jsonOf, type Login, type Reply } from './guard.ts';

export const MASTERS = 'masters';

export const portOf = (host: string, ask: GuardClient): string => ask.variable(host, 'kube_api_port') ?? '6443';
export const addressOf = (host: string, ask: GuardClient): string =>
  ask.variable(host, 'node_address') ?? ask.variable(host, 'ansible_host') ?? host;
export const bracketed = (address: string): string => (address.includes(':') ? `[${address}]` : address);

/** Client certificates on a master that may list nodes and pods: as the role `pki` issues them, and as kubeadm does. */
const CLIENTS = ['scheduler', 'apiserver-kubelet-client'];
export const loginsOf = (master: string, ask: GuardClient): readonly Login[] => {
  const folder = ask.variable(master, 'kube_pki') ?? '/etc/kubernetes/pki';
  return CLIENTS.map(client => ({ ca: `${folder}/ca.crt`, cert: `${folder}/${client}.crt`, key: `${folder}/${client}.key` }));
};

/** `no rights`: it lives, and who may ask it that is not known yet, or is nobody whom we can be. `dead`: nothing listens. `silent`: it does not say. */
export type Serving = 'ready' | 'not ready' | 'no rights' | 'dead' | 'silent';

/**
 * Whether an API server takes requests: https://kubernetes.io/docs/reference/using-api/health-checks/. Where not everybody may ask, a master's certificates
 * do. Whom it knows (401) it is told when it is started, so one that knows nobody lives and never will; what they may do (403) it has to read first.
 */
export const servingAt = async (from: string, place: string, ask: GuardClient): Promise<Serving> => {
  const url = `https://${place}/readyz`;
  let said = serving(await ask.http(from, { url }));
  for (const login of said === 'stranger' || said === 'no rights' ? loginsOf(from, ask) : []) {
    const answer = serving(await ask.http(from, { url, login }));
    if (answer === 'ready' || answer === 'not ready') return answer;
    if (answer === 'no rights') said = answer;
  }
  return said === 'stranger' ? 'ready' : said;
};
const serving = ({ status }: Reply): Serving | 'stranger' => {
  if (status === 'refused') return 'dead';
  if (status === 'silent') return 'silent';
  if (status === 401) return 'stranger';
  if (status === 403) return 'no rights';
  // Too many requests are many requests that it takes.
  return status === 200 || status === 429 ? 'ready' : 'not ready';
};

/** What the first master's API server gives that answers and lets one of its clients see it. */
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
/** Addresses of all API servers that have registered themselves, as the cluster's own Service has them; none where nobody may see that. */
export const registeredServers = async (ask: GuardClient): Promise<readonly string[]> => {
  const found = await fromApi('/api/v1/namespaces/default/endpoints/kubernetes', endpoints, ask);
  return found?.subsets.flatMap(({ addresses }) => addresses.map(({ ip }) => ip)) ?? [];
};
