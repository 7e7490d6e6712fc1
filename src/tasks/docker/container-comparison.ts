import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Plain } from '../../model/module.ts';
import { type Container, dig } from '../../hosts/probes/docker.ts';
import { ALIASES, type Args } from './container-arguments.ts';
import { defined, type Request } from './container-request.ts';
import { portsIn } from './networking.ts';
import { config, host, items, type Path, record, sorted, string, strings, unchanged } from './option.ts';
import { isSupported } from './options.ts';
import * as value from './values.ts';

/** Compares a container with the arguments of docker_container, by community.docker's rules. */

const COMPARISONS = ['strict', 'ignore', 'allow_more_present'] as const;
type Comparison = (typeof COMPARISONS)[number];

interface Field {
  readonly argument: keyof Args;
  readonly path: Path;
  /** By default a set may have more entries than the task lists. */
  readonly kind: 'value' | 'list' | 'set';
  /** The field in one spelling: its entries, or a single text. */
  readonly read: (field: Plain) => readonly string[];
  /** The wanted field, given the task's (null if unset) and the image's. Null: not compared. */
  readonly withImage?: (own: Plain, image: Plain) => Plain;
  /** The option of `docker run`, if the host's kernel may not support the field. */
  readonly option?: string;
}

const text = (argument: Field['argument'], path: Path, normalize = unchanged): Field => ({
  argument,
  path,
  kind: 'value',
  read: field => [normalize(string(field))],
});
/** The engine omits some fields that are false or 0. */
const number = (argument: Field['argument'], path: Path, option?: string): Field => ({
  argument,
  path,
  kind: 'value',
  read: field => [String(Number(field))],
  ...(option !== undefined && { option }),
});
const flag = (argument: Field['argument'], path: Path): Field => text(argument, path, state => state || 'false');
const list = (argument: Field['argument'], path: Path, normalize = unchanged): Field => ({
  argument,
  path,
  kind: 'list',
  read: field => strings(field).map(normalize),
});
const set = (argument: Field['argument'], path: Path, read: Field['read'] = strings): Field => ({
  argument,
  path,
  kind: 'set',
  read: field => sorted(read(field)),
});

const entries = (field: Plain): readonly string[] => Object.entries(record(field)).map(([key, item]) => `${key}=${string(item)}`);
const each =
  (...keys: readonly string[]): Field['read'] =>
  field =>
    items(field).map(item => keys.map(key => string(dig(item, key))).join(':'));
const capabilities = (field: Plain): readonly string[] => strings(field).map(value.capability);
const bindings = (field: Plain): readonly string[] =>
  Object.entries(record(field)).map(([port, all]) => {
    const addresses = items(all).map(one => `${value.address(string(dig(one, 'HostIp')))}:${string(dig(one, 'HostPort'))}`);
    return `${addresses.toSorted().join(',')}->${port}`;
  });
const merged = (own: Plain, image: Plain): Plain => ({ ...record(image), ...record(own) });
const environment = (own: Plain, image: Plain): Plain => entries(value.pairs([...strings(image), ...strings(own)]));

