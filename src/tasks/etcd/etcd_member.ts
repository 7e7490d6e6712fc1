import type * as z from 'zod';
import { type Cluster, Etcd, type Member } from '../../cluster/etcd/client.ts';
import { EtcdError } from '../../cluster/etcd/error.ts';
import { unhealthyOf, type Health, type Refusal, votersOf, whyNotAdd, whyNotRemove } from '../../cluster/etcd/quorum.ts';
import { extendError, KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/module.ts';
import { argsOf, bool, choice, int, list, optional, path, str } from '../arguments/args.ts';
import { defineApi } from '../arguments/define.ts';

/** The roles of a member; each includes those before it. */
const RANKS = ['absent', 'learner', 'voter', 'leader'] as const;
type Rank = (typeof RANKS)[number];

const args = argsOf(() => ({
  name: optional(str).describe('The member name. Without it, the module only returns the member list.'),
  state: choice(...RANKS)
    .default('learner')
    .describe('The minimum role of the member, or `absent` to remove it. A new member always joins as a learner.'),
  peer_urls: list.default([]).describe('The peer URLs. Required to add a member, and to identify one that was added but never started.'),
  force: bool.default(false).describe('Allow removing one of only two members.'),
  wait_sleep: int.default(1).describe('Seconds between attempts.'),
  wait_timeout: int.default(120).describe('Seconds to wait for a learner to catch up with the leader.'),
  endpoint: str
    .default('http://127.0.0.1:2379')
    .describe('The client URL of the member to contact from the host. It must not be the member to remove.'),
  ca: optional(path).describe('Path on the host of the CA certificate that verifies the members.'),
  cert: optional(path).describe('Path on the host of the client certificate.'),
  key: optional(path).describe('Path on the host of the client key.'),
})).superRefine(({ name, endpoint }, context) => {
  if (name === '') context.addIssue({ code: 'custom', path: ['name'], message: 'must not be empty' });
  if (!/^https?:$/.test(URL.parse(endpoint)?.protocol ?? ''))
    context.addIssue({ code: 'custom', path: ['endpoint'], message: 'must be an http or https URL' });
});
type Args = z.output<typeof args>;

interface ClusterState {
  readonly cluster: Cluster;
  readonly leader: string | undefined;
  readonly health: Health;
  readonly versions: ReadonlyMap<Member, string | undefined>;
}

const readCluster = async (api: Etcd): Promise<ClusterState> => {
  const [cluster, leader] = await Promise.all([api.cluster(), api.leader()]);
  const { members } = cluster;
  const of = async <T>(ask: (member: Member) => Promise<T>): Promise<Map<Member, T>> =>
    new Map(await Promise.all(members.map(async member => [member, await ask(member)] as const)));
  const [health, versions] = await Promise.all([of(member => api.isHealthy(member)), of(member => api.versionOf(member))]);
  return { cluster, leader, health, versions };
};

/** Finds a member by name, or by peer URL if it has never started. */
const find = ({ name, peer_urls }: Args, { members }: Cluster): Member | undefined =>
  members.find(member => member.name === name) ??
  members.find(member => member.name === '' && member.peerUrls.join() === peer_urls.toSorted().join());

const rankOf = (member: Member | undefined, leader: string | undefined): Rank =>
  member === undefined ? 'absent' : member.isLearner ? 'learner' : member.id === leader ? 'leader' : 'voter';
const isAtLeast = (rank: Rank, wanted: Rank): boolean => RANKS.indexOf(rank) >= RANKS.indexOf(wanted);

const refuse = (what: string, { why, hint }: Refusal): never => {
  throw new KplayError('E_STATE', `${what}: ${why}`, { hint });
};
const make = (name: string, rank: Rank): string => (rank === 'absent' ? `remove ${name}` : `make ${name} a ${rank}`);

/** Refuses changes that etcd would accept but that could cost the quorum. */
const checkQuorum = (params: Args, member: Member | undefined, { health, leader }: ClusterState): void => {
  const name = params.name ?? '';
  if (leader === undefined) refuse(make(name, params.state), { why: 'the cluster has no leader', hint: 'restore quorum first' });
  const reason =
    member === undefined ? whyNotAdd(health) : params.state === 'absent' ? whyNotRemove(member, health, params.force) : undefined;
  if (reason !== undefined) refuse(member === undefined ? `add ${name}` : make(name, params.state), reason);
  if (member === undefined && params.peer_urls.length === 0)
    throw new KplayError('E_ARGS', `${name} is not a member: peer_urls is required to add it`);
};
const checkPeerUrls = ({ peer_urls: urls }: Args, { name, peerUrls }: Member): void => {
  if (urls.length > 0 && urls.toSorted().join() !== peerUrls.join())
    refuse(`member ${name}`, {
      why: `it is registered with ${peerUrls.join(', ')}, not with ${urls.join(', ')}`,
      hint: 'to change the peer URLs, remove the member and add it again',
    });
};

/** Retries while a learner is catching up or the members have only just connected. E_TIMEOUT after `wait_timeout`. */
const retryWhileEarly = async (params: Args, api: Etcd, attempt: () => Promise<void>): Promise<void> => {
  const { clock, signal } = api.tunnel;
  const end = clock.tick() + params.wait_timeout * 1000;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof EtcdError) || !error.isTooEarly) throw error;
      if (clock.tick() >= end)
        throw extendError(error, {
          code: 'E_TIMEOUT',
          message: `${error.message}, still after ${params.wait_timeout} s`,
          hint: `check the etcd log on ${params.name}`,
        });
      api.tunnel.waiting(error.message);
    }
    await clock.wait(params.wait_sleep * 1000, signal);
  }
};

