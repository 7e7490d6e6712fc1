import { fieldsOf, integerOf, isSet, textOf } from '../variables/loose.ts';
import { missingFrom, problemIf, type Problems, settingProblems, type Settings } from './settings.ts';

/** SSH, the ingress itself, etcd and the kubelet. */
const RESERVED_PORTS = [22, 80, 443, 2379, 2380, 10_250];

export interface IngressFacts {
  readonly hosts: readonly string[];
  readonly clusterHosts: readonly string[];
  /** Of the hosts and the other VIPs. */
  readonly usedAddresses: readonly string[];
  /** `ingress_address` is in MetalLB's pool. */
  readonly usesMetallb: boolean;
  readonly apiPorts: readonly number[];
  /** Those of `ingress_certificate` and `ingress_key` that are set, and the files among them. */
  readonly tlsPaths: readonly string[];
  readonly tlsFiles: readonly string[];
}

export const ingressProblems = (settings: Settings, facts: IngressFacts): Problems => {
  const { ingress_address: address, ingress_domain: domain, ingress_tcp: tcp } = settings;
  const outside = missingFrom(facts.clusterHosts, facts.hosts);
  const reserved = [...RESERVED_PORTS, ...facts.apiPorts];
  return [
    ...settingProblems(settings),
    ...problemIf(!isSet(address), "Set ingress_address to the ingress VIP, an unused address in the hosts' network"),
    ...problemIf(
      isSet(address) && facts.usedAddresses.includes(textOf(address)),
      `ingress_address ${textOf(address)} is already used by a host or another VIP. Choose an unused address`,
    ),
    ...problemIf(!isSet(domain), 'Set ingress_domain to a domain such as apps.example.org'),
    ...problemIf(outside.length > 0, `The hosts of [ingresses] must be in [masters] or [nodes]: ${outside.join(', ')}`),
    ...problemIf(
      Object.keys(fieldsOf(tcp)).some(port => reserved.includes(integerOf(port))),
      `ingress_tcp cannot use the reserved ports ${reserved.join(', ')}`,
    ),
    ...problemIf(
      facts.usesMetallb && Object.keys(fieldsOf(tcp)).length > 0,
      'ingress_tcp needs an ingress_address outside metallb_addresses. With MetalLB, give each TCP Service the type LoadBalancer',
    ),
    ...problemIf(
      facts.tlsPaths.length > 0 && facts.tlsFiles.length < 2,
      'ingress_certificate and ingress_key must both be files on the controller',
    ),
  ];
};
