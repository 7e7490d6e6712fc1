import { checkLimit, LIMITS } from '../../model/limits/limits.ts';
import type { Value } from '../value/value.ts';

/** How much a list or dict holds, with whatever it holds twice counted twice. */
interface Size {
  values: number;
  characters: number;
  depth: number;
}
/** Smaller collections are measured again, which is cheaper than remembering them. */
const MIN_REMEMBERED_VALUES = 64;
/** A call takes about as long as so many iterations of a loop. */
const CALL_STEPS = 10;

/** To be called before a list of that many values is made. */
export const checkItems = (subject: string, count: number): void => checkLimit('E_TEMPLATE', 'dataItems', subject, count);

/** The same for a row of each combination of the lists' items. */
export const checkProduct = (lists: readonly (readonly Value[])[]): void =>
  checkItems('the product', lists.reduce((rows, { length }) => rows * Math.max(length, 1), 1) * (lists.length + 1));

/** Holds one evaluation of a template to the limits on work, recursion and the size of values. Fails with E_TEMPLATE. */
export class Budget {
  #steps = 0;
  #depth = 0;
  #sizes: WeakMap<object, Size> | undefined;

  /** Before a loop over `count` items. */
  spend(count: number): void {
    checkLimit('E_TEMPLATE', 'templateSteps', 'the work of the template', (this.#steps += count));
  }

  /** Runs a macro, an included template or a recursive loop. */
  call<T>(run: () => T): T {
    this.spend(CALL_STEPS);
    try {
      checkLimit('E_TEMPLATE', 'templateDepth', 'recursive loop detected in template: the nesting of macros and includes', ++this.#depth);
      return run();
    } finally {
      this.#depth--;
    }
  }

  /** Passes a value on. Lists share what they hold, so a few lines can make one that nothing could print or compare. */
  sized<V extends Value>(value: V): V {
    if (typeof value === 'string') checkLimit('E_TEMPLATE', 'textLength', 'a string', value.length);
    else if (Array.isArray(value) || value instanceof Map) this.#measure(value, 1);
    return value;
  }

  #measure(collection: readonly Value[] | ReadonlyMap<Value, Value>, level: number): Size {
    const known = this.#sizes?.get(collection);
    checkLimit('E_TEMPLATE', 'dataDepth', 'the nesting of a list or dict', level + (known?.depth ?? 1) - 1);
    if (known) return known;
    const size = { values: 0, characters: 0, depth: 1 };
    for (const item of collection.values()) {
      size.values++;
      if (typeof item === 'string') size.characters += item.length;
      else if (Array.isArray(item) || item instanceof Map) {
        const inner = this.#measure(item, level + 1);
        size.values += inner.values;
        size.characters += inner.characters;
        size.depth = Math.max(size.depth, inner.depth + 1);
        if (size.values > LIMITS.dataItems.max) break;
      }
    }
    checkItems('a list or dict', size.values);
    checkLimit('E_TEMPLATE', 'textLength', 'the text in a list or dict', size.characters);
    if (size.values >= MIN_REMEMBERED_VALUES) (this.#sizes ??= new WeakMap()).set(collection, size);
    return size;
  }
}
