import * as z from 'zod';
import { diagnose } from '../../cluster/health/diagnose.ts';
import { parseProbe } from '../../cluster/health/parse-probe.ts';
import { statusLines } from '../../cluster/health/render.ts';
import type { ClusterSpec } from '../../cluster/health/spec.ts';
import type { ClusterState, HostState } from '../../cluster/health/state.ts';
import { type Node, nodesByName } from '../../cluster/kubernetes/node.ts';
import { versionIn } from '../../cluster/versions/version.ts';
import type { Plain } from '../../model/module.ts';
import { any, argsOf, bool, int, list, optional, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const hostArg = () =>
  z.strictObject({
    name: str,
    node_name: str,
    is_node: bool,
    components: list,
    expected_certificates: list,
    etcd_version: str,
    kube_version: str,
    certificate_days: int,
    disk_percent: int,
    settled_seconds: int,
    unreachable: bool,
    probe_output: str,
    certificates: z.array(z.object({ path: str, days_left: int })),
    certificate_error: str,
  });

const args = argsOf(() => ({
  cluster: z
    .strictObject({ etcds: list, masters: list, vip: str, pattern: str, upstream: bool, etcd_tls: bool, etcdctl: str, units: list })
    .describe("The cluster's variables, as role status collects them in `status_cluster`."),
  hosts: z.array(hostArg()).describe('The variables and the probe results of each host, as role status collects them in `status_host`.'),
  nodes: optional(z.array(any)).describe('The Node objects. Omitted if they could not be listed.'),
  nodes_error: str.default('').describe('Why the Nodes could not be listed.'),
  options: str.default('').describe('Options to append to each suggested command, such as `-i prod`.'),
}));

const hostOf = (host: z.output<ReturnType<typeof hostArg>>, cluster: ClusterSpec, node: Node | undefined): HostState => ({
  name: host.name,
  spec: {
    isEtcd: cluster.etcdHosts.includes(host.name),
    isControlPlane: cluster.controlPlaneHosts.includes(host.name),
    isNode: host.is_node,
    nodeName: host.node_name,
    components: host.components,
    certificates: host.expected_certificates,
    etcdVersion: versionIn(host.etcd_version) ?? host.etcd_version,
    kubeVersion: host.kube_version.replace(/^v/, ''),
    minCertificateDays: host.certificate_days,
    maxDiskPercent: host.disk_percent,
    settledSeconds: host.settled_seconds,
  },
  probe: host.probe_output !== '' ? 'ok' : host.unreachable ? 'unreachable' : 'failed',
  ...parseProbe(host.probe_output),
  node,
  certificates: host.certificates.map(({ path, days_left }) => ({ path, daysLeft: days_left })),
  certificateError: host.certificate_error || undefined,
});

/** Drops undefined fields, which a task's result cannot hold. */
const asJson = (value: object): Plain => JSON.parse(JSON.stringify(value)) as Plain;

export const clusterStatus = defineAction({
  name: 'cluster_status',
  summary: 'Run the health checks of `kplay status` on probed hosts. Returns `state`, `findings`, and the report as `lines`.',
  args,
  run({ cluster, hosts, nodes, nodes_error, options }) {
    const spec: ClusterSpec = {
      etcdHosts: cluster.etcds,
      controlPlaneHosts: cluster.masters,
      vip: cluster.vip,
      deploymentMode: cluster.pattern,
      hasUpstreamDefaults: cluster.upstream,
      etcdTls: cluster.etcd_tls,
      etcdctl: cluster.etcdctl,
      units: cluster.units,
    };
    const byName = nodesByName(nodes ?? []);
    const state: ClusterState = {
      hosts: hosts.map(host => hostOf(host, spec, byName.get(host.node_name))),
      hasNodeList: nodes !== undefined,
      nodeListError: nodes_error || undefined,
    };
    const { findings, grouped } = diagnose(state, spec, options);
    return { changed: false, state: asJson(state), findings: asJson(findings), lines: statusLines(state, spec, grouped) };
  },
});
