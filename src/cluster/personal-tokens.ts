import * as z from 'zod';
import { KplayError } from '../model/errors.ts';
import type { Kubernetes, ObjectRef } from './kubernetes/client.ts';
import type { Manifest } from './kubernetes/manifest.ts';

/*
 * Short-lived credentials for people. Kubernetes cannot revoke a certificate, so each person is a ServiceAccount: a token holds the
 * account's UID, and is void once that account is deleted, even if another of the same name is created.
 */

const NAMESPACE = 'kplay-users';
const RBAC = 'rbac.authorization.k8s.io';
const DEFAULT_ROLE = 'cluster-admin';
const APPLY = { fieldManager: 'kplay', force: true, dryRun: false };
/** The TokenRequest API's minimum. */
const MIN_TTL_MS = 600_000;
const MAX_TTL_MS = 30 * 86_400_000;

const ref = (apiVersion: string, kind: string, name: string, namespace?: string): ObjectRef => ({
  resource: { apiVersion, kind, plural: `${kind.toLowerCase()}s`, namespaced: namespace !== undefined },
  name,
  namespace,
});
const accountOf = (person: string): ObjectRef => ref('v1', 'ServiceAccount', person, NAMESPACE);
const bindingOf = (person: string): ObjectRef => ref(`${RBAC}/v1`, 'ClusterRoleBinding', `kplay-user:${person}`);

export interface TokenRequest {
  readonly person: string;
  readonly ttlMs: number;
  /** Unset: the person keeps the current ClusterRole. */
  readonly role: string | undefined;
}
export interface Token {
  readonly token: string;
  /** The API server may have shortened the validity. */
  readonly expires: string;
  readonly role: string;
}

/** Fails with E_USAGE. `default` is the account that Kubernetes creates in every namespace. */
export const checkPerson = (person: string): void => {
  if (
    !/^[a-z\d](?:[a-z\d.-]{0,61}[a-z\d])?$/.test(person) ||
    /\.[.-]|-\./.test(person) ||
    person === 'default' ||
    person === 'kubernetes-admin'
  )
    throw new KplayError('E_USAGE', `${JSON.stringify(person)} cannot be a user name`, {
      hint: 'use up to 63 lower-case letters, digits, hyphens and dots. default and kubernetes-admin are reserved',
    });
};
export const checkTtl = (ttlMs: number): void => {
  if (ttlMs < MIN_TTL_MS || ttlMs > MAX_TTL_MS) throw new KplayError('E_USAGE', '--ttl must be between 10m and 30d');
};

export const issueToken = async (api: Kubernetes, { person, ttlMs, role: wanted }: TokenRequest): Promise<Token> => {
  const apply = ({ resource, name, namespace }: ObjectRef, fields: Manifest = {}): Promise<Manifest> =>
    api.apply(
      { resource, name, namespace },
      { apiVersion: resource.apiVersion, kind: resource.kind, metadata: { name }, ...fields },
      APPLY,
    );
  const binding = z.object({ roleRef: z.object({ name: z.string() }) }).optional();
  const current = binding.parse(await api.get(bindingOf(person)))?.roleRef.name;
  const role = wanted ?? current ?? DEFAULT_ROLE;
  // Kubernetes would bind a role that does not exist.
  if ((await api.get(ref(`${RBAC}/v1`, 'ClusterRole', role))) === undefined)
    throw new KplayError('E_STATE', `the cluster has no ClusterRole ${role}`, {
      hint: 'use view, edit, admin, cluster-admin or one of your own',
    });
  await apply(ref('v1', 'Namespace', NAMESPACE));
  await apply(accountOf(person));
  // The role of a binding cannot be changed.
  if (current !== undefined && current !== role) await api.remove(bindingOf(person));
  await apply(bindingOf(person), {
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: role },
    subjects: [{ kind: 'ServiceAccount', name: person, namespace: NAMESPACE }],
  });
  const request = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec: { expirationSeconds: ttlMs / 1000 } };
  const response = z.object({ status: z.object({ token: z.string(), expirationTimestamp: z.string() }) });
  const { token, expirationTimestamp } = response.parse(await api.post(accountOf(person), 'token', request)).status;
  return { token, expires: expirationTimestamp, role };
};

/** Returns whether the person had access. The binding goes first: API servers cache a token's validity for some seconds. */
export const revokeTokens = async (api: Kubernetes, person: string): Promise<boolean> => {
  const removed = [await api.remove(bindingOf(person)), await api.remove(accountOf(person))];
  return removed.some(object => object !== undefined);
};