const transferLeadership = async (to: Member, { cluster, leader }: ClusterState, api: Etcd): Promise<void> => {
  const from = cluster.members.find(({ id }) => id === leader);
  if (from !== undefined && from.id !== to.id) await api.moveLeader(from, to);
};

const remove = async (params: Args, member: Member, seen: ClusterState, api: Etcd): Promise<void> => {
  // Removing the leader without a transfer blocks writes during an election.
  const down = unhealthyOf(votersOf(seen.health), seen.health);
  const heir = votersOf(seen.health).find(other => other !== member && !down.includes(other));
  if (member.id === seen.leader && heir !== undefined) await transferLeadership(heir, seen, api);
  await retryWhileEarly(params, api, () => api.remove(member));
};

/** Raises the member step by step, through learner, voter and leader, to the wanted role. */
const promoteTo = async (params: Args, seen: ClusterState, api: Etcd): Promise<void> => {
  if (find(params, seen.cluster) === undefined) await retryWhileEarly(params, api, () => api.add(params.peer_urls));
  const member = find(params, await api.cluster());
  if (member === undefined) throw new KplayError('E_ACT', `${params.name} was added, but is not in the member list`);
  if (member.isLearner && isAtLeast(params.state, 'voter')) await retryWhileEarly(params, api, () => api.promote(member));
  if (params.state === 'leader') await transferLeadership(member, await readCluster(api), api);
};

const hex = (id: string): string => BigInt(id).toString(16);
const clusterFields = ({ cluster, leader, health, versions }: ClusterState): Fields => {
  const members = cluster.members.map(member => ({
    id: hex(member.id),
    name: member.name,
    peer_urls: member.peerUrls,
    client_urls: member.clientUrls,
    role: rankOf(member, leader),
    healthy: health.get(member) === true,
    version: versions.get(member) ?? null,
  }));
  return { cluster_id: hex(cluster.id), members, leader: members.find(({ role }) => role === 'leader')?.name ?? '' };
};

/** https://etcd.io/docs/v3.5/op-guide/runtime-configuration/, with the safety checks that etcd leaves to the operator. */
export const etcdMember = defineApi({
  name: 'etcd_member',
  summary: 'Add, promote or remove an etcd member, transfer leadership to it, or list the members.',
  args,

  prepare: (params: Args) => params,
  connect: ({ endpoint, ca, cert, key }, tunnel) => Etcd.connect(tunnel, endpoint, { ca, cert, key }),
  observe: (_given, api) => readCluster(api),

  analyze(params, seen) {
    if (params.name === undefined) return [];
    const member = find(params, seen.cluster);
    if (member !== undefined && params.state !== 'absent') checkPeerUrls(params, member);
    const rank = rankOf(member, seen.leader);
    if (params.state === 'absent' ? rank === 'absent' : isAtLeast(rank, params.state)) return [];
    checkQuorum(params, member, seen);
    return [{ path: `member ${params.name}`, key: 'role', before: rank, after: params.state }];
  },

  async act(params, seen, _changes, api): Promise<ClusterState> {
    const member = find(params, seen.cluster);
    if (params.state !== 'absent') await promoteTo(params, seen, api);
    else if (member !== undefined) await remove(params, member, seen, api);
    return readCluster(api);
  },
  result: (_given, seen, _changes, done) => clusterFields(done ?? seen),
});
