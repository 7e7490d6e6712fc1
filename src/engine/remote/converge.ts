import { KplayError } from '../../model/errors.ts';
import type { Changes, Reconnection, Controller, Fields, SimulatedState, PredictedState, Mode, Output, Step } from '../../model/module.ts';
import type { ThirdPartyResult } from '../../model/third-party.ts';
import type { AnyApiModule, AnyModule, HostModule } from '../../model/catalog.ts';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import { probesIn } from '../../model/probe.ts';
import { Progress, retryConflicts } from './conflicts.ts';
import type { ContentCache } from './content-cache.ts';
import { awaitHost, outputOfDisconnect } from './reconnect.ts';
import type { Prefetch, Found, Observer } from './observer.ts';
import type { Act, ObservationCache } from './observation-cache.ts';
import { send } from './send.ts';
import { withoutMachineLock, withMachineLock, type ExecutionContext } from './targets.ts';
import { recordWrites } from './disk-sync.ts';

export interface Converged extends Pick<ThirdPartyResult, 'how'> {
  readonly changes: Changes;
  readonly result: Fields;
  /** Call if the result counts as changed: schedules the written files for a disk sync. Unset if nothing was done. */
  readonly onChanged?: () => void;
}
export interface ModuleRuntime {
  readonly observations: ObservationCache;
  readonly observer: Observer;
  readonly contents: ContentCache;
  readonly signal: AbortSignal;
  readonly now: () => Date;
  /** Called before an act is sent and after its answer: the outcome of one that has begun and not ended is unknown. */
  readonly acting: { begin(): void; end(): void };
  wait(durationMs: number): Promise<void>;
  /** The same context on a new connection; all others to that machine are closed. */
  reconnect(where: ExecutionContext, timeoutMs: number | undefined): Promise<ExecutionContext>;
  /** Whether a change by this module needs a permit. In check mode, only if `asksGuards` is set. */
  guarded(module: HostModule): boolean;
  /** Resolves when these changes may be made; in check mode, when they would be permitted. E_GUARD when refused. */
  permit(module: HostModule, changes: Changes): Promise<void>;
  /** Must an act of this module go through `pace`? Never in check mode. */
  isPaced(module: HostModule): Promise<boolean>;
  /** Runs a change when it is this member's turn. `isAwaited`: other members are waiting. */
  pace<T>(module: HostModule, work: (isAwaited: boolean) => Promise<T>): Promise<T>;
}
export interface Invocation<Module = AnyModule> {
  readonly module: Module;
  readonly args: Record<string, unknown>;
  readonly where: ExecutionContext;
  readonly controller: Controller;
  readonly mode: Mode;
  readonly prefetch?: Prefetch;
  /** Sends the change in a chain with those of later tasks. Undefined if it sent nothing. */
  readonly lead?: (steps: readonly Step[], simulated: SimulatedState) => Promise<readonly Output[] | undefined>;
  readonly timeoutMs?: number;
}

/** Observe, analyze, act: runs one module on one host. */
export const converge = async (given: Invocation, runtime: ModuleRuntime): Promise<Converged> => {
  // Guarded work always takes the machine's lock.
  const where = given.module.aside === true && !runtime.guarded(given.module) ? withoutMachineLock(given.where) : given.where;
  const invocation = { ...given, where };
  const { module, args, controller, mode } = invocation;
  if (module.reconnection && where.target.address.connection === 'local')
    throw new KplayError('E_STATE', `Running ${module.name} with local connection would reboot the control node.`);
  const ready = await module.prepare(args, controller);
  const probes = module.observe(ready, mode);
  const probesOutside = probesIn(probes).some(({ kind }) => kind.looksAt === 'outside');
  const see = (): Promise<Found> =>
    runtime.observer.observeToAct(where, probes, seen => module.analyze(ready, seen, mode), invocation.prefetch);

  const progress = new Progress();
  const conclude = (changes: Changes, result: Fields): Converged => {
    const earlier = progress.before(changes);
    const onChanged = progress.steps.length > 0 && { onChanged: () => recordWrites(where, progress.steps) };
    return earlier.length === 0
      ? { changes, result, ...onChanged }
      : { changes: [...earlier, ...changes], result: { ...result, changed: true }, ...onChanged };
  };

  const attempt = async ({ permitted, paced }: Clearance, before?: Found): Promise<Converged | Blocked> => {
    const { seen, plan, changes } = before ?? (await see());
    const differs = changes.some(({ key }) => module.nonDisruptive?.includes(key) !== true);
    if (differs && !permitted && module.disturbs?.(ready, seen, plan) !== false) return { forbidden: changes };
    if (changes.length === 0 || mode.check) return conclude(changes, module.result(ready, seen, plan, undefined));
    if (differs && !paced && (await runtime.isPaced(module))) return { unpaced: true };
    // A command always runs, so it does not indicate that later tasks will have changes.
    if (differs && module.checkMode !== 'skip') where.target.machine.prefetchWindow.acted();
    // Without look-ahead nothing is predicted.
    const left = (invocation.prefetch && module.predict?.(ready, seen, plan)) ?? [];
    const doing = { steps: module.act(ready, seen, plan), left, completed: (step: Step) => progress.record(step, changes) };
    const simulated = invocation.lead && !paced && !runtime.guarded(module) ? module.simulate?.(ready, seen, plan) : undefined;
    const chained = simulated && (await invocation.lead?.(doing.steps, simulated));
    if (chained) doing.steps.forEach(doing.completed);
    const outputs = chained ?? (await act(invocation, runtime, doing, module.reconnection?.(ready, seen)));
    return conclude(changes, module.result(ready, seen, plan, outputs));
  };
  // Waiting for a permit or a turn holds no lock, so everything is observed again afterwards.
  const proceed = async (clearance: Clearance): Promise<Converged | Forbidden> => {
    const done = await retryConflicts(async () => {
      // Observing something outside of the host may take long, so it holds no lock on the machine.
      const before = probesOutside ? await see() : undefined;
      return withMachineLock(where, () => attempt(clearance, before));
    }, runtime.wait);
    return 'unpaced' in done ? runtime.pace(module, () => proceed({ ...clearance, paced: true })) : done;
  };
  for (let permitted = !runtime.guarded(module); ; permitted = true) {
    const done = await proceed({ permitted, paced: false });
    if (!('forbidden' in done)) return done;
    await runtime.permit(module, done.forbidden);
  }
};
interface Clearance {
  readonly permitted: boolean;
  readonly paced: boolean;
}
type Forbidden = { readonly forbidden: Changes };
type Blocked = Forbidden | { readonly unpaced: true };

