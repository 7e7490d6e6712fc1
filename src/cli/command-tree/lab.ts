import { Argument } from 'commander';
import { IMAGE_SETS, type ImageSet } from '../../lab/images/sets.ts';
import * as command from '../../app/settings/definitions/commands.ts';
import { atLeast } from '../../app/settings/value-types.ts';
import type { CommandDefinition } from '../command.ts';

const lab = (): Promise<typeof import('../commands/lab.ts')> => import('../commands/lab.ts');

export const LAB_COMMANDS: readonly CommandDefinition[] = [
  {
    usage: 'up',
    summary: 'boot lab hosts',
    argument: new Argument('<count>', 'number of hosts').argParser(value => atLeast(1).fromArgument(value, undefined, '')),
    options: [command.labHosts],
    run: async (system, count: number, flags: object) => (await lab()).labUp(count, flags, system),
  },
  {
    usage: 'down [host...]',
    summary: 'stop and remove hosts (default: the whole lab)',
    run: async (system, names: string[]) => (await lab()).labDown(names, system),
  },
  {
    usage: 'images',
    summary: 'build images and push them to the lab registry',
    argument: new Argument('[set]', 'images to build: for etcd, a cluster, simulated nodes (kwok), or a platform component')
      .choices(IMAGE_SETS)
      .default('etcd'),
    run: async (system, set: ImageSet) => (await lab()).labImages(set, system),
  },
  {
    usage: 'packages',
    summary: 'serve a package repository for hosts booted with --bare',
    run: async system => (await lab()).labPackages(system),
  },
  {
    usage: 'mirror [kubernetes-version...]',
    summary: 'serve a local mirror of upstream images and release files, with DNS; the words cilium, metallb, helm and platform add those',
    run: async (system, versions: string[]) => (await lab()).labMirror(versions, system),
  },
  { usage: 'list', summary: 'list lab hosts with their address and state', run: async system => (await lab()).labList(system) },
  { usage: 'inventory', summary: "print the lab's inventory", run: async system => (await lab()).labInventory(system) },
  {
    usage: 'ssh <host> [command...]',
    summary: 'open a shell on a lab host, or run a command there',
    passesOptionsOn: true,
    run: async (_system, host: string, words: string[]) => (await lab()).labSsh(host, words),
  },
];
