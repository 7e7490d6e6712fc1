import { isIP } from 'node:net';
import { KplayError } from '../../model/errors.ts';
import { DEFAULT_VERSIONS } from '../artifacts/table.ts';
import type { Cluster, HostSettings, InspectedHost } from '../preflight/cluster.ts';
import { NODE_PREFIX } from '../preflight/inventory-checks.ts';
import { formatCidr, hasAddress, parseCidr } from '../ipv4.ts';
import { type HostAddress, type HostReport, networksOf, routeTo } from '../preflight/report.ts';
import { chooseRanges } from './ranges.ts';
import type { InitRequest } from './request.ts';

/** A host that `kplay init` has logged in to. */
export interface SurveyedHost {
  /** The name or address as typed. */
  readonly host: string;
  readonly port: number | undefined;
  readonly user: string;
  /** The host's own end of the SSH connection. */
  readonly sshAddress: string | undefined;
  readonly report: HostReport;
  readonly clockOffset: number;
}

export type PlacedHost = SurveyedHost & InspectedHost & { readonly isWorker: boolean };
/** The cluster that an inventory is written for, in the form that preflight checks. */
export interface Layout extends Cluster {
  readonly hosts: readonly PlacedHost[];
}

/** What the runbooks do with `kube_defaults=2` and the inventory that init writes. */
const SETTINGS: Omit<HostSettings, 'ports'> = {
  nodeInterface: '',
  etcdInterface: '',
  addressIpv6: '',
  turnsSwapOff: true,
  makesSelinuxPermissive: true,
  opensFirewall: true,
  failSwapOn: true,
  failCgroupV1: true,
  minFreeMb: 2000,
  maxClockSkew: 5,
};
const [API_PORT, VIP_PORT] = [6443, 8443];
const PORTS = [2379, 2380, API_PORT, 10248, 10249, 10250, 10256, 10257, 10259, VIP_PORT];
const HAPROXY_PORTS = [8404, 8405];

/** The address in --network; else the one that faces the VIP; else the one that SSH arrived at; else that of the default route. */
const clusterAddress = ({ host, sshAddress, report }: SurveyedHost, { network, vip }: InitRequest): string | undefined => {
  const isLogin = ({ address }: HostAddress): boolean => address === host || address === sshAddress;
  const own = report.addresses.filter(one => one.address !== vip || isLogin(one));
  const onRouteTo = (address: string): readonly HostAddress[] => own.filter(({ device }) => device === routeTo(report, address)?.device);
  const choices =
    network === undefined
      ? [
          ...(vip === undefined ? [] : [own.filter(one => hasAddress(one.network, vip)), onRouteTo(vip)]),
          own.filter(isLogin),
          onRouteTo('0.0.0.0'),
          own,
        ]
      : [own.filter(({ address }) => hasAddress(network, address))];
  const best = choices.find(addresses => addresses.length > 0) ?? [];
  return (best.find(isLogin) ?? best[0])?.address;
};

const noAddressError = (hosts: readonly SurveyedHost[], { network }: InitRequest): KplayError => {
  const has = ({ addresses, hasIpCommand }: HostReport): string =>
    hasIpCommand ? `has ${addresses.map(({ address }) => address).join(', ') || 'none'}` : 'has no ip command: install iproute2';
  return new KplayError(
    'E_INVENTORY',
    `found no IPv4 address${network ? ` in ${formatCidr(network)}` : ''} on some hosts; nothing was written`,
    {
      detail: hosts.map(({ host, report }) => `${host} ${has(report)}`).join('\n'),
      hint: network
        ? 'give a --network that covers an address of every host'
        : 'every host needs an IPv4 address that the others can reach',
    },
  );
};

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const DNS_NAME = new RegExp(`^${LABEL}(\\.${LABEL})*$`);
/** A Node's name is also the value of its label kubernetes.io/hostname. */
const LONGEST_NAME = 63;
/** What an inventory takes for the controller, a group or a value that is no text. */
const MISTAKEN_NAME = /^(localhost.*|all|ungrouped|etcds|masters|nodes|true|false|[\d.]+)$/;
const isUsableName = (name: string): boolean => DNS_NAME.test(name) && name.length <= LONGEST_NAME && !MISTAKEN_NAME.test(name);

/** Each host's hostname; where that is unusable or shared, the DNS name that was typed; else a name made of its address. */
const nodeNames = (hosts: readonly (SurveyedHost & { readonly address: string })[]): readonly string[] => {
  const hostnames = hosts.map(({ report }) => report.hostname.toLowerCase());
  const typed = hosts.map(({ host }) => (isIP(host) === 0 ? host.toLowerCase() : ''));
  const isUnique = (name: string, among: readonly string[]): boolean =>
    isUsableName(name) && among.indexOf(name) === among.lastIndexOf(name);
  const kept = hostnames.map(name => (isUnique(name, hostnames) ? name : undefined));
  const taken = new Set(kept);
  return hosts.map(({ address }, i) => {
    if (kept[i] !== undefined) return kept[i];
    const base = isUnique(typed[i]!, typed) ? typed[i]! : `node-${address.replaceAll('.', '-')}`;
    let name = base;
    for (let count = 2; taken.has(name); count++) name = `node-${address.replaceAll('.', '-')}-${count}`;
    taken.add(name);
    return name;
  });
};

/**
 * Gives each host its name, address and groups; the first ones are the control plane. Fails with E_INVENTORY if a host has no usable
 * address.
 */
export const planLayout = (request: InitRequest, surveyed: readonly SurveyedHost[]): Layout => {
  const { controlPlanes, vip, kubeVersion } = request;
  const addressed = surveyed.map(host => ({ ...host, address: clusterAddress(host, request) ?? '' }));
  const without = addressed.filter(({ address }) => address === '');
  if (without.length > 0) throw noAddressError(without, request);
  const names = nodeNames(addressed);
  const areAllWorkers = surveyed.length <= Math.max(3, controlPlanes);
  const hosts = addressed.map((host, i): PlacedHost => {
    const isControlPlane = i < controlPlanes;
    const settings = { ...SETTINGS, ports: isControlPlane ? [...PORTS, ...HAPROXY_PORTS] : PORTS };
    const isWorker = areAllWorkers || !isControlPlane;
    return { ...host, name: names[i]!, nodeName: names[i]!, isControlPlane, isEtcd: isControlPlane, isNode: true, isWorker, settings };
  });
  const networks = surveyed.flatMap(({ report }) => networksOf(report).map(({ network }) => network));
  const { pods, services } = chooseRanges(hosts.length, [...networks, ...[parseCidr(vip ?? '') ?? []].flat()]);
  return {
    operation: 'bootstrap',
    migrates: false,
    defaults: 2,
    pattern: 'static-pods',
    layers: ['loadbalancer', 'proxy', 'network', 'dns'],
    kubeVersion,
    containerdVersion: DEFAULT_VERSIONS.containerd,
    vip: vip ?? '',
    vipPort: VIP_PORT,
    apiPort: API_PORT,
    podCidr: formatCidr(pods),
    nodePrefix: NODE_PREFIX,
    serviceCidr: formatCidr(services),
    podCidrIpv6: '',
    serviceCidrIpv6: '',
    network: 'flannel',
    hasTenants: false,
    loadBalancerPool: [],
    etcdTls: true,
    registry: '',
    isRegistryPlainHttp: false,
    inventory: hosts,
    hosts,
  };
};
