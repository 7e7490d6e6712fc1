import {
  type GuardClient,
  type Guard,
  type Health,
  type HandOverDelay,
  type HostView,
  type Inspection,
  type Peers,
  type Refused,
  type FinalVerdict,
  type Verdict,
  viewIn,
} from './guard.ts';
import { addressOf, bracketed, loginsOf, portOf, registeredServers, type Serving, servingAt } from './control-plane.ts';

interface Server {
  /** Its inventory name, or its address if it is not in the inventory. */
  readonly name: string;
  readonly place: string;
  readonly host: string | undefined;
}
/** All API servers: those of the group, and any others that are registered in the cluster. */
const serversOf = async (group: string, ask: GuardClient): Promise<readonly Server[]> => {
  const hosts = ask.hostsOf(group);
  const known = hosts.map(host => ({ name: host, place: `${bracketed(addressOf(host, ask))}:${portOf(host, ask)}`, host }));
  const unlisted = (await registeredServers(ask)).filter(address => !hosts.some(host => addressOf(host, ask) === address));
  const unmatched = await Promise.all(unlisted.map(async address => ((await isAmong(address, hosts, ask)) ? [] : [address])));
  const elsewhere = (address: string): string | undefined => ask.hostsOf('all').find(host => addressOf(host, ask) === address);
  return [...known, ...unmatched.flat().map(address => ({ name: address, place: `${bracketed(address)}:6443`, host: elsewhere(address) }))];
};
/** A host may register another address than the one in the inventory. */
const isAmong = async (address: string, hosts: readonly string[], ask: GuardClient): Promise<boolean> => {
  const views = await Promise.all(hosts.map(host => ask.view(host, PROGRAM, 'running')));
  return views.some(view => viewIn(view)?.addresses.has(address));
};
const PROGRAM = 'kube-apiserver';

interface Readiness {
  readonly own: Serving;
  /** The other API servers that are not ready. */
  readonly down: readonly string[];
  /** All other API servers respond, so those that are not ready may be starting. */
  readonly areStarting: boolean;
  /** Every API server denies /readyz: either RBAC forbids it, or all of them are starting. */
  readonly isForbidden: boolean;
}
/** Probes each API server directly from the host. RBAC is cluster-wide: if one allows /readyz, one that denies it is not ready. */
const probeServers = async (host: string, servers: readonly Server[], ask: GuardClient): Promise<Readiness> => {
  const others = servers.filter(server => server.host !== host);
  const places = [`127.0.0.1:${portOf(host, ask)}`, ...others.map(({ place }) => place)];
  const said = await Promise.all(places.map(place => servingAt(host, place, ask)));
  const isKnown = said.some(state => state === 'ready' || state === 'not ready');
  const without = isKnown ? 'not ready' : 'ready';
  const [own = 'silent', ...states] = said.map(state => (state === 'no rights' ? without : state));
  return {
    own,
    down: others.filter((_, index) => states[index] !== 'ready').map(({ name }) => name),
    areStarting: states.every(state => state === 'ready' || state === 'not ready'),
    isForbidden: !isKnown && said.includes('no rights'),
  };
};

/**
 * Sets the state of API servers in the HAProxy of every control plane node (https://docs.haproxy.org/2.6/configuration.html, `stats
 * admin`): `drain` stops new connections. HAProxy accepts this only with an API server's client certificate, and may not be installed.
 */
const setBackendState = async (servers: readonly string[], action: 'drain' | 'ready', group: string, ask: GuardClient): Promise<void> => {
  const post = async (host: string): Promise<void> => {
    const port = ask.variable(host, 'loadbalancer_admin_port') ?? '8405';
    const login = loginsOf(host, ask).at(-1);
    // HAProxy parses the form backwards, and needs the action before the servers.
    const form = [...servers.map(server => ['s', server] as const), ['action', action] as const, ['b', 'masters'] as const];
    await ask.http(host, { url: `https://127.0.0.1:${port}/`, login, form });
  };
  await Promise.all(ask.hostsOf(group).map(post));
};

/** Whether the API responds on the VIP. True if the cluster has no VIP. */
const isServed = async (host: string, ask: GuardClient): Promise<boolean> => {
  const address = ask.variable(host, 'kube_vip');
  if (!address) return true;
  const said = await servingAt(host, `${bracketed(address)}:${ask.variable(host, 'kube_vip_port') ?? '8443'}`, ask);
  return said === 'ready' || said === 'no rights';
};

/** Proof that no API server runs on a host: one with another process name would still listen on the port. */
const isStoppedIn = (view: HostView | undefined, port: string): boolean => view?.processes.length === 0 && !view.ports.has(Number(port));
const peersOf = (own: string, servers: readonly Server[]): Peers => ({
  own,
  hosts: new Map(servers.map(({ name, host }) => [name, host])),
});

