import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/json.ts';
import { didYouMean } from '../../model/text/nearest.ts';
import { firstVersionWith, supports } from '../features.ts';

/** A namespace that others cannot reach. */
export interface Tenant {
  /** Tenants that it reaches and is reached by. A join needs only one side, and is not transitive. */
  readonly joined: readonly string[];
  /** It reaches all tenants, and all namespaces reach it. */
  readonly public: boolean;
  /** The limit of each pod in each direction, in bits per second: `10M`. */
  readonly bandwidth?: string | undefined;
}
export type Tenants = ReadonlyMap<string, Tenant>;

export interface TenantCluster {
  /** Namespaces that reach every tenant. */
  readonly trusted: readonly string[];
  readonly podCidrs: readonly string[];
  /** The pod subnets of flannel's nodes. Empty with another CNI plugin. */
  readonly nodeCidrs: readonly string[];
  readonly hasCilium: boolean;
  readonly kubeVersion: string;
}

export const POLICY_NAME = 'kplay-tenant';
export const NAMESPACE_LABEL = 'kubernetes.io/metadata.name';
export const BANDWIDTH_ANNOTATION = 'kplay.dev/bandwidth';

/** The objects that implement the tenants. Fails with E_ARGS for a declaration that cannot work. */
export const tenantPolicies = (tenants: Tenants, cluster: TenantCluster): readonly Fields[] => {
  requireValid(tenants, cluster);
  return [...tenants].flatMap(([name, { bandwidth }]) => [
    networkPolicy(name, tenants, cluster),
    ...(cluster.hasCilium ? [ciliumPolicy(name)] : []),
    ...(bandwidth === undefined ? [] : bandwidthPolicy(name, bandwidth)),
  ]);
};

const requireValid = (tenants: Tenants, { trusted, kubeVersion }: TenantCluster): void => {
  for (const [name, { joined, bandwidth }] of tenants) {
    const refuse = (why: string, hint: string): never => {
      throw new KplayError('E_ARGS', `kube_tenants: ${name} ${why}`, { hint });
    };
    if (name === 'kube-system' || trusted.includes(name))
      refuse('is a namespace of the cluster itself', 'remove it from kube_tenants: all tenants need to reach it');
    const unknown = joined.find(other => !tenants.has(other));
    if (unknown !== undefined)
      refuse(
        `is joined to ${unknown}, which is not a tenant`,
        didYouMean(unknown, [...tenants.keys()]) ?? `add ${unknown} to kube_tenants`,
      );
    if (bandwidth !== undefined && !supports(kubeVersion, 'mutating-policies'))
      refuse(
        `has a bandwidth limit, which needs Kubernetes ${firstVersionWith('mutating-policies')} or later, not ${kubeVersion}`,
        'annotate its pods with kubernetes.io/ingress-bandwidth and kubernetes.io/egress-bandwidth instead',
      );
  }
};

/** The namespaces that reach a tenant which is not public. */
const sourcesOf = (name: string, tenants: Tenants, trusted: readonly string[]): readonly string[] => {
  const others = [...tenants].filter(([, other]) => other.public || other.joined.includes(name)).map(([other]) => other);
  return [...new Set([name, ...(tenants.get(name)?.joined ?? []), ...others, ...trusted])].toSorted();
};

const isIpv6 = (cidr: string): boolean => cidr.includes(':');

/**
 * Clients that are not pods: the API server, host-network ingress, and clients of NodePort and LoadBalancer Services. A node sends their
 * traffic from one of the first two addresses of its pod subnet, which no pod has.
 */
const outsideBlocks = ({ podCidrs, nodeCidrs }: TenantCluster): readonly Fields[] => [
  ...podCidrs.map(cidr => ({ cidr: isIpv6(cidr) ? '::/0' : '0.0.0.0/0', except: [cidr] })),
  ...nodeCidrs.toSorted().map(cidr => ({ cidr: cidr.replace(/\d+$/, isIpv6(cidr) ? '127' : '31') })),
];

/** Ingress, not egress: a tenant that may write NetworkPolicies can then open only its own namespace. */
const networkPolicy = (name: string, tenants: Tenants, cluster: TenantCluster): Fields => {
  const { public: isPublic, bandwidth } = tenants.get(name) ?? {};
  const namespaces = { key: NAMESPACE_LABEL, operator: 'In', values: sourcesOf(name, tenants, cluster.trusted) };
  const from = [{ namespaceSelector: { matchExpressions: [namespaces] } }, ...outsideBlocks(cluster).map(ipBlock => ({ ipBlock }))];
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: {
      name: POLICY_NAME,
      namespace: name,
      ...(bandwidth !== undefined && { annotations: { [BANDWIDTH_ANNOTATION]: bandwidth } }),
    },
    spec: { podSelector: {}, policyTypes: ['Ingress'], ingress: [isPublic ? {} : { from }] },
  };
};

/** Cilium matches nodes by identity and never by an ipBlock, so they need a policy of its own kind. */
const ciliumPolicy = (namespace: string): Fields => ({
  apiVersion: 'cilium.io/v2',
  kind: 'CiliumNetworkPolicy',
  metadata: { name: POLICY_NAME, namespace },
  spec: { endpointSelector: {}, ingress: [{ fromEntities: ['host', 'remote-node'] }] },
});

/** Annotates each new pod for the pod network's bandwidth limits, over what the pod itself asks for. */
const bandwidthPolicy = (namespace: string, bandwidth: string): readonly Fields[] => {
  const name = `kplay-bandwidth-${namespace}`;
  const annotations = { 'kubernetes.io/ingress-bandwidth': bandwidth, 'kubernetes.io/egress-bandwidth': bandwidth };
  const expression = `Object{metadata: Object.metadata{annotations: ${JSON.stringify(annotations)}}}`;
  const identity = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name } };
  const matchConstraints = {
    namespaceSelector: { matchLabels: { [NAMESPACE_LABEL]: namespace } },
    resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
  };
  const mutations = [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression } }];
  return [
    { ...identity, kind: 'MutatingAdmissionPolicy', spec: { matchConstraints, mutations, reinvocationPolicy: 'IfNeeded' } },
    { ...identity, kind: 'MutatingAdmissionPolicyBinding', spec: { policyName: name } },
  ];
};
