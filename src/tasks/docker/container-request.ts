import { isIP } from 'node:net';
import { KplayError } from '../../model/errors.ts';
import type { Plain } from '../../model/module.ts';
import type { Probes } from '../../model/probe.ts';
import { shlexSplit } from '../../ansible/value/text/shlex.ts';
import { content } from '../../hosts/probes/content.ts';
import { absolutePath, type Container, containerProbe, dig, type Inspected, network } from '../../hosts/probes/docker.ts';
import { list, str } from '../arguments/args.ts';
import type { Args } from './container-arguments.ts';
import { string } from './option.ts';
import * as value from './values.ts';

/** The arguments of docker_container as the Engine API takes them. `docker inspect` has the same fields. */

export type Settings = Readonly<Record<string, Plain | undefined>>;
export interface Request {
  readonly Config: Settings;
  readonly HostConfig: Settings;
}

/** What the arguments refer to on the host, each list in the order of its function below. */
export interface References {
  readonly networks: readonly (Inspected | undefined)[];
  readonly containers: readonly Container[];
  readonly paths: readonly string[];
  readonly profiles: readonly (Buffer | undefined)[];
}
export const NO_REFERENCES = { networks: [], containers: [], paths: [], profiles: [] } as const;

const publishesAll = ({ published_ports = [] }: Args): boolean => published_ports.some(port => port.toLowerCase() === 'all');
const publishedPorts = (params: Args): readonly (readonly [port: string, address: string, hostPort: string])[] =>
  (publishesAll(params) ? [] : (params.published_ports ?? []))
    .filter(port => port !== '')
    .flatMap(value.published)
    .map(([port, binding]) => [port, binding.slice(0, binding.lastIndexOf(':')), binding.slice(binding.lastIndexOf(':') + 1)]);

/** A network may have its own default address for published ports. */
const addressNetworks = (params: Args): readonly string[] =>
  publishedPorts(params).some(([, address]) => address === '') ? (params.networks ?? []).map(({ name }) => name) : [];
const sharedContainers = ({ network_mode, pid_mode, ipc_mode }: Args): readonly string[] =>
  [network_mode, pid_mode, ipc_mode].flatMap(mode => /^container:(.+)$/.exec(mode ?? '')?.[1] ?? []);
