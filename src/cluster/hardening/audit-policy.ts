import type { Fields } from '../../model/json.ts';

const READS = ['get', 'list', 'watch'];
const CONTROLLERS = ['system:apiserver', 'system:kube-controller-manager', 'system:kube-scheduler', 'system:kube-proxy', 'flannel'];
const LEASES = [{ group: 'coordination.k8s.io', resources: ['leases'] }];

/**
 * Who did what, without the routine of the cluster's own components. Only RBAC changes are logged with their bodies, since other objects
 * may hold credentials. The first rule that matches applies: https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/#audit-policy
 */
export const AUDIT_POLICY: Fields = {
  omitStages: ['RequestReceived'],
  omitManagedFields: true,
  rules: [
    { level: 'Metadata', resources: [{ group: '', resources: ['secrets', 'serviceaccounts/token'] }] },
    { level: 'None', nonResourceURLs: ['/healthz*', '/livez*', '/readyz*', '/version'] },
    { level: 'None', users: CONTROLLERS, verbs: READS },
    { level: 'None', userGroups: ['system:nodes'], verbs: READS },
    { level: 'None', users: CONTROLLERS, resources: LEASES },
    { level: 'None', userGroups: ['system:nodes'], resources: LEASES },
    {
      level: 'None',
      verbs: ['create', 'update', 'patch'],
      resources: ['', 'events.k8s.io'].map(group => ({ group, resources: ['events'] })),
    },
    { level: 'Request', verbs: ['create', 'update', 'patch', 'delete'], resources: [{ group: 'rbac.authorization.k8s.io' }] },
    { level: 'Metadata' },
  ],
};
