import { getItem } from '../../value/access.ts';
import { bindArguments } from '../../value/call.ts';
import { evaluationError } from '../../value/errors.ts';
import { isString, isText, textOf } from '../../value/kinds.ts';
import { Undefined, type Value } from '../../value/value.ts';
import type { Filter, EvaluationContext, Test } from '../evaluation.ts';

type BoundArguments = readonly (Value | undefined)[];
export type Filters = Readonly<Record<string, Filter>>;

const bindRequired = (
  parameters: readonly string[],
  args: readonly Value[],
  named: ReadonlyMap<string, Value>,
  required: number,
): BoundArguments => {
  const values = bindArguments('filter', parameters, args, named);
  for (let at = 0; at < required; at++)
    if (values[at] === undefined) throw evaluationError(`filter() missing 1 required positional argument: '${parameters[at]}'`);
  return values;
};

/** A filter with these parameters after its input; destructure the bound arguments with their defaults. */
export const defineFilter =
  (parameters: readonly string[], run: (input: Value, values: BoundArguments, context: EvaluationContext) => Value, required = 0): Filter =>
  (input, args, named, context) =>
    run(input, bindRequired(parameters, args, named, required), context);

export const defineTest =
  (parameters: readonly string[], run: (input: Value, values: BoundArguments, context: EvaluationContext) => boolean, required = 0): Test =>
  (input, args, named, context) =>
    run(input, bindRequired(parameters, args, named, required), context);

/** Parts of Jinja's `attribute` argument: `a.b.0`, or a number. */
const parts = (attribute: Value): readonly Value[] => {
  if (attribute === null) return [];
  if (!isText(attribute)) return [attribute];
  return textOf(attribute)
    .split('.')
    .map(part => (/^\d+$/.test(part) ? Number(part) : part));
};
/** Jinja's make_attrgetter: digs an attribute out of items. */
export const attributeGetter = (attribute: Value, otherwise?: Value): ((item: Value) => Value) => {
  const path = parts(attribute);
  return item => {
    let value = item;
    for (const part of path) {
      value = getItem(value, part);
      if (otherwise !== undefined && otherwise !== null && value instanceof Undefined) value = otherwise;
    }
    return value;
  };
};

/** Jinja's ignore_case. */
export const foldCase = (value: Value): Value => (isString(value) ? textOf(value).toLowerCase() : value);

/** What items are compared by: themselves, or an attribute. */
export const comparisonKey = (attribute: Value, caseSensitive: boolean): ((item: Value) => Value) => {
  const get = attributeGetter(attribute);
  return caseSensitive ? get : item => foldCase(get(item));
};

/** A collection's plugins by their full names. */
export const withCollection = <Plugin>(collection: string, plugins: Readonly<Record<string, Plugin>>): Readonly<Record<string, Plugin>> =>
  Object.fromEntries(Object.entries(plugins).map(([name, plugin]) => [`${collection}.${name}`, plugin]));
