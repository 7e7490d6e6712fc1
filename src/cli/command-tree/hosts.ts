import * as command from '../../app/settings/definitions/commands.ts';
import { hosts, vaultPasswords } from '../../app/settings/definitions/hosts.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import { adHoc, guardOverrides } from '../../app/settings/definitions/run.ts';
import { verbose } from '../../app/settings/definitions/output.ts';
import type { CommandDefinition } from '../command.ts';
import { HOST_OPTIONS } from './host-options.ts';

export const HOST_COMMANDS: readonly CommandDefinition[] = [
  {
    usage: 'exec <pattern>',
    summary: 'run one module on the hosts that match a pattern',
    examples: ['kplay exec -i hosts all -m ping', 'kplay exec -i hosts web -b -m shell -a uptime'],
    options: [adHoc, guardOverrides, ...HOST_OPTIONS],
    run: async (system, pattern: string, flags: Parameters<typeof import('../commands/host.ts').execModule>[1]) =>
      (await import('../commands/host.ts')).execModule(pattern, flags, system),
  },
  {
    usage: 'facts <host>',
    summary: "print a host's facts as JSON",
    options: HOST_OPTIONS,
    run: async (system, host: string, flags: Options) => (await import('../commands/host.ts')).printFacts(host, flags, system),
  },
  {
    usage: 'render <file>',
    summary: "render a Jinja template with a host's variables",
    details: 'Does not connect to the host, so facts are not available.',
    options: [command.rendering, ...HOST_OPTIONS],
    run: async (system, file: string, flags: Options & { host: string }) =>
      (await import('../commands/host.ts')).printRendered(file, flags, system),
  },
  {
    usage: 'inventory [group]',
    summary: 'print hosts, groups and variables, like ansible-inventory',
    examples: ['kplay inventory -i hosts --graph'],
    options: [command.inventoryView, command.inventoryFormat, hosts, vaultPasswords, verbose],
    run: async (system, group: string | undefined, flags: Options) =>
      (await import('../commands/inventory.ts')).printInventory(group, flags, system),
  },
];
