import { healthPath, type Member, memberTitle } from '../etcd/responses.ts';
import {
  addressesOf,
  carries,
  corruptOf,
  type Registered,
  registeredBy,
  type MemberHost,
  memberHostOf,
  type State,
  stateAt,
} from './etcd-members.ts';
import type { GuardClient, Peers } from './guard.ts';

/** The etcd cluster as observed from one host: its own member, and all voting members. */
export interface Cluster {
  readonly memberHost: MemberHost;
  readonly healthPath: string;
  readonly own: Member | undefined;
  readonly ownState: State;
  readonly voters: readonly Member[];
  /** The other voting members that are not proven healthy. */
  readonly down: readonly Member[];
  readonly peers: Peers;
}

/** The member list from the host's own member, or else from any running member of the group. */
export const registeredFor = async (memberHost: MemberHost, group: string, ask: GuardClient): Promise<Registered | undefined> => {
  const own = await registeredBy(memberHost, ask);
  if (own) return own;
  for (const peer of ask.hostsOf(group)) {
    const list = peer === memberHost.host ? undefined : await registeredBy(await memberHostOf(peer, ask, 'running'), ask);
    if (list) return { members: list.members, own: ownAmong(list.members, memberHost, ask) };
  }
  return undefined;
};
const ownAmong = (members: readonly Member[], { host, view, access }: MemberHost, ask: GuardClient): Member | undefined =>
  members.find(member => carries(access.name, view, member)) ?? members.find(member => isNamed(member, host, ask));

/** Whether the member's name or address matches the host's in the inventory. */
const isNamed = (member: Member, host: string, ask: GuardClient): boolean => {
  const names = [host, ...['ansible_host', 'node_address', 'node_name'].map(name => ask.variable(host, name))];
  return [member.name, ...addressesOf(member)].some(name => name !== '' && names.includes(name));
};

export const observeCluster = async (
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
    const memberHostName = member === own ? undefined : hosts.get(member);
    // A member may serve only gRPC to other hosts, or be firewalled from them. Probe it from its own host.
    if (state !== 'silent' || memberHostName === undefined) return state;
    const there = await memberHostOf(memberHostName, ask, 'running');
    // Another member may respond there, because of a host alias or a forwarded port.
    if ((await registeredBy(there, ask))?.own?.id !== member.id) return state;
    return stateAt(memberHostName, there.access.client, there.access.logins, question, ask);
  };
  const voters = members.filter(({ isLearner }) => !isLearner);
  const others = voters.filter(member => member !== own);
  const states = await Promise.all(others.map(async member => (doubted.has(memberTitle(member)) ? 'unhealthy' : stateOf(member))));
  return {
    memberHost,
    healthPath: path,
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

/** Maps members to inventory hosts: by name and address, or else by what runs on the host. */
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
  const unmatched = rest.filter(host => ![...found.values()].includes(host));
  const memberHosts = await Promise.all(unmatched.map(host => memberHostOf(host, ask, 'running')));
  for (const { host, view, access } of memberHosts) {
    const member = members.find(each => !found.has(each) && carries(access.name, view, each));
    if (member) found.set(member, host);
  }
  return found;
};
