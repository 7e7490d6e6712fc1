import { failuresTolerated, quorumOf } from '../../etcd/quorum.ts';
import { clusterCheck, hostCheck, type Problem } from '../check.ts';
import { ping, REPAIR_ETCD } from '../commands.ts';
import type { ClusterSpec } from '../spec.ts';
import { type ClusterState, componentOf, hostNames, includesAll, isBlank } from '../state.ts';

const distinct = (values: readonly (string | undefined)[]): readonly string[] => [...new Set(values.flatMap(value => value || []))];
const leadersOf = ({ hosts }: ClusterState): readonly string[] => distinct(hosts.map(({ etcd }) => etcd?.leaderId));
const membersOf = ({ hosts }: ClusterState) => hosts.find(({ etcdMembers }) => etcdMembers.length > 0)?.etcdMembers ?? [];
const unprobedMembers = (state: ClusterState): readonly string[] => hostNames(state, ({ spec, probe }) => spec.isEtcd && probe !== 'ok');

/** The voting members, those of them that responded to any host, and the quorum. Without a member list, the inventory is the count. */
const votesOf = (state: ClusterState, spec: ClusterSpec): { readonly voters: number; readonly up: number; readonly needed: number } => {
  const members = membersOf(state).filter(({ isLearner }) => !isLearner);
  const responding = new Set(state.hosts.flatMap(({ respondingEtcdUrls }) => respondingEtcdUrls));
  const voters = members.length || spec.etcdHosts.length;
  return { voters, up: members.filter(({ clientUrls: [url = ''] }) => responding.has(url)).length, needed: quorumOf(voters) };
};

/** The least destructive way to get members back. */
const recoverMembers = (state: ClusterState, spec: ClusterSpec): string => {
  const unprobed = unprobedMembers(state);
  if (unprobed.length > 0) return ping(unprobed.join(','));
  const { voters, needed } = votesOf(state, spec);
  const blank = hostNames(state, host => host.spec.isEtcd && isBlank(host));
  if (membersOf(state).length > 0 && voters - blank.length < needed) return 'run etcd-restore.yaml';
  return spec.controlPlaneHosts.length > 0 && blank.length > 0 ? `run replace.yaml -e lost=${blank[0]}` : REPAIR_ETCD;
};

export const etcdClusterId = clusterCheck('etcd-cluster-id', ({ hosts }, { etcdctl }) => {
  if (distinct(hosts.map(({ etcd }) => etcd?.clusterId)).length <= 1) return undefined;
  return {
    severity: 'critical',
    message: 'the etcd members belong to different clusters (split brain)',
    command: `exec etcds -a '${etcdctl} member list'`,
  };
});

export const etcdLeader = clusterCheck('etcd-leader', (state, { etcdctl }) => {
  if (leadersOf(state).length <= 1) return undefined;
  return {
    severity: 'critical',
    message: 'the etcd members report different leaders',
    command: `exec etcds -a '${etcdctl} endpoint status --cluster -w table'`,
  };
});

export const etcdAlarms = clusterCheck('etcd-alarms', (state, { etcdctl }) => {
  const members = state.hosts.flatMap(({ etcdMembers }) => etcdMembers);
  const alarms = new Map(state.hosts.flatMap(({ etcd }) => etcd?.alarms ?? []).map(one => [`${one.memberId} ${one.alarm}`, one]));
  const [via = 'etcds[0]'] = hostNames(state, ({ etcd }) => etcd?.leaderId !== undefined);
  return [...alarms.values()].map(({ memberId, alarm }): Problem => {
    const name = members.find(({ id }) => id === memberId)?.name || memberId;
    if (alarm === 'CORRUPT')
      return { severity: 'critical', message: `etcd member ${name} has corrupt data`, command: `run etcd-replace.yaml -e member=${name}` };
    return {
      severity: 'critical',
      message: `etcd rejects writes: member ${name} raised the ${alarm} alarm`,
      command: `exec ${via} -m shell -a '${etcdctl} defrag --cluster && ${etcdctl} alarm disarm'`,
    };
  });
});

export const etcdQuorum = clusterCheck('etcd-quorum', (state, spec) => {
  const mayBeInstalled = state.hosts.some(host => host.probe !== 'ok' || componentOf(host, 'etcd') !== undefined);
  if (leadersOf(state).length > 0 || !mayBeInstalled || spec.etcdHosts.length === 0 || !includesAll(state, spec.etcdHosts))
    return undefined;
  const { voters, up, needed } = votesOf(state, spec);
  // The members on unreachable hosts may still form a quorum among themselves.
  const verb = up + unprobedMembers(state).length >= needed ? 'may have' : 'has';
  return {
    severity: 'critical',
    message: `etcd ${verb} lost quorum: ${up} of ${voters} members respond, ${needed} needed`,
    command: recoverMembers(state, spec),
  };
});

export const etcdFailureTolerance = clusterCheck('etcd-failure-tolerance', (state, spec) => {
  if (leadersOf(state).length !== 1) return undefined;
  const { voters, up, needed } = votesOf(state, spec);
  if (up === needed && up < voters)
    return {
      severity: 'critical',
      message: `etcd has ${up} of ${voters} members up: one more failure loses quorum`,
      command: recoverMembers(state, spec),
    };
  if (voters < 2 || failuresTolerated(voters) > failuresTolerated(voters - 1)) return undefined;
  const joined = membersOf(state).map(({ name }) => name);
  const candidates = joined.length > 0 && spec.etcdHosts.length > voters ? spec.etcdHosts.filter(host => !joined.includes(host)) : [];
  return {
    severity: 'warning',
    message: `etcd has an even number of members: ${voters} tolerate no more failures than ${voters - 1}`,
    command: `run scale-out.yaml -e new=${candidates.toSorted().join(',') || 'NEW_HOST'}`,
  };
});

export const etcdLearner = hostCheck('etcd-learner', ({ name, etcd }) => {
  if (etcd?.isLearner !== true) return undefined;
  return {
    severity: 'warning',
    message: 'the etcd member is a learner, and cannot vote',
    command: `run etcd-replace.yaml -e member=${name}`,
  };
});
