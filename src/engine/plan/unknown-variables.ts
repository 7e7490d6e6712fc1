import type { Value } from '../../ansible/value/value.ts';
import type { Vars } from '../../ansible/vars/layered.ts';
import type { VariableSources } from '../../ansible/vars/precedence.ts';
import type { Until } from '../../model/plan.ts';
import { UnknownValueError } from '../evaluate/unknown-value.ts';
import type { HostState } from '../state/host-state.ts';
import type { Forecast } from './forecast.ts';

export class PendingValueError extends UnknownValueError {
  readonly until: Until;
  constructor(until: Until) {
    super('task' in until ? `the result of '${until.task}' is not known yet` : `${until.because} changes on every evaluation`);
    this.until = until;
  }
}
/** For an error that satisfies `isUnknownValue`. */
export const untilOf = (error: Error): Until =>
  error instanceof PendingValueError ? error.until : { because: error.message.replace(/,? is not evaluated.*/, '') };

/** A map of which some values throw when they are read. */
class PartlyUnknownMap<Key> extends Map<Key, Value> {
  readonly #until: (key: Key) => Until | undefined;
  constructor(known: ReadonlyMap<Key, Value>, until: (key: Key) => Until | undefined) {
    super(known);
    this.#until = until;
  }
  override get(key: Key): Value | undefined {
    const until = this.#until(key);
    if (until) throw new PendingValueError(until);
    return super.get(key);
  }
}
/** A dict value can also be iterated and tested for keys. */
class PartlyUnknownDict extends PartlyUnknownMap<Value> {
  override has(key: Value): boolean {
    return this.get(key) !== undefined;
  }
  override [Symbol.iterator](): MapIterator<[Value, Value]> {
    for (const key of [...this.keys(), '']) this.get(key);
    return super[Symbol.iterator]();
  }
  override entries(): MapIterator<[Value, Value]> {
    return this[Symbol.iterator]();
  }
}

const VOLATILE_FACTS = /^(?:ansible_)?(date_time|uptime_seconds|loadavg|memfree_mb|swapfree_mb|memory_mb|mounts)$/;
const untilOfFact = (name: Value): Until | undefined =>
  VOLATILE_FACTS.test(String(name)) ? { because: `the fact ${String(name)}` } : undefined;

/** The result fields that are known for a task that will act. */
const KNOWN_FIELDS: ReadonlySet<Value> = new Set(['changed', 'failed', 'skipped', 'unreachable', 'results', 'item']);
const withoutDetails = (result: Value, until: Until): Value => {
  if (!(result instanceof Map)) return result;
  const items = result.get('results');
  const known = Array.isArray(items)
    ? new Map(result).set(
        'results',
        items.map(item => withoutDetails(item, until)),
      )
    : result;
  return new PartlyUnknownDict(known, key => (KNOWN_FIELDS.has(key) ? undefined : until));
};

interface Stored {
  readonly by: Forecast;
  readonly isResult: boolean;
}

/**
 * Hides from templates what only the real run will know: results of tasks that have not run, values derived from them, and volatile facts.
 */
export class UnknownVariables {
  readonly #stored = new Map<HostState, Map<string, Stored>>();
  readonly #known = new Map<HostState, { readonly version: number; readonly vars: Vars }>();
  readonly #facts = new WeakMap<Vars, Vars>();

  /** A task has set this variable, or may have. */
  store(host: HostState, name: string, by: Forecast, isResult: boolean): void {
    this.#stored.set(host, (this.#stored.get(host) ?? new Map<string, Stored>()).set(name, { by, isResult }));
    host.version += 1;
  }

  over(host: HostState, sources: VariableSources): VariableSources {
    if (!this.#stored.has(host) && !host.hasFact('module_setup')) return sources;
    let known = this.#known.get(host);
    if (known?.version !== host.version) this.#known.set(host, (known = { version: host.version, vars: this.#withUnknowns(host) }));
    return { ...sources, facts: this.#stable(host.facts), setFacts: known.vars };
  }

  #withUnknowns(host: HostState): Vars {
    const stored = [...(this.#stored.get(host) ?? [])].filter(([, { by, isResult }]) => by.until ?? (isResult && by.hides));
    if (stored.length === 0) return host.known;
    const [known, unknown] = [new Map(host.known), new Map<string, Until>()];
    for (const [name, { by, isResult }] of stored) {
      if (by.until || by.hides === 'all') unknown.set(name, (isResult ? undefined : by.until) ?? by.hasRun);
      else known.set(name, withoutDetails(known.get(name) ?? null, by.hasRun));
    }
    return new PartlyUnknownMap(known, name => unknown.get(name));
  }

  #stable(facts: Vars): Vars {
    const all = facts.get('ansible_facts');
    if (!(all instanceof Map) || all.size === 0) return facts;
    let stable = this.#facts.get(facts);
    if (!stable) {
      const known = new Map(facts).set('ansible_facts', new PartlyUnknownDict(all, untilOfFact));
      this.#facts.set(facts, (stable = new PartlyUnknownMap(known, name => (known.has(name) ? untilOfFact(name) : undefined))));
    }
    return stable;
  }
}
