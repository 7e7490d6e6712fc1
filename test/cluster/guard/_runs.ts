import type { GuardClient } from '../../../src/cluster/guard/guard.ts';
import { KplayError } from '../../../src/model/errors.ts';
import { Pacing } from '../../../src/cluster/guard/pacing.ts';
import type { PermitOptions } from '../../../src/cluster/guard/permit-types.ts';
import { Permits } from '../../../src/cluster/guard/permits.ts';
import type { WrittenGuard } from '../../../src/cluster/guard/required-permits.ts';
import { SimulatedTime } from './_time.ts';
import { type Part, type Remedy, type Shape, type State, World } from './_world.ts';

/** The same numbers for the same seed: https://en.wikipedia.org/wiki/Linear_congruential_generator */
export class Chance {
  #state: number;
  constructor(seed: number) {
    this.#state = (seed * 2_654_435_761 + 1) % 4_294_967_296;
  }
  below(limit: number): number {
    this.#state = (this.#state * 1_664_525 + 1_013_904_223) % 4_294_967_296;
    return Math.floor((this.#state / 4_294_967_296) * limit);
  }
  of<T>(values: readonly T[]): T {
    return values[this.below(values.length)]!;
  }
  is(percent: number): boolean {
    return this.below(100) < percent;
  }
}

/** What can be switched off: a sense, asking again for each act, and pacing. */
export type Off = Remedy | 'again' | 'pacing';
type Deed = 'restart' | 'stop' | 'start' | 'look';
interface Script {
  /** Hosts that it is for, at the same time unless serial; what its inventory knows is all of them, or most. */
  readonly hosts: readonly string[];
  readonly known: readonly string[];
  readonly serial: boolean;
  readonly deeds: readonly Deed[];
  /** Nothing tells what its actions do, so they are paced and never refused. */
  readonly isOpaque: boolean;
  readonly startsAt: number;
  readonly killedAt: number | undefined;
}
export interface Broken {
  readonly law: 'quorum' | 'needless refusal';
  readonly what: string;
}

/** A cluster, what befalls it, and runs of kplay at work on it, all from one number. Gives the first law that was broken. */
export const simulate = async (seed: number, off: ReadonlySet<Off>): Promise<Broken | undefined> => {
  const chance = new Chance(seed);
  const time = new SimulatedTime();
  const world = new World(time, shapeOf(chance), off as ReadonlySet<Remedy>);
  const names = world.parts.map(({ host }) => host);
  // The search for a permit's fault is faster without them.
  const hasOpaqueRuns = off.size === 0 || off.has('pacing');
  const scripts = Array.from({ length: chance.of([1, 2, 2, 3]) }, (_, index) =>
    scriptOf(chance, names, hasOpaqueRuns && (seed + index) % 3 === 0),
  );
  for (let fault = chance.of([0, 0, 0, 1, 2]); fault > 0; fault--) befall(world, chance);
  const watch = new Watch(world);
  const runs = scripts.map((script, index) => new Run(`run${index}`, script, world, watch, new Chance(seed * 7 + index), off).work());
  await time.until(Promise.all(runs));
  return watch.broken;
};

const shapeOf = (chance: Chance): Shape => {
  const guard = chance.is(75) ? 'etcd_quorum' : 'apiserver';
  const size = chance.of([2, 3, 3, 3, 4, 5]);
  const state = (): State => (chance.is(88) ? 'up' : chance.of(['down', 'looping', 'frozen', 'starting']));
  const part = (host: string, isLearner: boolean): Part => ({
    host,
    isLearner,
    state: state(),
    isCorrupt: guard === 'etcd_quorum' && chance.is(2),
    befellAt: -1,
    roseAt: -1,
  });
  const parts = Array.from({ length: size }, (_, index) => part(`h${index + 1}`, false));
  if (guard === 'etcd_quorum' && chance.is(25)) parts.push({ ...part(`h${size + 1}`, true), isCorrupt: false });
  return { guard, parts, alarm: chance.is(20), auth: chance.is(20), gateway: chance.is(90), renamed: chance.is(10) };
};

const DEEDS: readonly (readonly Deed[])[] = [
  ['restart'],
  ['restart', 'look', 'restart'],
  ['stop', 'look', 'start'],
  ['restart', 'restart'],
  ['look'],
];
const scriptOf = (chance: Chance, names: readonly string[], isOpaque: boolean): Script => {
  const known = chance.is(85) ? names : names.filter(() => chance.is(75));
  const hosts = known.filter(() => chance.is(75));
  return {
    known,
    hosts: chance.is(50) ? hosts : hosts.toReversed(),
    serial: chance.is(40),
    deeds: chance.of(DEEDS),
    isOpaque,
    startsAt: chance.below(chance.of([50, 5_000, 40_000])),
    killedAt: chance.is(30) ? chance.below(chance.of([4_000, 40_000])) : undefined,
  };
};

/** What nobody ordered: a member ends, and mostly comes back. */
const befall = (world: World, chance: Chance): void => {
  const part = chance.of(world.parts);
  const at = chance.below(60_000);
  world.time.at(at, () => {
    if (part.state !== 'up') return;
    part.state = chance.of(['down', 'frozen', 'looping']);
    part.befellAt = at;
    const back = at + 500 + chance.below(15_000);
    if (chance.is(30)) return;
    world.time.at(back, () => {
      world.rise(part);
      part.befellAt = back;
    });
  });
};

/** Most that a guard's questions take here. */
const ASKING_MS = 1_000;

/** Sees whether the laws hold. */
class Watch {
  readonly world: World;
  broken: Broken | undefined;
  /** Which run took a part down with a permit, and when; it is still there to bring it back. */
  readonly taken = new Map<Part, { readonly by: string; readonly at: number }>();
  constructor(world: World) {
    this.world = world;
  }

  /** A part is about to go down by an act that was let through on what was seen since. */
  falls(part: Part, run: string, known: readonly string[], since: number): void {
    const { world } = this;
    // What befell a part while the guard was asking, or since then, could not be known; nor what others do, to a run that cannot ask most hosts.
    const isNews = ({ befellAt, roseAt }: Part): boolean => befellAt >= since - ASKING_MS || (!this.#knowsMost(known) && roseAt >= since);
    if (part.state !== 'up' || part.isLearner || part.isCorrupt || isNews(part)) return;
    const [up, down] = [true, false].map(isUp => world.voters.filter(each => isUp === (each.state === 'up' && !each.isCorrupt)));
    const hadQuorum = up!.filter(each => !isNews(each)).length >= world.quorum;
    const left = up!.length - 1;
    if (hadQuorum && left + down!.filter(isNews).length < world.quorum)
      this.#tell('quorum', `${run} takes ${part.host} down, and ${left} of ${world.voters.length} are left`);
  }
  /** An opaque action is not refused on a degraded cluster. It must not add to what a run has taken down and is still there to bring back. */
  fallsUnasked(part: Part, run: string, known: readonly string[], since: number): void {
    const { world } = this;
    const isBeingRestarted = (other: Part): boolean => {
      const { by } = this.taken.get(other) ?? {};
      return by !== undefined && other.state !== 'up' && (by === run || (this.#knowsMost(known) && !world.killed.has(by)));
    };
    const isSound = world.parts.every(each => each.befellAt < 0 && !each.isCorrupt && (each.state === 'up' || isBeingRestarted(each)));
    if (isSound && part.roseAt < since && world.voters.some(other => other !== part && isBeingRestarted(other)))
      this.falls(part, run, known, since);
  }
  #knowsMost(known: readonly string[]): boolean {
    const { voters } = this.world;
    return voters.filter(({ host }) => known.includes(host)).length > voters.length / 2;
  }

  /** Everything that could be seen said that the act was harmless, from the first question on. */
  refused(host: string, run: string, known: readonly string[], since: number, why: string): void {
    const { world } = this;
    // What another run had taken down, it brings back.
    const isTaken = (part: Part): boolean => {
      const taken = this.taken.get(part);
      return taken !== undefined && taken.by !== run && taken.at < since;
    };
    const isWell = (part: Part): boolean => (part.state === 'up' && part.roseAt < since) || isTaken(part);
    const others = world.voters.filter(part => part.host !== host);
    const isQuiet = this.#knowsMost(known) && world.parts.every(({ befellAt }) => befellAt < since) && world.killed.size === 0;
    const needed = world.guard === 'etcd_quorum' ? world.quorum : others.length;
    const isClear = !world.parts.some(({ isCorrupt }) => isCorrupt) && others.filter(isWell).length >= Math.max(1, needed);
    if (isQuiet && isClear) this.#tell('needless refusal', `${run} may not touch ${host}: ${why}`);
  }

  #tell(law: Broken['law'], what: string): void {
    const parts = this.world.parts.map(({ host, state, isLearner }) => `${host} ${state}${isLearner ? ' (learner)' : ''}`).join(', ');
    this.broken ??= { law, what: `${what} [${this.world.time.tick()} ms: ${parts}]` };
  }
}

const GUARDS = { etcd_quorum: 'etcds', apiserver: 'masters' } as const;

/** One run of kplay: the product's own guards and permits, over a playbook without the engine. */
class Run {
  readonly #name: string;
  readonly #script: Script;
  readonly #world: World;
  readonly #watch: Watch;
  readonly #chance: Chance;
  readonly #off: ReadonlySet<Off>;
  readonly #permits: Permits;
  readonly #pacing: Pacing;
  readonly #gone = Promise.withResolvers<void>();
  #stopped = false;

  constructor(name: string, script: Script, world: World, watch: Watch, chance: Chance, off: ReadonlySet<Off>) {
    this.#name = name;
    this.#script = script;
    this.#world = world;
    this.#watch = watch;
    this.#chance = chance;
    this.#off = off;
    const options: PermitOptions = {
      byGroup: new Map([[GUARDS[world.guard], world.guard]]),
      nameIn: (_group, host) => (script.known.includes(host) ? host : undefined),
      guardsUsed: new Map(),
      overrides: new Set(),
      onOverride: () => undefined,
      clock: { now: () => world.time.now(), tick: () => world.time.tick(), wait: ms => this.#alive(() => world.time.wait(ms)) },
      signal: new AbortController().signal,
      alone: { detach: () => undefined, attach: () => undefined },
    };
    this.#permits = new Permits(options);
    this.#pacing = new Pacing({ ...options, outages: new Map(), warn: () => undefined }, this.#permits);
  }

  async work(): Promise<void> {
    const { startsAt, killedAt, hosts, serial } = this.#script;
    const { time, killed } = this.#world;
    await time.wait(startsAt);
    if (killedAt !== undefined)
      time.at(startsAt + killedAt, () => {
        killed.add(this.#name);
        this.#gone.resolve();
      });
    const walk = serial
      ? hosts.reduce((before, host) => before.then(() => this.#walk(host)), Promise.resolve())
      : Promise.all(hosts.map(host => this.#walk(host)));
    await Promise.race([walk.then(() => this.#pacing.close()), this.#gone.promise]);
  }

  /** A killed run goes no step further. */
  async #alive<T>(work: () => Promise<T>): Promise<T> {
    const done = await work();
    return this.#world.killed.has(this.#name) ? new Promise<T>(() => undefined) : done;
  }

  async #walk(host: string): Promise<void> {
    const written: WrittenGuard = { value: this.#world.guard, at: { file: 'p.yml', line: 1, col: 1 } };
    const { time } = this.#world;
    const { isOpaque } = this.#script;
    const task = { name: 'opaque', at: written.at };
    let since = 0;
    let isDone = false;
    const senses = this.#world.senses(this.#name, this.#script.known, () => (this.#chance.is(15) ? this.#chance.below(120) : 1));
    const view: GuardClient['view'] = (at, program) => {
      // So begins each assessment.
      if (at === host) since = time.tick();
      return senses.view(at, program);
    };
    const ask = { ...senses, view };
    try {
      for (const [index, deed] of this.#script.deeds.entries()) {
        if (this.#stopped) return;
        const isSpared = deed === 'start' && this.#world.part(host)?.state !== 'up';
        const act = { host, written, disruptive: false, ask, waiting: () => undefined };
        if (!isOpaque && !isSpared && !(this.#off.has('again') && index > 0 && this.#permits.holdsAny(host)))
          await this.#permits.acquire(act);
        const work = (hasTurn: boolean): Promise<void> => this.#alive(() => this.#act(host, deed, since, hasTurn));
        await (isOpaque && !this.#off.has('pacing') ? this.#pacing.run({ ...act, written: undefined, task }, work) : work(isOpaque));
        await this.#alive(() => time.wait(this.#chance.below(this.#chance.of([20, 9_000]))));
      }
      isDone = true;
      await this.#permits.leave(host, isOpaque ? 'play' : written, () => undefined);
    } catch (error) {
      if (!(error instanceof KplayError) || error.code !== 'E_GUARD') throw error;
      this.#stopped = true;
      // What does not come back is no refusal.
      if (!isDone && !error.message.includes('did not recover'))
        this.#watch.refused(host, this.#name, this.#script.known, since, error.message);
    } finally {
      this.#watch.taken.delete(this.#world.part(host)!);
      await this.#permits.drop(host);
    }
  }

  /** Goes on though its run is killed. */
  async #act(host: string, deed: Deed, since: number, hasTurn: boolean): Promise<void> {
    const { time, acting } = this.#world;
    const key = `${this.#name} ${host}`;
    const part = this.#world.part(host)!;
    acting.set(key, (acting.get(key) ?? 0) + 1);
    await time.wait(this.#chance.below(this.#chance.of([10, 3_000])));
    if (deed === 'restart' || deed === 'stop') {
      const isGuarded = (hasTurn && part.state === 'up') || this.#permits.holdsAny(host);
      if (!this.#script.isOpaque) this.#watch.falls(part, this.#name, this.#script.known, since);
      else if (isGuarded) this.#watch.fallsUnasked(part, this.#name, this.#script.known, since);
      // To others, what such a run does out of their sight is an accident.
      if (this.#script.isOpaque && (!isGuarded || this.#script.known.length < this.#world.parts.length)) part.befellAt = time.tick();
      if (isGuarded) this.#watch.taken.set(part, { by: this.#name, at: time.tick() });
      part.state = 'down';
      if (deed === 'restart') await time.wait(200 + this.#chance.below(5_000));
    }
    if (deed === 'restart' || deed === 'start') {
      if (part.state === 'down') part.state = 'starting';
      time.at(time.tick() + this.#chance.below(2_000), () => {
        if (part.state === 'starting') this.#world.rise(part);
        this.#watch.taken.delete(part);
      });
    }
    const left = acting.get(key)! - 1;
    if (left > 0) acting.set(key, left);
    else acting.delete(key);
  }
}
