import { isIPv4 } from 'node:net';
import * as z from 'zod';
import type { Headers, Origin } from '../../hosts/http/client.ts';
import { KplayError } from '../../model/errors.ts';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import { endpointOf } from '../../model/endpoint.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { parseYamlAll } from '../../ansible/yaml/parse.ts';
import { type KubeconfigEntry, readCredential, readHostFile, entryError, printablePath } from './kubeconfig-entry.ts';
import { list, text } from './fields.ts';
import { readLogin, user } from './login.ts';

const cluster = z.object({
  server: text,
  'certificate-authority': text,
  'certificate-authority-data': text,
  'tls-server-name': text,
  'insecure-skip-tls-verify': z.boolean().nullish(),
  'proxy-url': text,
});
type Cluster = z.output<typeof cluster>;

/** A list of named entries. An entry without a body is empty. */
const named = <Key extends string, Shape extends z.ZodType>(key: Key, shape: Shape) =>
  list(z.looseObject({ name: text }))
    .transform((all, context) => {
      const things = new Map<string, unknown>(all.map(one => [one.name ?? '', one[key] ?? {}]));
      if (things.size < all.length) context.addIssue({ code: 'custom', message: 'duplicate name' });
      return things;
    })
    .pipe(z.map(z.string(), shape));

/** https://kubernetes.io/docs/reference/config-api/kubeconfig.v1/. The omitted fields affect neither the identity nor the server. */
const schema = z.object({
  apiVersion: text.pipe(z.literal(['v1', undefined])),
  kind: text.pipe(z.literal(['Config', undefined])),
  'current-context': text,
  contexts: named('context', z.object({ cluster: text, user: text })),
  clusters: named('cluster', cluster),
  users: named('user', user),
});

/** The server, and the prefix of all request paths. */
export interface Access {
  readonly origin: Origin;
  readonly prefix: string;
  /** Headers with the credentials for the next request. */
  headers(): Promise<Headers>;
}

/**
 * Resolves a context of a kubeconfig on the task's host, and reads the files that it refers to. E_PROBE if a file is missing or unreadable,
 * E_STATE for an unsupported setting. Messages name files and keys, never their values.
 */
export const readKubeconfig = async (tunnel: ApiTunnel, path: string, wanted: string | undefined): Promise<Access> => {
  const config = parseKubeconfig(await readHostFile(tunnel, path), path);
  const name = wanted || config['current-context'];
  const context = name === undefined ? undefined : config.contexts.get(name);
  if (name === undefined || context === undefined) {
    const missing = name === undefined ? `no 'current-context'` : `no context '${name}'`;
    const known = [...config.contexts.keys()].join(', ');
    throw new KplayError('E_STATE', `${printablePath(path)} on ${tunnel.host} has ${missing}`, { hint: `available contexts: ${known}` });
  }
  const entry = (title: string): KubeconfigEntry => ({ tunnel, path, title });
  const missing = (kind: 'cluster' | 'user'): KplayError =>
    entryError(entry(`context '${name}'`), context[kind] === undefined ? `names no ${kind}` : `${kind} '${context[kind]}' does not exist`);
  const server = config.clusters.get(context.cluster ?? '');
  if (server === undefined) throw missing('cluster');
  const login = config.users.get(context.user ?? '');
  if (login === undefined) throw missing('user');
  const { tls, headers } = await readLogin(entry(`user '${context.user}'`), login);
  const { origin, prefix } = await readServer(entry(`cluster '${context.cluster}'`), server);
  return { origin: { ...origin, tls: { ...origin.tls, ...tls } }, prefix, headers };
};

const parseKubeconfig = (bytes: Buffer, path: string): z.output<typeof schema> => {
  const config = schema.safeParse(firstDocument(bytes.toString(), path));
  if (config.success) return config.data;
  const wrong = config.error.issues.map(({ path: keys, code, message }) => keys.join('.') + (code === 'custom' ? ` (${message})` : ''));
  const fields = wrong.filter(key => key !== '').join(', ');
  throw new KplayError('E_STATE', `${printablePath(path)} is not a kubeconfig${fields && `: invalid ${fields}`}`);
};
const firstDocument = (yaml: string, path: string): unknown => {
  try {
    const [first] = parseYamlAll(yaml, path);
    return first && toPlain(first.value);
  } catch (error) {
    // The parser's message may quote the file.
    if (error instanceof KplayError) return undefined;
    throw error;
  }
};

const readServer = async (entry: KubeconfigEntry, given: Cluster): Promise<Pick<Access, 'origin' | 'prefix'>> => {
  if (given['proxy-url'] !== undefined)
    throw entryError(entry, `'proxy-url' is not supported`, 'run the task on a host that reaches the server without a proxy');
  const url = parseServerUrl(entry, given.server ?? '');
  const ca = await readCredential(entry, 'certificate-authority', given);
  const isInsecure = given['insecure-skip-tls-verify'] === true;
  if (ca !== undefined && isInsecure) throw entryError(entry, `'insecure-skip-tls-verify' and a CA are both given`, 'keep one of them');
  if (ca?.includes('-----BEGIN CERTIFICATE-----') === false) throw entryError(entry, `'certificate-authority' contains no certificate`);
  const servername = given['tls-server-name'];
  return {
    prefix: url.pathname.replace(/\/+$/, ''),
    origin: {
      ...endpointOf(url),
      tls: { ...(ca && { ca }), ...(servername !== undefined && { servername }), ...(isInsecure && { rejectUnauthorized: false }) },
    },
  };
};

const parseServerUrl = (entry: KubeconfigEntry, server: string): URL => {
  const url = URL.parse(server);
  if (url && (url.username !== '' || url.password !== ''))
    throw entryError(entry, `'server' contains credentials`, `move them to the context's user`);
  if (url?.protocol !== 'https:') throw entryError(entry, `'server' is not an https URL: ${server}`);
  // A URL parser reads 010.0.0.1 as octal, which is probably not the intended host.
  if (isIPv4(url.hostname) && !server.includes(url.hostname)) throw entryError(entry, `'server' is not a URL in canonical form: ${server}`);
  return url;
};
