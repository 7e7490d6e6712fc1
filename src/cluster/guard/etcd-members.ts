import {
  parseCorruptAlarms,
  parseHealth,
  type Member,
  memberList,
  parsePeers,
  QUORUM_READ,
  status,
  memberTitle,
  version,
} from '../etcd/responses.ts';
import { endpointOf } from '../../model/endpoint.ts';
import { type Access, accessOf } from './etcd-access.ts';
import { type GuardClient, jsonOf, type Login, type Reply, type HostView, type NoView, viewIn } from './guard.ts';

/** What is known about a host's etcd member, and how to reach it. */
export interface MemberHost {
  readonly host: string;
  readonly view: HostView | undefined;
  /** Set where there is no view. */
  readonly noView: NoView | undefined;
  readonly access: Access;
}
export const memberHostOf = async (host: string, ask: GuardClient, only?: 'running'): Promise<MemberHost> => {
  const result = await ask.view(host, 'etcd', only);
  const view = viewIn(result);
  return { host, view, noView: 'cause' in result ? result : undefined, access: accessOf(host, view, ask) };
};
/** Proof that no member runs on a host: one with another process name would still listen on the port. */
export const isStopped = ({ view, access }: MemberHost): boolean =>
  view !== undefined && view.processes.length === 0 && !access.client.some(url => view.ports.has(Number(new URL(url).port)));
/** The member is stopped, and nothing will restart it automatically. */
export const isGone = (memberHost: MemberHost): boolean => isStopped(memberHost) && memberHost.view?.returning.length === 0;

/** The member list according to one member. `own` is the host's member, if it is identified. */
export interface Registered {
  readonly members: readonly Member[];
  readonly own: Member | undefined;
}
/** Reads the member list from the gRPC gateway, or else from the peer port, which works with authentication enabled. */
export const registeredBy = async (memberHost: MemberHost, ask: GuardClient): Promise<Registered | undefined> => {
  const { host, access, view } = memberHost;
  const list = await first(access.client, access.logins, async (url, login) => {
    const said = memberList.safeParse(jsonOf(await ask.http(host, { url: `${url}/v3/cluster/member/list`, login, body: {} }))).data;
    return said && { members: said.members, own: said.members.find(({ id }) => id === said.header.member_id) };
  });
  if (list) return list;
  const members = await first(access.peer, access.peerLogins, async (url, login) => {
    const reply = await ask.http(host, { url: `${url}/members`, login });
    return reply.status === 200 ? parsePeers(reply.body) : undefined;
  });
  return members && { members, own: members.find(member => carries(memberHost.access.name, view, member)) };
};

/** Whether a member matches a host's member name or addresses. */
export const carries = (name: string | undefined, view: HostView | undefined, member: Member): boolean =>
  (name !== undefined && name === member.name) || addressesOf(member).some(address => view?.addresses.has(address));
export const addressesOf = ({ peerUrls, clientUrls }: Member): readonly string[] =>
  [...peerUrls, ...clientUrls].map(url => endpointOf(new URL(url)).host);

/** The IDs of members with a CORRUPT alarm; undefined if the alarms cannot be read. */
export const corruptOf = ({ host, access }: MemberHost, ask: GuardClient): Promise<readonly string[] | undefined> =>
  first(access.client, access.logins, async (url, login) => {
    const reply = await ask.http(host, { url: `${url}/v3/maintenance/alarm`, login, body: {} });
    return reply.status === 200 ? parseCorruptAlarms(reply.body) : undefined;
  });

/** `leaderless`: running, but not part of a quorum. `silent`: no valid response. */
export type State = 'healthy' | 'leaderless' | 'unhealthy' | 'silent';

/** Probes a member's health at these URLs from a host. */
export const stateAt = async (
  from: string,
  urls: readonly string[],
  logins: readonly (Login | undefined)[],
  { isLearner, path }: { readonly isLearner: boolean; readonly path: string },
  ask: GuardClient,
): Promise<State> => {
  const said = await first(urls, logins, async (url, login) => {
    const reply = await ask.http(from, { url: `${url}${path}`, login });
    const health = typeof reply.status === 'string' ? undefined : parseHealth(reply.body);
    if (health === undefined || health === 'leaderless') return health;
    // A learner cannot serve linearizable reads. It is healthy if it follows a leader.
    if (health === 'reads' || isLearner) return 'healthy';
    if (health === 'fails') return 'unhealthy';
    const read = await ask.http(from, { url: `${url}${QUORUM_READ.path}`, login, body: QUORUM_READ.body });
    return read.status === 200
      ? 'healthy'
      : leads(await ask.http(from, { url: `${url}/v3/maintenance/status`, login, body: {} }), 'unhealthy');
  });
  return said ?? 'silent';
};
const leads = (reply: Reply, led: State = 'healthy'): State | undefined => {
  const said = reply.status === 200 ? status.safeParse(jsonOf(reply)).data : undefined;
  return said && (said.leader === '0' ? 'leaderless' : led);
};

/** A member's version; undefined if it does not respond. */
export const versionOf = (member: Member, { host, access }: MemberHost, ask: GuardClient): Promise<string | undefined> =>
  first(
    member.clientUrls,
    access.logins,
    async (url, login) => version.safeParse(jsonOf(await ask.http(host, { url: `${url}/version`, login }))).data?.etcdserver,
  );

export const titles = (members: readonly Member[]): readonly string[] => members.map(memberTitle);

/** The first valid response from any URL with any credentials. */
export const first = async <T>(
  urls: readonly string[],
  logins: readonly (Login | undefined)[],
  ask: (url: string, login: Login | undefined) => Promise<T | undefined>,
): Promise<T | undefined> => {
  for (const url of urls)
    for (const login of logins) {
      const answer = await ask(url, login);
      if (answer !== undefined) return answer;
    }
  return undefined;
};
