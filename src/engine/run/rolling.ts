import { KplayError } from '../../model/errors.ts';
import type { Located, Rolling } from '../../ansible/playbook/types.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { str } from '../../ansible/value/repr.ts';
import type { HostFailure } from '../host/batch.ts';
import { nextOf, sizeOf } from './batch-sizes.ts';
import type { HostState } from '../state/host-state.ts';
import { batchFailedError, tooManyUnavailableError, invalidUnavailableError, type Rollback, type OtherHosts } from './rolling-errors.ts';
import { runBatch, type Phase, type BatchResult, type PlayRun } from './batch-runner.ts';

type HostFailures = ReadonlyMap<string, HostFailure>;

/**
 * Runs each batch through the play, the gate, the soak period and the gate again (docs/guides/rolling-updates.md). If a host fails, rolls
 * its batch back and throws E_ROLLING.
 */
export const runRolling = async (playRun: PlayRun, rolling: Rolling, playHosts: readonly HostState[]): Promise<void> => {
  const sizes = sizesOf(playRun, rolling, playHosts.length);
  const partitionOf = partitioner(playRun, rolling.partitions);
  const hosts = playHosts.toSorted((one, other) => partitionOf(one) - partitionOf(other));
  for (let done = 0; done < hosts.length;) {
    const [before, left] = [hosts.slice(0, done), hosts.slice(done)];
    const wanted = left.slice(0, done === 0 && sizes.canary > 0 ? sizes.canary : sizes.batch);
    const size = wanted.filter(host => partitionOf(host) === partitionOf(left[0]!)).length;
    const batch = nextBatch(playRun, rolling, { before, left, size, mayBeDown: sizes.mayBeDown });
    done += batch.length;
    const end = await rollBatch(playRun, rolling, { before, batch, after: hosts.slice(done), soakMs: sizes.soakMs });
    if (end === 'play') return;
  }
};

const isNames = (value: unknown): value is readonly string[] => Array.isArray(value) && value.every(name => typeof name === 'string');

/** The number of each host's partition. Hosts that are in none share the last. */
const partitioner = ({ context, variables }: PlayRun, given: Located | undefined): ((host: HostState) => number) => {
  const lists = given ? toPlain(context.templating.resolve(given.value, variables.playScope())) : [];
  if (!Array.isArray(lists) || !lists.every(isNames))
    throw new KplayError('E_ARGS', 'partitions: must be a list of lists of host names', { at: given!.at });
  const numbers = new Map(lists.flatMap((names: readonly string[], number) => names.map(name => [name, number] as const)));
  return ({ name }) => numbers.get(name) ?? lists.length;
};

interface Sizes {
  readonly canary: number;
  readonly batch: number;
  readonly mayBeDown: number;
  readonly soakMs: number;
}
const sizesOf = ({ context, scope }: PlayRun, rolling: Rolling, total: number): Sizes => {
  const size = (keyword: string, given: Located | undefined): number | undefined => {
    const value = given && context.templating.resolve(given.value, scope);
    if (value === undefined || value === null || (keyword === 'canary' && str(value) === '0')) return undefined;
    if (Number(str(value)) <= 0) throw new KplayError('E_ARGS', `${keyword}: must be at least 1`, { at: given!.at });
    return sizeOf(keyword, value, total);
  };
  const [canary = 0, batch = 1] = [size('canary', rolling.canary), size('batch', rolling.batch)];
  const soakMs = rolling.soak ? Number(str(context.templating.resolve(rolling.soak.value, scope))) * 1000 : 0;
  if (!(soakMs >= 0)) throw new KplayError('E_ARGS', 'soak: must be a number of seconds', { at: rolling.soak!.at });
  return { canary, batch, mayBeDown: size('max_unavailable', rolling.maxUnavailable) ?? Math.max(canary, batch), soakMs };
};

interface Remaining {
  readonly before: readonly HostState[];
  readonly left: readonly HostState[];
  readonly size: number;
  readonly mayBeDown: number;
}
/** Throws E_ROLLING when too many hosts are down already, or when that cannot be found out. */
const nextBatch = (playRun: PlayRun, rolling: Rolling, { before, left, size, mayBeDown }: Remaining): readonly HostState[] => {
  const others = { done: namesOf(before), untouched: namesOf(left) };
  const down = unavailable(playRun, rolling.unavailable, others);
  const batch = nextOf(others.untouched, size, mayBeDown, down);
  if (batch.length === 0) throw tooManyUnavailableError(rolling.at, { ...others, mayBeDown, down });
  return left.slice(0, batch.length);
};

