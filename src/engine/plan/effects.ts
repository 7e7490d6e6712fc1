import { posix } from 'node:path';
import type { Located, Task } from '../../ansible/playbook/types.ts';
import { groupId, userId } from '../../hosts/probes/account.ts';
import { lists, packages, simulation } from '../../hosts/probes/apt.ts';
import { content, oldText, secret } from '../../hosts/probes/content.ts';
import { crontab } from '../../hosts/probes/crontab.ts';
import { digests } from '../../hosts/probes/digest.ts';
import { directoryFiles } from '../../hosts/probes/directory-files.ts';
import { container, image, network, registryDigest, volume } from '../../hosts/probes/docker.ts';
import { empty } from '../../hosts/probes/empty-directory.ts';
import { facts } from '../../hosts/probes/facts.ts';
import { localFacts } from '../../hosts/probes/facts/local.ts';
import { glob } from '../../hosts/probes/glob.ts';
import { initScript } from '../../hosts/probes/init-script.ts';
import { parameter } from '../../hosts/probes/kernel.ts';
import { aptKeys } from '../../hosts/probes/packages/apt-keys.ts';
import { shellAnswers } from '../../hosts/probes/shell.ts';
import { flags, mime } from '../../hosts/probes/stat-extras.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { clock, epoch } from '../../hosts/probes/time.ts';
import { tree } from '../../hosts/probes/tree.ts';
import { enablement, unit } from '../../hosts/probes/unit.ts';
import { groups, user } from '../../hosts/probes/user.ts';
import type { ModuleDefinition } from '../../model/catalog.ts';
import { HTTP_PROBE, type ProbeKind } from '../../model/probe.ts';
import type { Arguments } from '../evaluate/arguments.ts';
import type { DryRun, ProbeResult } from './dry-run-result.ts';

/** The paths that tasks read and write. A module that is not listed here reads and writes `/`, its whole machine. */

/** `deep`: everything below the path is read too. */
export interface Read {
  readonly path: string;
  readonly deep: boolean;
}
/** `leaves`: a directory whose contents do not change, or the new content of a file. Unset: anything at or below the path may change. */
export interface Write {
  readonly path: string;
  readonly leaves?: 'folder' | Buffer | undefined;
}
export const EVERYTHING = '/';

/** Modules that write their `path` or `dest`, and nothing else. */
const ONE_PATH: ReadonlySet<string> = new Set([
  'archive', 'assemble', 'blockinfile', 'copy', 'file', 'get_url', 'git', 'ini_file', 'known_hosts', 'lineinfile', 'pam_limits', 'replace',
  'template', 'unarchive',
]); // prettier-ignore
const ACCOUNTS = ['/etc/passwd', '/etc/shadow', '/etc/group', '/etc/gshadow'];
const OTHER_PATHS: Readonly<Record<string, (args: Arguments) => readonly unknown[]>> = {
  cron: () => ['/var/spool/cron', '/etc/crontabs', '/etc/cron.d'],
  group: () => ACCOUNTS,
  sysctl: args => ['/proc/sys', args['sysctl_file']],
  user: ({ name, home }) => [...ACCOUNTS, '/home', '/var/mail', name === 'root' && '/root', home],
};
const READ_ONLY = /^(find|getent|ping|setup|slurp|stat|wait_for|\w+_facts|\w+_info)$/;

