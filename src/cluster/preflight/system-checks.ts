import { MACHINES, OLDEST_CONTAINERD } from '../artifacts/table.ts';
import { isBefore } from '../versions/version.ts';
import { installsUpstream, isAdopted } from './cluster.ts';
import { errorUnlessSettled, finding, type HostCheck, isSettled } from './finding.ts';
import { KERNEL_MODULES } from './report.ts';

export const minorOf = (version: string): string => /\d+(\.\d+)?/.exec(version)?.[0] ?? '0';

const root: HostCheck = (host, cluster) =>
  host.report.isRoot
    ? []
    : finding(
        'root',
        errorUnlessSettled(host, cluster),
        'tasks do not run as root',
        'log in as root, or run with -b as a user who may use sudo (-K asks for its password)',
      );

const operatingSystem: HostCheck = (host, cluster) => {
  const { osName, hasSystemd, packageManager, hasIpCommand } = host.report;
  const severity = errorUnlessSettled(host, cluster);
  const supported = 'use Debian, Ubuntu or a distribution of the RHEL family';
  // With defaults 1 a host that has Docker and containerd already needs no package.
  const needsPackages = installsUpstream(cluster) || (!isAdopted(cluster) && host.report.containerdVersion === undefined);
  return [
    ...(hasSystemd ? [] : finding('os', severity, `${osName} was not booted with systemd`, supported)),
    ...(packageManager === undefined && needsPackages ? finding('os', severity, `${osName} has neither apt nor dnf`, supported) : []),
    ...(hasIpCommand ? [] : finding('os', severity, 'the ip command is missing', 'install iproute2 (iproute on RHEL)')),
  ];
};

const architecture: HostCheck = (host, cluster) =>
  installsUpstream(cluster) && !Object.hasOwn(MACHINES, host.report.machine)
    ? finding('architecture', 'error', `the CPU architecture ${host.report.machine} is not supported`, 'use an amd64 or arm64 host')
    : [];

/** The oldest that kubeadm's system validators accept. */
const OLDEST_KERNEL = '5.4';
const kernel: HostCheck = (host, cluster) =>
  host.isNode && !isSettled(host, cluster) && isBefore(host.report.kernel, OLDEST_KERNEL)
    ? finding(
        'kernel',
        'warning',
        `kernel ${host.report.kernel} is older than ${OLDEST_KERNEL}`,
        'upgrade the kernel, preferably to 5.10 or later',
      )
    : [];

const kernelModules: HostCheck = (host, cluster) => {
  const { modules, packageManager, osVersion } = host.report;
  const needed = cluster.layers.includes('network') ? KERNEL_MODULES : ['overlay'];
  // RHEL 10 moved br_netfilter to kernel-modules-extra, which role host installs.
  const installed = packageManager === 'dnf' && !isBefore(osVersion, '10') ? ['br_netfilter'] : [];
  const missing = needed.filter(module => !modules.includes(module) && !installed.includes(module));
  if (!host.isNode || isAdopted(cluster) || missing.length === 0) return [];
  return finding(
    'kernel-modules',
    errorUnlessSettled(host, cluster),
    `kernel ${host.report.kernel} has no module ${missing.join(', ')}`,
    "install the running kernel's modules (linux-modules-extra, kernel-modules-extra), or reboot if the kernel was upgraded",
  );
};

const cgroups: HostCheck = (host, cluster) => {
  const { cgroup2Controllers: controllers, kubeletAllowsCgroup1 } = host.report;
  if (!host.isNode) return [];
  if (controllers !== undefined) {
    const missing = ['cpu', 'cpuset', 'memory', 'pids'].filter(name => !controllers.includes(name));
    if (missing.length === 0) return [];
    const remedy = 'enable it on the kernel command line (such as cgroup_enable=memory) and reboot';
    return finding('cgroups', errorUnlessSettled(host, cluster), `the cgroup controller ${missing.join(', ')} is disabled`, remedy);
  }
  const isAllowed = !host.settings.failCgroupV1 || (isAdopted(cluster) && kubeletAllowsCgroup1);
  if (isAllowed || isBefore(cluster.kubeVersion, '1.35')) return [];
  const config = isAdopted(cluster) ? "the kubelet's configuration" : 'node_kubelet_config';
  return finding(
    'cgroups',
    'error',
    `the host uses cgroup v1, on which the kubelet of Kubernetes ${cluster.kubeVersion} does not start`,
    `boot with systemd.unified_cgroup_hierarchy=1, or set failCgroupV1: false in ${config}`,
  );
};

