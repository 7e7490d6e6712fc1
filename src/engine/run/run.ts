import { removeClaims } from '../../guard/stale-claims.ts';
import type { Clock } from '../../model/clock.ts';
import { KplayError } from '../../model/errors.ts';
import type { Counts, Emit, Event, Untimed } from '../../model/event.ts';
import { RunContext } from '../task/run-context.ts';
import { HostState, Membership } from '../task/host-state.ts';
import { Observer } from '../remote/observer.ts';
import { ObservationCache } from '../remote/observation-cache.ts';
import { listenForStats } from './custom-stats.ts';
import { runPlay } from './play.ts';
import { startingAt } from './start-at.ts';
import { LOOK_AHEAD_POLICY } from '../look-ahead-policy.ts';
import type { RunOptions } from '../settings.ts';
import { Targets } from '../remote/targets.ts';
import { syncDisks } from '../remote/disk-sync.ts';

/** Ansible's exit codes; unreachable hosts outrank failed ones. 130: interrupted. */
export const EXIT = { ok: 0, failed: 2, unreachable: 4, interrupted: 130 } as const;

/**
 * Runs playbooks: the whole sequence in one place. Everything a user can see leaves through `emit`. Throws KplayError for what ends the
 * run as a whole (an included file that does not parse), after the recap.
 */
export const run = async (given: RunOptions): Promise<{ readonly exitCode: number }> => {
  const stats = listenForStats(given.emit);
  const options = { ...given, emit: untilEnd(stats.emit) };
  const { clock, signal, emit, playbooks } = options;
  const started = clock.tick();
  const states = new Map<string, HostState>();
  const context = contextOf(options, states);
  emit({
    type: 'run-start',
    run: options.run,
    version: options.version,
    playbooks: playbooks.map(({ file }) => file),
    plays: playbooks.map(({ plays }) => plays.length),
    check: options.check,
    diff: options.diff,
    ...(options.origin && { origin: options.origin }),
  });
  let interrupted = false;
  let stopped: KplayError | undefined;
  try {
    await runPlays(context, states);
    // A plan changes nothing, not even that.
    if (context.options.overseer?.foresees !== true)
      await removeClaims(context.guardsUsed.values(), host => tookPart(states.get(host)) && !states.get(host)?.unreachable);
  } catch (error) {
    interrupted = signal.aborted || (error instanceof KplayError && error.code === 'E_INTERRUPTED');
    if (error instanceof KplayError && error.code === 'E_ROLLING') stopped = error;
    else if (!interrupted) throw error;
  } finally {
    // For machines that tasks were only delegated to.
    await syncDisks(context);
    await context.targets.close();
    for (const { task, host } of context.inFlight) emit({ type: 'unknown-outcome', task: task(), host });
    const custom = stats.told();
    emit({ type: 'recap', hosts: recapOf(options, states), ...(Object.keys(custom).length > 0 && { custom }) });
    if (stopped) emit(told(stopped));
    emit({ type: 'run-end', exitCode: exitCode(states, interrupted, stopped), durationMs: clock.tick() - started });
  }
  return { exitCode: exitCode(states, interrupted, stopped) };
};

/** A prefetch may fail after the run has ended: nothing follows `run-end`. */
const untilEnd = (emit: Emit): Emit => {
  let ended = false;
  return event => {
    if (!ended) emit(event);
    ended ||= event.type === 'run-end';
  };
};

/** All playbooks in turn, until one leaves hosts that failed. */
const runPlays = async (context: RunContext, states: ReadonlyMap<string, HostState>): Promise<void> => {
  const { options } = context;
  let number = 0;
  let startAt = options.startAtTask;
  for (const [at, { plays }] of options.playbooks.entries()) {
    if (at > 0) options.emit({ type: 'playbook-end', hosts: recapOf(options, states) });
    for (const written of plays) {
      number += 1;
      const play = startAt === undefined ? written : startingAt(written, startAt);
      if (!play) continue;
      startAt = undefined;
      if ((await runPlay(context, play, number)) === 'ended') break;
    }
    if (exitCode(states, false, undefined) !== EXIT.ok) return;
  }
  if (startAt !== undefined)
    options.emit({ type: 'warning', message: `no task is called '${startAt}' (--start-at-task), so nothing was run` });
};

const contextOf = (given: RunOptions, states: Map<string, HostState>): RunContext => {
  const lookAhead = given.lookAhead ?? LOOK_AHEAD_POLICY;
  const observations = new ObservationCache(given.clock, lookAhead);
  const options = { ...given, clock: voiding(given.clock, observations) };
  const membership = new Membership();
  return new RunContext(options, {
    lookAhead,
    observations,
    targets: new Targets(options.connector, options.signal),
    observer: new Observer(observations, lookAhead, options.signal),
    hosts(name) {
      let state = states.get(name);
      if (!state) states.set(name, (state = new HostState(name, membership, options)));
      return state;
    },
  });
};

/** Whoever waits does so for something to change, so observations from before do not count afterwards. */
const voiding = (clock: Clock, observations: ObservationCache): Clock => ({
  now: () => clock.now(),
  tick: () => clock.tick(),
  async wait(durationMs, signal) {
    await clock.wait(durationMs, signal);
    observations.passed();
  },
});

const told = ({ message, detail = '', hint = '', at }: KplayError): Untimed<Event> => ({
  type: 'stopped',
  message,
  detail,
  hint,
  ...(at && { at }),
});

/** Hosts that took part, in the inventory's order. */
const recapOf = ({ inventory }: RunOptions, states: ReadonlyMap<string, HostState>): Record<string, Counts> => {
  const order = [...new Set([...inventory.hosts.keys(), ...states.keys()])];
  const entries = order.flatMap((name): [string, Counts][] => {
    const state = states.get(name);
    return state && tookPart(state) ? [[name, state.counts]] : [];
  });
  return Object.fromEntries(entries);
};
const tookPart = (state: HostState | undefined): boolean => Object.values(state?.counts ?? {}).some(count => count > 0);

const exitCode = (states: ReadonlyMap<string, HostState>, interrupted: boolean, stopped: KplayError | undefined): number => {
  if (interrupted) return EXIT.interrupted;
  if (stopped) return EXIT.failed;
  const hosts = [...states.values()];
  if (hosts.some(({ unreachable }) => unreachable)) return EXIT.unreachable;
  return hosts.some(({ failed }) => failed) ? EXIT.failed : EXIT.ok;
};
