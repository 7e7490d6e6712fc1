import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { makeDirectory } from '../model/files/make-directory.ts';
import { KplayError } from '../model/errors.ts';
import { baseSystem } from './base.ts';
import { createBridge, removeBridge, requireMirrorReachable } from './bridge.ts';
import { GUEST_PROGRAMS } from './guest.ts';
import { type Template, writeEtcHosts, isCreated, prepareHost } from './host.ts';
import type { ImageSet } from './images/sets.ts';
import { images as buildImages } from './serve-images.ts';
import { inventoryIni, writeInventory } from './inventory.ts';
import { makeKey } from './keys.ts';
import { type Built, buildKind, distributionsService, kindOf, serveRepository } from './kinds/index.ts';
import type { KindName } from './kinds/names.ts';
import type { Host, Lab } from './lab.ts';
import { asRecorded, hostOf, keyOf, labFromEnv, recordHost, recordNetwork } from './lab.ts';
import { withLock } from './lock.ts';
import { exists, requirePrerequisites } from './prerequisites.ts';
import { mirrorServices, serveMirror, stopServingMirror } from './mirror/mirror.ts';
import { unmountUnder } from './mounts.ts';
import { packagesService, servePackages } from './images/packages.ts';
import { registryService, startRegistry } from './images/registry.ts';
import { secondAddressOf } from './second-network.ts';
import { stopServing } from './service.ts';
import { sshTo, waitUntilReady } from './ssh.ts';
import { isRunning, startHost, stopHost } from './supervisor.ts';

export type { ImageSet } from './images/sets.ts';
export type { KindName } from './kinds/names.ts';
export type { Host, Lab } from './lab.ts';
export { mirrorCaOf, mirrorUrlOf } from './mirror/server.ts';
export { inventoryOf, labFromEnv, registryOf } from './lab.ts';

/** Takes one line for people each time something took a while. */
export type Progress = (line: string) => void;

export interface UpOptions {
  /** How many hosts. */
  readonly count: number;
  /** Number of the first one; 1 if not given. */
  readonly from?: number;
  /** A container engine in each of these hosts, and an image registry beside them. */
  readonly docker?: boolean;
  readonly registry?: boolean;
  /** Hosts that are new have the smallest system that a login is possible to, without Docker. */
  readonly bare?: boolean;
  /** Hosts that are new are freshly installed servers of this kind, with a resolver and a package source. */
  readonly kind?: KindName;
  /** Hosts that are new have a second interface in this network, which only they reach. */
  readonly secondNetwork?: string;
}

/**
 * Boots the hosts that are not up yet and returns when all have booted. Fails with E_LAB on a machine that cannot hold them; what is up by
 * then stays up, `down` removes it.
 */
export const up = async (options: UpOptions, progress: Progress, lab: Lab = labFromEnv()): Promise<readonly Host[]> => {
  const { count, from = 1, docker = false, registry = docker, bare = false, kind, secondNetwork } = options;
  if (!Number.isInteger(count) || count < 1) throw new KplayError('E_USAGE', `a lab needs at least one host, not ${count}`);
  if (kind === 'vm' && secondNetwork !== undefined)
    throw new KplayError('E_USAGE', '--second-network does not work with --kind vm', { hint: 'choose another kind' });
  refuseAnother(lab);
  const hosts = Array.from({ length: count }, (_, i) => hostOf(lab, from + i));
  const wanted = hosts.map(host => ({
    ...host,
    docker,
    bare,
    kind,
    secondAddress: secondNetwork === undefined ? undefined : secondAddressOf(lab, host, secondNetwork),
  }));
  await bootHosts({ hosts: wanted, registry }, progress, lab);
  return hosts;
};

/** A host as it is to be. One that is new may have another name than its number gives it. */
export interface HostSpec extends Host, Omit<Template, 'base'> {
  readonly docker: boolean;
  readonly bare: boolean;
}
interface Booting {
  readonly hosts: readonly HostSpec[];
  readonly registry: boolean;
  readonly signal?: AbortSignal;
}

