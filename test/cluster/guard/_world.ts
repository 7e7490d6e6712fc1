import type { GuardClient, Locks, Question, Reply, HostView } from '../../../src/cluster/guard/guard.ts';
import type { SimulatedTime } from './_time.ts';

/** `starting` runs and follows nobody yet; `looping` ends as soon as it starts; `frozen` runs and says nothing. */
export type State = 'up' | 'starting' | 'down' | 'looping' | 'frozen';
/** One member of etcd, or one API server, and the host that carries it. */
export interface Part {
  readonly host: string;
  readonly isLearner: boolean;
  state: State;
  isCorrupt: boolean;
  /** A firewall drops new connections from other hosts. */
  isBlocked?: boolean;
  /** When it last fell or rose without anybody's doing. */
  befellAt: number;
  /** When it last came up. */
  roseAt: number;
}
export interface Shape {
  readonly guard: 'etcd_quorum' | 'apiserver';
  readonly parts: Part[];
  /** NOSPACE makes /health false everywhere, and refuses writes. */
  alarm: boolean;
  /** etcd has users, and a guard is none; an API server asks everybody who they are. */
  auth: boolean;
  /** Anybody may ask `/health`, but nothing else over HTTP. */
  gateway: boolean;
  /** Nobody knows the program by its name. */
  renamed: boolean;
}
/** Senses that can be taken away, each of which mends a fault that was there. */
export type Remedy = 'alarms' | 'learners' | 'users' | 'processes' | 'locks' | 'acts';

interface Laid {
  readonly run: string;
  readonly acting: string;
}

/** A cluster as its parts answer and its hosts look. Nothing here knows what a guard is. */
export class World implements Shape {
  readonly time: SimulatedTime;
  readonly guard: Shape['guard'];
  readonly parts: Part[];
  alarm: boolean;
  auth: boolean;
  gateway: boolean;
  renamed: boolean;
  /** Runs that are gone. Their shells live on where an act goes on. */
  readonly killed = new Set<string>();
  readonly acting = new Map<string, number>();
  readonly #locks = new Map<string, Laid[]>();
  readonly #off: ReadonlySet<Remedy>;

  constructor(time: SimulatedTime, shape: Shape, off: ReadonlySet<Remedy> = new Set()) {
    this.time = time;
    ({ guard: this.guard, parts: this.parts, alarm: this.alarm, auth: this.auth, gateway: this.gateway, renamed: this.renamed } = shape);
    this.#off = off;
  }

  part(host: string): Part | undefined {
    return this.parts.find(part => part.host === host);
  }
  get voters(): readonly Part[] {
    return this.parts.filter(({ isLearner }) => !isLearner);
  }
  /** How many must be healthy for the whole to serve. */
  get quorum(): number {
    return this.guard === 'etcd_quorum' ? Math.floor(this.voters.length / 2) + 1 : 1;
  }
  get hasQuorum(): boolean {
    return this.voters.filter(({ state }) => state === 'up').length >= this.quorum;
  }
  isHealthy({ state, isCorrupt }: Part): boolean {
    return state === 'up' && !isCorrupt && this.hasQuorum;
  }

  rise(part: Part): void {
    part.state = 'up';
    part.roseAt = this.time.tick();
  }

