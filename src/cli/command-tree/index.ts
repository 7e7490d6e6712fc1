import { Argument } from 'commander';
import { IMAGE_SETS, type ImageSet } from '../../lab/images/sets.ts';
import { SCHEMAS, type SchemaName, schemaView, SHELLS, type Shell } from '../editors/choices.ts';
import * as command from '../../app/settings/definitions/commands.ts';
import * as galaxy from '../../app/settings/definitions/galaxy.ts';
import { privilegeEscalation, connection, hosts, vaultPasswords } from '../../app/settings/definitions/hosts.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import { newCluster } from '../../app/settings/definitions/init.ts';
import { jobReports, testResults } from '../../app/settings/definitions/reports.ts';
import { planned, planning } from '../../app/settings/definitions/plan.ts';
import {
  adHoc,
  guardOverrides,
  job,
  lines,
  listings,
  oneRun,
  otherOutput,
  resuming,
  runsView,
  runView,
  tasks,
  verbose,
} from '../../app/settings/definitions/run.ts';
import { scenarios } from '../../app/settings/definitions/scenarios.ts';
import { sharding } from '../../app/settings/definitions/shards.ts';
import { atLeast } from '../../app/settings/value-types.ts';
import type { CommandDefinition } from '../command.ts';

/** For whatever reaches hosts. */
const reaching = [vaultPasswords, hosts, connection, privilegeEscalation, lines, otherOutput];
const encrypting = [vaultPasswords, command.encryption, verbose];

const vault = (): Promise<typeof import('../commands/vault.ts')> => import('../commands/vault.ts');
const lab = (): Promise<typeof import('../commands/lab.ts')> => import('../commands/lab.ts');

const VAULT_COMMANDS: readonly CommandDefinition[] = [
  {
    usage: 'create <file>',
    summary: 'make an encrypted file in an editor',
    options: [...encrypting, command.editing],
    run: async (system, file: string, flags: Options) => (await vault()).createVault(file, flags, system),
  },
  {
    usage: 'edit <files...>',
    summary: 'edit encrypted files',
    options: encrypting,
    run: async (system, files: string[], flags: Options) => (await vault()).editVaults(files, flags, system),
  },
  {
    usage: 'view <files...>',
    summary: 'show encrypted files',
    options: [vaultPasswords, verbose],
    run: async (system, files: string[], flags: Options) => (await vault()).viewVault(files, flags, system),
  },
  {
    usage: 'encrypt [files...]',
    summary: 'encrypt files, or stdin',
    options: [command.vaultOutput, ...encrypting],
    run: async (system, files: string[], flags: Options) => (await vault()).encryptFiles(files, flags, system),
  },
  {
    usage: 'decrypt [files...]',
    summary: 'decrypt files, or stdin',
    options: [command.vaultOutput, vaultPasswords, verbose],
    run: async (system, files: string[], flags: Options) => (await vault()).decryptFiles(files, flags, system),
  },
  {
    usage: 'rekey <files...>',
    summary: 'encrypt files with another password',
    options: [...encrypting, command.rekeying],
    run: async (system, files: string[], flags: Options) => (await vault()).rekeyVaults(files, flags, system),
  },
  {
    usage: 'encrypt_string [texts...]',
    summary: 'encrypt texts, or stdin, as values of a file of variables',
    options: [command.vaultOutput, ...encrypting, command.stringEncryption],
    run: async (system, texts: string[], flags: Options) => (await vault()).encryptStrings(texts, flags, system),
  },
];

type GalaxyFlags = Parameters<typeof import('../commands/galaxy.ts').installFromGalaxy>[2];
const galaxyInstall = (kind: 'roles' | 'collections' | undefined): CommandDefinition => ({
  usage: 'install [names...]',
  summary: `install ${kind ?? 'roles and collections'} with what they need`,
  options: [galaxy.galaxyInstall, galaxy.galaxyServer],
  run: async (system, names: string[], flags: GalaxyFlags) =>
    (await import('../commands/galaxy.ts')).installFromGalaxy(names, kind, flags, system),
});
const galaxyList = (kind: 'roles' | 'collections' | undefined): CommandDefinition => ({
  usage: 'list [name]',
  summary: `list installed ${kind ?? 'roles and collections'} with their versions`,
  options: [galaxy.galaxyList],
  run: async (system, name: string | undefined, flags: GalaxyFlags) =>
    (await import('../commands/galaxy.ts')).listInstalled(name, kind, flags.path ?? flags.pathToo, system),
});
const GALAXY_COMMANDS: readonly CommandDefinition[] = [
  galaxyInstall(undefined),
  galaxyList(undefined),
  { usage: 'role', summary: 'the same for roles alone', commands: [galaxyInstall('roles'), galaxyList('roles')] },
  { usage: 'collection', summary: 'the same for collections alone', commands: [galaxyInstall('collections'), galaxyList('collections')] },
];

