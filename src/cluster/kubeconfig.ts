import { type Document, isSeq, parseDocument, stringify } from 'yaml';
import * as z from 'zod';
import { KplayError } from '../model/errors.ts';

/** The contents of a kubeconfig. Certificates and keys are base64-encoded PEM. */
export interface ClusterAccess {
  readonly cluster: string;
  readonly server: string;
  readonly ca: string;
  readonly user: string;
  /** The fields of the user's entry. */
  readonly credentials: Readonly<Record<string, string>>;
}

const KINDS = ['cluster', 'user', 'context'] as const;
type Kind = (typeof KINDS)[number];
type Fields = Readonly<Record<string, unknown>>;

/** https://kubernetes.io/docs/reference/config-api/kubeconfig.v1/, as far as merging needs it. */
const configSchema = () => {
  const fields = z.record(z.string(), z.unknown()).nullish();
  const entries = z.array(z.looseObject({ name: z.coerce.string(), cluster: fields, user: fields, context: fields })).nullish();
  return z.looseObject({
    kind: z.literal('Config').nullish(),
    'current-context': z.coerce.string().nullish(),
    clusters: entries,
    users: entries,
    contexts: entries,
  });
};

export interface Kubeconfig {
  readonly file: string;
  readonly text: string;
  readonly document: Document;
  readonly config: z.output<ReturnType<typeof configSchema>>;
}

/** Fails with E_FILE. The parser's messages are left out, because they quote lines that may hold keys. */
export const parseKubeconfig = (text: string, file: string): Kubeconfig => {
  const refusal = (why: string): KplayError =>
    new KplayError('E_FILE', `${file} is not a valid kubeconfig: ${why}`, {
      hint: 'nothing was changed. Repair the file, or move it away',
    });
  // Version 1.1, as kubectl reads it: a name such as `no` has to be quoted.
  const document = parseDocument(text, { version: '1.1', logLevel: 'error' });
  const [error] = document.errors;
  if (error) throw refusal(`syntax error in line ${error.linePos?.[0].line ?? 1}`);
  let value: unknown;
  try {
    value = document.toJS();
  } catch {
    throw refusal('a YAML alias cannot be resolved');
  }
  const parsed = configSchema().safeParse(value ?? {});
  if (!parsed.success) throw refusal(`unexpected ${parsed.error.issues.map(({ path }) => path.join('.') || 'content').join(', ')}`);
  return { file, text, document, config: parsed.data };
};

const fieldsOf = ({ config }: Kubeconfig, kind: Kind, name: unknown): Fields | undefined => {
  const entry = config[`${kind}s`]?.find(one => one.name === String(name));
  return entry && (entry[kind] ?? {});
};

/** Extracts only these fields from a control plane node's admin.conf: an `exec` entry would run a host's command on the controller. */
export const adminAccessOf = (admin: Kubeconfig): ClusterAccess => {
  const context = fieldsOf(admin, 'context', admin.config['current-context']);
  const [cluster, user] = [fieldsOf(admin, 'cluster', context?.['cluster']), fieldsOf(admin, 'user', context?.['user'])];
  const field = (fields: Fields | undefined, name: string): string => {
    const value = fields?.[name];
    if (typeof value === 'number' || (typeof value === 'string' && value !== '')) return String(value);
    throw new KplayError('E_STATE', `${admin.file} has no ${name} for its current context`);
  };
  return {
    cluster: field(context, 'cluster'),
    server: field(cluster, 'server'),
    ca: field(cluster, 'certificate-authority-data'),
    user: 'kubernetes-admin',
    credentials: Object.fromEntries(['client-certificate-data', 'client-key-data'].map(name => [name, field(user, name)])),
  };
};

/** The name of the context and of the user. admin.conf has plain `kubernetes-admin`, which would collide with other clusters. */
export const contextName = ({ user, cluster }: ClusterAccess): string => `${user}@${cluster}`;

const entriesOf = (access: ClusterAccess): Readonly<Record<Kind, { readonly name: string; readonly fields: Fields }>> => {
  const name = contextName(access);
  return {
    cluster: { name: access.cluster, fields: { server: access.server, 'certificate-authority-data': access.ca } },
    user: { name, fields: access.credentials },
    context: { name, fields: { cluster: access.cluster, user: name } },
  };
};

