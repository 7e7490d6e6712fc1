import type { Clock } from '../../model/clock.ts';
import { KplayError } from '../../model/errors.ts';
import type { Event, Untimed } from '../../model/event.ts';
import { changesOnly } from '../report/changes-only.ts';
import type { Report } from '../report/report.ts';
import { EXIT } from '../exit-codes.ts';
import { withInventoryLock } from '../run/inventory-lock.ts';
import type { Io } from '../io.ts';
import type { RunSettings } from '../settings/settings.ts';
import type { MaxChanged } from '../settings/value-types.ts';

export interface ConvergeSettings {
  readonly run: RunSettings;
  readonly maxChanged: MaxChanged;
  /** The maximum random delay before the start. */
  readonly jitterMs: number;
  /** Path of a playbook that runs at the end and receives the exit code. */
  readonly afterwards?: string;
}

interface ConvergeDependencies {
  /** `kplay run`. */
  readonly run: (settings: RunSettings, io: Io) => Promise<number>;
  readonly clock: Clock;
  /** A random integer from 0 to `max`. */
  readonly random: (max: number) => number;
  /** Receives every event, including those of the drift check, which are not printed. */
  readonly log?: Report;
  /** Also receives every event, and a `stopped` event if the repair was refused. */
  readonly shared?: Pick<Report, 'handle'>;
}

/**
 * `kplay converge`: checks for drift, and repairs it unless too many hosts would change. A check that finds no drift prints nothing. If the
 * check fails, nothing is changed.
 */
export const converge = async (settings: ConvergeSettings, io: Io, dependencies: ConvergeDependencies): Promise<number> => {
  await dependencies.clock.wait(dependencies.random(settings.jitterMs), io.signal);
  return await withInventoryLock(settings.run.inventory, 'converge', async () => {
    const exitCode = await repairDrift(settings, io, dependencies);
    await runAfterwards(settings, exitCode, io, dependencies);
    return exitCode;
  });
};

const repairDrift = async (settings: ConvergeSettings, io: Io, dependencies: ConvergeDependencies): Promise<number> => {
  const checked = await checkForDrift(settings, io, dependencies);
  if (checked.exitCode !== 0 || checked.changed.size === 0) return checked.exitCode;
  const repair = await runOnce(settings.run, io, dependencies, io.emit);
  if (repair.exitCode === EXIT.refused) warn('a guard stopped the repair', io, dependencies);
  return repair.exitCode === 0 && repair.changed.size > 0 ? EXIT.repaired : repair.exitCode;
};

/** Changes of this playbook are not drift: its output is printed only if it fails, and it affects neither the exit code nor the log. */
const runAfterwards = async (
  { run, afterwards }: ConvergeSettings,
  exitCode: number,
  io: Io,
  { log: _log, shared: _shared, ...dependencies }: ConvergeDependencies,
): Promise<void> => {
  if (afterwards === undefined || io.signal.aborted) return;
  const { limit: _limit, ...unlimited } = run;
  const extraVars = [...run.extraVars, JSON.stringify({ converge_exit_code: exitCode })];
  const settings = { ...unlimited, playbooks: [afterwards], playbookNames: [afterwards], tags: [], skipTags: [], extraVars };
  const events: Event[] = [];
  const ran = await runOnce(
    settings,
    withoutWarnings(io),
    dependencies,
    changesOnly(event => events.push(event)),
  );
  if (ran.exitCode === 0) return;
  events.forEach(io.emit);
  warn(`--afterwards ${afterwards} failed`, io, dependencies);
};

const withoutWarnings = (io: Io): Io => ({
  ...io,
  diagnose: found => found.some(({ severity }) => severity === 'error') && io.diagnose(found),
});

