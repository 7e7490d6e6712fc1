import type { ExecutionContext } from '../remote/targets.ts';
import type { ModuleDefinition } from '../../model/catalog.ts';
import { EVERYTHING, onlyLooks, type Read, readsOf, type Write, writesOf } from './effects.ts';
import type { Forecast } from './forecast.ts';
import type { Amend, Execution, Look } from './dry-run.ts';
import { Pending } from './pending-writes.ts';
import type { Proofs } from './fingerprints.ts';

const ALL: readonly Read[] = [{ path: EVERYTHING, deep: true }];

interface Looked {
  readonly forecast: Forecast;
  readonly execution: Execution;
  readonly look: Look;
}

/** What would have been written anywhere, and which looks that puts in doubt. */
export class Machines {
  readonly #proofs: Proofs;
  readonly #pending = new Map<string, Pending>();
  readonly #controller = new Pending();
  /** What lies behind APIs and URLs. */
  readonly #outside = new Pending();
  /** For a task of which not even the machine is known. */
  readonly #anywhere = new Pending();
  /** Looks of the present moment. Where two names lead to one machine, the later may write what the earlier has read. */
  #looked: Looked[] = [];
  #moment: unknown;
  #wasWritten = false;

  constructor(proofs: Proofs) {
    this.#proofs = proofs;
  }

  amend(forecast: Forecast, execution: Execution): Amend {
    return (sights, where) => {
      const pending = this.#of(where);
      return pending.isEmpty ? sights : pending.amend(sights, editorOf(forecast, execution));
    };
  }

  /** Puts the forecast in doubt if what was looked at may be otherwise by then. */
  judge(forecast: Forecast, execution: Execution, look: Look): void {
    const looked = { forecast, execution, look };
    this.#looked.push(looked);
    const writers = this.#writers(looked);
    forecast.until ??= writers[0]?.hasRun;
    forecast.isRaced ||= writers.some(writer => writer.races(forecast));
  }

  /** `kind`: that of the task's module. It and `where` are undefined if they are unknown. */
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
    const early = this.#wasWritten ? this.#looked.filter(({ forecast }) => !forecast.isRaced) : [];
    const overtaken = early.flatMap(looked => {
      const writer = this.#writers(looked).find(one => one.races(looked.forecast));
      return writer ? [{ ...looked, writer }] : [];
    });
    for (const { forecast, execution, look, writer } of overtaken) {
      forecast.until ??= writer.hasRun;
      forecast.isRaced = true;
      const { module, args, taskRun } = execution;
      taskRun.host.version += 1;
      if (!onlyLooks(module, taskRun.task, args)) this.write(forecast, module.kind, look.where, writesOf(module, args, look));
    }
    this.#proveRaced();
    [this.#moment, this.#looked, this.#wasWritten] = [moment, [], false];
  }

  /** What such a task finds depends on which name looked first. Its proofs are made of what does not. */
  #proveRaced(): void {
    const raced = this.#looked.filter(({ forecast }) => forecast.isRaced);
    for (const [forecast, looks] of Map.groupBy(raced, looked => looked.forecast))
      forecast.proofs = looks.map(({ execution, look }) =>
        this.#proofs.ofLook(execution, editorOf(forecast, execution) ? { ...look, changes: [], sights: look.there ?? [] } : look),
      );
  }

  #writers({ forecast, execution, look }: Looked): readonly Forecast[] {
    const { module, args } = execution;
    const here = [look.where && this.#of(look.where), this.#anywhere].filter(pending => pending?.isEmpty === false) as Pending[];
    const reads = here.length === 0 ? [] : readsOf(module, args, look);
    const writers = here.flatMap(pending => pending.writers(reads, editorOf(forecast, execution)));
    if (!this.#controller.isEmpty) writers.push(...this.#controller.writers(look.sources.map(path => ({ path, deep: true }))));
    if (this.#outside.isEmpty) return writers;
    if (module.kind === 'api') return [...writers, ...this.#outside.writers(ALL)];
    // Hosts that take one task together do not ask each other's services.
    const asksOthers = look.sights.some(({ kind }) => ['http', 'registry digest', 'checkout'].includes(kind.name));
    return asksOthers ? [...writers, ...this.#outside.writers(ALL).filter(({ moment }) => moment !== forecast.moment)] : writers;
  }

  #of({ target }: ExecutionContext): Pending {
    const { machine, address } = target;
    let pending = this.#pending.get(machine.id);
    if (!pending) this.#pending.set(machine.id, (pending = address.connection === 'local' ? this.#controller : new Pending()));
    return pending;
  }
}

const editorOf = (forecast: Forecast, { module }: Execution): Forecast | undefined =>
  module.kind === 'module' && module.predict ? forecast : undefined;
