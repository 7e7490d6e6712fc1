import type { ModuleDefinition } from '../../model/catalog.ts';
import type { ExecutionContext } from '../remote/targets.ts';
import type { ModuleExecution } from '../task/execution.ts';
import type { DryRun } from './dry-run-result.ts';
import type { Amend } from './dry-run.ts';
import { EVERYTHING, isReadOnly, type Read, readsOf, type Write, writesOf } from './effects.ts';
import type { Fingerprints } from './fingerprints.ts';
import type { Forecast } from './forecast.ts';
import { PendingWrites } from './pending-writes.ts';

const ALL: readonly Read[] = [{ path: EVERYTHING, deep: true }];

interface Checked {
  readonly forecast: Forecast;
  readonly execution: ModuleExecution;
  readonly trial: DryRun;
}

/** Tracks the planned writes on all machines, and which dry runs they make unreliable. */
export class WriteTracker {
  readonly #fingerprints: Fingerprints;
  readonly #pending = new Map<string, PendingWrites>();
  readonly #controller = new PendingWrites();
  /** What lies behind APIs and URLs. */
  readonly #outside = new PendingWrites();
  /** For a task of which not even the machine is known. */
  readonly #anywhere = new PendingWrites();
  /** The dry runs of the current moment. If two host names lead to one machine, the later one may write what the earlier one read. */
  #checked: Checked[] = [];
  #moment: unknown;
  #wasWritten = false;

  constructor(proofs: Fingerprints) {
    this.#fingerprints = proofs;
  }

  amend(forecast: Forecast, execution: ModuleExecution): Amend {
    return (probeResults, where) => {
      const pending = this.#of(where);
      return pending.isEmpty ? probeResults : pending.amend(probeResults, editorOf(forecast, execution));
    };
  }

  /** Marks the forecast as unknown if an earlier task may change what the dry run read. */
  judge(forecast: Forecast, execution: ModuleExecution, trial: DryRun): void {
    const checked = { forecast, execution, trial };
    this.#checked.push(checked);
    const writers = this.#writers(checked);
    forecast.until ??= writers[0]?.hasRun;
    forecast.isRaced ||= writers.some(writer => writer.races(forecast));
  }

  /** `kind`: the kind of the task's module. `kind` and `where` are undefined if unknown. */
  write(
    forecast: Forecast,
    kind: ModuleDefinition['kind'] | undefined,
    where: ExecutionContext | undefined,
    writes: readonly Write[],
  ): void {
    this.#wasWritten = true;
    if (kind === 'action') return this.#controller.add(writes, forecast);
    if (kind !== 'api') (where ? this.#of(where) : this.#anywhere).add(writes, forecast);
    if (writes.some(({ path }) => path === EVERYTHING)) this.#outside.add(writes, forecast);
  }
  /** The last task that would have written a file of the controller. */
  get controllerWriter(): Forecast | undefined {
    return this.#controller.writers(ALL)[0];
  }

  /** To be called before each turn and at the end, with the `moment` that begins. */
  pass(moment: unknown): void {
    if (moment === this.#moment) return;
    const early = this.#wasWritten ? this.#checked.filter(({ forecast }) => !forecast.isRaced) : [];
    const overtaken = early.flatMap(checked => {
      const writer = this.#writers(checked).find(one => one.races(checked.forecast));
      return writer ? [{ ...checked, writer }] : [];
    });
    for (const { forecast, execution, trial, writer } of overtaken) {
      forecast.until ??= writer.hasRun;
      forecast.isRaced = true;
      const { module, args, host, task } = execution;
      host.version += 1;
      if (!isReadOnly(module, task, args)) this.write(forecast, module.kind, trial.where, writesOf(module, args, trial));
    }
    this.#proveRaced();
    [this.#moment, this.#checked, this.#wasWritten] = [moment, [], false];
  }

  /** What such a task finds depends on which host name ran first, so its fingerprints leave that out. */
  #proveRaced(): void {
    const raced = this.#checked.filter(({ forecast }) => forecast.isRaced);
    for (const [forecast, trials] of Map.groupBy(raced, checked => checked.forecast))
      forecast.proofs = trials.map(({ execution, trial }) =>
        this.#fingerprints.ofDryRun(
          execution,
          editorOf(forecast, execution) ? { ...trial, changes: [], probeResults: trial.there ?? [] } : trial,
        ),
      );
  }

  #writers({ forecast, execution, trial }: Checked): readonly Forecast[] {
    const { module, args } = execution;
    const here = [trial.where && this.#of(trial.where), this.#anywhere].filter(pending => pending?.isEmpty === false) as PendingWrites[];
    const reads = here.length === 0 ? [] : readsOf(module, args, trial);
    const writers = here.flatMap(pending => pending.writers(reads, editorOf(forecast, execution)));
    if (!this.#controller.isEmpty) writers.push(...this.#controller.writers(trial.sources.map(path => ({ path, deep: true }))));
    if (this.#outside.isEmpty) return writers;
    if (module.kind === 'api') return [...writers, ...this.#outside.writers(ALL)];
    // Hosts that run the same task are assumed not to call each other's services.
    const asksOthers = trial.probeResults.some(({ kind }) => ['http', 'registry digest', 'checkout'].includes(kind.name));
    return asksOthers ? [...writers, ...this.#outside.writers(ALL).filter(({ moment }) => moment !== forecast.moment)] : writers;
  }

  #of({ target }: ExecutionContext): PendingWrites {
    const { machine, address } = target;
    let pending = this.#pending.get(machine.id);
    if (!pending) this.#pending.set(machine.id, (pending = address.connection === 'local' ? this.#controller : new PendingWrites()));
    return pending;
  }
}

const editorOf = (forecast: Forecast, { module }: ModuleExecution): Forecast | undefined =>
  module.kind === 'module' && module.predict ? forecast : undefined;