const LAB_COMMANDS: readonly CommandDefinition[] = [
  {
    usage: 'up',
    summary: 'boot hosts',
    argument: new Argument('<count>', 'how many hosts').argParser(value => atLeast(1).fromArgument(value, undefined, '')),
    options: [command.labHosts],
    run: async (system, count: number, flags: object) => (await lab()).labUp(count, flags, system),
  },
  {
    usage: 'down [host...]',
    summary: 'stop and remove all hosts, or these',
    run: async (system, names: string[]) => (await lab()).labDown(names, system),
  },
  {
    usage: 'images',
    summary: 'build images and push them to the registry',
    argument: new Argument('[set]', 'what for: to try etcd, to run a cluster, Nodes without hosts, or a part of the platform')
      .choices(IMAGE_SETS)
      .default('etcd'),
    run: async (system, set: ImageSet) => (await lab()).labImages(set, system),
  },
  {
    usage: 'packages',
    summary: 'serve a repository of packages that bare hosts lack',
    run: async system => (await lab()).labPackages(system),
  },
  {
    usage: 'mirror [kubernetes-version...]',
    summary: "serve upstream's images and release files, and DNS",
    run: async (system, versions: string[]) => (await lab()).labMirror(versions, system),
  },
  { usage: 'list', summary: 'list hosts', run: async system => (await lab()).labList(system) },
  { usage: 'inventory', summary: 'print the lab as an inventory', run: async system => (await lab()).labInventory(system) },
  {
    usage: 'ssh <host> [command...]',
    summary: 'log in to a host, or run a command there',
    passesOptionsOn: true,
    run: async (_system, host: string, words: string[]) => (await lab()).labSsh(host, words),
  },
];

