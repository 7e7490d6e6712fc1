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

/** What became of the hosts of a batch that had begun, by name. */
export interface Rollback {
  /** A gate was asked after it. */
  readonly isGated: boolean;
  readonly back: readonly string[];
  /** Rolled back, but the gate does not hold. */
  readonly unhealthy: HostFailures;
  readonly failed: HostFailures;
  readonly lost: readonly string[];
}

/** `unavailable` could not be evaluated, so no host may follow. */
export const budgetUnknown = (at: Source, whole: OtherHosts, cause: KplayError): KplayError =>
  new KplayError('E_ROLLING', `cannot update ${whole.untouched[0]}: 'unavailable' could not be evaluated: ${cause.message}`, {
    at,
    cause,
    detail: lines(wholeLines(whole)),
    hint: cause.hint ?? 'make the expression always evaluate to a list, for example with default([])',
  });

/** The batch was not begun. */
export const budgetSpent = (
  at: Source,
  { mayBeDown, down, done, untouched }: OtherHosts & { mayBeDown: number; down: readonly string[] },
): KplayError =>
  new KplayError(
    'E_ROLLING',
    `cannot update ${untouched[0]}: ${down.join(', ')} ${are(down)} already unavailable, and max_unavailable is ${mayBeDown}`,
    {
      at,
      detail: lines(wholeLines({ done, untouched })),
      hint: `restore ${down.join(', ')} or raise max_unavailable, then run again`,
    },
  );

/** A host of the batch failed. */
export const afterRollback = (
  rolling: Rolling,
  told: OtherHosts & { readonly failures: HostFailures; readonly rollback: Rollback | undefined; readonly batch: readonly string[] },
): KplayError => {
  const { failures, rollback, batch } = told;
  const [first = '', ...others] = failureTexts(failures);
  return new KplayError('E_ROLLING', `${first}; ${outcome(rolling, rollback)}`, {
    at: [...failures.values()][0]?.task?.at ?? rolling.at,
    detail: lines([
      ...others.map(other => `also: ${other}`),
      named('failed batch', batch),
      ...(rollback ? rollbackLines(rollback) : []),
      ...wholeLines(told),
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
const wholeLines = ({ done, untouched }: OtherHosts): readonly string[] => [
  named('already updated', done),
  named('not started', untouched),
];

const failureTexts = (failures: HostFailures): readonly string[] =>
  [...failures].map(([host, { task, result }]) => {
    const message = result.message?.split('\n', 1)[0] ?? '';
    return `${host} failed${task ? ` at [${task.role === undefined ? '' : `${task.role} : `}${task.name}]` : ''}${message === '' ? '' : `: ${message}`}`;
  });
const named = (what: string, hosts: readonly string[]): string => (hosts.length > 0 ? `${what}: ${hosts.join(', ')}` : '');
const lines = (all: readonly string[]): string => all.filter(line => line !== '').join('\n');
const are = (hosts: readonly string[]): string => (hosts.length > 1 ? 'are' : 'is');
