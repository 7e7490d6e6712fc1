import { endpointOf } from '../../model/endpoint.ts';
import { type Cluster, observeCluster, registeredFor } from './etcd-cluster.ts';
import { type MemberHost, memberHostOf, stateAt, titles } from './etcd-members.ts';
import type { Component, GuardClient, Inspection, Process } from './guard.ts';

/** Each check opens a new connection: an established one would survive a firewall rule or a deleted certificate. */
export const etcdComponent: Component = {
  program: 'etcd',
  title: 'etcd',
  async inspect(host, group, ask): Promise<Inspection | undefined> {
    const memberHost = await memberHostOf(host, ask, 'running');
    if (!mayServe(memberHost)) return undefined;
    const registered = await registeredFor(memberHost, group, ask);
    if (registered?.own === undefined) return { condition: 'unknown', down: [] };
    const cluster = await observeCluster(memberHost, registered, group, ask, new Set());
    const { ownState, peers } = cluster;
    const around = { down: titles(cluster.down), peers };
    const processes = memberHost.view?.processes ?? [];
    // A timeout counts as a failure only if another member responds to the same request.
    const isHung = ownState === 'silent' && cluster.down.length < cluster.voters.length - 1;
    if (ownState === 'leaderless' || ownState === 'unhealthy' || isHung) return { ...around, condition: 'failing' };
    if (ownState === 'silent' || processes.some(({ hasLostData }) => hasLostData)) return { ...around, condition: 'unknown' };

    const question = { isLearner: registered.own.isLearner, path: cluster.healthPath };
    // The first URL only: clients do not fall back on another port.
    const advertised = registered.own.clientUrls.filter(url => !LOOPBACK.test(url)).slice(0, 1);
    const isHealthyFrom = async (from: MemberHost): Promise<boolean> => {
      const urls = from === memberHost ? from.access.client : advertised;
      return (await stateAt(from.host, urls, from.access.logins, question, ask)) === 'healthy';
    };
    const witness = await witnessIn(cluster, ask, isHealthyFrom);
    const files = processes.flatMap(({ pid, database }) => (database === undefined ? [] : [`/proc/${pid}/root${database}`]));
    return {
      ...around,
      condition: witness ? 'reachable' : 'healthy',
      confirm: async () => (await Promise.all([isHealthyFrom(witness ?? memberHost), ask.hasFiles(host, files)])).every(Boolean),
    };
  },
};

/** A process named etcd that listens on neither of its ports is not a member, or not yet. */
const mayServe = ({ view, access }: MemberHost): boolean => {
  if (view === undefined) return true;
  const isOpenFor = ({ ports }: Process): boolean => [...access.client, ...access.peer].some(url => ports?.has(portIn(url)));
  return access.client.some(url => view.ports.has(portIn(url))) || view.processes.some(isOpenFor);
};
const portIn = (url: string): number => endpointOf(new URL(url)).port;

/** From another host, these URLs would reach that host's own member. */
const LOOPBACK = /\/\/(127\.|localhost\b|0\.0\.0\.0|\[::1?\])/;

/** The host of another healthy member that reaches this one. */
const witnessIn = async (
  { memberHost, peers, down }: Cluster,
  ask: GuardClient,
  reaches: (from: MemberHost) => Promise<boolean>,
): Promise<MemberHost | undefined> => {
  for (const [member, host] of peers.hosts) {
    if (host === undefined || host === memberHost.host || titles(down).includes(member)) continue;
    const other = await memberHostOf(host, ask, 'running');
    if (await reaches(other)) return other;
  }
  return undefined;
};