const inspect = async (host: string, group: string, ask: GuardClient): Promise<Inspection | undefined> => {
  const view = viewIn(await ask.view(host, PROGRAM, 'running'));
  const port = portOf(host, ask);
  if (isStoppedIn(view, port)) return undefined;
  const servers = await serversOf(group, ask);
  const { own, down } = await probeServers(host, servers, ask);
  const around = { down, peers: peersOf(host, servers) };
  // A timeout counts as a failure only if another API server responds to the same request.
  if (own !== 'ready') return { ...around, condition: own === 'not ready' || down.length < servers.length - 1 ? 'failing' : 'unknown' };
  const isReady = (from: string, place: string) => async (): Promise<boolean> => (await servingAt(from, place, ask)) === 'ready';
  for (const { name, host: witness } of servers) {
    if (witness === undefined || witness === host || down.includes(name)) continue;
    const confirm = isReady(witness, `${bracketed(addressOf(host, ask))}:${port}`);
    if (await confirm()) return { ...around, condition: 'reachable', confirm };
  }
  return { ...around, condition: 'healthy', confirm: isReady(host, `127.0.0.1:${port}`) };
};

/** Allows one API server down at a time, while all others are ready, and after it is drained from the load balancers. */
export const apiserver: Guard = {
  name: 'apiserver',
  group: 'masters',
  exclusive: true,
  component: { program: PROGRAM, title: 'the API server', inspect },

  async assess(host, group, ask, doubted = new Set()): Promise<Verdict> {
    const view = viewIn(await ask.view(host, PROGRAM));
    const isStopped = view !== undefined && isStoppedIn(view, portOf(host, ask));
    const isGone = isStopped && view.returning.length === 0;
    const servers = await serversOf(group, ask);
    const { own, down: notReady, areStarting, isForbidden } = await probeServers(host, servers, ask);
    const down = [...new Set([...notReady, ...doubted])].filter(name => name !== host);
    const peers = peersOf(host, servers);
    const granted = { permit: 'granted', down, peers } as const;
    // Another run may be restarting a stopped API server.
    if (isGone) return view.stopped.length === 0 ? { permit: 'not needed' } : { ...granted, idle: true };
    if (down.length === 0 && (servers.length > 1 || own === 'ready'))
      return isForbidden ? { permit: 'unsettled', why: 'no API server reports its readiness (HTTP 403)', otherwise: granted } : granted;
    const refused = { ...refusal(host, down), peers };
    if (own === 'ready') return areStarting ? { permit: 'unsettled', why: `${down.join(', ')} not ready`, otherwise: refused } : refused;
    // An API server that is not ready serves no requests, but it may be starting.
    const otherwise: FinalVerdict = own === 'not ready' || isStopped ? { ...granted, idle: true } : refused;
    return { permit: 'unsettled', why: `the API server on ${host} is not ready`, otherwise };
  },

  async handOver(host, group, ask): Promise<HandOverDelay | void> {
    const others = ask.hostsOf(group).filter(other => other !== host);
    // A single control plane node has no failover.
    if (others.length === 0) return;
    // A killed run may have left API servers drained.
    await setBackendState(others, 'ready', group, ask);
    const wasServed = await isServed(host, ask);
    await setBackendState([host], 'drain', group, ask);
    if (await isServed(host, ask)) return;
    await setBackendState([host], 'ready', group, ask);
    const why = `the VIP stops responding when ${host} is drained from the load balancer`;
    // If the VIP was already down there is nothing to lose, and the change may be the repair.
    if (!wasServed) return { why: 'the VIP is not responding', otherwise: 'go on' };
    return { why, otherwise: { permit: 'refused', why, hint: 'check HAProxy and keepalived (kplay status); nothing was stopped' } };
  },
  takeBack: (host, group, ask) => setBackendState([host], 'ready', group, ask),

  async health(host, group, ask, before): Promise<Health> {
    const { own, down: notReady } = await probeServers(host, await serversOf(group, ask), ask);
    if (own !== 'ready' && !before.idle) return { healthy: false, why: `the API server on ${host} is not ready` };
    const down = notReady.filter(name => !before.down.includes(name));
    return down.length > 0 ? { healthy: false, why: `${down.join(', ')} not ready` } : { healthy: true, why: '' };
  },
};

const refusal = (host: string, down: readonly string[]): Refused => {
  if (down.length === 0)
    return {
      permit: 'refused',
      why: `cannot determine whether the API server on ${host} is serving requests: it is running but not responding`,
      hint: `check its log (docker logs kube-apiserver on ${host}), or set kube_api_port if it listens on another port`,
    };
  const are = down.length > 1 ? 'are' : 'is';
  return {
    permit: 'refused',
    why: `stopping the API server on ${host} would leave too few: ${down.join(', ')} ${are} not ready`,
    hint: `recover ${down.join(', ')} first (see docker logs kube-apiserver), then run again`,
  };
};