const relativeSources = ({ volumes = [] }: Args): readonly string[] => volumes.flatMap(volume => /^([.~][^:]*):/.exec(volume)?.[1] ?? []);
/** The engine takes a profile's JSON. As with docker's own option, it may be given as a file. */
const profileOf = (option: string): string | undefined => /^seccomp[=:](?!\{|unconfined$|builtin$)(.+)$/.exec(option)?.[1];
const profileFiles = ({ security_opts = [] }: Args): readonly string[] => security_opts.flatMap(option => profileOf(option) ?? []);

export const referenceProbes = (params: Args): Probes<References> => ({
  networks: addressNetworks(params).map(subject => ({ kind: network, subject })),
  containers: sharedContainers(params).map(name => containerProbe(name)),
  paths: relativeSources(params).map(subject => ({ kind: absolutePath, subject })),
  profiles: profileFiles(params).map(subject => ({ kind: content, subject })),
});

const portBindings = (params: Args, { networks }: References): Plain => {
  const defaults = networks
    .filter(one => dig(one, 'Driver') === 'bridge')
    .map(one => string(dig(one, 'Options', 'com.docker.network.bridge.host_binding_ipv4')));
  const bindings: Record<string, Plain[]> = {};
  for (const [port, address, hostPort] of publishedPorts(params)) {
    if (address !== '' && isIP(address) === 0)
      throw new KplayError(
        'E_ARGS',
        `Bind addresses for published ports must be IPv4 or IPv6 addresses, not hostnames. Use the dig lookup to resolve hostnames. (Found hostname: ${address})`,
      );
    (bindings[port] ??= []).push({ HostIp: address || defaults.find(Boolean) || '0.0.0.0', HostPort: hostPort });
  }
  return bindings;
};

const binds = (params: Args, { paths }: References): Plain | undefined =>
  params.volumes
    ?.filter(volume => volume.includes(':'))
    .map(volume => {
      const [source = '', target, ...mode] = volume.split(':');
      return [paths[relativeSources(params).indexOf(source)] ?? source, target, ...(mode.length > 0 ? mode : ['rw'])].join(':');
    });

/** docker's client implements this option itself. */
const UNCONFINED_PATHS = /^systempaths[=:]unconfined$/;
const securityOptions = (params: Args, { profiles }: References): Plain | undefined =>
  params.security_opts
    ?.filter(option => !UNCONFINED_PATHS.test(option))
    .map(option => {
      const profile = profiles[profileFiles(params).indexOf(profileOf(option) ?? '')];
      return profile === undefined ? option : `seccomp=${profile.toString().trim()}`;
    });

const given = <T>(argument: T | undefined, convert: (argument: T) => Plain): Plain | undefined =>
  argument === undefined ? undefined : convert(argument);
type Mapping = Readonly<Record<string, Plain>>;
const scalar = (item: Plain): string => (typeof item === 'object' && item !== null ? str.parse(item) : string(item));
const texts = (map: Mapping): Mapping => Object.fromEntries(Object.entries(map).map(([key, item]) => [key, scalar(item)]));
const joined = (map: Mapping, sign: string): Plain => Object.entries(map).map(([key, item]) => `${key}${sign}${scalar(item)}`);
const keys = (names: readonly string[]): Plain => Object.fromEntries(names.map(name => [name, {}]));

const configOf = (params: Args): Settings => ({
  AttachStdout: true,
  AttachStderr: true,
  AttachStdin: params.interactive === true,
  StdinOnce: params.interactive === true,
  OpenStdin: params.interactive,
  Tty: params.tty,
  Cmd: given(params.command, command => (Array.isArray(command) ? list.parse(command) : shlexSplit(str.parse(command)))),
  Entrypoint: params.entrypoint,
  Env: given(params.env, env => joined(env, '=')),
  Labels: given(params.labels, texts),
  Hostname: params.hostname,
  Domainname: params.domainname,
  User: params.user,
  WorkingDir: params.working_dir,
  StopSignal: params.stop_signal,
  StopTimeout: params.stop_timeout,
  Volumes: given(params.volumes, volumes => keys(volumes.filter(volume => !volume.includes(':')))),
  ExposedPorts: keys([
    ...(params.exposed_ports ?? []).flatMap(port => value.exposed(port.trim())),
    ...publishedPorts(params).map(([port]) => port),
  ]),
});

const limitsOf = (params: Args): Settings => ({
  Memory: given(params.memory, value.bytes),
  MemoryReservation: given(params.memory_reservation, value.bytes),
  MemorySwap: given(params.memory_swap, swap => (swap === 'unlimited' ? -1 : value.bytes(swap))),
  ShmSize: given(params.shm_size, value.bytes),
  NanoCpus: given(params.cpus, cpus => Math.round(cpus * 1e9)),
  CpuShares: params.cpu_shares,
  CpusetCpus: params.cpuset_cpus,
  PidsLimit: params.pids_limit,
  OomScoreAdj: params.oom_score_adj,
  Ulimits: params.ulimits?.map(limit => {
    const [name, limits] = value.ulimit(limit.replace(/[:=]/, '='));
    const [soft = 0, hard = soft] = limits.split(':').map(Number);
    return { Name: name, Soft: soft, Hard: hard };
  }),
});

const hostConfigOf = (params: Args, references: References): Settings => {
  // By its ID, so that the container is replaced when the one whose namespace it shares has been.
  const namespace = (mode: string | undefined): Plain | undefined => {
    const other = references.containers[sharedContainers(params).findIndex(name => mode === `container:${name}`)]?.container;
    return other === undefined ? mode : `container:${string(dig(other, 'Id'))}`;
  };
  const { restart_policy, restart_retries, log_driver, log_options } = params;
  return {
    ...limitsOf(params),
    ...(params.security_opts?.some(option => UNCONFINED_PATHS.test(option)) && { MaskedPaths: [], ReadonlyPaths: [] }),
    RestartPolicy: given(restart_policy, name => ({
      Name: name,
      ...(name === 'on-failure' && restart_retries !== undefined && { MaximumRetryCount: restart_retries }),
    })),
    LogConfig: given(log_driver ?? log_options, () => ({
      ...(log_driver !== undefined && { Type: log_driver }),
      ...(log_options !== undefined && { Config: texts(log_options) }),
    })),
    PortBindings: given(params.published_ports, () => portBindings(params, references)),
    PublishAllPorts: publishesAll(params) || undefined,
    Binds: binds(params, references),
    VolumesFrom: params.volumes_from,
    Tmpfs: given(params.tmpfs, mounts => value.pairs(mounts, ':')),
    Devices: params.devices?.map(device => {
      const [host = '', inside = '', permissions = ''] = value.device(device).split(':');
      return { PathOnHost: host, PathInContainer: inside, CgroupPermissions: permissions };
    }),
    ExtraHosts: given(params.etc_hosts, hosts => joined(hosts, ':')),
    Sysctls: given(params.sysctls, texts),
    NetworkMode: namespace(params.network_mode ?? params.networks?.[0]?.name),
    PidMode: namespace(params.pid_mode),
    IpcMode: namespace(params.ipc_mode),
    UTSMode: params.uts,
    UsernsMode: params.userns_mode,
    Dns: params.dns_servers,
    DnsSearch: params.dns_search_domains,
    DnsOptions: params.dns_opts,
    Privileged: params.privileged,
    CapAdd: params.capabilities,
    CapDrop: params.cap_drop,
    SecurityOpt: securityOptions(params, references),
    GroupAdd: params.groups,
    CgroupParent: params.cgroup_parent,
    Runtime: params.runtime,
    Init: params.init,
    ReadonlyRootfs: params.read_only,
    AutoRemove: params.auto_remove,
  };
};

/** A field is undefined if the task does not set it. Throws E_ARGS for a value that cannot be converted. */
export const requestOf = (params: Args, references: References): Request => ({
  Config: configOf(params),
  HostConfig: hostConfigOf(params, references),
});

/** The fields that are set. */
export const defined = (settings: Settings): Mapping =>
  Object.fromEntries(Object.entries(settings).flatMap(([key, item]) => (item === undefined ? [] : [[key, item]])));