type Kinds = readonly Pick<ProbeKind, 'name'>[];
const isAmong = (kinds: Kinds, { name }: Kinds[number]): boolean => kinds.some(kind => kind.name === name);
/** Probe kinds that accompany a `stat` of the same path. */
const WITH_STAT: Kinds = [content, secret, oldText, ...Object.values(digests), mime, flags];
/** The paths that probes read. Any other kind reads the whole machine. */
const PATHS_READ: readonly (readonly [Kinds, (subject: string) => readonly string[]])[] = [
  [[stat, empty, directoryFiles, localFacts, ...WITH_STAT], subject => [subject]],
  [[glob], subject => [subject.replace(/[^/]*[*?[\\][^]*/, '')]],
  [[tree], subject => [subject.slice(subject.indexOf(' ') + 1)]],
  [[clock, epoch, shellAnswers, registryDigest, { name: HTTP_PROBE }], () => []],
  [[userId, groupId, groups], () => ACCOUNTS],
  [[user], () => [...ACCOUNTS, '/home']],
  [[unit.system, enablement.system, initScript], () => ['/etc/systemd', '/run/systemd', '/lib/systemd', '/usr/lib/systemd', '/etc/init.d']],
  [[packages, lists, simulation, aptKeys], () => ['/etc/apt', '/var/lib/apt', '/var/lib/dpkg']],
  [[container, image, network, volume], () => ['/var/lib/docker']],
  [[parameter], () => ['/proc/sys']],
  [[crontab], () => ['/var/spool/cron', '/etc/crontabs']],
  [[facts], () => ['/etc/hostname', '/etc/hosts', '/etc/resolv.conf']],
];

export const writesFiles = ({ kind, name }: ModuleDefinition): boolean => kind === 'module' && ONE_PATH.has(name);
/** The value of a condition that is a literal `true` or `false`. */
export const literal = (conditions: readonly Located[] | undefined): boolean | undefined => {
  const value = conditions?.length === 1 ? conditions[0]!.value : undefined;
  return typeof value === 'boolean' ? value : undefined;
};
/** A command with `changed_when: false` is trusted to be read-only. */
export const isReadOnly = (module: ModuleDefinition, task: Task, args?: Arguments): boolean => {
  if (module.kind === 'action') return !['fetch', 'age'].includes(module.name);
  if (module.name === 'uri' && args && args['dest'] === undefined && /^(GET|HEAD)$/i.test(String(args['method']))) return true;
  return READ_ONLY.test(module.name) || (isCommand(module) && literal(task.changedWhen) === false);
};
export const isCommand = (module: ModuleDefinition): boolean =>
  module.kind === 'module' && module.checkMode === 'skip' && module.reach === 'world';

const plain = (subject: string): string => posix.normalize(subject.replaceAll('\0', '')).replace(/(?<=.)\/$/, '');
/** A relative path, or one with `~` or `$`, can only be resolved on the host. */
const absolute = (subject: string): string => (/^\/[^$]*$/.test(plain(subject)) ? plain(subject) : EVERYTHING);
export const statOf = ({ kind, seen }: ProbeResult): Stat | undefined => (kind === stat ? (seen as Stat | undefined) : undefined);
export const pathsOf = ({ path, realPath = path }: Stat): readonly string[] => [...new Set([absolute(path), absolute(realPath)])];

/** The path that a module manages, as given in the task. */
export const destinationOf = ({ dest, path = dest }: Arguments, { name }: ModuleDefinition): string | undefined => {
  const named = name === 'archive' ? dest : path;
  return typeof named === 'string' ? plain(named) : undefined;
};
/** What was seen at that path, and below it. */
export const destinationsIn = (probeResults: readonly ProbeResult[], destination: string | undefined): readonly Stat[] =>
  probeResults.flatMap(
    probeResult =>
      (destination !== undefined && `${plain(probeResult.subject)}/`.startsWith(`${destination}/`) && statOf(probeResult)) || [],
  );

export const readsOf = (module: ModuleDefinition, args: Arguments, { probeResults, result }: DryRun): readonly Read[] => {
  if (module.kind !== 'module' && module.kind !== 'action') return module.kind === 'api' ? [] : [{ path: EVERYTHING, deep: true }];
  const deep = module.name === 'stat' || args['state'] === 'absent';
  // Check mode probes a command's working directory, but its existence decides nothing.
  const deciding =
    isCommand(module) && result.code === undefined ? probeResults.filter(({ subject }) => !subject.endsWith('/.')) : probeResults;
  const hasStat = probeResults.some(({ kind }) => kind === stat);
  return deciding.flatMap((probeResult): readonly Read[] => {
    const { kind, subject } = probeResult;
    const seen = statOf(probeResult);
    // A missing directory may be created by a write below it.
    if (seen) return pathsOf(seen).map(path => ({ path, deep: deep || seen.target === undefined || path === EVERYTHING }));
    if (isAmong(WITH_STAT, kind) && hasStat) return [];
    const paths = PATHS_READ.find(([kinds]) => isAmong(kinds, kind))?.[1](subject) ?? [EVERYTHING];
    return paths.map(path => ({ path: absolute(path), deep: true }));
  });
};

const onlyFetchesLists = ({ state, upgrade = 'no' }: Arguments, { changes }: DryRun): boolean =>
  changes.length === 1 && changes[0]!.key === 'update_cache' && state !== 'latest' && upgrade === 'no';

/** What an execution writes if it changes something. Without a dry run, `args` only needs the destination. */
export const writesOf = (module: ModuleDefinition, args: Arguments, trial?: DryRun): readonly Write[] => {
  const destination = destinationOf(args, module);
  if (trial && onlyFetchesLists(args, trial)) return [{ path: '/var/lib/apt' }];
  const others = trial && module.kind === 'module' ? OTHER_PATHS[module.name]?.(args) : undefined;
  if (others) return others.flatMap(path => (typeof path === 'string' ? { path: absolute(path) } : []));
  if (destination === undefined || !(writesFiles(module) || module.kind === 'action')) return [{ path: EVERYTHING }];
  const seen = destinationsIn(trial?.probeResults ?? [], destination);
  if (seen.length === 0) return [{ path: absolute(destination) }];
  const isInto = module.name === 'copy' || module.name === 'template';
  const isPlain = args['recurse'] !== true && (args['state'] ?? 'directory') === 'directory';
  return seen.flatMap(one => {
    const isFolder = one.target?.type === 'directory' || args['state'] === 'directory';
    const leaves = isFolder && (isInto || (module.name === 'file' && isPlain)) ? 'folder' : trial?.leaves;
    return pathsOf(one).map(path => ({ path, leaves }));
  });
};
