import { healthPath, type Member, status, memberTitle } from '../etcd/answers.ts';
import { quorumOf } from '../etcd/quorum.ts';
import { versionIn, whyNotGo } from '../model/versions.ts';
import {
  addressesOf,
  carries,
  corruptOf,
  first,
  isGone,
  isStopped,
  type Registered,
  registeredBy,
  type MemberHost,
  memberHostOf,
  type State,
  stateAt,
  titles,
  versionOf,
} from './etcd-members.ts';
import { type GuardClient, type Guard, type Health, jsonOf, type Peers, type Refused, type FinalVerdict, type Verdict } from './guard.ts';

/** The cluster as a host sees it: itself, and every other member with a vote. */
interface Cluster {
  readonly memberHost: MemberHost;
  readonly own: Member | undefined;
  readonly ownState: State;
  readonly voters: readonly Member[];
  /** Others with a vote that did not prove to be healthy. */
  readonly down: readonly Member[];
  readonly peers: Peers;
}

/**
 * With this host's member down, a quorum of the registered members with a vote must stay healthy; registered, not merely running, is what etcd counts
 * (https://etcd.io/docs/v3.5/faq/#what-is-failure-tolerance).
 */
export const etcdQuorum: Guard = {
  name: 'etcd_quorum',
  group: 'etcds',
  exclusive: true,

  async assess(host, group, ask, doubted = new Set()): Promise<Verdict> {
    const memberHost = await memberHostOf(host, ask);
    const registered = await registeredFor(memberHost, group, ask);
    if (registered === undefined) return isGone(memberHost) ? stopped(memberHost) : unsettled(host, unseen(memberHost));
    const cluster = await look(memberHost, registered, group, ask, doubted);
    const { own, ownState, voters, down, peers } = cluster;
    const granted = { permit: 'granted', down: titles(down), peers } as const;
    // A member that is down may be another run's to bring back: that one is waited for.
    if (isGone(memberHost)) return own ? { ...granted, idle: true } : stopped(memberHost);
    const others = voters.filter(member => member !== own);
    if (own?.isLearner || others.length - down.length >= quorumOf(voters.length)) return granted;
    // What is in no quorum cannot be missed in one. It may be about to join one, though.
    if (ownState === 'leaderless' || isStopped(memberHost)) return unsettled(host, { ...granted, idle: true });
    const refused = refusal(host, cluster, others);
    return ownState === 'healthy' ? refused : unsettled(host, refused);
  },

  async accepts(host, group, ask, image): Promise<Refused | undefined> {
    // A tag of somebody's own (`stable`) says nothing of its version.
    if (!/(^|\/)etcd[^/]*$/.test(image) || versionIn(image) === undefined) return undefined;
    const memberHost = await memberHostOf(host, ask);
    const registered = await registeredFor(memberHost, group, ask);
    const versions = await Promise.all((registered?.members ?? []).map(member => versionOf(member, memberHost, ask)));
    const refused = whyNotGo(
      'etcd',
      versions.filter(version => version !== undefined),
      image,
    );
    return refused && { permit: 'refused', ...refused };
  },

  /** A leader that is merely stopped costs the writers an election (https://etcd.io/docs/v3.5/learning/api/, MoveLeader). */
  async handOver(host, group, ask): Promise<void> {
    const memberHost = await memberHostOf(host, ask);
    const registered = await registeredBy(memberHost, ask);
    await first(memberHost.access.client, memberHost.access.logins, async (url, login) => {
      const said = status.safeParse(jsonOf(await ask.http(host, { url: `${url}/v3/maintenance/status`, login, body: {} }))).data;
      if (said === undefined || registered === undefined) return undefined;
      if (said.leader !== said.header.member_id) return true;
      const { voters, down, own } = await look(memberHost, registered, group, ask, new Set());
      const heir = voters.find(member => member !== own && !down.includes(member));
      if (heir) await ask.http(host, { url: `${url}/v3/maintenance/transfer-leadership`, login, body: { targetID: heir.id } });
      return true;
    });
  },

  async health(host, group, ask, before): Promise<Health> {
    if (before.idle) return { healthy: true, why: '' };
    const memberHost = await memberHostOf(host, ask);
    const registered = await registeredBy(memberHost, ask);
    if (registered === undefined) return { healthy: false, why: `etcd on ${host} does not answer` };
    if (memberHost.view?.processes.some(({ hasLostData }) => hasLostData))
      return {
        healthy: false,
        why: `the data of etcd on ${host} was deleted: it runs on, and has nothing once it ends (etcd-replace.yaml)`,
      };
    const { ownState, down } = await look(memberHost, registered, group, ask, new Set());
    if (ownState !== 'healthy') return { healthy: false, why: `etcd on ${host} is not healthy` };
    const fallen = titles(down).filter(name => !before.down.includes(name));
    return fallen.length > 0 ? { healthy: false, why: `${fallen.join(', ')} not healthy` } : { healthy: true, why: '' };
  },
};

/** From the host's own member, else from any that runs on a host of the group. */
const registeredFor = async (memberHost: MemberHost, group: string, ask: GuardClient): Promise<Registered | undefined> => {
  const own = await registeredBy(memberHost, ask);
  if (own) return own;
  for (const peer of ask.hostsOf(group)) {
    const list = peer === memberHost.host ? undefined : await registeredBy(await memberHostOf(peer, ask), ask);
    if (list) return { members: list.members, own: ownAmong(list.members, memberHost, ask) };
  }
  return undefined;
};
const ownAmong = (members: readonly Member[], { host, view, access }: MemberHost, ask: GuardClient): Member | undefined =>
  members.find(member => carries(access.name, view, member)) ?? members.find(member => isNamed(member, host, ask));

