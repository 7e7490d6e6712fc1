import { existsSync, readFileSync } from 'node:fs';
import { rename, writeFile } from 'node:fs/promises';
import { isIPv4 } from 'node:net';
import { join, resolve } from 'node:path';
import { makeDirectory } from '../model/files/make-directory.ts';
import { addressNumber, addressText } from '../cluster/ipv4.ts';
import { KplayError } from '../model/errors.ts';

/** One lab on this machine: its files, its bridge, its addresses. */
export interface Lab {
  /** Everything `down` removes. */
  readonly dir: string;
  /** What is costly to make and stays: base systems, packages, images. */
  readonly cacheDir: string;
  /** Network device; also the first half of the machine names, so that two labs do not meet. */
  readonly bridge: string;
  /** Network address as a number, length of its prefix. */
  readonly network: number;
  readonly prefix: number;
  /** The machine's own address on the bridge, the hosts' default route. */
  readonly gateway: string;
  /** Another network that was asked for, though the lab is there: it keeps its own. */
  readonly refused?: string;
}

export type Env = Readonly<Record<string, string | undefined>>;

/**
 * The lab that `kplay lab` means. KPLAY_LAB_DIR and KPLAY_CACHE say where it lives, KPLAY_LAB_NETWORK which addresses it takes if not
 * 10.89.0.0/24; labs with directories and networks of their own live side by side. A lab that is there has its network on record.
 */
export const labFromEnv = (env: Env = process.env): Lab => {
  const dir = labDirOf(env);
  const wanted = env['KPLAY_LAB_NETWORK'];
  const asked = parseNetwork(wanted ?? '10.89.0.0/24');
  const recorded = recordedIn(dir);
  const [network, prefix] = recorded === undefined ? asked : parseNetwork(recorded);
  return {
    dir,
    cacheDir: resolve(env['KPLAY_CACHE'] ?? '/var/cache/kplay'),
    bridge: `kplay${network.toString(16).padStart(8, '0')}`,
    network,
    prefix,
    gateway: addressText(network + 1),
    ...(recorded !== undefined && wanted !== undefined && wanted !== recorded && { refused: wanted }),
  };
};

export const labDirOf = (env: Env): string => resolve(env['KPLAY_LAB_DIR'] ?? '/var/lib/kplay-lab');

const recordOf = (dir: string): string => join(dir, 'network');
const recordedIn = (dir: string): string | undefined =>
  existsSync(recordOf(dir)) ? readFileSync(recordOf(dir), 'utf8').trim() : undefined;

/** Lets later commands find the lab by its directory alone. */
export const recordNetwork = async ({ dir, network, prefix }: Lab): Promise<void> => {
  // In one step: other commands read it at any time.
  const unfinished = `${recordOf(dir)}.new`;
  await writeFile(unfinished, `${addressText(network)}/${prefix}\n`);
  await rename(unfinished, recordOf(dir));
};

/** Address and length of the prefix. Fails with E_USAGE, which names the variable. */
export const parseNetwork = (text: string, variable = 'KPLAY_LAB_NETWORK'): readonly [number, number] => {
  const [, address = '', length = ''] = /^(\d+\.\d+\.\d+\.\d+)\/(\d+)$/.exec(text) ?? [];
  const network = addressNumber(address);
  const prefix = Number(length);
  if (isIPv4(address) && prefix >= 8 && prefix <= 28 && network % 2 ** (32 - prefix) === 0) return [network, prefix];
  throw new KplayError('E_USAGE', `${variable} is not a valid CIDR: ${text}`, { hint: 'use a network such as 10.89.0.0/24' });
};

/** Whether an IPv4 address is one of the lab's. */
export const isInside = ({ network, prefix }: Lab, address: string): boolean => {
  const offset = addressNumber(address) - network;
  return offset >= 0 && offset < 2 ** (32 - prefix);
};

/** One throwaway host: h1, h2 … at the network's address + 11, + 12 … */
export interface Host {
  readonly number: number;
  readonly name: string;
  readonly address: string;
  readonly dir: string;
  /** Its file system, as the machine sees it while it is mounted. */
  readonly root: string;
  /** What systemd-nspawn calls it. */
  readonly machine: string;
}

/** Addresses before the hosts': the network's own, the gateway's, and some to give away. */
const RESERVED = 10;

/** How many hosts a lab's network has addresses for. */
export const capacityOf = (lab: Lab): number => 2 ** (32 - lab.prefix) - 2 - RESERVED;

export const hostOf = (lab: Lab, number: number): Host => {
  const last = capacityOf(lab);
  if (!Number.isInteger(number) || number < 1 || number > last) {
    throw new KplayError('E_USAGE', `a lab has the hosts h1 to h${last}, not h${number}`);
  }
  const name = `h${number}`;
  const dir = join(lab.dir, 'hosts', name);
  const address = addressText(lab.network + RESERVED + number);
  return { number, name, address, dir, root: join(dir, 'root'), machine: `${lab.bridge}-${name}` };
};

const nameFileOf = ({ dir }: Host): string => join(dir, 'name');
/** Makes a host's directory. A host keeps the name that it was made with. */
export const recordHost = async (host: Host): Promise<void> => {
  const isNew = makeDirectory(host.dir);
  if (isNew) await writeFile(nameFileOf(host), host.name);
};
export const asRecorded = (host: Host): Host => ({
  ...host,
  name: (existsSync(nameFileOf(host)) && readFileSync(nameFileOf(host), 'utf8')) || host.name,
});
/** Inventories take `_` in a name, and systemd does not. */
export const hostnameOf = ({ name }: Host): string => name.replaceAll('_', '-');

export const keyOf = (lab: Lab): string => join(lab.dir, 'id_ed25519');
export const knownHostsOf = (lab: Lab): string => join(lab.dir, 'known_hosts');
export const inventoryOf = (lab: Lab): string => join(lab.dir, 'inventory.ini');

export const REGISTRY_PORT = 10500;
export const PACKAGES_PORT = 10501;
/** What the names of this lab's own images begin with. */
export const registryOf = (lab: Lab): string => `${lab.gateway}:${REGISTRY_PORT}`;
