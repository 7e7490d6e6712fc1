import { cleanUpLocks } from '../../cluster/guard/stale-locks.ts';
import type { Clock } from '../../model/clock.ts';
import { KplayError } from '../../model/errors.ts';
import type { Counts, Emit, Event, Untimed } from '../../model/event.ts';
import { RunContext } from '../state/run-context.ts';
import { HostState, Membership } from '../state/host-state.ts';
import { Observer } from '../remote/observer.ts';
import { ObservationCache } from '../remote/observation-cache.ts';
import { collectStats } from './custom-stats.ts';
import { runPlay } from './play.ts';
import { startingAt } from './start-at.ts';
import { RerunUndecided } from '../journal/rerun-prompts.ts';
import { LOOK_AHEAD_POLICY } from '../look-ahead-policy.ts';
import type { FlatOptions, RunOptions } from '../options.ts';
import { Targets } from '../remote/targets.ts';
import { syncDisks } from '../remote/disk-sync.ts';

/** Ansible's exit codes; unreachable hosts outrank failed ones. 6: a resumed run has a question. 130: interrupted. */
export const EXIT = { ok: 0, failed: 2, unreachable: 4, unanswered: 6, interrupted: 130 } as const;

/**
 * Runs playbooks: the whole sequence in one place. Everything a user can see leaves through `emit`. Throws KplayError for what ends the
 * run as a whole (an included file that does not parse), after the recap.
 */
export const run = async (given: RunOptions): Promise<{ readonly exitCode: number }> => {
  const stats = collectStats(given.emit);
  const options = {
    ...given,
    ...given.project,
    ...given.selection,
    ...given.mode,
    ...given.config,
    guards: given.guards.byGroup,
    overrides: given.guards.overrides,
    emit: untilEnd(stats.emit),
  };
  const { clock, emit, playbooks } = options;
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
  let cut: Cut | undefined;
  try {
    await runPlays(context, states);
    if (exitCode(states) === EXIT.ok) warnOfPendingHandlers(options);
    // A plan changes nothing, not even that.
    if (context.options.interceptor?.foresees !== true)
      await cleanUpLocks(context.guardsUsed.values(), host => tookPart(states.get(host)) && !states.get(host)?.unreachable);
  } catch (error) {
    cut = cutBy(error, options);
    if (!cut) throw error;
  } finally {
    // For machines that tasks were only delegated to.
    await syncDisks(context);
    await context.targets.close();
    for (const { task, host } of context.inFlight) emit({ type: 'unknown-outcome', task: task(), host });
    const custom = stats.totals();
    emit({ type: 'recap', hosts: recapOf(options, states), ...(Object.keys(custom).length > 0 && { custom }) });
    if (cut?.stopped) emit(cut.stopped);
    emit({ type: 'run-end', exitCode: cut?.exitCode ?? exitCode(states), durationMs: clock.tick() - started });
  }
  return { exitCode: cut?.exitCode ?? exitCode(states) };
};

/** Handlers that an earlier sitting notified, and that this one had no place for. */
const warnOfPendingHandlers = ({ journal, emit }: FlatOptions): void => {
  for (const [title, pending] of Map.groupBy(journal?.resumed?.past.notifications.values() ?? [], one => one.title)) {
    const hosts = [...new Set(pending.map(({ on }) => on))].join(', ');
    const cause = 'it is no longer in the playbook, or these hosts did not come to it';
    emit({ type: 'warning', message: `the handler "${title}" was notified on ${hosts} and has not run: ${cause}. Run it by hand` });
  }
};

/** How a run ends before its playbooks do. */
interface Cut {
  readonly exitCode: number;
  readonly stopped?: Untimed<Event> | undefined;
}
const cutBy = (error: unknown, { signal, journal }: FlatOptions): Cut | undefined => {
  const known = error instanceof KplayError ? error : undefined;
  const stopped = known?.code === 'E_ROLLING' ? told(known) : undefined;
  if (signal.aborted || known?.code === 'E_INTERRUPTED') return { exitCode: EXIT.interrupted, stopped };
  if (error instanceof RerunUndecided) return { exitCode: EXIT.unanswered, stopped: journal?.resumed?.questions.stopped() };
  return stopped && { exitCode: EXIT.failed, stopped };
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
    if (exitCode(states) !== EXIT.ok) return;
  }
  if (startAt !== undefined)
    options.emit({ type: 'warning', message: `no task is called '${startAt}' (--start-at-task), so nothing was run` });
};

const contextOf = (given: FlatOptions, states: Map<string, HostState>): RunContext => {
  const lookAhead = given.lookAhead ?? LOOK_AHEAD_POLICY;
  const observations = new ObservationCache(given.clock, lookAhead);
  // A lookup's program or request may change a host, or wait until it has changed.
  given.templar.onExternalCall = () => observations.passed();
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
const recapOf = ({ inventory }: FlatOptions, states: ReadonlyMap<string, HostState>): Record<string, Counts> => {
  const order = [...new Set([...inventory.hosts.keys(), ...states.keys()])];
  const entries = order.flatMap((name): [string, Counts][] => {
    const state = states.get(name);
    return state && tookPart(state) ? [[name, state.counts]] : [];
  });
  return Object.fromEntries(entries);
};
const tookPart = (state: HostState | undefined): boolean => Object.values(state?.counts ?? {}).some(count => count > 0);

const exitCode = (states: ReadonlyMap<string, HostState>): number => {
  const hosts = [...states.values()];
  if (hosts.some(({ unreachable }) => unreachable)) return EXIT.unreachable;
  return hosts.some(({ failed }) => failed) ? EXIT.failed : EXIT.ok;
};
