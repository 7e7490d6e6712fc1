import { misfit } from '../../ansible/playbook/check/keywords.ts';
import { toBoolean } from '../../ansible/playbook/fields.ts';
import type { Located, Loop, Task } from '../../ansible/playbook/types.ts';
import { withoutTuples } from '../../ansible/value/kinds.ts';
import { str } from '../../ansible/value/repr.ts';
import { markTainted, type Scope } from '../../ansible/value/scope.ts';
import { Undefined, type Value } from '../../ansible/value/value.ts';
import { resolveWhereDefined } from '../../ansible/vars/layered.ts';
import { KplayError } from '../../model/errors.ts';
import { type Condition, firstFalseCondition } from './conditions.ts';
import type { Templating } from './templating.ts';

const LISTS_ONLY: ReadonlySet<string> = new Set(['list', 'indexed_items']);
/** Other lookups treat a dict as the list of its keys. */
const TAKE_DICTS: ReadonlySet<string> = new Set(['dict', 'first_found']);
/** The items of `loop:` or `with_*`. A `loop` must be a list; `with_items` flattens one level; other styles are lookups. */
export const itemsOf = (loop: Loop, action: string, scope: Scope, templar: Templating): readonly Value[] => {
  const at = loop.items.at;
  // first_found skips a name with an undefined variable in it.
  const terms =
    loop.style === 'first_found'
      ? resolveWhereDefined(loop.items.value, scope, (value, inner) => templar.resolve(value, inner))
      : // Items are evaluated like stored variables.
        templar.fact(loop.items.value, scope, at);
  if (terms instanceof Undefined) throw new KplayError('E_UNDEFINED', terms.message, { at });
  if (loop.style === 'loop') {
    if (!Array.isArray(terms))
      throw new KplayError(
        'E_ARGS',
        `Invalid data passed to 'loop', it requires a list, got this instead: ${String(terms)}. Hint: If you passed a list/dict of just one element, try adding wantlist=True to your lookup invocation or use q/query instead of lookup.`,
        { at },
      );
    return terms;
  }
  markTainted(scope);
  if (terms instanceof Map && LISTS_ONLY.has(loop.style)) throw new KplayError('E_ARGS', `with_${loop.style} expects a list`, { at });
  const list = Array.isArray(terms) ? terms : terms instanceof Map && !TAKE_DICTS.has(loop.style) ? [...terms.keys()] : [terms];
  if (loop.style === 'items' || loop.style === 'list') return loop.style === 'items' ? list.flat(1) : list;
  return templar.lookup(
    loop.style,
    list,
    scope,
    loop.style === 'first_found' ? new Map([['_subdir', subdirectoryFor(action)]]) : undefined,
  );
};
/** The subdirectory that first_found searches. As in Ansible, the module's name decides. */
const subdirectoryFor = (action: string): string => (action.includes('template') ? 'templates' : action.includes('var') ? 'vars' : 'files');

/** A loop's items. If they cannot be evaluated but `when` is false without them, the condition that is false. */
export const itemsOrFalseCondition = (task: Task, scope: Scope, templar: Templating): readonly Value[] | Condition => {
  try {
    return itemsOf(task.loop!, task.action, scope, templar);
  } catch (error) {
    const condition = firstFalseCondition(task.when, scope, templar);
    if (condition !== undefined) return condition;
    throw error;
  }
};

/** The parts of `loop_control` that are evaluated once, before the first item. */
export interface LoopControl extends Omit<Loop, 'extended' | 'allItems' | 'indexVar'> {
  readonly indexVar: string | undefined;
  readonly extended: boolean;
  readonly allItems: boolean;
}
export const loopControlOf = (loop: Loop, scope: Scope, templar: Templating): LoopControl => {
  const evaluated = (written: Value | undefined): Value | undefined => {
    if (written === undefined) return undefined;
    const value = templar.resolve(written, scope);
    return value === null || (value !== written && value === scope.lookup('omit')) ? undefined : value;
  };
  const flag = (name: string, keyword: boolean | Located, otherwise: boolean): boolean => {
    if (typeof keyword === 'boolean') return keyword;
    const value = evaluated(keyword.value);
    const message = value === undefined ? undefined : misfit(name, value, 'bool', keyword.value);
    if (message !== undefined) throw new KplayError('E_ARGS', message, { at: keyword.at });
    return toBoolean(value, otherwise);
  };
  const indexVar = evaluated(loop.indexVar);
  return {
    ...loop,
    loopVar: str(evaluated(loop.loopVar) ?? 'item'),
    indexVar: indexVar === undefined || indexVar === '' ? undefined : str(indexVar),
    extended: flag('extended', loop.extended, false),
    allItems: flag('extended_allitems', loop.allItems, true),
  };
};

/** Ansible's labels for items under no_log (CallbackBase._get_item_label). */
export const HIDDEN_ITEM = 'None';
export const HIDDEN_INCLUDED_ITEM = '(censored due to no_log)';
/** An item's label in reports. */
export const labelOf = (loop: LoopControl, item: Value, scope: Scope, templar: Templating): string =>
  str(loop.label ? templar.resolve(loop.label.value, scope) : (scope.lookup(loop.loopVar) ?? item));

/** Names that a loop gives its items: `item`, the index, and `ansible_loop` when `extended`. */
export const itemVars = (loop: LoopControl, items: readonly Value[], index: number): Map<string, Value> => {
  const vars = new Map<string, Value>([
    [loop.loopVar, withoutTuples(items[index]!)],
    ['ansible_loop_var', loop.loopVar],
  ]);
  if (loop.indexVar !== undefined) vars.set(loop.indexVar, index).set('ansible_index_var', loop.indexVar);
  if (loop.extended) vars.set('ansible_loop', extended(items, index, loop.allItems));
  return vars;
};
const extended = (items: readonly Value[], index: number, allItems: boolean): Value => {
  const about = new Map<Value, Value>([
    ['index', index + 1],
    ['index0', index],
    ['first', index === 0],
    ['last', index + 1 === items.length],
    ['length', items.length],
    ['revindex', items.length - index],
    ['revindex0', items.length - index - 1],
  ]);
  if (allItems) about.set('allitems', [...items]);
  if (index > 0) about.set('previtem', items[index - 1]!);
  if (index + 1 < items.length) about.set('nextitem', items[index + 1]!);
  return about;
};
