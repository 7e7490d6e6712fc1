import { createHash } from 'node:crypto';
import type { Plain } from '../../model/module.ts';
import type { Cluster, Machine } from './resources.ts';

/** The cluster's Machines, oldest first: the order of control plane nodes sets their keepalived priority. */
export const machinesOf = (cluster: Cluster, machines: Iterable<Machine>): readonly Machine[] =>
  [...machines]
    .filter(({ metadata, spec }) => spec.cluster === cluster.metadata.name && metadata.namespace === cluster.metadata.namespace)
    .toSorted((one, other) => (rankOf(one) < rankOf(other) ? -1 : 1));
const rankOf = ({ metadata: { creationTimestamp, name } }: Machine): string => `${creationTimestamp} ${name}`;

/** The groups that runbooks refer to. They exist in the inventory even when empty. */
export const GROUPS = ['etcds', 'masters', 'nodes'];

/** The output of an inventory script (https://docs.ansible.com/ansible/latest/dev_guide/developing_inventory.html). */
export const inventoryOf = (cluster: Cluster, machines: readonly Machine[]): Plain => {
  const used = machines.filter(({ allGroups }) => allGroups.length > 0);
  const named = new Set([...GROUPS, ...used.flatMap(machine => machine.allGroups)]);
  const hostsOf = (group: string): readonly string[] =>
    used.filter(machine => machine.allGroups.includes(group)).map(({ metadata }) => metadata.name);
  const { name } = cluster.metadata;
  return {
    _meta: {
      hostvars: Object.fromEntries(
        used.map(({ metadata, spec }) => [
          metadata.name,
          {
            ...(spec.address !== undefined && { ansible_host: spec.address }),
            ...(spec.roles.length > 0 && { machine_roles: spec.roles }),
            ...spec.vars,
          } as Plain,
        ]),
      ),
    },
    all: { vars: { kube_cluster: name, ...cluster.spec.vars, kube_version: cluster.spec.version } },
    ...Object.fromEntries([...named].map(group => [group, { hosts: hostsOf(group) }])),
  };
};

/**
 * A digest of the cluster-wide spec: its variables, control plane nodes and etcd members. Workers and the version are left out, because
 * changes to them have their own runbooks.
 */
export const digestOf = ({ spec }: Cluster, machines: readonly Machine[]): string => {
  const central = machines
    .filter(({ allGroups }) => ['etcds', 'masters'].some(group => allGroups.includes(group)))
    .map(({ metadata: { name }, allGroups, spec: { address, vars } }) => [name, allGroups.toSorted(), address, vars]);
  return digest([spec.vars, central]);
};
/** A digest of a Machine's custom roles and their variables. */
export const rolesDigestOf = ({ spec: { roles, vars } }: Machine): string => digest([roles, vars]);

const digest = (declared: unknown): string => createHash('sha256').update(JSON.stringify(declared)).digest('hex').slice(0, 16);
