import type { Action } from '../model/module.ts';
import type { AnyApiModule, AnyModule, Catalog, ThirdPartyRegistry, ModuleDefinition } from '../model/catalog.ts';
import { addHost } from './flow/add_host.ts';
import { age } from './certificates/age.ts';
import { alternatives } from './system/alternatives.ts';
import { apt, packageModule } from './packages/apt.ts';
import { archive } from './archives/archive.ts';
import { artifactBundle } from './cluster/artifact_bundle.ts';
import { artifactChart } from './cluster/artifact_chart.ts';
import { artifactCheck } from './cluster/artifact_check.ts';
import { artifactFile } from './cluster/artifact_file.ts';
import { artifactImage } from './cluster/artifact_image.ts';
import { artifactLock } from './cluster/artifact_lock.ts';
import { assemble } from './edit/assemble.ts';
import { aptKey } from './packages/apt_key.ts';
import { aptRepository } from './packages/apt_repository.ts';
import { assert } from './flow/assert.ts';
import { asyncStatus } from './flow/async_status.ts';
import { authorizedKey } from './ssh/authorized_key.ts';
import { blockinfile } from './edit/blockinfile.ts';
import { certificate } from './certificates/certificate.ts';
import { certificateInfo } from './certificates/certificate_info.ts';
import { clusterInspect } from './cluster/cluster_inspect.ts';
import { clusterApps } from './cluster/cluster_apps.ts';
import { clusterTenants } from './cluster/cluster_tenants.ts';
import { clusterPreflight } from './cluster/cluster_preflight.ts';
import { clusterAudit } from './cluster/cluster_audit.ts';
import { clusterStatus } from './cluster/cluster_status.ts';
import { clusterProbe, clusterProbePlan } from './cluster/cluster_probe.ts';
import { command, shell } from './commands/command.ts';
import { containerdConfig } from './cluster/containerd_config.ts';
import { containerdHosts } from './cluster/containerd_hosts.ts';
import { copy } from './files/copy.ts';
import { cron } from './system/cron.ts';
import { deb822Repository } from './packages/deb822_repository.ts';
import { debconf } from './packages/debconf.ts';
import { debug } from './flow/debug.ts';
import { anyModule } from './arguments/define.ts';
import { dockerContainer } from './docker/docker_container.ts';
import { dockerImage } from './docker/docker_image.ts';
import { dockerNetwork } from './docker/docker_network.ts';
import { dockerRun } from './docker/docker_run.ts';
import { dockerVolume } from './docker/docker_volume.ts';
import { dpkgSelections } from './packages/dpkg_selections.ts';
import { etcdMember } from './etcd/etcd_member.ts';
import { fail } from './flow/fail.ts';
import { fetch } from './files/fetch.ts';
import { file } from './files/file.ts';
import { find } from './files/find.ts';
import { getent } from './system/getent.ts';
import { dnsQuery } from './network/dns_query.ts';
import { getUrl } from './network/get_url.ts';
import { git } from './git/git.ts';
import { group } from './system/group.ts';
import { groupBy } from './flow/group_by.ts';
import { helmApply, helmUninstall } from './helm/helm-commands.ts';
import { helmDiff } from './helm/helm_diff.ts';
import { hostname } from './system/hostname.ts';
import { includeVars } from './flow/include_vars.ts';
import { iniFile } from './edit/ini_file.ts';
import { iptables } from './network/iptables.ts';
import { k8s } from './kubernetes/k8s.ts';
import { k8sCordon, k8sUncordon } from './kubernetes/k8s_cordon.ts';
import { k8sDrain } from './kubernetes/k8s_drain.ts';
import { k8sInfo } from './kubernetes/k8s_info.ts';
import { k8sLabel } from './kubernetes/k8s_label.ts';
import { k8sSet } from './kubernetes/k8s_set.ts';
import { k8sTaint } from './kubernetes/k8s_taint.ts';
import { keyPair } from './certificates/key_pair.ts';
import { knownHosts } from './ssh/known_hosts.ts';
import { lineinfile } from './edit/lineinfile.ts';
import { localeGen } from './system/locale_gen.ts';
import { modprobe } from './system/modprobe.ts';
import { mount } from './system/mount.ts';
import { packageFacts } from './packages/package_facts.ts';
import { pamLimits } from './system/pam_limits.ts';
import { pause } from './flow/pause.ts';
import { ping } from './network/ping.ts';
import { raw } from './commands/raw.ts';
import { reboot } from './system/reboot.ts';
import { replace } from './edit/replace.ts';
import { script } from './commands/script.ts';
import { serviceFacts } from './system/service_facts.ts';
import { setFact } from './flow/set_fact.ts';
import { setStats } from './flow/set_stats.ts';
import { gatherFacts, setup } from './system/setup.ts';
import { slurp } from './files/slurp.ts';
import { stat } from './files/stat.ts';
import { sysctlModule } from './system/sysctl.ts';
import { service } from './system/service.ts';
import { systemd, systemdService } from './system/systemd.ts';
import { tempfile } from './files/tempfile.ts';
import { template } from './files/template.ts';
import { timezone } from './system/timezone.ts';
import { unarchive } from './archives/unarchive.ts';
import { uri } from './network/uri.ts';
import { user } from './system/user.ts';
import { validateArgumentSpec } from './flow/validate_argument_spec.ts';
import { waitFor } from './network/wait_for.ts';
import { waitForConnection } from './network/wait_for_connection.ts';

