import * as z from 'zod';
import { basicAuth } from '../../model/basic-auth.ts';
import { HttpClient } from '../../hosts/http/client.ts';
import { Kubernetes, type ObjectRef } from '../kubernetes/client.ts';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import { KplayError } from '../../model/errors.ts';

/** The content of the Secret `reader`, which role logs creates. */
const access = z.object({
  url: z.url(),
  name: z.string(),
  inCluster: z.boolean(),
  hasPulse: z.boolean(),
  ca: z.string().optional(),
  cert: z.string().optional(),
  key: z.string().optional(),
  user: z.string().optional(),
  password: z.coerce.string().optional(),
});
const secret = z.object({ data: z.object({ 'store.json': z.string() }) });
const service = z.object({ spec: z.object({ clusterIP: z.string() }) });

export interface StoreAccess extends Disposable {
  /** Its collectors send a heartbeat every few seconds. */
  readonly hasPulse: boolean;
  search(request: object): Promise<unknown>;
}

const API_MS = 2000;
const SEARCH_MS = 20_000;

const refOf = (kind: string, name: string): ObjectRef => ({
  resource: { apiVersion: 'v1', kind, plural: `${kind.toLowerCase()}s`, namespaced: true },
  namespace: 'kplay-logs',
  name,
});

/** Connects to the log store through a control plane node; undefined if the cluster has no store. */
export const findStore = async (tunnel: ApiTunnel, kubeconfig: string): Promise<StoreAccess | undefined> => {
  using patient = await Kubernetes.connect(tunnel, { kubeconfig });
  const api = patient.withLimits({ end: tunnel.clock.tick() + API_MS });
  const found = await api.get(refOf('Secret', 'reader'));
  if (!found) return undefined;
  const given = access.parse(JSON.parse(Buffer.from(secret.parse(found).data['store.json'], 'base64').toString()));
  // Hosts do not resolve names through the cluster's DNS.
  const address = given.inCluster ? service.safeParse(await api.get(refOf('Service', 'store'))).data?.spec.clusterIP : undefined;
  return storeAt(tunnel, given, address);
};

export const storeAt = (
  tunnel: Pick<ApiTunnel, 'connect' | 'signal'>,
  { url, name, hasPulse, ca, cert, key, user, password }: z.output<typeof access>,
  address?: string,
): StoreAccess => {
  const { protocol, hostname: host, port: stated, pathname } = new URL(url);
  const isSecure = protocol === 'https:';
  const port = Number(stated || (isSecure ? 443 : 80));
  const headers = {
    'content-type': 'application/json',
    ...(user !== undefined && { authorization: basicAuth(user, password ?? '') }),
  };
  const http = new HttpClient({ host, port, headers, ...(isSecure && { tls: { ca, cert, key } }) }, () =>
    tunnel.connect(address ?? host, port),
  );
  const path = `${pathname.replace(/\/$/, '')}/${name}-2*/_search?allow_partial_search_results=false`;
  return {
    hasPulse,
    async search(request) {
      const signal = AbortSignal.any([tunnel.signal, AbortSignal.timeout(SEARCH_MS)]);
      const { status, body } = await http.send({ method: 'POST', path, body: JSON.stringify(request), signal });
      if (status !== 200) throw new KplayError('E_STATE', `HTTP ${status} ${/"reason":"([^"]+)/.exec(body)?.[1] ?? ''}`.trim());
      return JSON.parse(body);
    },
    [Symbol.dispose]: () => http[Symbol.dispose](),
  };
};