/** The distribution's containerd is refused only where the kubelet cannot use it: 1.26 needs CRI v1, and 1.38 the RuntimeConfig call. */
const ownContainerd: HostCheck = (host, cluster) => {
  const { containerdVersion: version } = host.report;
  const { kubeVersion } = cluster;
  if (!host.isNode || installsUpstream(cluster) || version === undefined) return [];
  const migration = isAdopted(cluster) ? '' : ', or move the cluster to kube_defaults=2 (kplay run migrate.yaml)';
  const remedy = (least: string): string => `upgrade containerd to ${least} or later${migration}`;
  const needed = isBefore(kubeVersion, '1.26') ? '1.0' : isBefore(kubeVersion, '1.38') ? '1.6' : '2.0';
  if (isBefore(version, needed)) {
    // An adopted node may use another runtime beside an idle containerd.
    const severity = isAdopted(cluster) && cluster.operation !== 'upgrade' ? errorUnlessSettled(host, cluster) : 'error';
    return finding('containerd', severity, `Kubernetes ${kubeVersion} does not work with containerd ${version}`, remedy(needed));
  }
  const listed = OLDEST_CONTAINERD[minorOf(kubeVersion)];
  const isNews = cluster.operation === 'upgrade' || !isSettled(host, cluster);
  return isNews && listed !== undefined && !isBefore(kubeVersion, '1.35') && isBefore(version, listed)
    ? finding('containerd', 'warning', `containerd ${version} is older than is recommended for Kubernetes ${kubeVersion}`, remedy(listed))
    : [];
};

const installedContainerd: HostCheck = (host, cluster) => {
  const { kubeVersion, containerdVersion } = cluster;
  const listed = OLDEST_CONTAINERD[minorOf(kubeVersion)];
  if (!host.isNode || !installsUpstream(cluster) || listed === undefined || !isBefore(containerdVersion, listed)) return [];
  return finding(
    'containerd',
    cluster.operation === 'upgrade' ? 'error' : errorUnlessSettled(host, cluster),
    `Kubernetes ${kubeVersion} needs containerd ${listed} or later, not ${containerdVersion}`,
    'raise or remove containerd in artifact_versions',
  );
};

const swap: HostCheck = ({ isNode, report, settings }) =>
  isNode && report.hasSwap && settings.failSwapOn && !settings.turnsSwapOff
    ? finding(
        'swap',
        'error',
        'the host has swap in use, with which the kubelet does not start',
        "set host_swap=off, or node_kubelet_config={'failSwapOn': False} to keep it",
      )
    : [];

const selinux: HostCheck = (host, cluster) =>
  host.report.isSelinuxEnforcing && !host.settings.makesSelinuxPermissive && !isAdopted(cluster)
    ? finding(
        'selinux',
        installsUpstream(cluster) ? errorUnlessSettled(host, cluster) : 'warning',
        'SELinux is enforcing, and kplay installs no policy for the cluster',
        'set host_selinux=permissive',
      )
    : [];

const disk: HostCheck = ({ report: { freeMb }, settings: { minFreeMb } }) =>
  freeMb >= minFreeMb
    ? []
    : finding('disk', 'error', `${freeMb} MB free in /var, and ${minFreeMb} are needed`, 'free some space, or lower preflight_min_free_mb');

const clock: HostCheck = ({ name, clockOffset, settings }) =>
  Math.abs(clockOffset) <= settings.maxClockSkew
    ? []
    : finding(
        'clock',
        'error',
        `the clock of ${name} is ${clockOffset} s off the controller's, which breaks certificates and leases`,
        'synchronize both with NTP (chrony, systemd-timesyncd)',
      );

const defaults: HostCheck = ({ report }, cluster) => {
  if (!report.isMember || report.defaults === cluster.defaults) return [];
  const problem = `the host was set up with kube_defaults=${report.defaults}, but the inventory has ${cluster.defaults}`;
  const restore = `set kube_defaults=${report.defaults}`;
  if (report.defaults > cluster.defaults) return finding('defaults', 'error', problem, `${restore}: older defaults cannot be restored`);
  return cluster.migrates ? [] : finding('defaults', 'error', problem, `kplay run migrate.yaml, or ${restore}`);
};

/** Without the host's name, all hosts that have the problem share one line of the report. */
const withoutName = (text: string, name: string): string => text.replaceAll(/[^\s:]+/g, word => (word === name ? 'the host' : word));

const artifacts: HostCheck = (host, cluster) =>
  (host.artifactProblems ?? []).flatMap(({ problem, remedy }) =>
    finding(
      'artifacts',
      cluster.operation === 'upgrade' ? 'error' : errorUnlessSettled(host, cluster),
      withoutName(problem, host.name),
      withoutName(remedy, host.name),
    ),
  );

/** What a new version may fail on. */
export const UPGRADE_CHECKS: readonly HostCheck[] = [cgroups, ownContainerd, installedContainerd, disk, defaults, artifacts];
export const SYSTEM_CHECKS: readonly HostCheck[] = [
  root,
  operatingSystem,
  architecture,
  kernel,
  kernelModules,
  swap,
  selinux,
  clock,
  ...UPGRADE_CHECKS,
];
