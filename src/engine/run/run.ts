import { cleanUpLocks } from '../../cluster/guard/stale-locks.ts';
import { KplayError } from '../../model/errors.ts';
import type { Counts, Emit, Event, Untimed } from '../../model/event.ts';
import { RerunUndecided } from '../journal/rerun-prompts.ts';
import { syncDisks } from '../remote/disk-sync.ts';
import { HostState } from '../state/host-state.ts';
import { RunContext } from '../state/run-context.ts';
import type { InterceptedOptions, TaskInterceptor } from '../task/interceptor.ts';
import { collectStats } from './custom-stats.ts';
import { runPlay } from './play.ts';
import { startingAt } from './start-at.ts';

/** Ansible's exit codes; unreachable hosts outrank failed ones. 6: a resumed run needs a confirmation. 130: interrupted. */
export const EXIT = { ok: 0, failed: 2, unreachable: 4, unanswered: 6, interrupted: 130 } as const;

/**
 * Runs playbooks. Everything that a user sees leaves through `emit`. An error that ends the whole run, such as an included file that does
 * not parse, is thrown after the recap.
 */
export const run = async (options: InterceptedOptions): Promise<{ readonly exitCode: number }> => {
  const stats = collectStats(options.emit);
  const { interceptor, mode, origin } = options;
  const context = new RunContext({ ...options, emit: untilEnd(stats.emit) }, interceptor?.planning);
  const { clock, emit } = context.io;
  const { playbooks } = context.project;
  const states = context.hostStates;
  const started = clock.tick();
  emit({
    type: 'run-start',
    run: options.run,
    version: options.version,
    playbooks: playbooks.map(({ file }) => file),
    plays: playbooks.map(({ plays }) => plays.length),
    check: mode.check,
    diff: mode.diff,
    ...(origin && { origin }),
  });
  let earlyEnd: EarlyEnd | undefined;
  try {
    await runPlays(context, interceptor);
    if (exitCode(states) === EXIT.ok) warnOfPendingHandlers(context);
    // Making a plan must not change hosts, so it leaves stale locks in place.
    if (context.planning === undefined)
      await cleanUpLocks(context.guardsUsed.values(), host => tookPart(states.get(host)) && !states.get(host)?.unreachable);
  } catch (error) {
    earlyEnd = earlyEndOf(error, context);
    if (!earlyEnd) throw error;
  } finally {
    // For machines that tasks were only delegated to.
    await syncDisks(context);
    await context.targets.close();
    for (const { task, host } of context.inFlight) emit({ type: 'unknown-outcome', task: task(), host });
    const custom = stats.totals();
    emit({ type: 'recap', hosts: recapOf(context), ...(Object.keys(custom).length > 0 && { custom }) });
    if (earlyEnd?.stopped) emit(earlyEnd.stopped);
    emit({ type: 'run-end', exitCode: earlyEnd?.exitCode ?? exitCode(states), durationMs: clock.tick() - started });
  }
  return { exitCode: earlyEnd?.exitCode ?? exitCode(states) };
};

/** Handlers that were notified before the run was resumed, and that have still not run. */
const warnOfPendingHandlers = ({ journal, io: { emit } }: RunContext): void => {
  for (const [title, pending] of Map.groupBy(journal?.resumed?.past.notifications.values() ?? [], one => one.title)) {
    const hosts = [...new Set(pending.map(({ on }) => on))].join(', ');
    const cause = 'it was removed from the playbook, or these hosts did not reach it';
    emit({
      type: 'warning',
      message: `the handler "${title}" was notified on ${hosts} and has not run: ${cause}. Run the handler manually`,
    });
  }
};

/** How a run ends before its playbooks do. */
interface EarlyEnd {
  readonly exitCode: number;
  readonly stopped?: Untimed<Event> | undefined;
}
const earlyEndOf = (error: unknown, { io: { signal }, journal }: RunContext): EarlyEnd | undefined => {
  const known = error instanceof KplayError ? error : undefined;
  const stopped = known?.code === 'E_ROLLING' ? stoppedEvent(known) : undefined;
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
const runPlays = async (context: RunContext, interceptor: TaskInterceptor | undefined): Promise<void> => {
  const { project, selection, io, hostStates: states } = context;
  let number = 0;
  let startAt = selection.startAtTask;
  for (const [at, { plays }] of project.playbooks.entries()) {
    if (at > 0) io.emit({ type: 'playbook-end', hosts: recapOf(context) });
    for (const written of plays) {
      number += 1;
      const play = startAt === undefined ? written : startingAt(written, startAt);
      if (!play) continue;
      startAt = undefined;
      if ((await runPlay(context, play, number, interceptor)) === 'ended') break;
    }
    if (exitCode(states) !== EXIT.ok) return;
  }
  if (startAt !== undefined) io.emit({ type: 'warning', message: `--start-at-task: no task matches '${startAt}', so nothing was run` });
};

const stoppedEvent = ({ message, detail = '', hint = '', at }: KplayError): Untimed<Event> => ({
  type: 'stopped',
  message,
  detail,
  hint,
  ...(at && { at }),
});

/** Hosts that took part, in the inventory's order. */
const recapOf = ({ project: { inventory }, hostStates: states }: RunContext): Record<string, Counts> => {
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