const unavailable = ({ context, variables }: PlayRun, given: Located | undefined, others: OtherHosts): readonly string[] => {
  if (!given) return [];
  try {
    const names = toPlain(context.templating.resolve(given.value, variables.playScope()));
    if (isNames(names)) return [...new Set(names)];
    throw new KplayError('E_ARGS', `expected a list of host names, got ${JSON.stringify(names)}`);
  } catch (error) {
    throw error instanceof KplayError ? invalidUnavailableError(given.at, others, error) : error;
  }
};

interface Place {
  readonly before: readonly HostState[];
  readonly batch: readonly HostState[];
  readonly after: readonly HostState[];
  readonly soakMs: number;
}

const rollBatch = async (playRun: PlayRun, rolling: Rolling, place: Place): Promise<BatchResult['end']> => {
  const { batch } = place;
  const { mode, journal } = playRun.context;
  const { check } = mode;
  const began = batch.map(({ name }) => journal?.steps(name) ?? 0);
  const { end, begun, failures: playFailures } = await runBatch(playRun, batch, { of: 'play', together: true });
  const isGated = !check && begun.size > 0 && playFailures.size === 0;
  const failures = isGated ? await passGate(playRun, rolling, place) : playFailures;
  if (failures.size === 0) return end;
  const started = batch.filter(({ name }) => begun.has(name));
  const rollback = check ? undefined : await rollBack(playRun, rolling, started, failures);
  if (rolling.rollback.length > 0)
    for (const [index, { name }] of batch.entries()) journal?.recordFailure(name, { from: 0, to: 0, undone: began[index]! });
  const others = { done: namesOf(place.before), untouched: namesOf(place.after) };
  throw batchFailedError(rolling, { ...others, failures, rollback, batch: namesOf(batch) });
};

/** Hosts that failed in the gate, or in the gate after the soak. */
const passGate = async (playRun: PlayRun, rolling: Rolling, { batch, soakMs }: Place): Promise<HostFailures> => {
  if (rolling.gate.length === 0) return new Map();
  const gate: Phase = { of: 'gate', together: true };
  const { failures } = await runPhase(playRun, batch, gate);
  if (failures.size > 0 || soakMs === 0) return failures;
  // A resumed run does not repeat a completed soak period.
  if (!batch.every(({ name }) => playRun.context.journal?.isReplaying(name))) await soak(playRun, rolling, batch, soakMs);
  return (await runPhase(playRun, batch, gate)).failures;
};

/** Takes hosts through another phase of the same play, failed ones included. */
const runPhase = (playRun: PlayRun, hosts: readonly HostState[], phase: Phase): Promise<BatchResult> => {
  for (const host of hosts) {
    host.failed = false;
    host.beginPlay();
  }
  return runBatch(playRun, hosts, phase);
};

const soak = async ({ context, number }: PlayRun, { at }: Rolling, batch: readonly HostState[], soakMs: number): Promise<void> => {
  const { emit, clock, signal } = context.io;
  const task = { id: context.nextTaskId(), play: number, name: 'soak', action: 'soak', handler: false, at };
  emit({ type: 'task-start', task, hosts: namesOf(batch) });
  for (const host of batch) emit({ type: 'host-wait', task, host: host.name, reason: `soak period of ${soakMs / 1000} s` });
  await clock.wait(soakMs, signal);
};

/** Rolls back every reachable host that had started, independently of the others, and then runs the gate on them. */
const rollBack = async (playRun: PlayRun, rolling: Rolling, begun: readonly HostState[], failures: HostFailures): Promise<Rollback> => {
  const lost = begun.filter(({ unreachable }) => unreachable);
  const hosts = rolling.rollback.length === 0 ? [] : begun.filter(({ unreachable }) => !unreachable);
  const [first] = failures.values();
  for (const host of hosts) {
    const { task, result } = failures.get(host.name) ?? first!;
    host.failedAt({ name: task?.name ?? '', action: task?.action ?? '' }, result.fields);
  }
  const { failures: failed } = await runPhase(playRun, hosts, { of: 'rollback', together: false });
  const back = hosts.filter(({ name }) => !failed.has(name));
  const isGated = rolling.gate.length > 0;
  const { failures: unhealthy } = isGated ? await runPhase(playRun, back, { of: 'gate', together: false }) : { failures: new Map() };
  return { isGated, back: namesOf(back.filter(({ name }) => !unhealthy.has(name))), unhealthy, failed, lost: namesOf(lost) };
};

const namesOf = (hosts: readonly HostState[]): readonly string[] => hosts.map(({ name }) => name);
