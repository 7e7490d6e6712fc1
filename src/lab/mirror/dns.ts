import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Lab } from '../lab.ts';
import { capacityOf, hostOf } from '../lab.ts';
import type { Service } from '../service.ts';
import { serve } from '../service.ts';

/** Stands for a name on the internet. */
const EXTERNAL_NAME = 'external.example.test';
/** Hosts that boot later have a name too, up to as many as a /24 holds. */
const MAX_HOSTS = 244;

const configOf = (lab: Lab): string => join(lab.dir, 'dnsmasq.conf');

export const dnsService = (lab: Lab): Service => {
  const word = `--conf-file=${configOf(lab)}`;
  return { name: 'dns', port: 53, command: ['dnsmasq', '--keep-in-foreground', word], word };
};

export const startDns = async (lab: Lab): Promise<void> => {
  const count = Math.min(MAX_HOSTS, capacityOf(lab));
  const hosts = Array.from({ length: count }, (_, i) => hostOf(lab, i + 1));
  const lines = [
    `listen-address=${lab.gateway}`,
    'bind-interfaces',
    'no-resolv',
    'no-hosts',
    'pid-file=',
    'log-facility=-',
    // Every other name is NXDOMAIN. REFUSED would stop a resolver halfway through its search list.
    'local=/#/',
    `host-record=${EXTERNAL_NAME},${lab.gateway}`,
    ...hosts.map(({ name, address }) => `host-record=${name}.lab.test,${address}`),
  ];
  await writeFile(configOf(lab), `${lines.join('\n')}\n`);
  await serve(lab, dnsService(lab));
};
