import { isIPv6 } from 'node:net';
import * as z from 'zod';
import { parseRange } from '../network/metallb.ts';
import { variable, type Variables, type VariableType, type VariableTypes } from './types.ts';

const namespace = () => z.string().regex(/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/);
const asn = () => z.int().min(1).max(4_294_967_295);

/** A tenant without settings may be written as a bare key. */
export const tenantsSchema = () =>
  z.record(
    namespace(),
    z
      .strictObject({
        joined: z.array(namespace()).optional(),
        public: z.boolean().optional(),
        bandwidth: z
          .string()
          .regex(/^[1-9]\d{0,5}[kMG]$/)
          .optional(),
      })
      .nullable(),
  );

const ipv6Network = (example: string, shortest: number, longest: number): VariableType => ({
  kind: 'text',
  expected: `an IPv6 network from /${shortest} to /${longest}, such as ${example}`,
  schema: z.string().refine(text => {
    const [, address = '', prefix] = /^(.*)\/(\d{1,3})$/.exec(text) ?? [];
    return isIPv6(address) && Number(prefix) >= shortest && Number(prefix) <= longest;
  }),
});

export const podNetworkVariables = (type: VariableTypes): Variables => ({
  kube_network: variable(
    type.orEmpty(type.choice('flannel', 'cilium', 'none')),
    'The [pod network](../guides/pod-network.md): `flannel` with enforced NetworkPolicies, which `kplay init` writes, `cilium`, or `none` for your own. ' +
      'Empty: flannel without NetworkPolicies.',
    { isAlwaysStrict: true, default: 'empty' },
  ),
  cilium_values: variable(type.dict(), "Values of [Cilium's Helm chart](../guides/pod-network.md#use-cilium), merged over kplay's.", {
    isAlwaysStrict: true,
  }),
  // Each node gets a /64, and the controller manager allocates at most 65,536 of them.
  kube_pod_cidr_ipv6: variable(type.orEmpty(ipv6Network('fd00:10:244::/56', 48, 62)), 'The IPv6 pod CIDR. It turns dual stack on.', {
    isAlwaysStrict: true,
  }),
  kube_service_cidr_ipv6: variable(type.orEmpty(ipv6Network('fd00:10:96::/112', 108, 120)), 'With dual stack, the IPv6 Service CIDR.', {
    isAlwaysStrict: true,
  }),
  node_address_ipv6: variable(
    type.orEmpty({ kind: 'text', expected: 'an IPv6 address', schema: z.string().refine(isIPv6) }),
    "With dual stack, the host's IPv6 address on the interface that has `node_address`.",
    { isAlwaysStrict: true },
  ),
  kube_tenants: variable(
    type.dict(
      'a dict of namespaces, each with joined (a list of tenants), public (true or false) and bandwidth (such as 10M)',
      tenantsSchema(),
    ),
    'The [tenants](../guides/tenants.md): namespaces that are isolated from one another.',
    { isAlwaysStrict: true },
  ),
  tenants_trusted: variable(type.list('namespaces', { schema: namespace() }), 'The namespaces that reach every tenant.', {
    isAlwaysStrict: true,
  }),
  metallb_addresses: variable(
    type.list('addresses, ranges such as 10.0.0.200-10.0.0.220, and CIDRs', {
      schema: z.string().refine(text => parseRange(text) !== undefined),
    }),
    'The address pool of [LoadBalancer Services](../guides/load-balancers.md). MetalLB is installed if it is not empty.',
    { isAlwaysStrict: true },
  ),
  metallb_bgp_peers: variable(
    type.list('routers, each with an IPv4 address, an asn and optionally a password', {
      schema: z.strictObject({ address: z.ipv4(), asn: asn(), password: type.text.schema.optional() }),
    }),
    'The routers to which MetalLB announces its addresses by BGP. Empty: layer 2 mode.',
    { isAlwaysStrict: true },
  ),
  metallb_bgp_asn: variable({ kind: 'number', expected: 'an AS number', schema: asn() }, "The cluster's AS number."),
});
