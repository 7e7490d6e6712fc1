import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Plain } from '../../model/module.ts';
import { any, argsOf, bool, choice, dict, float, int, list, optional, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { checkValues, type Comparison } from './compare.ts';
import type { RunLine } from './run-line.ts';
import { analyze, disturbs, observe, result, type ContainerSeen, steps, type ContainerSpec } from './container.ts';
import { imageName } from './values.ts';
import { shlexSplit } from '../../ansible/value/text/shlex.ts';

const args = argsOf(() => ({
  name: str.describe('Full name of the container, or its ID as docker prints it.'),
  image: optional(str).describe('The image. Required if the container does not exist yet.'),
  command: optional(any).describe('The command, as a string or a list.'),
  entrypoint: optional(list).describe('The entrypoint, one program.'),
  state: choice('started', 'stopped', 'present', 'absent').default('started').describe('Desired state of the container.'),
  pull: optional(any).describe('Pull policy: `missing`, `always` or `never`. True means `always`, false means `missing`.'),
  recreate: bool.default(false).describe('Recreate the container even if its configuration is unchanged.'),
  restart: bool.default(false).describe('Restart the container if it is running.'),
  restart_policy: optional(choice('no', 'on-failure', 'always', 'unless-stopped')).describe('Restart policy.'),
  restart_retries: optional(int).describe('Maximum number of restarts with the on-failure policy.'),
  stop_timeout: optional(int).describe(
    'Seconds to wait for the container to stop before killing it. Also set as the stop timeout of a new container.',
  ),
  published_ports: optional(list).describe('Ports to publish, as for `docker run -p`. `all` publishes all exposed ports.'),
  exposed_ports: optional(list).describe('Additional ports to expose.'),
  volumes: optional(list).describe('Volumes, as for `docker run -v`.'),
  volumes_from: optional(list).describe('Containers whose volumes to mount.'),
  tmpfs: optional(list).describe('tmpfs mounts, as for `docker run --tmpfs`.'),
  devices: optional(list).describe('Devices, as for `docker run --device`.'),
  env: optional(dict).describe('Environment variables.'),
  labels: optional(dict).describe('Labels.'),
  etc_hosts: optional(dict).describe('Names and addresses to add to /etc/hosts.'),
  sysctls: optional(dict).describe('Namespaced kernel parameters (sysctls).'),
  network_mode: optional(str).describe('Network mode.'),
  networks: optional(any).describe('Networks to connect to: names, or mappings with `name`, `aliases`, `ipv4_address` and `ipv6_address`.'),
  dns_servers: optional(list).describe('DNS servers.'),
  dns_search_domains: optional(list).describe('DNS search domains.'),
  dns_opts: optional(list).describe('Resolver options.'),
  privileged: optional(bool).describe('Run privileged, with all capabilities and devices.'),
  capabilities: optional(list).describe('Capabilities to add.'),
  cap_drop: optional(list).describe('Capabilities to drop.'),
  security_opts: optional(list).describe('Security options.'),
  hostname: optional(str).describe('Hostname of the container.'),
  domainname: optional(str).describe('Domain name of the container.'),
  user: optional(str).describe('User name or UID, optionally with a group.'),
  groups: optional(list).describe('Supplementary groups.'),
  working_dir: optional(str).describe('Working directory.'),
  pid_mode: optional(str).describe('PID namespace.'),
  ipc_mode: optional(str).describe('IPC namespace.'),
  uts: optional(str).describe('UTS namespace.'),
  userns_mode: optional(str).describe('User namespace.'),
  cgroup_parent: optional(str).describe('Parent cgroup.'),
  runtime: optional(str).describe('OCI runtime.'),
  init: optional(bool).describe('Run an init that reaps processes.'),
  interactive: optional(bool).describe('Keep stdin open.'),
  tty: optional(bool).describe('Allocate a TTY.'),
  read_only: optional(bool).describe('Mount the root file system read-only.'),
  auto_remove: optional(bool).describe('Remove the container when it exits.'),
  memory: optional(str).describe('Memory limit.'),
  memory_reservation: optional(str).describe('Soft memory limit.'),
  memory_swap: optional(str).describe('Limit for memory plus swap.'),
  shm_size: optional(str).describe('Size of /dev/shm.'),
  cpus: optional(float).describe('CPU limit, as a number of CPUs.'),
  cpu_shares: optional(int).describe('Relative CPU weight.'),
  cpuset_cpus: optional(str).describe('CPUs that the container may run on (cpuset).'),
  pids_limit: optional(int).describe('Maximum number of processes.'),
  oom_score_adj: optional(int).describe('OOM score adjustment.'),
  ulimits: optional(list).describe('Resource limits (ulimits), as `name:soft:hard`.'),
  log_driver: optional(str).describe('Log driver.'),
  log_options: optional(dict).describe('Log driver options.'),
  stop_signal: optional(str).describe('Signal that stops the container.'),
  comparisons: optional(dict).describe('Comparison mode per option, or for `*`: strict, ignore or allow_more_present.'),
  settle: float.default(2).describe('Seconds that a new container must keep running before the previous container is removed.'),
})).superRefine(({ state, image }, context) => {
  if (state === 'present' && image === undefined) context.addIssue('state is present but all of the following are missing: image');
});
type Args = z.output<typeof args>;

const truth = (value: boolean | undefined): readonly string[] => (value === undefined ? [] : [String(value)]);
const one = (value: string | number | undefined): readonly string[] => (value === undefined ? [] : [String(value)]);
const pairs = (map: Readonly<Record<string, Plain>> | undefined, sign = '='): readonly string[] =>
  Object.entries(map ?? {}).map(([key, value]) => `${key}${sign}${value === null ? '' : String(value)}`);

interface NetworkMembership {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly ip: readonly string[];
  readonly ip6: readonly string[];
}
const membershipsIn = (networks: Plain | undefined): readonly NetworkMembership[] =>
  (Array.isArray(networks) ? networks : []).map(entry => {
    const found = (typeof entry === 'string' ? { name: entry } : entry) as Readonly<Record<string, Plain>>;
    if (typeof found['name'] !== 'string') throw new KplayError('E_ARGS', 'each entry in networks needs a name');
    const texts = (value: Plain | undefined): readonly string[] =>
      Array.isArray(value) ? value.map(String) : value == null ? [] : [String(value)];
    return { name: found['name'], aliases: texts(found['aliases']), ip: texts(found['ipv4_address']), ip6: texts(found['ipv6_address']) };
  });

/** Each argument with its options of docker run, and their values. */
const optionsOf = (params: Args): Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> => {
  const networks = membershipsIn(params.networks);
  const ports = params.published_ports?.filter(port => port !== '');
  const all = ports?.some(port => port.toLowerCase() === 'all') ?? false;
  const policy = params.restart_policy;
  const retries = params.restart_retries;
  return {
    restart_policy: { '--restart': policy === undefined ? [] : [policy === 'on-failure' && retries ? `${policy}:${retries}` : policy] },
    published_ports: { '--publish': all ? [] : (ports ?? []), '--publish-all': all ? ['true'] : [] },
    exposed_ports: { '--expose': params.exposed_ports ?? [] },
    volumes: { '--volume': params.volumes ?? [] },
    volumes_from: { '--volumes-from': params.volumes_from ?? [] },
    tmpfs: { '--tmpfs': params.tmpfs ?? [] },
    devices: { '--device': params.devices ?? [] },
    env: { '--env': pairs(params.env) },
    labels: { '--label': pairs(params.labels) },
    etc_hosts: { '--add-host': pairs(params.etc_hosts, ':') },
    sysctls: { '--sysctl': pairs(params.sysctls) },
    network_mode: { '--network': params.network_mode === undefined ? networks.map(({ name }) => name) : [params.network_mode] },
    networks: {
      '--network-alias': networks.flatMap(({ aliases }) => aliases),
      '--ip': networks.flatMap(({ ip }) => ip),
      '--ip6': networks.flatMap(({ ip6 }) => ip6),
    },
    dns_servers: { '--dns': params.dns_servers ?? [] },
    dns_search_domains: { '--dns-search': params.dns_search_domains ?? [] },
    dns_opts: { '--dns-option': params.dns_opts ?? [] },
    privileged: { '--privileged': truth(params.privileged) },
    capabilities: { '--cap-add': params.capabilities ?? [] },
    cap_drop: { '--cap-drop': params.cap_drop ?? [] },
    security_opts: { '--security-opt': params.security_opts ?? [] },
    hostname: { '--hostname': one(params.hostname) },
    domainname: { '--domainname': one(params.domainname) },
    user: { '--user': one(params.user) },
    groups: { '--group-add': params.groups ?? [] },
    working_dir: { '--workdir': one(params.working_dir) },
    pid_mode: { '--pid': one(params.pid_mode) },
    ipc_mode: { '--ipc': one(params.ipc_mode) },
    uts: { '--uts': one(params.uts) },
    userns_mode: { '--userns': one(params.userns_mode) },
    cgroup_parent: { '--cgroup-parent': one(params.cgroup_parent) },
    runtime: { '--runtime': one(params.runtime) },
    init: { '--init': truth(params.init) },
    interactive: { '--interactive': truth(params.interactive) },
    tty: { '--tty': truth(params.tty) },
    read_only: { '--read-only': truth(params.read_only) },
    auto_remove: { '--rm': truth(params.auto_remove) },
    memory: { '--memory': one(params.memory) },
    memory_reservation: { '--memory-reservation': one(params.memory_reservation) },
    memory_swap: { '--memory-swap': one(params.memory_swap) },
    shm_size: { '--shm-size': one(params.shm_size) },
    cpus: { '--cpus': one(params.cpus) },
    cpu_shares: { '--cpu-shares': one(params.cpu_shares) },
    cpuset_cpus: { '--cpuset-cpus': one(params.cpuset_cpus) },
    pids_limit: { '--pids-limit': one(params.pids_limit) },
    oom_score_adj: { '--oom-score-adj': one(params.oom_score_adj) },
    ulimits: { '--ulimit': params.ulimits?.map(limit => limit.replace(':', '=')) ?? [] },
    log_driver: { '--log-driver': one(params.log_driver) },
    log_options: { '--log-opt': pairs(params.log_options) },
    stop_timeout: { '--stop-timeout': one(params.stop_timeout) },
    stop_signal: { '--stop-signal': one(params.stop_signal) },
    entrypoint: { '--entrypoint': params.entrypoint?.slice(0, 1) ?? [] },
  };
};

const commandOf = ({ command, entrypoint }: Args): readonly string[] => {
  const words = command === undefined ? [] : Array.isArray(command) ? command.map(String) : shlexSplit(String(command));
  return [...(entrypoint?.slice(1) ?? []), ...words];
};
const lineOf = (params: Args): RunLine => {
  const options = Object.values(optionsOf(params)).flatMap(each => Object.entries(each).filter(([, values]) => values.length > 0));
  return {
    options: new Map([['--name', [params.name]], ...options]),
    image: params.image === undefined ? '' : imageName(params.image),
    command: commandOf(params),
  };
};

/** Maps and sets may have more entries than the task gives; options that it does not give are not compared. */
const ALLOW_MORE = new Set(
  'env labels etc_hosts sysctls volumes published_ports exposed_ports devices capabilities cap_drop groups security_opts networks ulimits tmpfs'.split(
    ' ',
  ),
);
const comparisonOf = (params: Args): ((option: string, stated: boolean) => Comparison) => {
  const argumentOf = new Map(
    Object.entries(optionsOf(params)).flatMap(([name, each]) => Object.keys(each).map(option => [option, name] as const)),
  );
  const asked = new Map(Object.entries(params.comparisons ?? {}).map(([name, how]) => [name, comparison(name, how)] as const));
  const isGiven = (name: string): boolean => (params as Readonly<Record<string, unknown>>)[name] !== undefined;
  return (option, stated) => {
    const name = option === 'command' ? 'command' : (argumentOf.get(option) ?? option);
    if (!stated && !isGiven(name)) return 'ignore';
    return (
      asked.get(name) ?? asked.get('*') ?? (name === 'stop_timeout' ? 'ignore' : ALLOW_MORE.has(name) ? 'allow_more_present' : 'strict')
    );
  };
};
const comparison = (name: string, how: Plain): Comparison => {
  if (how === 'strict' || how === 'ignore' || how === 'allow_more_present') return how;
  throw new KplayError('E_ARGS', `Unknown comparison mode '${String(how)}' of ${name}: strict, ignore or allow_more_present`);
};

const pullOf = (pull: Plain | undefined): ContainerSpec['pull'] => {
  if (pull === undefined || pull === false || pull === 'missing' || pull === 'no') return 'missing';
  if (pull === true || pull === 'always' || pull === 'yes') return 'always';
  if (pull === 'never') return 'never';
  throw new KplayError('E_ARGS', `pull must be missing, always or never, not ${String(pull)}`);
};

export const dockerContainer = definePrepared<ContainerSeen, ContainerSpec>()({
  name: 'docker_container',
  collections: ['community.docker'],
  summary: 'Manage a Docker container. Options that are not specified are left unchanged.',
  args,
  aliases: { ports: 'published_ports', exposed: 'exposed_ports', expose: 'exposed_ports', log_opt: 'log_options' },
  disruptive: true,
  reach: 'world',
  prepare(params): ContainerSpec {
    const { name, state, recreate, restart, stop_timeout } = params;
    const line = lineOf(params);
    checkValues(line, name);
    return {
      name,
      line,
      state,
      recreate,
      restart,
      pull: pullOf(params.pull),
      settleSeconds: Math.max(0, Math.round(params.settle)),
      comparisonFor: comparisonOf(params),
      ...(stop_timeout === undefined ? {} : { stopTimeoutSeconds: stop_timeout }),
    };
  },
  observe,
  analyze,
  disturbs,
  act: steps,
  result,
});
