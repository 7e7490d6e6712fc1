import * as command from '../../app/settings/definitions/commands.ts';
import { hosts, vaultPasswords } from '../../app/settings/definitions/hosts.ts';
import { privilegeEscalation, connection } from '../../app/settings/definitions/connection.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import { newCluster } from '../../app/settings/definitions/init.ts';
import { lines, verbose } from '../../app/settings/definitions/output.ts';
import type { CommandDefinition } from '../command.ts';
import { HOST_OPTIONS } from './host-options.ts';

/** For a command whose `--user` is a user of the cluster. */
const { user: sshUser, ...otherConnectionOptions } = connection.options;
const CONNECTION_WITH_SSH_USER = {
  ...connection,
  options: { user: { ...sshUser, flag: '-u, --ssh-user <name>' }, ...otherConnectionOptions },
};

export const CLUSTER_COMMANDS: readonly CommandDefinition[] = [
  {
    usage: 'init <name> <hosts...>',
    summary: 'inspect hosts and write the inventory of a new cluster',
    details:
      'Hosts are [user@]host[:port], or ranges such as 10.0.0.[11:20]. Runs the preflight checks over SSH and changes nothing on the ' +
      'hosts.',
    examples: ["kplay init prod 'root@10.0.0.[11:15]' --vip 10.0.0.10", 'kplay run -i inventories/prod site.yaml'],
    options: [newCluster, connection, privilegeEscalation, vaultPasswords, command.encryption, verbose],
    run: async (system, name: string, targets: string[], flags: Options) =>
      (await import('../commands/init.ts')).initCluster(name, targets, flags, system),
  },
  {
    usage: 'status',
    summary: 'check cluster health, versions and certificates',
    details: 'Reports each problem with the command that fixes it. Changes nothing on the hosts.',
    examples: ['kplay status -i inventories/prod'],
    options: [command.statusView, ...HOST_OPTIONS],
    run: async (system, flags: Options) => (await import('../commands/status.ts')).printStatus(flags, system),
  },
  {
    usage: 'audit',
    summary: 'check the cluster against the CIS Kubernetes Benchmark',
    details: 'Reports each control with its evidence and its fix. Changes nothing on the hosts. Exits with 2 if a control fails.',
    examples: ['kplay audit -i inventories/prod'],
    options: HOST_OPTIONS,
    run: async (system, flags: Options) => (await import('../commands/audit.ts')).printAudit(flags, system),
  },
  {
    usage: 'kubeconfig',
    summary: "print a kubeconfig: the administrator's, or a short-lived one for a person",
    details: 'Connects over SSH to the first control plane node that has an admin kubeconfig.',
    examples: ['kplay kubeconfig -i inventories/prod --merge', 'kplay kubeconfig -i inventories/prod --user oncall --ttl 8h --role view'],
    options: [command.kubeconfigOutput, command.personalAccess, hosts, CONNECTION_WITH_SSH_USER, privilegeEscalation, vaultPasswords],
    run: async (system, flags: Options) => (await import('../commands/kubeconfig.ts')).printKubeconfig(flags, system),
  },
  {
    usage: 'logs <name>',
    summary: 'print the logs of an application, pod, host or component',
    details: 'Queries the log store if it is installed, and otherwise reads the log files on the hosts over SSH.',
    examples: ['kplay logs -i inventories/prod kubelet --since 10m'],
    options: [command.logLines, hosts, connection, privilegeEscalation, vaultPasswords],
    run: async (system, name: string, flags: Options) => (await import('../commands/logs.ts')).printLogs(name, flags, system),
  },
  {
    usage: 'bundle <directory>',
    summary: 'download images and binaries for an offline (air gap) installation',
    details: 'Takes the versions from the inventory and connects to no host. See docs/guides/offline-installation.md.',
    examples: ['kplay bundle -i inventories/prod ./bundle'],
    options: [command.bundling, hosts, vaultPasswords, lines],
    run: async (system, directory: string, flags: Options) => (await import('../commands/bundle.ts')).writeBundle(directory, flags, system),
  },
  {
    usage: 'operate',
    summary: 'run the operator that reconciles Cluster and Machine resources',
    details: 'Runs until it is stopped. See docs/guides/operator.md.',
    options: [command.operating, connection, privilegeEscalation, vaultPasswords, verbose],
    run: async (system, flags: Parameters<typeof import('../commands/operate.ts').operateClusters>[0]) =>
      (await import('../commands/operate.ts')).operateClusters(flags, system),
  },
  {
    usage: 'machines <cluster>',
    summary: "print a Cluster's Machine resources as a dynamic inventory",
    options: [command.managementCluster, command.inventoryScript],
    run: async (system, cluster: string, flags: Parameters<typeof import('../commands/machines.ts').printMachines>[1]) =>
      (await import('../commands/machines.ts')).printMachines(cluster, flags, system),
  },
];
