import type { ObjectMapping } from '../value/kinds.ts';
import { type Scope, ScopeDict, withTaint } from '../value/scope.ts';
import { pack, unpack, type Wire } from './wire.ts';

/** About a mapping that is held here: an item, or all keys. */
export interface MappingQuery {
  readonly ask: number;
  readonly key?: Wire;
  /** The item is a host's variables, wanted with their templates unevaluated. */
  readonly raw?: true;
}

/** Mappings whose items a running plugin asks for when it needs them, by their numbers. */
export class LazyMappings {
  readonly #held: ObjectMapping[] = [];
  get count(): number {
    return this.#held.length;
  }
  readonly hold = (mapping: ObjectMapping): number => this.#held.push(mapping) - 1;
  forgetSince(count: number): void {
    this.#held.length = count;
  }
  /** An empty object where there is no such item. */
  answer({ ask, key, raw }: MappingQuery, scope: Scope): object {
    const mapping = this.#held[ask]!;
    const { value, tainted } = withTaint(scope, () => (key === undefined ? [...mapping.keys()] : mapping.item(unpack(key))));
    return value === undefined ? {} : { value: pack(raw && value instanceof ScopeDict ? value.asWritten() : value, this.hold), tainted };
  }
}