/** `up` for hosts that differ. When it ends, well or not, nothing of it goes on. */
export const bootHosts = async ({ hosts: wanted, registry, signal }: Booting, progress: Progress, lab: Lab): Promise<void> => {
  const kinds = new Set(wanted.flatMap(({ kind }) => kind ?? []));
  await requirePrerequisites([
    ...NEEDED,
    ...(registry ? (['docker-registry'] as const) : []),
    ...(kinds.size > 0 ? (['busybox', 'dpkg-deb'] as const) : []),
    ...(kinds.has('vm') ? GUEST_PROGRAMS : []),
  ]);
  await withLock(lab.dir, async () => {
    for (const host of wanted) await refuseOtherKind(host);
    const built = new Map<KindName, Built>();
    for (const kind of kinds) built.set(kind, await buildKind({ lab, progress, signal }, kind));
    const bases = new Map<string, Template>();
    for (const { dir, bare, kind, secondAddress } of wanted) {
      const base = kind ? built.get(kind)!.system : await baseSystem(lab, bare ? 'bare' : 'usual', progress, signal);
      bases.set(dir, { base, kind, secondAddress });
    }
    makeDirectory(lab.dir);
    await makeKey(keyOf(lab), 'kplay-lab');
    await createBridge(lab);
    await recordNetwork(lab);
    if (registry) await startRegistry(lab);
    for (const [kind, files] of built) await serveRepository(lab, kind, files);
    await allEnded(wanted.map(recordHost));
    const hosts = await hostsOf(lab);
    // One that an interrupted `up` has left unfinished becomes like the first.
    await allEnded(hosts.map(host => prepareHost(lab, host, bases.get(host.dir) ?? bases.get(wanted[0]!.dir)!)));
    await writeEtcHosts(hosts);
    await writeInventory(lab, hosts);
    await allEnded(wanted.map(host => boot(lab, host, progress, signal)));
  });
};

/** Fails only when all have ended: what removes a lab must not meet what still builds it. */
const allEnded = async (works: readonly Promise<void>[]): Promise<void> => {
  await Promise.allSettled(works);
  await Promise.all(works);
};

/** The hosts that are there have their addresses for good. */
const refuseAnother = ({ dir, gateway, refused }: Lab): void => {
  if (refused === undefined) return;
  const hint = 'remove the lab with kplay lab down, or set KPLAY_LAB_DIR to another directory for a second lab';
  throw new KplayError('E_LAB', `the lab in ${dir} already exists and is not in ${refused}: its gateway is ${gateway}`, { hint });
};

const refuseOtherKind = async (host: HostSpec): Promise<void> => {
  if (host.kind === undefined || !(await isCreated(host)) || (await kindOf(host)) === host.kind) return;
  const hint = `remove the host with kplay lab down ${host.name}, or number the new hosts differently with --from`;
  throw new KplayError('E_LAB', `${host.name} exists and is not of the kind ${host.kind}`, { hint });
};

const NEEDED = ['systemd-nspawn', 'debootstrap', 'ssh-keygen', 'ssh', 'ip', 'iptables'] as const;

const boot = async (lab: Lab, host: HostSpec, progress: Progress, signal?: AbortSignal): Promise<void> => {
  const startedAt = performance.now();
  if (!(await isRunning(host))) await startHost(lab, host);
  await waitUntilReady(lab, host, host.docker, signal);
  progress(`${host.name} ${host.address} is up (${((performance.now() - startedAt) / 1000).toFixed(1)} s)`);
};

/** Stops everything of the lab and removes it; only the cache stays. Does nothing where no lab is. */
export const down = async (progress: Progress, lab: Lab = labFromEnv()): Promise<void> => {
  await requirePrerequisites(['ip', 'iptables']);
  await withLock(lab.dir, async () => {
    const hosts = await hostsOf(lab);
    await allEnded(hosts.map(stopHost));
    await Promise.all([registryService(lab), packagesService(lab), distributionsService(lab), ...mirrorServices(lab)].map(stopServing));
    await removeBridge(lab);
    await unmountUnder(lab.dir);
    await rm(lab.dir, { recursive: true, force: true });
    progress(hosts.length === 0 ? 'no lab was running' : `removed ${namesOf(hosts)}`);
  });
};