const FIELDS: readonly Field[] = [
  { ...list('command', config('Cmd')), withImage: (own, image) => (own !== null && items(own).length === 0 ? (image ?? own) : own) },
  // The engine stores an entrypoint of one empty word as none.
  { ...list('entrypoint', config('Entrypoint')), read: field => (strings(field).join(' ') === '' ? [] : strings(field)) },
  { ...set('env', config('Env')), withImage: environment },
  { ...set('labels', config('Labels'), entries), withImage: (own, image) => own && merged(own, image) },
  { ...set('exposed_ports', config('ExposedPorts'), field => portsIn(field).flatMap(value.exposed)), withImage: merged },
  {
    ...set('volumes', config('Volumes'), field => Object.keys(record(field))),
    withImage: (own, image) => (Object.keys(record(merged(own, image))).length > 0 ? merged(own, image) : null),
  },
  { ...set('volumes', host('Binds'), field => strings(field).map(value.volume)), withImage: own => own ?? [] },
  set('published_ports', host('PortBindings'), bindings),
  flag('published_ports', host('PublishAllPorts')),
  set('volumes_from', host('VolumesFrom')),
  set('tmpfs', host('Tmpfs'), entries),
  set('devices', host('Devices'), each('PathOnHost', 'PathInContainer', 'CgroupPermissions')),
  set('etc_hosts', host('ExtraHosts')),
  set('sysctls', host('Sysctls'), entries),
  text('network_mode', host('NetworkMode'), mode => (mode === 'default' ? 'bridge' : mode)),
  list('dns_servers', host('Dns'), value.address),
  list('dns_search_domains', host('DnsSearch')),
  set('dns_opts', host('DnsOptions')),
  flag('privileged', host('Privileged')),
  set('capabilities', host('CapAdd'), capabilities),
  set('cap_drop', host('CapDrop'), capabilities),
  set('security_opts', host('SecurityOpt')),
  text('hostname', config('Hostname')),
  text('domainname', config('Domainname')),
  text('user', config('User')),
  set('groups', host('GroupAdd')),
  text('working_dir', config('WorkingDir'), value.workdir),
  text('pid_mode', host('PidMode')),
  text('ipc_mode', host('IpcMode')),
  text('uts', host('UTSMode')),
  text('userns_mode', host('UsernsMode')),
  text('cgroup_parent', host('CgroupParent')),
  text('runtime', host('Runtime')),
  flag('init', host('Init')),
  flag('interactive', config('OpenStdin')),
  flag('tty', config('Tty')),
  flag('read_only', host('ReadonlyRootfs')),
  flag('auto_remove', host('AutoRemove')),
  number('memory', host('Memory'), '--memory'),
  number('memory_reservation', host('MemoryReservation'), '--memory-reservation'),
  number('memory_swap', host('MemorySwap'), '--memory-swap'),
  number('shm_size', host('ShmSize')),
  number('cpus', host('NanoCpus'), '--cpus'),
  number('cpu_shares', host('CpuShares'), '--cpu-shares'),
  { ...text('cpuset_cpus', host('CpusetCpus')), option: '--cpuset-cpus' },
  { ...text('pids_limit', host('PidsLimit'), limit => String(Math.max(0, Number(limit)))), option: '--pids-limit' },
  number('oom_score_adj', host('OomScoreAdj')),
  set('ulimits', host('Ulimits'), each('Name', 'Soft', 'Hard')),
  text('log_driver', [...host('LogConfig'), 'Type']),
  set('log_options', [...host('LogConfig'), 'Config'], entries),
  text('restart_policy', [...host('RestartPolicy'), 'Name'], policy => policy || 'no'),
  number('restart_retries', [...host('RestartPolicy'), 'MaximumRetryCount']),
  text('stop_signal', config('StopSignal')),
  text('stop_timeout', config('StopTimeout')),
];

/** The comparison that the task sets for an argument, if any. */
export type Comparisons = (argument: string) => Comparison | undefined;

export const comparisonsOf = ({ comparisons = {} }: Args): Comparisons => {
  const modes = new Map(
    Object.entries(comparisons).map(([name, mode]) => {
      const known = COMPARISONS.find(one => one === mode);
      if (known !== undefined) return [ALIASES[name] ?? name, known] as const;
      throw new KplayError('E_ARGS', `Unknown comparison mode '${String(mode)}'!`, {
        hint: `set ${name} to one of ${COMPARISONS.join(', ')}`,
      });
    }),
  );
  return argument => modes.get(argument) ?? modes.get('*');
};

/** Options of community.docker that kplay does not take. A task without them may still set their comparison. */
const OTHER_OPTIONS = `blkio_weight cgroupns_mode cpu_period cpu_quota cpuset_mems detach device_cgroup_rules device_read_bps device_read_iops
  device_requests device_write_bps device_write_iops healthcheck kernel_memory links mac_address memory_swappiness mounts oom_killer platform
  publish_all_ports storage_opts volume_driver`;

/** Keys of `comparisons` that name no option of a container. */
export const unknownComparisons = ({ comparisons = {} }: Args): readonly string[] => {
  const names = Object.keys(comparisons);
  if (names.length === 0) return [];
  const known = new Set([
    '*',
    'image',
    'networks',
    ...Object.keys(ALIASES),
    ...FIELDS.map(({ argument }) => argument),
    ...OTHER_OPTIONS.split(/\s+/),
  ]);
  return names.filter(name => !known.has(name));
};

/** Whether `found` has all of `wanted` in the same order. Sets are sorted. */
const contains = (found: readonly string[], wanted: readonly string[]): boolean =>
  found.reduce((matched, item) => matched + Number(item === wanted[matched]), 0) === wanted.length;

/** The differences, under the names of the arguments. */
export const differences = (request: Request, { container, image, wanted, engine }: Container, comparisons: Comparisons): Changes => {
  const own = { Config: defined(request.Config), HostConfig: defined(request.HostConfig) };
  return FIELDS.flatMap(({ argument, path, kind, read, withImage, option }): readonly Change[] => {
    const mode = comparisons(argument) ?? (argument === 'stop_timeout' ? 'ignore' : kind === 'set' ? 'allow_more_present' : 'strict');
    if (mode === 'ignore') return [];
    const field = withImage === undefined ? dig(own, ...path) : withImage(dig(own, ...path), dig(wanted ?? image, ...path));
    const found = dig(container, ...path);
    if (field === null || (option !== undefined && !isSupported(option, engine, found))) return [];
    const [before, after] = [read(found), read(field)];
    if (contains(before, after) && (mode === 'allow_more_present' || before.length === after.length)) return [];
    return [kind === 'value' ? { key: argument, before: found, after: field } : { key: argument, before, after }];
  });
};
