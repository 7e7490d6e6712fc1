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

/** A list of named things; one that says nothing of itself is empty. */
const named = <Key extends string, Shape extends z.ZodType>(key: Key, shape: Shape) =>
  list(z.looseObject({ name: text }))
    .transform((all, context) => {
      const things = new Map<string, unknown>(all.map(one => [one.name ?? '', one[key] ?? {}]));
      if (things.size < all.length) context.addIssue({ code: 'custom', message: 'two have the same name' });
      return things;
    })
    .pipe(z.map(z.string(), shape));

/** https://kubernetes.io/docs/reference/config-api/kubeconfig.v1/. Fields that are not here decide neither who asks nor whom. */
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
 * What a kubeconfig on the task's host says of a context, with the files it names. E_PROBE where a file is not there or not readable, E_STATE
 * where it says what is not supported. Messages name files and keys, never what they hold.
 */
export const readKubeconfig = async (tunnel: ApiTunnel, path: string, wanted: string | undefined): Promise<Access> => {
  const config = parseKubeconfig(await readHostFile(tunnel, path), path);
  const name = wanted || config['current-context'];
  const context = name === undefined ? undefined : config.contexts.get(name);
  if (name === undefined || context === undefined) {
    const missing = name === undefined ? `no 'current-context'` : `no context '${name}'`;
    const known = [...config.contexts.keys()].join(', ');
    throw new KplayError('E_STATE', `${printablePath(path)} on ${tunnel.host} has ${missing}`, { hint: `contexts are: ${known}` });
  }
  const entry = (title: string): KubeconfigEntry => ({ tunnel, path, title });
  const missing = (kind: 'cluster' | 'user'): KplayError =>
    entryError(entry(`context '${name}'`), context[kind] === undefined ? `names no ${kind}` : `there is no ${kind} '${context[kind]}'`);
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
  const told = wrong.filter(key => key !== '').join(', ');
  throw new KplayError('E_STATE', `${printablePath(path)} is not a kubeconfig${told && `: wrong is ${told}`}`);
};
const firstDocument = (yaml: string, path: string): unknown => {
  try {
    const [first] = parseYamlAll(yaml, path);
    return first && toPlain(first.value);
  } catch (error) {
    // What the parser says may quote the text.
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
  if (ca !== undefined && isInsecure)
    throw entryError(entry, `'insecure-skip-tls-verify' and a certificate authority are both given`, 'keep one of them');
  if (ca?.includes('-----BEGIN CERTIFICATE-----') === false) throw entryError(entry, `'certificate-authority' holds no certificate`);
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
    throw entryError(entry, `'server' holds a login`, `give it to the context's user`);
  if (url?.protocol !== 'https:') throw entryError(entry, `'server' is no https address: ${server}`);
  // 010.0.0.1 is another host to a URL's parser than to whoever wrote it.
  if (isIPv4(url.hostname) && !server.includes(url.hostname))
    throw entryError(entry, `'server' is no address in its usual form: ${server}`);
  return url;
};
