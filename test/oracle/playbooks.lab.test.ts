import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, test } from 'vitest';
import { labFromEnv, registryOf } from '../../src/lab/lab.ts';
import { expectAgreement, type Played } from './_agree.ts';
import { answered } from './_answers.ts';
import { ansible, kplay, type Player } from './_play.ts';
import { type Theme, themes } from './_themes.ts';
import { replaced } from './_told.ts';
import { shell, treeOf } from './_tree.ts';

const LAB = process.env['KPLAY_LAB'];
const SCRATCH = '/srv/scratch';
const REGISTRY = registryOf(labFromEnv());
/** Where a theme is run. Both hosts are called the same, so that nothing tells them apart. */
const HOSTS = { lab: { ansible: 'h4', kplay: 'h5' }, docker: { ansible: 'h1', kplay: 'h2' } } as const;
const THEMES = (['lab', 'docker'] as const).flatMap(on => themes(on).map(theme => ({ ...theme, hosts: HOSTS[on] })));

/** Address and key of a host, from the lab's own inventory. */
const reached = (inventory: string, name: string): { readonly address: string; readonly key: string; readonly knownHosts: string } => {
  const find = (pattern: RegExp): string => pattern.exec(inventory)?.[1] ?? '';
  return {
    address: find(new RegExp(`^${name} ansible_host=(\\S+)`, 'm')),
    key: find(/^ansible_ssh_private_key_file=(\S+)/m),
    knownHosts: join(dirname(LAB ?? ''), 'known_hosts'),
  };
};

const loginTo = (host: string): readonly string[] => {
  const { address, key, knownHosts } = reached(readFileSync(LAB ?? '', 'utf8'), host);
  return ['ssh', '-i', key, '-o', `UserKnownHostsFile=${knownHosts}`, '-o', 'StrictHostKeyChecking=yes', `root@${address}`];
};

/** One host after the other: a registry that is given one tag twice at the same time may fail. */
const makeFresh = async (hosts: readonly string[], { before }: Theme): Promise<void> => {
  for (const host of hosts) await shell(loginTo(host), `rm -rf ${SCRATCH}\nmkdir ${SCRATCH}\nregistry=${REGISTRY}\n${before}\ntrue`);
};

/** All runs of a theme on one fresh host, with what is then in its scratch folder. */
const played = async (player: Player, host: string, theme: Theme, home: string): Promise<readonly Played[]> => {
  const lab = readFileSync(LAB ?? '', 'utf8');
  const login = loginTo(host);
  const inventory = join(home, 'hosts');
  writeFileSync(inventory, `target ansible_host=${reached(lab, host).address}\n${lab.slice(lab.indexOf('[all:vars]'))}`);
  const ends: Played[] = [];
  for (const args of theme.runs) {
    const vars = { registry: REGISTRY, fetched: join(home, 'fetched') };
    const heard = await player(theme, args, { inventory, scratch: SCRATCH, home, vars });
    const tree = { ...(await treeOf(login, SCRATCH)), ...(await treeOf([], join(home, 'fetched'))) };
    ends.push([replaced(replaced(heard as never, home, '{home}'), REGISTRY, '{registry}') as never, tree]);
  }
  return ends;
};

describe.runIf(process.env['KPLAY_ORACLE'] && LAB)('on fresh hosts', () => {
  test.for(THEMES)('$name', { timeout: 900_000 }, async (theme, context) => {
    const home = (): string => mkdtempSync(join(tmpdir(), 'kplay-oracle-'));
    await makeFresh(Object.values(theme.hosts), theme);
    const both = [
      answered(theme, context, () => played(ansible, theme.hosts.ansible, theme, home())),
      played(kplay, theme.hosts.kplay, theme, home()),
    ] as const;
    // Where one fails, the other must not go on into the next try.
    await Promise.allSettled(both);
    const [theirs, ours] = await Promise.all(both);
    expectAgreement(theme, ours, theirs, context.expect);
  });
});