/** Does the inventory call this host as the cluster calls this member? */
const isNamed = (member: Member, host: string, ask: GuardClient): boolean => {
  const names = [host, ...['ansible_host', 'node_address', 'node_name'].map(name => ask.variable(host, name))];
  return [member.name, ...addressesOf(member)].some(name => name !== '' && names.includes(name));
};

const look = async (
  memberHost: MemberHost,
  { members, own }: Registered,
  group: string,
  ask: GuardClient,
  doubted: ReadonlySet<string>,
): Promise<Cluster> => {
  const hosts = await hostsOf(members, own, memberHost, group, ask);
  const corrupt = await corruptOf(memberHost, ask);
  const path = healthPath(corrupt);
  const stateOf = async (member: Member): Promise<State> => {
    if (corrupt?.includes(member.id)) return 'unhealthy';
    const question = { isLearner: member.isLearner, path };
    const { access, host } = memberHost;
    const near = member === own ? access.client : member.clientUrls;
    const state = await stateAt(host, near, access.logins, question, ask);
    const carrier = member === own ? undefined : hosts.get(member);
    // Where a member speaks only gRPC to others, or its port is closed to them, its own host can ask it.
    if (state !== 'silent' || carrier === undefined) return state;
    const there = await memberHostOf(carrier, ask);
    // Another member may answer there: a name of one machine for another's, a forwarded port.
    if ((await registeredBy(there, ask))?.own?.id !== member.id) return state;
    return stateAt(carrier, there.access.client, there.access.logins, question, ask);
  };
  const voters = members.filter(({ isLearner }) => !isLearner);
  const others = voters.filter(member => member !== own);
  const states = await Promise.all(others.map(async member => (doubted.has(memberTitle(member)) ? 'unhealthy' : stateOf(member))));
  return {
    memberHost,
    own,
    ownState: own ? await stateOf(own) : 'silent',
    voters,
    down: others.filter((_, index) => states[index] !== 'healthy'),
    peers: {
      own: own ? memberTitle(own) : memberHost.host,
      hosts: new Map(voters.map(member => [memberTitle(member), hosts.get(member)])),
    },
  };
};

/** Which host of the inventory carries which member: by its names, else by what the host shows. */
const hostsOf = async (
  members: readonly Member[],
  own: Member | undefined,
  memberHost: MemberHost,
  group: string,
  ask: GuardClient,
): Promise<ReadonlyMap<Member, string>> => {
  const found = new Map<Member, string>(own ? [[own, memberHost.host]] : []);
  const rest = ask.hostsOf(group).filter(host => host !== memberHost.host);
  // Members may be in other groups, too.
  for (const host of new Set([...rest, ...ask.hostsOf('all')])) {
    if (found.size === members.length) return found;
    const member = host === memberHost.host ? undefined : members.find(each => !found.has(each) && isNamed(each, host, ask));
    if (member) found.set(member, host);
  }
  const strangers = rest.filter(host => ![...found.values()].includes(host));
  const memberHosts = await Promise.all(strangers.map(host => memberHostOf(host, ask)));
  for (const { host, view, access } of memberHosts) {
    const member = members.find(each => !found.has(each) && carries(access.name, view, each));
    if (member) found.set(member, host);
  }
  return found;
};

/** Of a member that does not run nobody may say what it belongs to. Another run may be about to start it: they meet on its own host. */
const stopped = ({ host, view }: MemberHost): FinalVerdict =>
  view?.stopped.length === 0
    ? { permit: 'not needed' }
    : { permit: 'granted', down: [], idle: true, peers: { own: host, hosts: new Map([[host, host]]) } };

const unsettled = (host: string, otherwise: FinalVerdict): Verdict => ({
  permit: 'unsettled',
  why: `etcd on ${host} answers, but not in health`,
  otherwise,
});

const refusal = (host: string, { voters, down, peers }: Cluster, others: readonly Member[]): Refused => {
  const names = titles(down).join(', ');
  const state = down.length > 0 ? `${names} ${down.length > 1 ? 'are' : 'is'} down` : 'there is no other member';
  const left = others.length - down.length;
  return {
    permit: 'refused',
    peers,
    why: `taking etcd on ${host} down would leave ${left} of ${voters.length} registered members, and ${quorumOf(voters.length)} are needed: ${state}`,
    hint:
      down.length > 0
        ? `bring ${names} back first (etcdctl endpoint health --cluster), then run again`
        : 'a cluster of one member cannot be restarted without an outage',
  };
};

/** Something of etcd is there, and nothing says what it belongs to. */
const unseen = ({ host, view, noView, access }: MemberHost): Refused => {
  if (noView)
    return {
      permit: 'refused',
      why: `whether etcd runs on ${host} cannot be seen: nothing answers, and ${noView.cause}`,
      hint: noView.hint,
    };
  const [process] = view?.processes ?? [];
  const there = process ? `its process ${process.pid} runs` : (view?.returning[0] ?? 'something listens on its port');
  return {
    permit: 'refused',
    why: `etcd on ${host} is there (${there}), but does not say what is registered, neither at ${[...access.client, ...access.peer].join(', ')} nor does any other member`,
    hint: `look at etcd on ${host}; where it speaks TLS, become root or name its certificates (etcd_tls, etcd_pki)`,
  };
};
