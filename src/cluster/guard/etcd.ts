import { type Member, status } from '../etcd/responses.ts';
import { quorumOf } from '../etcd/quorum.ts';
import { checkUpgrade } from '../versions/upgrade-policy.ts';
import { versionIn } from '../versions/version.ts';
import { type Cluster, observeCluster, registeredFor } from './etcd-cluster.ts';
import { etcdComponent } from './etcd-component.ts';
import { first, isGone, isStopped, registeredBy, type MemberHost, memberHostOf, titles, versionOf } from './etcd-members.ts';
import { type Guard, type Health, jsonOf, type Refused, type FinalVerdict, type Verdict } from './guard.ts';

/**
 * Allows stopping a member only if a quorum of the voting members stays healthy. etcd counts registered members, not running ones
 * (https://etcd.io/docs/v3.5/faq/#what-is-failure-tolerance).
 */
export const etcdQuorum: Guard = {
  name: 'etcd_quorum',
  group: 'etcds',
  exclusive: true,
  component: etcdComponent,

  async assess(host, group, ask, doubted = new Set()): Promise<Verdict> {
    const memberHost = await memberHostOf(host, ask);
    const registered = await registeredFor(memberHost, group, ask);
    if (registered === undefined) return isGone(memberHost) ? stopped(memberHost) : unsettled(host, unknownMembership(memberHost));
    const cluster = await observeCluster(memberHost, registered, group, ask, doubted);
    const { own, ownState, voters, down, peers } = cluster;
    const granted = { permit: 'granted', down: titles(down), peers } as const;
    // Another run may be restarting a stopped member, so the permit is still needed.
    if (isGone(memberHost)) return own ? { ...granted, idle: true } : stopped(memberHost);
    const others = voters.filter(member => member !== own);
    if (own?.isLearner || others.length - down.length >= quorumOf(voters.length)) return granted;
    // Stopping a member that is not part of a quorum cannot break one, but the member may be about to rejoin.
    if (ownState === 'leaderless' || isStopped(memberHost)) return unsettled(host, { ...granted, idle: true });
    const refused = refusal(host, cluster, others);
    return ownState === 'healthy' ? refused : unsettled(host, refused);
  },

  async accepts(host, group, ask, image): Promise<Refused | undefined> {
    // A custom tag such as `stable` has no version to check.
    if (!/(^|\/)etcd[^/]*$/.test(image) || versionIn(image) === undefined) return undefined;
    const memberHost = await memberHostOf(host, ask);
    const registered = await registeredFor(memberHost, group, ask);
    const versions = await Promise.all((registered?.members ?? []).map(member => versionOf(member, memberHost, ask)));
    const running = [...new Set(versions.filter(version => version !== undefined))];
    const violation = checkUpgrade('etcd', running, image);
    if (violation === undefined) return undefined;
    const { why, hint, see } = violation;
    return {
      permit: 'refused',
      why: `etcd runs ${running.join(', ')} and cannot change to ${versionIn(image)}: ${why}`,
      hint: [hint, see && `(${see})`].filter(Boolean).join(' '),
    };
  },

  /** Transfers leadership first: stopping the leader blocks writes during an election (https://etcd.io/docs/v3.5/learning/api/). */
  async handOver(host, group, ask): Promise<void> {
    const memberHost = await memberHostOf(host, ask);
    const registered = await registeredBy(memberHost, ask);
    await first(memberHost.access.client, memberHost.access.logins, async (url, login) => {
      const said = status.safeParse(jsonOf(await ask.http(host, { url: `${url}/v3/maintenance/status`, login, body: {} }))).data;
      if (said === undefined || registered === undefined) return undefined;
      if (said.leader !== said.header.member_id) return true;
      const { voters, down, own } = await observeCluster(memberHost, registered, group, ask, new Set());
      const successor = voters.find(member => member !== own && !down.includes(member));
      if (successor) await ask.http(host, { url: `${url}/v3/maintenance/transfer-leadership`, login, body: { targetID: successor.id } });
      return true;
    });
  },

  async health(host, group, ask, before): Promise<Health> {
    if (before.idle) return { healthy: true, why: '' };
    const memberHost = await memberHostOf(host, ask);
    const registered = await registeredBy(memberHost, ask);
    if (registered === undefined) return { healthy: false, why: `etcd on ${host} is not responding` };
    if (memberHost.view?.processes.some(({ hasLostData }) => hasLostData))
      return {
        healthy: false,
        why: `the data directory of etcd on ${host} was deleted: the member loses its data once it is stopped (run etcd-replace.yaml)`,
      };
    const { ownState, down } = await observeCluster(memberHost, registered, group, ask, new Set());
    if (ownState !== 'healthy') return { healthy: false, why: `etcd on ${host} is not healthy` };
    const newlyDown = titles(down).filter(name => !before.down.includes(name));
    return newlyDown.length > 0 ? { healthy: false, why: `${newlyDown.join(', ')} not healthy` } : { healthy: true, why: '' };
  },
};

/** The cluster of a stopped member may be unknown. Another run may be about to start it, so the lock is taken on its own host. */
const stopped = ({ host, view }: MemberHost): FinalVerdict =>
  view?.stopped.length === 0
    ? { permit: 'not needed' }
    : { permit: 'granted', down: [], idle: true, peers: { own: host, hosts: new Map([[host, host]]) } };

const unsettled = (host: string, otherwise: FinalVerdict): Verdict => ({
  permit: 'unsettled',
  why: `etcd on ${host} is not healthy yet`,
  otherwise,
});

const refusal = (host: string, { voters, down, peers }: Cluster, others: readonly Member[]): Refused => {
  const names = titles(down).join(', ');
  const state = down.length > 0 ? `${names} ${down.length > 1 ? 'are' : 'is'} down` : 'there is no other member';
  const left = others.length - down.length;
  return {
    permit: 'refused',
    peers,
    why: `stopping etcd on ${host} would leave ${left} of ${voters.length} members, and quorum needs ${quorumOf(voters.length)}: ${state}`,
    hint:
      down.length > 0
        ? `recover ${names} first (check with etcdctl endpoint health --cluster), then run again`
        : 'a single-member cluster cannot be restarted without an outage',
  };
};

/** etcd may be present on the host, but its member list cannot be read. */
const unknownMembership = ({ host, view, noView, access }: MemberHost): Refused => {
  if (noView)
    return {
      permit: 'refused',
      why: `cannot determine whether etcd runs on ${host}: no member responds, and ${noView.cause}`,
      hint: noView.hint,
    };
  const [process] = view?.processes ?? [];
  const there = process ? `process ${process.pid}` : (view?.returning[0] ?? 'its port is in use');
  return {
    permit: 'refused',
    why:
      `etcd is present on ${host} (${there}), but the member list cannot be read ` +
      `from ${[...access.client, ...access.peer].join(', ')} or from any other member`,
    hint: `check etcd on ${host}; if it uses TLS, run with --become or set etcd_tls and etcd_pki`,
  };
};