  /** What one run sees, whose inventory has these hosts in the guarded group. */
  senses(run: string, hosts: readonly string[], latencyMs: () => number): GuardClient {
    const answered = async <T>(answer: () => T): Promise<T> => {
      await this.time.wait(latencyMs());
      // A killed run hears nothing any more.
      return this.killed.has(run) ? new Promise<T>(() => undefined) : answer();
    };
    return {
      hostsOf: group => (group === 'etcds' || group === 'masters' ? hosts : []),
      variable: () => undefined,
      http: (from, question) => answered(() => this.#answer(from, question)),
      view: host => answered(() => this.#look(host)),
      hasFiles: (_host, paths) => answered(() => paths.length === 0),
      isLocked: (host, permit) => answered(() => (this.#locks.get(`${permit} ${host}`) ?? []).length > 0),
      lock: (host, permit, acting) => answered(() => this.#lock(`${permit} ${host}`, host, { run, acting })),
      unlock: (host, permit, ended) => answered(() => this.#unlock(`${permit} ${host}`, host, run, ended)),
    };
  }

  #lock(key: string, host: string, mine: Laid): Locks {
    const laid = this.#locks.get(key) ?? [];
    const isKept = laid.some(({ run }) => run === mine.run);
    const others = laid.filter(({ run }) => run !== mine.run);
    this.#locks.set(key, [...others, mine]);
    if (this.#off.has('locks')) return { isKept, live: [], dead: [] };
    const living = this.#living(key, host);
    const told = (locks: readonly Laid[]): Locks['live'] => locks.map(({ run, acting }) => ({ by: run, acting }));
    return {
      isKept,
      live: told(others.filter(lock => living.includes(lock))),
      dead: told(others.filter(lock => !living.includes(lock))),
    };
  }
  #unlock(key: string, host: string, run: string, ended: readonly string[]): void {
    const living = this.#living(key, host);
    const isKept = (lock: Laid): boolean => lock.run !== run && (living.includes(lock) || !ended.includes(lock.acting));
    this.#locks.set(key, (this.#locks.get(key) ?? []).filter(isKept));
  }
  #living(key: string, host: string): Laid[] {
    const goesOn = (run: string): boolean => !this.#off.has('acts') && (this.acting.get(`${run} ${host}`) ?? 0) > 0;
    return (this.#locks.get(key) ?? []).filter(({ run }) => !this.killed.has(run) || goesOn(run));
  }

  #look(host: string): HostView {
    const { state = 'down' } = this.part(host) ?? {};
    const runs = ['up', 'starting', 'frozen'].includes(state);
    const isSeen = !this.#off.has('processes');
    return {
      processes:
        runs && isSeen && !this.renamed
          ? [
              {
                pid: 1,
                words: ['etcd', `--name=${host}`, `--listen-client-urls=http://0.0.0.0:2379`],
                environment: new Map(),
                config: '',
                hostPaths: ['/srv/tls/member.crt'],
              },
            ]
          : [],
      ports: new Set(runs && isSeen ? [2379, 2380, 6443] : []),
      addresses: new Set([host]),
      stopped: isSeen && this.part(host) ? ['unit etcd.service'] : [],
      returning: state === 'looping' && isSeen ? ['container etcd'] : [],
      pods: false,
    };
  }

  #answer(from: string, { url, body, login }: Question): Reply {
    const { hostname, port, pathname, searchParams } = new URL(url);
    const part = this.part(hostname === '127.0.0.1' ? from : hostname);
    if (part === undefined || part.state === 'down' || part.state === 'looping') return { status: 'refused', why: 'connection refused' };
    if (part.state === 'frozen' || (part.isBlocked && part.host !== from)) return { status: 'silent', why: 'no answer in time' };
    // No load balancer stands before them.
    if (port === '8405') return { status: 'refused', why: 'connection refused' };
    if (port === '6443') return this.#readyz(part, pathname, login !== undefined);
    if (pathname === '/members' && port === '2380')
      return json(this.parts.map(each => ({ ...member(each, this.#off), id: idOf(each), ID: undefined })));
    if (pathname === '/health') return this.#health(part, searchParams.getAll('exclude'));
    if (!this.gateway) return { status: 404, body: '404 page not found' };
    if (this.auth) return { status: 400, body: JSON.stringify({ error: 'etcdserver: user name is empty', code: 3 }) };
    const header = { cluster_id: '1', member_id: String(idOf(part)) };
    if (pathname === '/v3/cluster/member/list') return json({ header, members: this.parts.map(each => member(each, this.#off)) });
    if (pathname === '/v3/maintenance/status') return json({ header, ...(this.#follows(part) && { leader: '1' }) });
    if (pathname === '/v3/maintenance/alarm') return json({ header, alarms: this.#alarms() });
    if (pathname === '/v3/maintenance/transfer-leadership') return json({ header });
    if (pathname === '/v3/kv/range' && body) {
      if (!this.#follows(part) || part.isLearner || this.#off.has('alarms')) return { status: 503, body: '{}' };
      return json({ header });
    }
    throw new Error(`nothing answers ${url}`);
  }
  #follows({ state }: Part): boolean {
    return state === 'up' && this.hasQuorum;
  }
  #alarms(): readonly object[] {
    return this.parts.flatMap(part => [
      ...(this.alarm ? [{ memberID: String(idOf(part)), alarm: 'NOSPACE' }] : []),
      ...(part.isCorrupt ? [{ memberID: String(idOf(part)), alarm: 'CORRUPT' }] : []),
    ]);
  }
  /** As server/etcdserver/api/etcdhttp/health.go has it: alarms first, then the leader, then a read. */
  #health(part: Part, excluded: readonly string[]): Reply {
    const no = (reason: string): Reply => ({ status: 503, body: JSON.stringify({ health: 'false', reason }) });
    const left = this.#off.has('alarms') ? [] : excluded;
    if (this.alarm && !left.includes('NOSPACE')) return no('ALARM NOSPACE');
    if (this.parts.some(({ isCorrupt }) => isCorrupt) && !left.includes('CORRUPT')) return no('ALARM CORRUPT');
    if (!this.#follows(part)) return no('RAFT NO LEADER');
    return part.isLearner ? no('RANGE ERROR:etcdserver: rpc not supported for learner') : json({ health: 'true', reason: '' });
  }
  #readyz(part: Part, pathname: string, isKnown: boolean): Reply {
    if (pathname.endsWith('/endpoints/kubernetes') && isKnown && part.state === 'up')
      return json({ kind: 'Endpoints', subsets: [{ addresses: this.parts.map(({ host }) => ({ ip: host })) }] });
    if (pathname !== '/readyz') return { status: 403, body: '{}' };
    if (this.auth && !isKnown) return this.#off.has('users') ? { status: 500, body: '' } : { status: 401, body: '{}' };
    // One that starts knows nobody's rights yet.
    return part.state === 'up' ? { status: 200, body: 'ok' } : { status: 403, body: '{}' };
  }
}

const json = (body: unknown): Reply => ({ status: 200, body: JSON.stringify(body) });
const idOf = ({ host }: Part): number => Number(host.replace(/\D/g, ''));
const member = (part: Part, off: ReadonlySet<Remedy>): object => ({
  ID: String(idOf(part)),
  name: part.host,
  peerURLs: [`http://${part.host}:2380`],
  clientURLs: [`http://${part.host}:2379`],
  ...(part.isLearner && !off.has('learners') && { isLearner: true }),
});
