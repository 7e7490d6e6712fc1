// The lab in which site.ts and upgrade.ts install the cluster of inventories/lab-cluster.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Event } from '../../src/model/event.ts';
import { type Ran, timed } from '../timed.ts';

/** The directory of this kplay. */
export const HOME = join(import.meta.dirname, '../..');
export const MASTERS = ['h1', 'h2', 'h3'];
export const HOSTS = [...MASTERS, 'h4', 'h5', 'h6'];

/** The command line options that select the lab. */
export const LAB_OPTIONS = {
  dir: { type: 'string', default: '/var/lib/kplay-bench' },
  network: { type: 'string', default: '10.89.4' },
} as const;

export interface Played extends Ran {
  readonly events: readonly Event[];
}

export interface ClusterLab {
  readonly env: Readonly<Record<string, string>>;
  /** Runs `kplay lab …`, and returns its output. */
  readonly lab: (...args: readonly string[]) => Promise<string>;
  /** Replaces the hosts with new ones, booted with these options of `lab up`, and fills the registry with all images. */
  readonly freshHosts: (...options: readonly string[]) => Promise<void>;
  /** Writes the inventory, with further lines for `[all:vars]`. */
  readonly writeInventory: (...variables: readonly string[]) => void;
  /** Runs a runbook of the kplay in a directory. */
  readonly play: (directory: string, ...args: readonly string[]) => Promise<Played>;
}

/** The inventory, the CAs and the snapshots are kept in the lab's directory, so `lab down` removes them with the hosts. */
export const clusterLab = ({ dir, network }: { readonly dir: string; readonly network: string }): ClusterLab => {
  const env = { KPLAY_LAB_DIR: dir, KPLAY_LAB_NETWORK: `${network}.0/24` };
  const inventory = join(dir, 'site');
  const lab: ClusterLab['lab'] = async (...args) => (await timed({ argv: [join(HOME, 'bin/kplay'), 'lab', ...args], env })).stdout.trim();
  return {
    env,
    lab,
    freshHosts: async (...options) => {
      await lab('down');
      await lab('up', String(HOSTS.length), ...options);
      await lab('images', 'kubernetes');
    },
    writeInventory: (...variables) => {
      const template = readFileSync(join(HOME, 'inventories/lab-cluster'), 'utf8');
      const text = template.replaceAll('10.89.0', network).replaceAll('/var/lib/kplay-lab', dir);
      writeFileSync(inventory, [text, ...variables, ''].join('\n'));
    },
    play: async (directory, ...args) => {
      const paths = ['-i', inventory, '-e', `pki_dir=${join(dir, 'pki')}`, '-e', `etcd_backup_to=${dir}`];
      const ran = await timed({ argv: [join(directory, 'bin/kplay'), 'run', '--json', ...paths, ...args], env, cwd: directory });
      const lines = ran.stdout.trim().split('\n');
      return { ...ran, events: lines.map(line => JSON.parse(line) as Event) };
    },
  };
};

/** Seconds by the name of the play. The batches of a play with `serial` are added up. */
export const playSeconds = (events: readonly Event[]): ReadonlyMap<string, number> => {
  const plays = events.flatMap(event => (event.type === 'play-start' ? [{ name: event.name, at: Date.parse(event.time) }] : []));
  const end = Date.parse(events.at(-1)!.time);
  const seconds = new Map<string, number>();
  for (const [i, { name, at }] of plays.entries()) seconds.set(name, (seconds.get(name) ?? 0) + ((plays[i + 1]?.at ?? end) - at) / 1000);
  return seconds;
};

export const formatPhases = (phases: ReadonlyMap<string, number>): string =>
  [...phases].map(([name, seconds]) => `${name} ${seconds.toFixed(1)}`).join(', ');
