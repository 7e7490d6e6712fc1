import { quote } from '../../hosts/shell/sh.ts';
import { DEFAULT_VERSIONS } from '../artifacts/table.ts';
import type { Layout, PlacedHost } from './layout.ts';
import type { Platform } from './platform.ts';
import { DEFAULT_POD_CIDR, DEFAULT_SERVICE_CIDR } from './ranges.ts';
import type { InitRequest } from './request.ts';

/** What must stay out of version control beside an inventory: CA keys, etcd snapshots and kubeconfigs. */
const IGNORED = ['pki/', 'backups/', '*.conf', '*.kubeconfig'] as const;
export const GITIGNORE = `# CA keys, etcd snapshots and kubeconfigs. Back them up, but not in git.\n${IGNORED.join('\n')}\n`;

export const missingIgnores = (gitignore: string): readonly string[] => {
  const bare = (entry: string): string => entry.trim().replace(/^\/|\/$/g, '');
  const present = new Set(gitignore.split('\n').map(bare));
  return present.has('*') ? [] : IGNORED.filter(entry => !present.has(bare(entry)));
};

type Variables = Readonly<Record<string, string | number | undefined>>;
const assignments = (variables: Variables, encode: (value: string) => string): readonly string[] =>
  Object.entries(variables).flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${encode(String(value))}`]));

/** A value in a vars section is read as a Python literal if it is one, and ends with the line. */
const sectionValue = (value: string): string => (/^[\w/~-]([ -~]*[!-~])?$/.test(value) ? value : JSON.stringify(value));
const commented = (comment: string, variables: Variables): readonly string[] => {
  const lines = assignments(variables, sectionValue);
  return lines.length === 0 ? [] : [`# ${comment}`, ...lines];
};

// A Node's name has no underscore, so no host has the group's name.
const becomeSection = (groups: string): string => `# Tasks on these hosts run as root. In [all:vars] this would apply to the controller too.
[kube_hosts:children]
${groups}

[kube_hosts:vars]
ansible_become=true
`;

const secretSection = (group: string, groups: string): string => `# group_vars/${group}.yml has their platform_secret.
[${group}:children]
${groups}
`;

const platformLines = ({ parts, blanks }: Platform): readonly string[] =>
  parts.length === 0
    ? []
    : [
        '# What platform.yaml installs.',
        `platform_parts=${JSON.stringify(parts)}`,
        ...blanks.flatMap(({ name, comment, isList }) => [`# ${comment}`, `${name}=${isList ? '[]' : '""'}`]),
      ];

/**
 * The INI inventory. `[all:vars]` comes last, so that variables can be appended. `connection` holds the `ansible_*` variables of all
 * hosts.
 */
export const inventoryText = ({ name, platform }: InitRequest, layout: Layout, connection: Variables): string => {
  const { hosts, podCidr, serviceCidr } = layout;
  const sharedUser = hosts.every(({ user }) => user === hosts[0]?.user) ? hosts[0]?.user : undefined;
  const definition = (host: PlacedHost): string => {
    const variables = {
      ansible_host: host.host === host.name ? undefined : host.host,
      ansible_port: host.port,
      ansible_user: sharedUser === undefined ? host.user : undefined,
      node_address: host.address === host.host ? undefined : host.address,
    };
    return [host.name, ...assignments(variables, quote)].join(' ');
  };
  const controlPlane = hosts.filter(host => host.isControlPlane);
  const groups = ['masters', 'etcds', 'nodes', ...platform.groups.map(group => group.name)].join('\n');
  return [
    `# Kubernetes cluster ${name}, written by kplay init. A host's name here is its Node name.`,
    '# node_address is its address in the cluster, where that is not ansible_host.',
    '',
    '# Control plane nodes.',
    '[masters]',
    ...controlPlane.map(definition),
    '',
    '# etcd members: an odd number.',
    '[etcds]',
    ...controlPlane.map(host => host.name),
    '',
    '# Nodes that run workloads. A control plane node that is not listed here is tainted.',
    '[nodes]',
    ...hosts.filter(host => host.isWorker).map(host => (host.isControlPlane ? host.name : definition(host))),
    '',
    ...platform.groups.map(group => `# ${group.comment}\n[${group.name}]\n`),
    ...(hosts.every(({ user }) => user === 'root') ? [] : [becomeSection(groups)]),
    ...(platform.secretGroup === undefined ? [] : [secretSection(platform.secretGroup, groups)]),
    '[all:vars]',
    ...commented("The set of defaults: upstream's images and release files, static pods on containerd.", {
      kube_defaults: layout.defaults,
    }),
    ...commented('To upgrade, change these and run upgrade.yaml.', {
      kube_version: layout.kubeVersion,
      etcd_version: DEFAULT_VERSIONS.etcd,
    }),
    ...commented('etcd accepts only clients with a certificate.', { etcd_tls: String(layout.etcdTls) }),
    ...commented('Encrypted Secrets, an audit log, Pod Security and more. To check them: kplay audit', { kube_hardening: 'true' }),
    ...commented('The pod network, which enforces NetworkPolicies: flannel or cilium. To install your own: none', {
      kube_network: 'flannel',
    }),
    ...commented('The virtual IP (VIP) of the Kubernetes API. It moves between the control plane nodes.', {
      kube_vip: layout.vip || undefined,
    }),
    ...commented('Chosen to fit the number of hosts and avoid their networks. Fixed once the cluster exists.', {
      kube_pod_cidr: podCidr === DEFAULT_POD_CIDR ? undefined : podCidr,
      kube_service_cidr: serviceCidr === DEFAULT_SERVICE_CIDR ? undefined : serviceCidr,
    }),
    ...commented('SELinux is enforcing on some hosts. site.yaml will make it permissive.', {
      host_selinux: hosts.some(({ report }) => report.isSelinuxEnforcing) ? 'permissive' : undefined,
    }),
    ...platformLines(platform),
    ...commented('How kplay logs in.', { ansible_user: sharedUser, ...connection }),
    '',
  ].join('\n');
};
