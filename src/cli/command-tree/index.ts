import { Argument } from 'commander';
import { SCHEMAS, type SchemaName, schemaView, SHELLS, type Shell } from '../editors/choices.ts';
import * as command from '../../app/settings/definitions/commands.ts';
import { hosts, vaultPasswords } from '../../app/settings/definitions/hosts.ts';
import { privilegeEscalation, connection } from '../../app/settings/definitions/connection.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import { tasks } from '../../app/settings/definitions/run.ts';
import { lines } from '../../app/settings/definitions/output.ts';
import type { CommandDefinition } from '../command.ts';
import { CLUSTER_COMMANDS } from './cluster.ts';
import { GALAXY_COMMANDS } from './galaxy.ts';
import { HOST_COMMANDS } from './hosts.ts';
import { LAB_COMMANDS } from './lab.ts';
import { PLAYBOOK_COMMANDS } from './playbooks.ts';
import { VAULT_COMMANDS } from './vault.ts';

const TOOL_COMMANDS: readonly CommandDefinition[] = [
  {
    usage: 'doc [module...]',
    summary: "show a module's description and arguments",
    examples: ['kplay doc copy', 'kplay doc --list'],
    options: [command.docs],
    run: async (system, names: string[], flags: object) => (await import('../commands/doc.ts')).printDocs(names, flags, system),
  },
  { usage: 'galaxy', summary: 'install roles and collections, like ansible-galaxy', commands: GALAXY_COMMANDS },
  { usage: 'vault', summary: 'encrypt and decrypt secrets, like ansible-vault', commands: VAULT_COMMANDS },
  {
    usage: 'config',
    summary: 'inspect the effective settings',
    commands: [
      {
        usage: 'dump',
        summary: 'print every setting with its value and source',
        options: [command.configDump, vaultPasswords, hosts, tasks, connection, privilegeEscalation, lines],
        run: async (system, flags: Options) => (await import('../commands/config.ts')).dumpConfig(flags, system),
      },
    ],
  },
  {
    usage: 'lab',
    summary: 'manage disposable test hosts on this machine',
    details: 'Needs root. See docs/contributing/lab.md.',
    examples: ['kplay lab up 3', 'kplay lab down'],
    commands: LAB_COMMANDS,
  },
  {
    usage: 'schema',
    summary: 'print a JSON Schema for validation and completion in editors',
    argument: new Argument('[kind]', 'kind of file').choices(SCHEMAS),
    options: [schemaView],
    run: async (system, kind: SchemaName | undefined, flags: object) =>
      (await import('../editors/schema/print.ts')).printSchema(kind, flags, system),
  },
  {
    usage: 'completion',
    summary: 'print a shell completion script',
    examples: ['eval "$(kplay completion bash)"'],
    argument: new Argument('<shell>', 'your shell').choices(SHELLS),
    run: async (system, shell: Shell) => (await import('../editors/completion/script.ts')).printScript(shell, system),
  },
  { usage: 'man', summary: 'show the manual page', run: async system => (await import('../editors/man.ts')).showManual(COMMANDS, system) },
];

const inSection = (section: string, commands: readonly CommandDefinition[]): readonly CommandDefinition[] =>
  commands.map(one => ({ ...one, section }));

export const COMMANDS: readonly CommandDefinition[] = [
  ...inSection('Playbooks:', PLAYBOOK_COMMANDS),
  ...inSection('Kubernetes clusters:', CLUSTER_COMMANDS),
  ...inSection('Hosts and inventory:', HOST_COMMANDS),
  ...inSection('Tools:', TOOL_COMMANDS),
];

export const nameOf = ({ usage }: CommandDefinition): string => usage.replace(/ .*/, '');
