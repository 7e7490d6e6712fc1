import type { Turn } from '../task/interceptor.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { withLeaves } from '../../model/secrets.ts';
import type { Plan, PlannedTask, Fingerprint, Prediction } from '../../model/plan.ts';
import { taskName } from '../../ansible/playbook/select.ts';
import { Forecast, type TaskHeading } from './forecast.ts';
import type { Fingerprints } from './fingerprints.ts';

interface Entry extends TaskHeading, Pick<PlannedTask, 'play' | 'handler' | 'written'> {
  readonly forecasts: Forecast[];
}

/** Collects the forecasts of all hosts by task, and builds the plan from them. */
export class PlanBuilder {
  readonly #entries = new Map<string, Entry>();
  readonly #hosts = new Set<string>();
  readonly #fingerprints: Fingerprints;
  constructor(proofs: Fingerprints) {
    this.#fingerprints = proofs;
  }

  begin(id: string, turn: Turn): Forecast {
    const { batch, task, cursor } = turn;
    let entry = this.#entries.get(id);
    if (!entry) {
      const { name: play } = batch.variables.play;
      entry = { play, name: taskName(task), at: task.at, handler: cursor.handler, written: this.#fingerprints.ofTask(task), forecasts: [] };
      this.#entries.set(id, entry);
    }
    const forecast = new Forecast(entry, turn);
    entry.forecasts.push(forecast);
    this.#hosts.add(forecast.host);
    return forecast;
  }

  /** `recap`: the hosts of the run's recap, in inventory order. `censor` is applied to every text that may come from a template. */
  plan(recap: readonly string[], censor: (text: string) => string): Plan {
    const hosts = [...new Set([...recap, ...this.#hosts])];
    const order = new Map(hosts.map((host, index) => [host, index]));
    const tasks = [...this.#entries].map(([id, { forecasts, name, play, ...entry }]): PlannedTask => {
      const sorted = forecasts.toSorted((a, b) => (order.get(a.host) ?? 0) - (order.get(b.host) ?? 0));
      const equal = Map.groupBy(sorted, forecast => JSON.stringify(forecast.prediction));
      return {
        id,
        play: censor(play),
        ...entry,
        name: censor(name),
        prospects: [...equal.values()].map(group => predictionOf(group, censor)),
      };
    });
    return { hosts, tasks };
  }
}

const predictionOf = (group: readonly Forecast[], censor: (text: string) => string): Prediction => {
  const proven = group.filter(({ proofs }) => proofs.length > 0);
  const proofs: Record<string, readonly Fingerprint[]> = Object.fromEntries(proven.map(({ host, proofs: own }) => [host, own]));
  const { changes, until, message, guard, ...prediction } = group[0]!.prediction;
  const censored = <T>(value: T): T => {
    const leaf = (inner: string | number): Plain => (censor(String(inner)) === String(inner) ? inner : censor(String(inner)));
    return Object.fromEntries(
      Object.entries(value as Fields).map(([key, item]) => [key, key === 'diff' ? censored(item) : withLeaves(item, leaf)]),
    ) as T;
  };
  return {
    ...prediction,
    changes: changes.map(({ key, ...values }) => ({ key: key === 'content' || key === 'state' ? key : censor(key), ...censored(values) })),
    ...(until && { until: 'task' in until ? { ...until, task: censor(until.task) } : censored(until) }),
    ...(message !== undefined && { message: censor(message) }),
    ...(guard && { guard: censored(guard) }),
    hosts: group.map(({ host }) => host),
    ...(proven.length > 0 && { proofs }),
  };
};
