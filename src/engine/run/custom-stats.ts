import { ExactNumber } from '../../model/exact-number.ts';
import type { Emit } from '../../model/event.ts';
import { isFields, mergedFields } from '../../model/json.ts';
import type { Fields, Plain } from '../../model/module.ts';

/** The values from set_stats, by host. `_run` holds those for the whole run. */
export type CustomStats = Readonly<Record<string, Fields>>;

interface StatsUpdate {
  readonly data: Fields;
  readonly per_host: boolean;
  readonly aggregate: boolean;
}

const isNumber = (value: Plain): value is number | ExactNumber => typeof value === 'number' || value instanceof ExactNumber;

/** Aggregates as Ansible does: adds numbers, concatenates strings and lists, merges dicts, and drops a value of another type. */
const sum = (before: Plain, added: Plain): Plain => {
  if (isNumber(before) && isNumber(added)) return Number(before) + Number(added);
  if (typeof before === 'string' && typeof added === 'string') return before + added;
  if (Array.isArray(before) && Array.isArray(added)) return [...(before as readonly Plain[]), ...(added as readonly Plain[])];
  return isFields(before) && isFields(added) ? mergedFields(before, added) : before;
};

/** Listens to a run's events for results of set_stats. */
export const collectStats = (emit: Emit): { readonly emit: Emit; readonly totals: () => CustomStats } => {
  const stats = new Map<string, Map<string, Plain>>();
  const add = (host: string, { data, aggregate }: StatsUpdate): void => {
    const own = stats.get(host) ?? new Map<string, Plain>();
    stats.set(host, own);
    for (const [name, value] of Object.entries(data)) {
      const before = own.get(name);
      own.set(name, aggregate && before !== undefined ? sum(before, value) : value);
    }
  };
  return {
    emit(event) {
      const update = event.type === 'item' || event.type === 'outcome' ? event.outcome.result['ansible_stats'] : undefined;
      if (update !== undefined && 'outcome' in event) {
        const about = update as unknown as StatsUpdate;
        if (Object.keys(about.data).length > 0) add(about.per_host ? event.outcome.host : '_run', about);
      }
      emit(event);
    },
    totals: () => Object.fromEntries([...stats].map(([host, own]) => [host, Object.fromEntries(own)])),
  };
};
