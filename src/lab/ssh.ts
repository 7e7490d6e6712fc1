import { join } from 'node:path';
import { KplayError } from '../model/errors.ts';
import { sh } from '../hosts/shell/sh.ts';
import { requireMirrorReachable } from './bridge.ts';
import { isGuest, isGuestRunning } from './guest.ts';
import type { Host, Lab } from './lab.ts';
import { keyOf, knownHostsOf } from './lab.ts';
import { run } from './run.ts';
import { answers, until } from './wait.ts';

/** Time limits are this many times longer for a guest, which may be emulated. */
const GUEST_SLOWNESS = 20;

/** The command line of an ssh client that trusts exactly this lab's keys and heeds no configuration of the user's. */
export const sshTo = async (lab: Lab, host: Host, command: readonly string[]): Promise<readonly string[]> => {
  const seconds = String(5 * ((await isGuest(host)) ? GUEST_SLOWNESS : 1));
  const options = {
    IdentityFile: keyOf(lab),
    IdentitiesOnly: 'yes',
    UserKnownHostsFile: knownHostsOf(lab),
    GlobalKnownHostsFile: 'none',
    StrictHostKeyChecking: 'yes',
    LogLevel: 'ERROR',
    // A host that is down is told at once, and one that loses its power within 15 seconds.
    ConnectTimeout: seconds,
    ServerAliveInterval: seconds,
  };
  const words = Object.entries(options).flatMap(([name, value]) => ['-o', `${name}=${value}`]);
  return ['ssh', '-F', 'none', ...words, `root@${host.address}`, ...command];
};

/** Returns when the host has booted to the end and, if wanted, its container engine answers. */
export const waitUntilReady = async (lab: Lab, host: Host, docker: boolean, signal?: AbortSignal): Promise<void> => {
  await requireMirrorReachable(lab, host.address);
  const log = `see the log in ${join(host.dir, 'log')}`;
  const guest = await isGuest(host);
  const slowness = guest ? GUEST_SLOWNESS : 1;
  const isUp = async (): Promise<boolean> => {
    signal?.throwIfAborted();
    if (await answers(host.address, 22)) return true;
    if (guest && !(await isGuestRunning(host))) throw new KplayError('E_LAB', `QEMU of ${host.name} has exited`, { hint: log });
    return false;
  };
  await until(`${host.name} to respond on port 22`, 90_000 * slowness, isUp, log);
  const script = `${booted(60 * slowness)}${docker ? sh`systemctl enable --quiet --now docker` : ''}`;
  const [file = '', ...args] = await sshTo(lab, host, [script]);
  await run(file, args);
};

// Exits 1 when some unit failed: a degraded host has booted too.
const booted = (seconds: number): string => sh`timeout ${seconds} systemctl is-system-running --wait >/dev/null || [ $? = 1 ] || exit; `;