/** One line a module. */
const modules: readonly (AnyModule | AnyApiModule | Action)[] = [
  addHost,
  age,
  alternatives,
  apt,
  archive,
  artifactBundle,
  artifactChart,
  artifactCheck,
  artifactFile,
  artifactImage,
  artifactLock,
  assemble,
  aptKey,
  aptRepository,
  assert,
  asyncStatus,
  authorizedKey,
  blockinfile,
  certificate,
  certificateInfo,
  clusterInspect,
  clusterApps,
  clusterTenants,
  clusterPreflight,
  clusterAudit,
  clusterStatus,
  clusterProbe,
  clusterProbePlan,
  command,
  containerdConfig,
  containerdHosts,
  copy,
  cron,
  deb822Repository,
  debconf,
  debug,
  dnsQuery,
  dockerContainer,
  dockerImage,
  dockerNetwork,
  dockerRun,
  dockerVolume,
  dpkgSelections,
  etcdMember,
  fail,
  fetch,
  file,
  find,
  gatherFacts,
  getent,
  getUrl,
  git,
  group,
  groupBy,
  helmApply,
  helmDiff,
  helmUninstall,
  hostname,
  includeVars,
  iniFile,
  iptables,
  k8s,
  k8sCordon,
  k8sDrain,
  k8sInfo,
  k8sLabel,
  k8sSet,
  k8sTaint,
  k8sUncordon,
  keyPair,
  knownHosts,
  lineinfile,
  localeGen,
  modprobe,
  mount,
  packageFacts,
  packageModule,
  pamLimits,
  pause,
  ping,
  raw,
  reboot,
  replace,
  script,
  service,
  serviceFacts,
  setFact,
  setStats,
  setup,
  shell,
  slurp,
  stat,
  sysctlModule,
  systemd,
  systemdService,
  tempfile,
  template,
  timezone,
  unarchive,
  uri,
  user,
  validateArgumentSpec,
  waitFor,
  waitForConnection,
].map(anyModule);

/** Modules that others wrote. */
interface ForeignCatalog {
  readonly places: ThirdPartyRegistry;
  /** The project's own, which hides one of ours. */
  own(name: string): ModuleDefinition | undefined;
  /** The name that a collection redirects this one to, which may be one of ours. */
  redirected?(name: string): string | undefined;
  get(name: string): ModuleDefinition | undefined;
}

/** Modules under their short name and every FQCN that means them. */
export const catalog = (tasks: readonly ModuleDefinition[] = modules, foreign?: ForeignCatalog): Catalog => {
  const byName = new Map<string, ModuleDefinition>();
  for (const task of tasks)
    for (const prefix of ['', 'ansible.builtin.', 'ansible.legacy.', ...(task.collections ?? []).map(name => `${name}.`)])
      byName.set(prefix + task.name, task);
  return {
    get: name => foreign?.own(name) ?? byName.get(name) ?? byName.get(foreign?.redirected?.(name) ?? name) ?? foreign?.get(name),
    names: () => tasks.map(task => task.name),
    ...(foreign && { thirdParty: foreign.places }),
  };
};
