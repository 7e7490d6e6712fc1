import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import {
  type ImageSet,
  type Progress,
  down,
  images,
  inventoryOf,
  inventoryText,
  labFromEnv,
  list,
  mirror,
  packages,
  remove,
  sshCommand,
  up,
} from '../../lab/index.ts';
import { sh } from '../../hosts/shell/sh.ts';
import type { labHosts } from '../../app/settings/definitions/commands.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import type { System } from '../../app/system.ts';

/** On stderr, as scripts may read stdout. */
const progressTo =
  ({ stderr }: System): Progress =>
  line =>
    void stderr.write(`${line}\n`);

/** `kplay lab up`: prints the command to run next. */
export const labUp = async (count: number, flags: ValuesOf<typeof labHosts.options>, system: System): Promise<number> => {
  await up({ count, ...flags }, progressTo(system));
  system.stdout.write(`${sh`kplay exec all -m ping -i ${inventoryOf(labFromEnv())}`}\n`);
  return 0;
};

/** `kplay lab down`. */
export const labDown = async (hosts: readonly string[], system: System): Promise<number> => {
  await (hosts.length > 0 ? remove(hosts, progressTo(system)) : down(progressTo(system)));
  return 0;
};

/** `kplay lab images`: prints the image references. */
export const labImages = async (set: ImageSet, system: System): Promise<number> => {
  for (const name of await images(progressTo(system), set)) system.stdout.write(`${name}\n`);
  return 0;
};

/** `kplay lab packages`: prints the repository's URL. */
export const labPackages = async (system: System): Promise<number> => {
  system.stdout.write(`${await packages(progressTo(system))}\n`);
  return 0;
};

/** `kplay lab mirror`: prints its URL. */
export const labMirror = async (versions: readonly string[], system: System): Promise<number> => {
  system.stdout.write(`${await mirror(progressTo(system), versions)}\n`);
  return 0;
};

/** `kplay lab list`: name, address and state. */
export const labList = async ({ stdout }: System): Promise<number> => {
  for (const { name, address, running } of await list())
    stdout.write(`${name.padEnd(6)} ${address.padEnd(15)} ${running ? 'up' : 'down'}\n`);
  return 0;
};

/** `kplay lab inventory`. */
export const labInventory = async ({ stdout }: System): Promise<number> => {
  stdout.write(await inventoryText());
  return 0;
};

/** `kplay lab ssh`: ssh takes over the terminal, and its exit code is kplay's. */
export const labSsh = async (host: string, command: readonly string[]): Promise<number> => {
  const [program = '', ...args] = await sshCommand(host, command);
  const child = spawn(program, args, { stdio: 'inherit' });
  const { promise, resolve, reject } = Promise.withResolvers<number>();
  child.on('error', reject);
  child.on('exit', (code, signal) => resolve(code ?? 128 + (signal === null ? 0 : constants.signals[signal])));
  return await promise;
};
