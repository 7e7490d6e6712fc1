import { type Member, status } from '../etcd/answers.ts';
import { quorumOf } from '../etcd/quorum.ts';
import { checkUpgrade } from '../versions/upgrade-policy.ts';
import { versionIn } from '../versions/version.ts';
import { type Cluster, look, registeredFor } from './etcd-cluster.ts';
import { etcdComponent } from './etcd-component.ts';
import { first, isGone, isStopped, registeredBy, type MemberHost, memberHostOf, titles, versionOf } from './etcd-members.ts';
import { type Guard, type Health, jsonOf, type Refused, type FinalVerdict, type Verdict } from './guard.ts';

/**
 * With this host's member down, a quorum of the registered members with a vote must stay healthy; registered, not merely running, is what etcd counts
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
    const running = [...new Set(versions.filter(version => version !== undefined))];
    const violation = checkUpgrade('etcd', running, image);
    if (violation === undefined) return undefined;
    const { why, hint, see } = violation;
    return {
      permit: 'refused',
      why: `etcd runs ${running.join(', ')} and cannot go to ${versionIn(image)}: ${why}`,
      hint: [hint, see && `(${see})`].filter(Boolean).join(' '),
    };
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
