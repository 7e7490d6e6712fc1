import * as z from 'zod';
import { any, argsOf, bool, choice, dict, float, int, list, listOf, optional, str } from '../arguments/args.ts';

/** The arguments of docker_container. */

const networkArgs = argsOf(() => ({
  name: str,
  aliases: optional(list),
  links: optional(list),
  ipv4_address: optional(str),
  ipv6_address: optional(str),
  mac_address: optional(str),
}));
const network = z.preprocess(entry => (typeof entry === 'string' ? { name: entry } : entry), networkArgs);
export type Network = z.output<typeof networkArgs>;

export const args = argsOf(() => ({
  name: str.describe('Full name of the container, or its ID as docker prints it.'),
  image: optional(str).describe('The image. Required if the container does not exist yet.'),
  command: optional(any).describe('The command, as a string or a list.'),
  entrypoint: optional(list).describe('The entrypoint, as a list of words.'),
  state: choice('started', 'stopped', 'present', 'absent').default('started').describe('Desired state of the container.'),
  pull: optional(any).describe('Pull policy: `missing`, `always` or `never`. True means `always`, false means `missing`.'),
  recreate: bool.default(false).describe('Recreate the container even if its configuration is unchanged.'),
  restart: bool.default(false).describe('Restart the container if it is running.'),
  restart_policy: optional(choice('no', 'on-failure', 'always', 'unless-stopped')).describe('Restart policy.'),
  restart_retries: optional(int).describe('Maximum number of restarts with the on-failure policy.'),
  stop_timeout: optional(int).describe(
    'Seconds to wait for the container to stop before killing it. Also set as the stop timeout of a new container.',
  ),
  published_ports: optional(list).describe(
    'Ports to publish, as for `docker run -p`, by default on 0.0.0.0. `all` publishes all exposed ports.',
  ),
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
  networks: optional(listOf(network)).describe(
    'Networks to connect to: names, or mappings with `name`, `aliases`, `links`, `ipv4_address`, `ipv6_address` and `mac_address`.',
  ),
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
export type Args = z.output<typeof args>;

export const ALIASES: Readonly<Record<string, string>> = {
  ports: 'published_ports',
  exposed: 'exposed_ports',
  expose: 'exposed_ports',
  log_opt: 'log_options',
};
