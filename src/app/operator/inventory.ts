import { createHash } from 'node:crypto';
import type { Plain } from '../../model/module.ts';
import type { Cluster, Machine } from './resources.ts';

/** The cluster's Machines but spare ones, those of before first: the order of masters is keepalived's. */
export const machinesOf = (cluster: Cluster, machines: Iterable<Machine>): readonly Machine[] =>
  [...machines]
    .filter(({ metadata, spec }) => spec.cluster === cluster.metadata.name && metadata.namespace === cluster.metadata.namespace)
    .toSorted((one, other) => (rankOf(one) < rankOf(other) ? -1 : 1));
const rankOf = ({ metadata: { creationTimestamp, name } }: Machine): string => `${creationTimestamp} ${name}`;

/** Those of a cluster, which runbooks name. They are there without hosts, too. */
export const GROUPS = ['etcds', 'masters', 'nodes'];

/** What an inventory script prints (https://docs.ansible.com/ansible/latest/dev_guide/developing_inventory.html). */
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
 * Tells apart what a cluster as a whole is declared to be: its variables, and who its masters and members of etcd are. Other hosts come and go without it, and so
 * does its version: they have runbooks of their own.
 */
export const digestOf = ({ spec }: Cluster, machines: readonly Machine[]): string => {
  const central = machines
    .filter(({ allGroups }) => ['etcds', 'masters'].some(group => allGroups.includes(group)))
    .map(({ metadata: { name }, allGroups, spec: { address, vars } }) => [name, allGroups.toSorted(), address, vars]);
  return digest([spec.vars, central]);
};
/** Tells apart what a Machine's own roles are to do. */
export const rolesDigestOf = ({ spec: { roles, vars } }: Machine): string => digest([roles, vars]);

const digest = (declared: unknown): string => createHash('sha256').update(JSON.stringify(declared)).digest('hex').slice(0, 16);
