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
import { addressOf, bracketed, loginsOf, portOf, registeredServers, type Serving, servingAt } from './masters.ts';

interface Server {
  /** The inventory's name for it, or its address. */
  readonly name: string;
  readonly place: string;
  readonly host: string | undefined;
}
/** All API servers: those of the group, and those that the cluster knows besides. */
const serversOf = async (group: string, ask: GuardClient): Promise<readonly Server[]> => {
  const hosts = ask.hostsOf(group);
  const known = hosts.map(host => ({ name: host, place: `${bracketed(addressOf(host, ask))}:${portOf(host, ask)}`, host }));
  const strangers = (await registeredServers(ask)).filter(address => !hosts.some(host => addressOf(host, ask) === address));
  const unmatched = await Promise.all(strangers.map(async address => ((await isAmong(address, hosts, ask)) ? [] : [address])));
  const elsewhere = (address: string): string | undefined => ask.hostsOf('all').find(host => addressOf(host, ask) === address);
  return [...known, ...unmatched.flat().map(address => ({ name: address, place: `${bracketed(address)}:6443`, host: elsewhere(address) }))];
};
/** Hosts may be reached at other addresses than those they register. */
const isAmong = async (address: string, hosts: readonly string[], ask: GuardClient): Promise<boolean> => {
  const views = await Promise.all(hosts.map(host => ask.view(host, PROGRAM, 'running')));
  return views.some(view => viewIn(view)?.addresses.has(address));
};
const PROGRAM = 'kube-apiserver';

interface Seen {
  readonly own: Serving;
  /** Others that do not take requests. */
  readonly down: readonly string[];
  /** They live, all of them: they may just be starting. */
  readonly areStarting: boolean;
  /** Nobody lets us ask: either that is so for good, or all are just starting. */
  readonly isVague: boolean;
}
/** How they are, asked directly and from the host. All of a cluster know the same rights: where another one lets us ask, one that does not is not ready. */
const look = async (host: string, servers: readonly Server[], ask: GuardClient): Promise<Seen> => {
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
    isVague: !isKnown && said.includes('no rights'),
  };
};

/**
 * Tells the load balancer of every master what to do with some API servers (https://docs.haproxy.org/2.6/configuration.html, `stats admin`): `drain`
 * sends them nothing new. Only an API server's own certificate may say so. A master without a load balancer has nothing to tell.
 */
const tellBalancers = async (servers: readonly string[], action: 'drain' | 'ready', group: string, ask: GuardClient): Promise<void> => {
  const tell = async (host: string): Promise<void> => {
    const port = ask.variable(host, 'loadbalancer_admin_port') ?? '8405';
    const login = loginsOf(host, ask).at(-1);
    // haproxy reads this from its end, and must know what to do when it meets the servers.
    const form = [...servers.map(server => ['s', server] as const), ['action', action] as const, ['b', 'masters'] as const];
    await ask.http(host, { url: `https://127.0.0.1:${port}/`, login, form });
  };
  await Promise.all(ask.hostsOf(group).map(tell));
};

/** Does the address that all of the cluster use answer? True where there is none. */
const isServed = async (host: string, ask: GuardClient): Promise<boolean> => {
  const address = ask.variable(host, 'kube_vip');
  if (!address) return true;
  const said = await servingAt(host, `${bracketed(address)}:${ask.variable(host, 'kube_vip_port') ?? '8443'}`, ask);
  return said === 'ready' || said === 'no rights';
};

/** Proof that no API server runs on a host now; under another name, it would still listen. */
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
  const { own, down } = await look(host, servers, ask);
  const around = { down, peers: peersOf(host, servers) };
  // Silence is a failure only where another server answers the same question.
  if (own !== 'ready') return { ...around, condition: own === 'not ready' || down.length < servers.length - 1 ? 'failing' : 'unknown' };
  const isReady = (from: string, place: string) => async (): Promise<boolean> => (await servingAt(from, place, ask)) === 'ready';
  for (const { name, host: witness } of servers) {
    if (witness === undefined || witness === host || down.includes(name)) continue;
    const confirm = isReady(witness, `${bracketed(addressOf(host, ask))}:${port}`);
    if (await confirm()) return { ...around, condition: 'reachable', confirm };
  }
  return { ...around, condition: 'healthy', confirm: isReady(host, `127.0.0.1:${port}`) };
};

/** One API server at a time: it may be taken down while all others take requests, once it is out of the load balancers. */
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
    const { own, down: fallen, areStarting, isVague } = await look(host, servers, ask);
    const down = [...new Set([...fallen, ...doubted])].filter(name => name !== host);
    const peers = peersOf(host, servers);
    const granted = { permit: 'granted', down, peers } as const;
    // One that is down may be another run's to bring back.
    if (isGone) return view.stopped.length === 0 ? { permit: 'not needed' } : { ...granted, idle: true };
    if (down.length === 0 && (servers.length > 1 || own === 'ready'))
      return isVague ? { permit: 'unsettled', why: 'no API server says whether it is ready', otherwise: granted } : granted;
    const refused = { ...refusal(host, down), peers };
    if (own === 'ready') return areStarting ? { permit: 'unsettled', why: `${down.join(', ')} not ready`, otherwise: refused } : refused;
    // One that is not ready serves nobody, but it may just be starting.
    const otherwise: FinalVerdict = own === 'not ready' || isStopped ? { ...granted, idle: true } : refused;
    return { permit: 'unsettled', why: `the API server on ${host} is not ready`, otherwise };
  },

  async handOver(host, group, ask): Promise<HandOverDelay | void> {
    const others = ask.hostsOf(group).filter(other => other !== host);
    // A master alone has nobody to hand over to.
    if (others.length === 0) return;
    // What a run that was killed has left out comes back first.
    await tellBalancers(others, 'ready', group, ask);
    const wasServed = await isServed(host, ask);
    await tellBalancers([host], 'drain', group, ask);
    if (await isServed(host, ask)) return;
    await tellBalancers([host], 'ready', group, ask);
    const why = `without ${host} the load balancer answers nobody`;
    // An address that nobody served before cannot be lost: what is done may be what brings it back.
    if (!wasServed) return { why: 'the load balancer answers nobody', otherwise: 'go on' };
    return { why, otherwise: { permit: 'refused', why, hint: 'look at haproxy and keepalived on the masters; nothing was taken down' } };
  },
  takeBack: (host, group, ask) => tellBalancers([host], 'ready', group, ask),

  async health(host, group, ask, before): Promise<Health> {
    const { own, down: fallen } = await look(host, await serversOf(group, ask), ask);
    if (own !== 'ready' && !before.idle) return { healthy: false, why: `the API server on ${host} is not ready` };
    const down = fallen.filter(name => !before.down.includes(name));
    return down.length > 0 ? { healthy: false, why: `${down.join(', ')} not ready` } : { healthy: true, why: '' };
  },
};

const refusal = (host: string, down: readonly string[]): Refused => {
  if (down.length === 0)
    return {
      permit: 'refused',
      why: `whether the API server on ${host} serves anybody cannot be seen: it runs, and does not answer`,
      hint: `look at it (docker logs kube-apiserver on ${host}; kube_api_port says another port)`,
    };
  const are = down.length > 1 ? 'are' : 'is';
  return {
    permit: 'refused',
    why: `taking the API server on ${host} down would leave too few: ${down.join(', ')} ${are} not ready`,
    hint: `bring ${down.join(', ')} back first (docker logs kube-apiserver there), then run again`,
  };
};