/** Stops these hosts and removes them with their disks; `up` makes new ones in their places. */
export const remove = async (names: readonly string[], progress: Progress, lab: Lab = labFromEnv()): Promise<void> =>
  withLock(lab.dir, async () => {
    const hosts = await hostsOf(lab);
    const leaving = names.map(name => hostNamed(name, hosts));
    await Promise.all(leaving.map(stopHost));
    for (const { dir } of leaving) {
      await unmountUnder(dir);
      await rm(dir, { recursive: true });
    }
    await writeInventory(
      lab,
      hosts.filter(host => !leaving.includes(host)),
    );
    progress(`removed ${namesOf(leaving)}`);
  });
const namesOf = (hosts: readonly Host[]): string => hosts.map(({ name }) => name).join(', ');

export interface Listed extends Host {
  readonly running: boolean;
}

/** The lab's hosts in the order of their numbers. */
export const list = async (lab: Lab = labFromEnv()): Promise<readonly Listed[]> => {
  const hosts = await hostsOf(lab);
  return Promise.all(hosts.map(async host => ({ ...host, running: await isRunning(host) })));
};

/** All that a directory was made for, those of an interrupted `up` included. */
const hostsOf = async (lab: Lab): Promise<readonly Host[]> => {
  const directory = join(lab.dir, 'hosts');
  const names = (await exists(directory)) ? await readdir(directory) : [];
  const numbers = names
    .filter(name => /^h\d+$/.test(name))
    .map(name => Number(name.slice(1)))
    .toSorted((a, b) => a - b);
  return numbers.map(number => asRecorded(hostOf(lab, number)));
};

/** The command line that logs in to a host of the lab, given as `h1` or `1`, as root. */
export const sshCommand = async (name: string, command: readonly string[], lab: Lab = labFromEnv()): Promise<readonly string[]> => {
  const host = hostNamed(name, await hostsOf(lab));
  await requireMirrorReachable(lab, host.address);
  return sshTo(lab, host, command);
};

const hostNamed = (name: string, hosts: readonly Host[]): Host => {
  const host = hosts.find(one => one.name === name || String(one.number) === name);
  if (host) return host;
  throw new KplayError('E_LAB', `the lab has no host ${name}`, { hint: hosts.length === 0 ? 'kplay lab up 3' : 'kplay lab list' });
};

/** The lab as an inventory; the same text lies in the file `inventoryOf(lab)`. */
export const inventoryText = async (lab: Lab = labFromEnv()): Promise<string> => inventoryIni(lab, await hostsOf(lab));

/**
 * Builds a set of images and puts them into the lab's registry; gives their names. `etcd` is etcd in two versions and a broken one, and
 * busybox; `kubernetes` all that a cluster needs, compiled from Go modules once.
 */
export const images = (progress: Progress, set: ImageSet = 'etcd', lab: Lab = labFromEnv()): Promise<readonly string[]> =>
  buildImages(lab, set, progress);

/**
 * Builds, once, a repository of Debian packages that has Docker and all that a bare host lacks for it, serves it on the bridge, and gives its URL.
 * It is flat and not signed (sources.list(5)).
 */
export const packages = (progress: Progress, lab: Lab = labFromEnv()): Promise<string> => servePackages(lab, progress);

/** Serves upstream's images and release files for these versions of Kubernetes, and DNS, on the bridge. Returns the mirror's URL. */
export const mirror = (progress: Progress, versions: readonly string[] = [], lab: Lab = labFromEnv()): Promise<string> =>
  serveMirror(lab, versions, progress);

/** Stops the mirror. The hosts and DNS keep running. */
export const stopMirror = (lab: Lab = labFromEnv()): Promise<void> => stopServingMirror(lab);
