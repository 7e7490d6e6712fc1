import * as z from 'zod';
import { basicAuth } from '../../model/basic-auth.ts';
import type { Headers, Origin } from '../../hosts/http/client.ts';
import type { ProbeKind } from '../../model/probe.ts';
import { secret } from '../../hosts/probes/content.ts';
import { resolvePath, type KubeconfigEntry, readCredential, readHostFile, entryError } from './kubeconfig-entry.ts';
import { list, text } from './fields.ts';

/** Fields of a user: https://kubernetes.io/docs/reference/config-api/kubeconfig.v1/#AuthInfo */
export const user = z.object({
  'client-certificate': text,
  'client-certificate-data': text,
  'client-key': text,
  'client-key-data': text,
  token: text,
  tokenFile: text,
  username: text,
  password: text,
  as: text,
  'as-uid': text,
  'as-groups': list(z.string()),
  'as-user-extra': z
    .record(z.string(), list(z.string()))
    .nullish()
    .transform(extra => extra ?? {}),
  exec: z.unknown().optional(),
  'auth-provider': z.unknown().optional(),
});
export type User = z.output<typeof user>;

/** The credentials of a user. */
export interface Login {
  readonly tls: Pick<NonNullable<Origin['tls']>, 'cert' | 'key'>;
  /** Headers for the next request: the token may have been renewed since the last one. */
  headers(): Promise<Headers>;
}

/** The credentials, by client-go's rules. E_STATE if they are ambiguous or not supported: no other user may be used instead. */
export const readLogin = async (entry: KubeconfigEntry, given: User): Promise<Login> => {
  for (const key of ['exec', 'auth-provider'] as const)
    if (given[key] !== undefined && given[key] !== null)
      throw entryError(
        entry,
        `authenticates with '${key}', which is not supported`,
        'use a kubeconfig with a client certificate or a token',
      );
  const hasToken = given.token !== undefined || given.tokenFile !== undefined;
  if ((hasToken && given.username !== undefined) || (given.token !== undefined && given.password !== undefined))
    throw entryError(entry, `a token and 'username' or 'password' are both given`, 'keep one of them');
  const acting = impersonation(entry, given);
  const [tls, token] = [await readKeyPair(entry, given), await tokenSource(entry, given)];
  if (token === undefined && tls.cert === undefined && given.password !== undefined && given.username === undefined)
    throw entryError(entry, `'password' is set without 'username'`);
  const basic = token === undefined ? basicAuthHeader(given) : {};
  return { tls, headers: async () => ({ ...acting, ...(token ? { authorization: `Bearer ${await token()}` } : basic) }) };
};

const readKeyPair = async (entry: KubeconfigEntry, given: User): Promise<Login['tls']> => {
  const cert = await readCredential(entry, 'client-certificate', given);
  // As in kubectl, a key without a certificate is ignored.
  if (cert === undefined) return {};
  const key = await readCredential(entry, 'client-key', given);
  if (key === undefined) throw entryError(entry, `'client-certificate' is set without 'client-key'`);
  try {
    process.getBuiltinModule('node:tls').createSecureContext({ cert, key });
  } catch (cause) {
    throw entryError(
      entry,
      `'client-certificate' and 'client-key' do not match: ${cause instanceof Error ? cause.message : String(cause)}`,
    );
  }
  return { cert, key };
};

const basicAuthHeader = ({ username, password = '' }: User): Headers =>
  username === undefined ? {} : { authorization: basicAuth(username, password) };

/** https://kubernetes.io/docs/reference/access-authn-authz/authentication/#user-impersonation */
const impersonation = (entry: KubeconfigEntry, { as, 'as-uid': uid, 'as-groups': groups, 'as-user-extra': extra }: User): Headers => {
  if (as === undefined) {
    if (uid === undefined && groups.length === 0 && Object.keys(extra).length === 0) return {};
    throw entryError(entry, `'as-uid', 'as-groups' and 'as-user-extra' need 'as'`);
  }
  const headers = new Map<string, readonly string[]>();
  const add = (field: string, name: string, values: readonly string[]): void => {
    if (!values.every(isSendable)) throw entryError(entry, `'${field}' contains characters that are not allowed in an HTTP header`);
    if (values.length > 0) headers.set(name, [...(headers.get(name) ?? []), ...values]);
  };
  add('as', 'impersonate-user', [as]);
  add('as-uid', 'impersonate-uid', uid === undefined ? [] : [uid]);
  add('as-groups', 'impersonate-group', groups);
  for (const [key, values] of Object.entries(extra)) add('as-user-extra', `impersonate-extra-${escaped(key)}`.toLowerCase(), values);
  return Object.fromEntries(headers);
};
/** Escapes what is not allowed in a header's name, and the escape sign itself. */
const escaped = (key: string): string =>
  key.replaceAll(/[^\w!#$&'*+.^`|~-]/gu, char => [...Buffer.from(char)].map(byte => `%${byte.toString(16).padStart(2, '0')}`).join(''));
const isSendable = (value: string): boolean => !/[^\P{Cc}\t]/u.test(value);

/** How long a token from a file is used before the file is read again. Tokens are renewed minutes before the old one expires. */
const RENEW_MS = 10_000;
/** Other programs rotate the file, so a cached probe result must not be used. */
const refreshedSecret: ProbeKind<Buffer | undefined> = { ...secret, name: 'renewed secret', looksAt: 'outside' };

/** The file's token has precedence over `token`. If the file has none at the moment, the last one is used. */
const tokenSource = async (entry: KubeconfigEntry, { token: fixed, tokenFile }: User): Promise<(() => Promise<string>) | undefined> => {
  const proper = (token: string, field: string): string => {
    const trimmed = token.trim();
    if (trimmed === '' || !isSendable(trimmed)) throw entryError(entry, `'${field}' contains no valid token`);
    return trimmed;
  };
  const own = fixed === undefined ? undefined : proper(fixed, 'token');
  if (tokenFile === undefined) return own === undefined ? undefined : () => Promise.resolve(own);
  const { clock } = entry.tunnel;
  const look = async (): Promise<string> =>
    proper((await readHostFile(entry.tunnel, resolvePath(entry, tokenFile), refreshedSecret)).toString(), 'tokenFile');
  let last = await look().catch((error: unknown) => {
    if (own === undefined) throw error;
    return own;
  });
  let due = clock.tick() + RENEW_MS;
  return async () => {
    if (clock.tick() < due) return last;
    due = clock.tick() + RENEW_MS;
    // If the file cannot be read, the previous token is used: it may still be valid.
    last = await look().catch(() => last);
    return last;
  };
};