export const kubeconfigText = (access: ClusterAccess): string => {
  const entries = entriesOf(access);
  const lists = KINDS.map(kind => [`${kind}s`, [{ name: entries[kind].name, [kind]: entries[kind].fields }]] as const);
  const config = { apiVersion: 'v1', kind: 'Config', ...Object.fromEntries(lists), 'current-context': contextName(access) };
  return stringify(config, { version: '1.1', lineWidth: 0 });
};

const certificatesIn = (pem: string): readonly string[] =>
  (pem.match(/-----BEGIN CERTIFICATE-----[^-]+/g) ?? []).map(block => block.replaceAll(/\s/g, ''));
const decoded = (base64: string): string => Buffer.from(base64, 'base64').toString();

/** E_STATE if entries with these names belong to another cluster. `readCa` reads a `certificate-authority` file; empty if it is missing. */
export const refuseCollision = (existing: Kubeconfig, access: ClusterAccess, readCa: (path: string) => string): void => {
  const name = contextName(access);
  const cluster = fieldsOf(existing, 'cluster', access.cluster);
  if (cluster) {
    const { 'certificate-authority-data': data, 'certificate-authority': path } = cluster;
    const trusted = certificatesIn(typeof data === 'string' ? decoded(data) : typeof path === 'string' ? readCa(path) : '');
    // During a CA rotation either side may have both the old and the new one.
    if (!certificatesIn(decoded(access.ca)).some(certificate => trusted.includes(certificate)))
      throw new KplayError('E_STATE', `${existing.file} already has a cluster "${access.cluster}" with a different CA`, {
        hint:
          'nothing was changed. Choose another name with --name. If the cluster was rebuilt or its CA rotated, run: ' +
          `kubectl config delete-cluster ${access.cluster}`,
      });
  }
  const other = existing.config.contexts?.find(
    one => (one.name === name || one.context?.['user'] === name) && String(one.context?.['cluster']) !== access.cluster,
  );
  if (other)
    throw new KplayError('E_STATE', `${existing.file} uses the name "${name}" for another cluster, in the context "${other.name}"`, {
      hint: 'nothing was changed. Choose another name with --name',
    });
};

/** kubectl refuses an entry that has these beside the embedded data, or would use them instead of the new credentials. */
const SUPERSEDED = new Set([
  'certificate-authority',
  'insecure-skip-tls-verify',
  'client-certificate',
  'client-key',
  'client-certificate-data',
  'client-key-data',
  'token',
  'tokenFile',
]);

/** The file's text with the cluster, user and context added or updated. All else stays, such as comments and a context's namespace. */
export const mergedKubeconfig = (existing: Kubeconfig, access: ClusterAccess, setsCurrent: boolean): string => {
  const document = existing.document.clone();
  if (existing.document.toJS() === null) document.contents = document.createNode({ apiVersion: 'v1', kind: 'Config' });
  const entries = entriesOf(access);
  for (const kind of KINDS) {
    const { name, fields } = entries[kind];
    const list = existing.config[`${kind}s`] ?? [];
    const index = list.findIndex(one => one.name === name);
    const kept = Object.entries(list[index]?.[kind] ?? {}).filter(([field]) => !SUPERSEDED.has(field));
    const entry = document.createNode({ ...list[index], name, [kind]: { ...Object.fromEntries(kept), ...fields } });
    if (list.length === 0 || !isSeq(document.get(`${kind}s`))) document.set(`${kind}s`, document.createNode(list));
    document.setIn([`${kind}s`, index < 0 ? list.length : index], entry);
  }
  if (setsCurrent) document.set('current-context', contextName(access));
  try {
    return existing.text.trimStart().startsWith('{') ? `${JSON.stringify(document, null, 2)}\n` : document.toString({ lineWidth: 0 });
  } catch (cause) {
    throw new KplayError('E_FILE', `${existing.file} has a YAML anchor in an entry that would be replaced`, {
      cause,
      hint: 'nothing was changed. Replace its aliases with their values',
    });
  }
};