/** Runs in check mode. The output is printed only if no repair follows, because the check failed or too many hosts have drifted. */
const checkForDrift = async ({ run, maxChanged }: ConvergeSettings, io: Io, dependencies: ConvergeDependencies): Promise<RunSummary> => {
  const checkEvents: Event[] = [];
  const show = (): void => checkEvents.forEach(io.emit);
  const keep = changesOnly(event => checkEvents.push(event));
  const checked = await runOnce({ ...run, check: true, asksGuards: true }, withoutWarnings(io), dependencies, keep).catch(
    (error: unknown) => {
      show();
      throw error;
    },
  );
  // Without an inventory, only plays for localhost make sense. Any other job would always succeed and check nothing.
  if (checked.exitCode === 0 && checked.hosts.size === 0 && run.inventory.length === 0)
    throw new KplayError('E_INVENTORY', 'no inventory is configured, so no host was checked', {
      hint: 'pass an inventory with -i, or set one in ansible.cfg',
    });
  const reason = checked.exitCode === 0 ? tooManyChanges(checked, maxChanged) : REASONS[checked.exitCode];
  if (checked.exitCode === 0 && reason === undefined) return checked;
  show();
  // There are no hosts when a playbook does not parse, and that has been reported.
  if (reason !== undefined && checked.hosts.size > 0) warn(`${reason}: nothing was changed`, io, dependencies);
  return { ...checked, exitCode: checked.exitCode === 0 ? EXIT.refused : checked.exitCode };
};
const REASONS: Readonly<Record<number, string>> = {
  [EXIT.hostFailed]:
    'the drift check failed, possibly because a task depends on a change that check mode does not make (docs/guides/repair-drift.md)',
  [EXIT.unreachable]: 'a host was unreachable',
  [EXIT.refused]: 'a guard would refuse the repair',
};

const tooManyChanges = ({ changed, hosts }: RunSummary, max: MaxChanged): string | undefined => {
  const allowed = 'hosts' in max ? max.hosts : max.percent === 0 ? 0 : Math.max(1, Math.floor((hosts.size * max.percent) / 100));
  if (changed.size <= allowed) return undefined;
  const limit = 'hosts' in max ? `${max.hosts}` : `${max.percent}%`;
  return `${changed.size} of ${hosts.size} hosts would change, but the limit is ${allowed} (--max-changed-hosts ${limit})`;
};

interface RunSummary {
  /** The run's exit code, or 6 if guards refused and nothing else failed. */
  readonly exitCode: number;
  /** All hosts of the plays. */
  readonly hosts: ReadonlySet<string>;
  readonly changed: ReadonlySet<string>;
}
const runOnce = async (
  settings: RunSettings,
  io: Io,
  { run, clock, log, shared }: ConvergeDependencies,
  show: (event: Event) => void,
): Promise<RunSummary> => {
  const [hosts, changed] = [new Set<string>(), new Set<string>()];
  const failures = { guarded: 0, others: 0 };
  const emit = (untimed: Untimed<Event>): void => {
    const event = { time: clock.now().toISOString(), ...untimed } as Event;
    log?.handle(event);
    shared?.handle(event);
    show(event);
    if (event.type === 'play-start') for (const host of event.hosts) hosts.add(host);
    if (event.type !== 'outcome') return;
    const { task, host, delegate, status, code } = event.outcome;
    if (status === 'changed') changed.add(delegate ?? host);
    // When a guard's host does not become healthy after the change, that is a failure and not a refusal.
    if (status === 'failed') failures[code === 'E_GUARD' && task.action !== 'guard' ? 'guarded' : 'others']++;
  };
  const exitCode = await run(settings, { ...io, emit });
  const refused = exitCode === EXIT.hostFailed && failures.guarded > 0 && failures.others === 0;
  return { exitCode: refused ? EXIT.refused : exitCode, hosts, changed };
};

const warn = (message: string, io: Io, { log, shared, clock }: ConvergeDependencies): void => {
  io.emit({ type: 'warning', message });
  const time = clock.now().toISOString();
  log?.handle({ type: 'warning', time, message });
  shared?.handle({ type: 'stopped', time, message, detail: '', hint: '' });
};
