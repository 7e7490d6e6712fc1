import { readFile } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import { KplayError } from '../model/errors.ts';
import type { Lab } from './lab.ts';
import { isInside } from './lab.ts';
import { exists } from './prerequisites.ts';
import { run } from './run.ts';

/** Hosts reach each other and this machine, and nothing else, whether or not the machine forwards. */
const rules = ({ bridge }: Lab): readonly (readonly string[])[] => [
  ['FORWARD', '-i', bridge, '!', '-o', bridge, '-j', 'DROP'],
  ['FORWARD', '-i', bridge, '-o', bridge, '-j', 'ACCEPT'],
];

export const isUp = ({ bridge }: Lab): Promise<boolean> => exists(`/sys/class/net/${bridge}`);

/** The directory of the lab that the bridge was made for; this one's where an interrupted `up` has not said so yet. */
const ownerOf = async ({ bridge, dir }: Lab): Promise<string> => (await readFile(`/sys/class/net/${bridge}/ifalias`, 'utf8')).trim() || dir;

export const createBridge = async (lab: Lab): Promise<void> => {
  if (await isUp(lab)) return await refuseForeign(lab);
  refuseTaken(lab);
  await run('ip', ['link', 'add', lab.bridge, 'type', 'bridge']);
  await run('ip', ['link', 'set', lab.bridge, 'alias', lab.dir]);
  await run('ip', ['address', 'add', `${lab.gateway}/${lab.prefix}`, 'dev', lab.bridge]);
  await run('ip', ['link', 'set', lab.bridge, 'up']);
  for (const rule of rules(lab)) await run('iptables', ['-w', '-I', ...rule]);
};

/** Hosts of two labs on one bridge would have the same addresses, names and control groups. */
const refuseForeign = async (lab: Lab): Promise<void> => {
  const owner = await ownerOf(lab);
  if (owner !== lab.dir) throw new KplayError('E_LAB', `this lab's network is already used by another lab, ${owner}`, { hint: FREE });
};

/** Two devices with addresses in one network: no telling where a packet goes. */
const refuseTaken = (lab: Lab): void => {
  for (const [device, addresses = []] of Object.entries(networkInterfaces())) {
    const taken = addresses.find(({ family, address }) => family === 'IPv4' && isInside(lab, address));
    if (!taken) continue;
    throw new KplayError('E_LAB', `the local interface ${device} has an address in the lab's network: ${taken.address}`, {
      hint: FREE,
    });
  }
};

const FREE = 'set KPLAY_LAB_NETWORK to a free network, such as 10.90.0.0/24; an existing lab keeps its network until `kplay lab down`';

/**
 * Fails with E_LAB unless the kernel sends what is for an address over this lab's own bridge. Without it, somebody else may have the address. The gateway is
 * this machine itself.
 */
export const requireMirrorReachable = async (lab: Lab, address: string = lab.gateway): Promise<void> => {
  const isOwn = (await isUp(lab)) && (await ownerOf(lab)) === lab.dir;
  const way = isOwn ? await run('ip', ['-4', 'route', 'get', address]) : '';
  if (way.startsWith(address === lab.gateway ? `local ${address} ` : `${address} dev ${lab.bridge} `)) return;
  throw new KplayError('E_LAB', `${address} is not behind a bridge of the lab in ${lab.dir}`, {
    hint: 'run kplay lab up to create the bridge, or set KPLAY_LAB_DIR to select another lab',
  });
};

/** Another lab's bridge is left alone. */
export const removeBridge = async (lab: Lab): Promise<void> => {
  if ((await isUp(lab)) && (await ownerOf(lab)) !== lab.dir) return;
  const present = (await run('iptables', ['-w', '-S', 'FORWARD'])).split('\n');
  for (const rule of rules(lab)) if (present.includes(`-A ${rule.join(' ')}`)) await run('iptables', ['-w', '-D', ...rule]);
  if (await isUp(lab)) await run('ip', ['link', 'delete', lab.bridge]);
};
