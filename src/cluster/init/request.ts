import { isIPv4 } from 'node:net';
import { KplayError } from '../../model/errors.ts';
import { DEFAULT_VERSIONS, OLDEST_CONTAINERD } from '../artifacts/table.ts';
import { type Cidr, parseCidr } from '../ipv4.ts';
import { minorOf } from '../preflight/system-checks.ts';
import { planPlatform, type Platform } from './platform.ts';

/** The options of `kplay init` as typed. */
export interface InitOptions {
  readonly vip?: string;
  readonly network?: string;
  readonly controlPlanes?: number;
  readonly kubeVersion?: string;
  readonly platform?: readonly string[];
}

export interface InitRequest {
  readonly name: string;
  readonly vip: string | undefined;
  readonly network: Cidr | undefined;
  readonly controlPlanes: number;
  readonly kubeVersion: string;
  readonly platform: Platform;
}

/** Directories that kplay keeps or reads beside an inventory. */
const RESERVED_NAMES = ['pki', 'backups', 'group_vars', 'host_vars'];

const usage = (message: string, hint: string): KplayError => new KplayError('E_USAGE', message, { hint });

const controlPlanesOf = (hosts: number, asked = hosts < 3 ? 1 : 3): number => {
  if (asked > hosts) throw usage(`--control-planes ${asked} needs at least ${asked} hosts, not ${hosts}`, 'add hosts, or lower the number');
  if (asked % 2 === 0)
    throw usage(
      `--control-planes ${asked}: etcd with ${asked} members tolerates no more failures than with ${asked - 1}`,
      'use an odd number',
    );
  return asked;
};

const kubeVersionOf = (typed: string = DEFAULT_VERSIONS.kubernetes): string => {
  const version = typed.replace(/^v/, '');
  if (/^\d+\.\d+\.\d+$/.test(version) && Object.hasOwn(OLDEST_CONTAINERD, minorOf(version))) return version;
  throw usage(
    `--kube-version ${typed} is not a supported Kubernetes release`,
    `give a full version such as ${DEFAULT_VERSIONS.kubernetes}, of ${Object.keys(OLDEST_CONTAINERD).join(', ')}`,
  );
};

/** Checks all that can be checked without a host. Fails with E_USAGE. */
export const initRequest = (name: string, hosts: number, options: InitOptions): InitRequest => {
  const { vip } = options;
  if (!/^[a-z0-9][\w-]*$/i.test(name) || RESERVED_NAMES.includes(name))
    throw usage(
      `'${name}' cannot be the name of a cluster`,
      `the name comes before the hosts, has only letters, digits, - and _, and is none of ${RESERVED_NAMES.join(', ')}`,
    );
  const controlPlanes = controlPlanesOf(hosts, options.controlPlanes);
  if (vip === undefined && controlPlanes > 1)
    throw usage(
      `${controlPlanes} control plane nodes need a virtual IP (VIP) for the Kubernetes API`,
      'add --vip with a free address in their subnet, or use --control-planes 1',
    );
  if (vip !== undefined && !isIPv4(vip))
    throw usage(`--vip ${vip} is not an IPv4 address`, 'give one without a prefix length, such as 10.0.0.100');
  const network = options.network?.includes('/') ? parseCidr(options.network) : undefined;
  if (options.network !== undefined && network === undefined)
    throw usage(`--network ${options.network} is not an IPv4 CIDR`, 'give one such as 10.0.0.0/24');
  return {
    name,
    vip,
    network,
    controlPlanes,
    kubeVersion: kubeVersionOf(options.kubeVersion),
    platform: planPlatform(name, options.platform),
  };
};