export const COMMANDS: readonly CommandDefinition[] = [
  {
    usage: 'run [playbook...]',
    summary: 'run playbooks: paths, or names of playbooks in playbooks/ or in collections',
    options: [
      vaultPasswords,
      hosts,
      tasks,
      guardOverrides,
      oneRun,
      resuming,
      planned,
      listings,
      connection,
      privilegeEscalation,
      lines,
      otherOutput,
      testResults,
      sharding,
    ],
    run: async (system, names: string[], { plan, ...flags }: Options & { plan?: string }) =>
      plan === undefined
        ? (await import('../commands/run.ts')).runPlaybooks(names, flags, system)
        : (await import('../commands/plan.ts')).runPlan(plan, names, flags, system),
  },
  {
    usage: 'plan <playbook...>',
    summary: 'show what a run would do, and change nothing',
    options: [planning, vaultPasswords, hosts, tasks, guardOverrides, connection, privilegeEscalation, lines],
    run: async (system, names: string[], flags: Options) => (await import('../commands/plan.ts')).planPlaybooks(names, flags, system),
  },
  {
    usage: 'converge <playbook...>',
    summary: 'run playbooks by cron or a timer: look for drift, and repair it',
    options: [vaultPasswords, hosts, connection, privilegeEscalation, tasks, lines, job, jobReports],
    run: async (system, names: string[], flags: Options) =>
      (await import('../commands/converge.ts')).convergePlaybooks(names, flags, system),
  },
  {
    usage: 'runs [words...]',
    summary: 'list and search the journals of earlier runs',
    options: [runsView],
    commands: [
      {
        usage: 'show [run]',
        summary: 'print what a run did, or the last one',
        options: [runView],
        run: async (system, id: string | undefined, flags: Options) => (await import('../commands/runs.ts')).showRun(id, flags, system),
      },
    ],
    run: async (system, words: string[], flags: { most: number }) => (await import('../commands/runs.ts')).listRuns(words, flags, system),
  },
  {
    usage: 'test [scenario...]',
    summary: 'try a playbook or a role on throwaway hosts: a first run, a second that changes nothing, checks',
    options: [scenarios, vaultPasswords, lines],
    run: async (system, names: string[], flags: Options) => (await import('../commands/test.ts')).testScenarios(names, flags, system),
  },
  {
    usage: 'operate',
    summary: 'keep clusters as objects of Kubernetes declare them',
    options: [command.operating, vaultPasswords, connection, privilegeEscalation, verbose],
    run: async (system, flags: Parameters<typeof import('../commands/operate.ts').operateClusters>[0]) =>
      (await import('../commands/operate.ts')).operateClusters(flags, system),
  },
  {
    usage: 'machines <cluster>',
    summary: 'print the Machines of a Cluster as an inventory',
    options: [command.managementCluster, command.inventoryScript],
    run: async (system, cluster: string, flags: Parameters<typeof import('../commands/machines.ts').printMachines>[1]) =>
      (await import('../commands/machines.ts')).printMachines(cluster, flags, system),
  },
  {
    usage: 'init <name> <hosts...>',
    summary: 'inspect hosts, given as [user@]host[:port], and write the inventory of a new cluster',
    options: [newCluster, connection, privilegeEscalation, verbose],
    run: async (system, name: string, targets: string[], flags: Options) =>
      (await import('../commands/init.ts')).initCluster(name, targets, flags, system),
  },
  {
    usage: 'status',
    summary: 'show what a cluster runs, what it should run, and what is out of the ordinary',
    options: [command.statusView, ...reaching],
    run: async (system, flags: Options) => (await import('../commands/status.ts')).printStatus(flags, system),
  },
  {
    usage: 'kubeconfig',
    summary: "print the cluster administrator's kubeconfig",
    options: [command.kubeconfigOutput, vaultPasswords, hosts, connection, privilegeEscalation],
    run: async (system, flags: Options) => (await import('../commands/kubeconfig.ts')).printKubeconfig(flags, system),
  },
  {
    usage: 'bundle <directory>',
    summary: "download a cluster's images and release files for an offline installation",
    options: [command.bundling, vaultPasswords, hosts, lines],
    run: async (system, directory: string, flags: Options) => (await import('../commands/bundle.ts')).writeBundle(directory, flags, system),
  },
  {
    usage: 'logs <name>',
    summary: 'print the log of an application, a pod, a host or a component',
    options: [command.logLines, vaultPasswords, hosts, connection, privilegeEscalation],
    run: async (system, name: string, flags: Options) => (await import('../commands/logs.ts')).printLogs(name, flags, system),
  },
  {
    usage: 'exec <pattern>',
    summary: 'run one module on hosts',
    options: [adHoc, guardOverrides, ...reaching],
    run: async (system, pattern: string, flags: Parameters<typeof import('../commands/host.ts').execModule>[1]) =>
      (await import('../commands/host.ts')).execModule(pattern, flags, system),
  },
  {
    usage: 'facts <host>',
    summary: "print a host's facts as JSON",
    options: reaching,
    run: async (system, host: string, flags: Options) => (await import('../commands/host.ts')).printFacts(host, flags, system),
  },
  {
    usage: 'render <file>',
    summary: 'print a template as a task would render it',
    options: [command.rendering, ...reaching],
    run: async (system, file: string, flags: Options & { host: string }) =>
      (await import('../commands/host.ts')).printRendered(file, flags, system),
  },
  {
    usage: 'inventory [group]',
    summary: 'show hosts, groups and variables',
    options: [vaultPasswords, hosts, command.inventoryView, command.inventoryFormat, verbose],
    run: async (system, group: string | undefined, flags: Options) =>
      (await import('../commands/inventory.ts')).printInventory(group, flags, system),
  },
  {
    usage: 'doc [module...]',
    summary: 'show what a module does, and its arguments',
    options: [command.docs],
    run: async (system, names: string[], flags: object) => (await import('../commands/doc.ts')).printDocs(names, flags, system),
  },
  { usage: 'galaxy', summary: 'install roles and collections as ansible-galaxy does', commands: GALAXY_COMMANDS },
  {
    usage: 'config',
    summary: 'tell what is set, and where',
    commands: [
      {
        usage: 'dump',
        summary: 'print every setting, its value and where it comes from',
        options: [command.configDump, vaultPasswords, hosts, tasks, connection, privilegeEscalation, lines],
        run: async (system, flags: Options) => (await import('../commands/config.ts')).dumpConfig(flags, system),
      },
    ],
  },
  { usage: 'vault', summary: 'encrypt and decrypt files as ansible-vault does', commands: VAULT_COMMANDS },
  { usage: 'lab', summary: 'throwaway hosts on this machine', commands: LAB_COMMANDS },
  {
    usage: 'schema',
    summary: 'print a JSON Schema for editors',
    argument: new Argument('[kind]', 'of which files').choices(SCHEMAS),
    options: [schemaView],
    run: async (system, kind: SchemaName | undefined, flags: object) =>
      (await import('../editors/schema/print.ts')).printSchema(kind, flags, system),
  },
  {
    usage: 'completion',
    summary: 'print the script by which a shell completes command lines',
    argument: new Argument('<shell>', 'which one').choices(SHELLS),
    run: async (system, shell: Shell) => (await import('../editors/completion/script.ts')).printScript(shell, system),
  },
  { usage: 'man', summary: 'show the manual page', run: async system => (await import('../editors/man.ts')).showManual(COMMANDS, system) },
];

export const nameOf = ({ usage }: CommandDefinition): string => usage.replace(/ .*/, '');