/** For work that observes nothing first. */
export const paced = async <T>(module: HostModule, runtime: ModuleRuntime, work: (isAwaited: boolean) => Promise<T>): Promise<T> =>
  (await runtime.isPaced(module)) ? runtime.pace(module, work) : work(false);

/** `converge` for objects behind an API. It takes no lock on the tunnel's machine, because the API server resolves concurrent requests. */
export const convergeApi = async (
  invocation: Omit<Invocation<AnyApiModule>, 'prefetch'>,
  runtime: ModuleRuntime,
  tunnel: ApiTunnel,
): Promise<Converged> => {
  const { module, args, where, controller, mode } = invocation;
  const ready = await module.prepare(args, controller);
  using api = await module.connect(ready, tunnel);
  for (let permitted = !runtime.guarded(module); ; permitted = true) {
    const seen = await where.measure({ on: 'look' }, () => module.observe(ready, api, mode));
    const changes = module.analyze(ready, seen, mode);
    const done = changes.length === 0 || (mode.check && permitted);
    if (done) return { changes, result: module.result(ready, seen, changes, undefined) };
    if (permitted) {
      where.target.machine.prefetchWindow.acted();
      const answer = await acting(where, 'world', runtime, () => where.measure({ on: 'act' }, () => module.act(ready, seen, changes, api)));
      return { changes, result: module.result(ready, seen, changes, answer) };
    }
    await runtime.permit(module, changes);
  }
};

const act = (
  { module, where, prefetch, timeoutMs }: Invocation,
  runtime: ModuleRuntime,
  { steps, left, completed }: { readonly steps: readonly Step[]; readonly left: readonly PredictedState[]; completed(step: Step): void },
  reconnection: Reconnection | undefined,
): Promise<readonly Output[]> =>
  acting(where, module.reach, runtime, async begun => {
    const outputs: Output[] = [];
    const stamp = runtime.observations.stamp(where.target.machine.id, begun);
    const answered = left.map(({ probe }) => probe);
    for (const [index, step] of steps.entries()) {
      const last = index === steps.length - 1;
      const { stdin } = step;
      const fed = typeof stdin === 'function' ? { ...step, stdin: stdin(outputs.at(-1)!) } : step;
      const answer = send(fed, where, runtime, timeoutMs, () => {
        // No prefetch after a change that affects other hosts, as theirs would invalidate it, nor without the machine's lock, as the probes
        // would not wait for the change.
        if (last && prefetch && module.reach === 'host' && where.aside !== true) runtime.observer.behind(where, begun, prefetch, answered);
      });
      outputs.push(await (reconnection === undefined ? answer : answer.catch(error => outputOfDisconnect(error, runtime.now()))));
      completed(step);
    }
    if (reconnection !== undefined && outputs.every(({ rc }) => rc === 0)) outputs.push(await awaitHost(reconnection, where, runtime));
    runtime.observer.hold(where, stamp, left, outputs);
    return outputs;
  });

/** Runs a change. Attempting it invalidates older observations, whatever its outcome. */
export const acting = async <Done>(
  where: ExecutionContext,
  reach: Act['reach'],
  { observations, acting: inFlight }: ModuleRuntime,
  invocation: (begun: Act) => Promise<Done>,
): Promise<Done> => {
  const begun = observations.begin(where.target.machine.id, reach);
  inFlight.begin();
  try {
    const done = await invocation(begun);
    inFlight.end();
    return done;
  } catch (error) {
    if (!(error instanceof KplayError) || !['E_LINK_LOST', 'E_INTERRUPTED'].includes(error.code)) inFlight.end();
    throw error;
  } finally {
    observations.end(begun);
  }
};
