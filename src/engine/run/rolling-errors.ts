import { KplayError } from '../../model/errors.ts';
import type { Source } from '../../model/source.ts';
import type { Rolling } from '../../ansible/playbook/types.ts';
import type { HostFailure } from '../host/batch.ts';

type HostFailures = ReadonlyMap<string, HostFailure>;

/** The hosts of the play outside of the batch. */
export interface OtherHosts {
  readonly done: readonly string[];
  readonly untouched: readonly string[];
}

/** The outcome of the rollback for the hosts that had started. */
export interface Rollback {
  /** The gate ran after the rollback. */
  readonly isGated: boolean;
  readonly back: readonly string[];
  /** Rolled back, but failed the gate. */
  readonly unhealthy: HostFailures;
  readonly failed: HostFailures;
  readonly lost: readonly string[];
}

/** `unavailable` could not be evaluated, so no host may follow. */
export const invalidUnavailableError = (at: Source, others: OtherHosts, cause: KplayError): KplayError =>
  new KplayError('E_ROLLING', `cannot update ${others.untouched[0]}: 'unavailable' could not be evaluated: ${cause.message}`, {
    at,
    cause,
    detail: lines(otherHostLines(others)),
    hint: cause.hint ?? 'make the expression always evaluate to a list, for example with default([])',
  });

/** Too many hosts are unavailable to start the batch. */
export const tooManyUnavailableError = (
  at: Source,
  { mayBeDown, down, done, untouched }: OtherHosts & { mayBeDown: number; down: readonly string[] },
): KplayError =>
  new KplayError(
    'E_ROLLING',
    `cannot update ${untouched[0]}: ${down.join(', ')} ${are(down)} already unavailable, and max_unavailable is ${mayBeDown}`,
    {
      at,
      detail: lines(otherHostLines({ done, untouched })),
      hint: `restore ${down.join(', ')} or raise max_unavailable, then run again`,
    },
  );

/** A host of the batch failed. */
export const batchFailedError = (
  rolling: Rolling,
  state: OtherHosts & { readonly failures: HostFailures; readonly rollback: Rollback | undefined; readonly batch: readonly string[] },
): KplayError => {
  const { failures, rollback, batch } = state;
  const [first = '', ...later] = failureTexts(failures);
  return new KplayError('E_ROLLING', `${first}; ${outcome(rolling, rollback)}`, {
    at: [...failures.values()][0]?.task?.at ?? rolling.at,
    detail: lines([
      ...later.map(other => `also: ${other}`),
      named('failed batch', batch),
      ...(rollback ? rollbackLines(rollback) : []),
      ...otherHostLines(state),
    ]),
    hint: 'fix the cause, then run again; hosts that are already updated will not change',
  });
};

const outcome = ({ rollback: written }: Rolling, rollback: Rollback | undefined): string => {
  if (!rollback) return 'nothing to roll back in check mode';
  if (written.length === 0) return 'the play defines no rollback, so its batch was not rolled back';
  const { failed, unhealthy, lost, back, isGated } = rollback;
  if (failed.size > 0) return 'the rollback of its batch failed';
  if (unhealthy.size > 0) return 'its batch was rolled back, not healthy: repair it manually';
  if (back.length === 0)
    return lost.length > 0 ? 'no host could be reached for the rollback' : 'no task had started, so there is nothing to roll back';
  return `its batch was rolled back${isGated ? ' and is healthy' : ''}`;
};

const rollbackLines = ({ isGated, back, unhealthy, failed, lost }: Rollback): readonly string[] => [
  named(isGated ? 'rolled back and healthy' : 'rolled back', back),
  ...failureTexts(unhealthy).map(one => `rolled back, not healthy: ${one}`),
  ...failureTexts(failed).map(one => `not rolled back: ${one}`),
  named('not rolled back, unreachable', lost),
];
const otherHostLines = ({ done, untouched }: OtherHosts): readonly string[] => [
  named('already updated', done),
  named('not started', untouched),
];

const failureTexts = (failures: HostFailures): readonly string[] =>
  [...failures].map(([host, { task, result }]) => {
    const message = result.message?.split('\n', 1)[0] ?? '';
    const at = task ? ` at [${task.role === undefined ? '' : `${task.role} : `}${task.name}]` : '';
    return `${host} failed${at}${message === '' ? '' : `: ${message}`}`;
  });
const named = (what: string, hosts: readonly string[]): string => (hosts.length > 0 ? `${what}: ${hosts.join(', ')}` : '');
const lines = (all: readonly string[]): string => all.filter(line => line !== '').join('\n');
const are = (hosts: readonly string[]): string => (hosts.length > 1 ? 'are' : 'is');
