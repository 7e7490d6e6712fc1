import { withoutCollection } from '../../../model/builtin.ts';
import { callMethod, callValue, getAttribute, getItem } from '../../value/access.ts';
import { negate, applyOperator, positive } from '../../value/arithmetic.ts';
import { type NamedArguments, NO_NAMED_ARGUMENTS } from '../../value/call.ts';
import { contains, equals, inOrder } from '../../value/compare.ts';
import { dictOf } from '../../value/dict.ts';
import { requireDefined, evaluationError } from '../../value/errors.ts';
import { iterate } from '../../value/iterate.ts';
import { isMapping, pairsOf, isText, textOf, isTruthy, typeName, RangeOrView } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import { slice } from '../../value/slice.ts';
import { PyObject, Tuple, Undefined, type Value } from '../../value/value.ts';
import type { Arguments, Comparison, Expression, FilterExpression } from '../language/ast.ts';
import { firstUndefined, takesUndefined } from '../native-result.ts';
import type { Frame, TemplateServices } from '../evaluation.ts';
import type { Semantics } from '../semantics.ts';
import { isTemplate } from '../language/syntax.ts';
import { textClassOf } from './text-class.ts';

/** A compiled expression. */
export type Evaluate = (frame: Frame) => Value;
type EvaluateArguments = (frame: Frame) => { readonly args: readonly Value[]; readonly named: NamedArguments };

/** What compiling needs to know about the whole template. */
export interface ExpressionCompilation {
  readonly services: Pick<TemplateServices, 'filter' | 'test'>;
  /** Names that some statement of the template sets: all others come from outside and need no walk through the frames. */
  readonly assigned: ReadonlySet<string>;
  readonly semantics: Semantics;
  /** Constants that hold a template are rendered: in what lookups are given, and from 2.19 on in conditions. */
  readonly renderConstants: boolean;
}

const comparisons: Readonly<Record<Comparison, (left: Value, right: Value) => boolean>> = {
  '==': equals,
  '!=': (left, right) => !equals(left, right),
  '<': (left, right) => inOrder('<', left, right),
  '<=': (left, right) => inOrder('<=', left, right),
  '>': (left, right) => inOrder('>', left, right),
  '>=': (left, right) => inOrder('>=', left, right),
  in: (left, right) => contains(right, left),
  'not in': (left, right) => !contains(right, left),
};
const NO_ELSE = 'the inline if-expression evaluated to false and no else section was defined.';

type Compilers = {
  readonly [Kind in Expression['kind']]: (node: Extract<Expression, { kind: Kind }>, compilation: ExpressionCompilation) => Evaluate;
};

const all = (nodes: readonly Expression[], compilation: ExpressionCompilation): readonly Evaluate[] =>
  nodes.map(node => compileExpression(node, compilation));

const compileName = (name: string, { assigned }: ExpressionCompilation): Evaluate =>
  assigned.has(name) ? frame => frame.lookup(name) : frame => frame.instance.resolve(name);

const compileCompare = ({ first, rest }: Extract<Expression, { kind: 'compare' }>, compilation: ExpressionCompilation): Evaluate => {
  const start = compileExpression(first, compilation);
  const steps = rest.map(([comparison, node]) => ({ compare: comparisons[comparison], evaluate: compileExpression(node, compilation) }));
  const [only] = steps;
  if (steps.length === 1 && only) return frame => only.compare(start(frame), only.evaluate(frame));
  return frame => {
    let left = start(frame);
    for (const { compare, evaluate } of steps) {
      const right = evaluate(frame);
      if (!compare(left, right)) return false;
      left = right;
    }
    return true;
  };
};

const compileSlice = ({ object, bounds }: Extract<Expression, { kind: 'slice' }>, compilation: ExpressionCompilation): Evaluate => {
  const from = compileExpression(object, compilation);
  const [start, stop, step] = [bounds[0], bounds[1], bounds[2]].map(bound => bound && compileExpression(bound, compilation));
  return frame => slice(from(frame), start?.(frame), stop?.(frame), step?.(frame));
};

const spreadNames = (value: Value): [string, Value][] => {
  const mapping = requireDefined(value);
  if (!isMapping(mapping)) throw evaluationError(`argument after ** must be a mapping, not ${typeName(mapping)}`);
  return pairsOf(mapping).map(([key, item]) => {
    if (!isText(key)) throw evaluationError('keywords must be strings');
    return [textOf(key), item];
  });
};

export const compileArguments = (
  { positional, named, spread, spreadNamed }: Arguments,
  compilation: ExpressionCompilation,
): EvaluateArguments => {
  const places = all(positional, compilation);
  const names = named.map(([name, node]) => [name, compileExpression(node, compilation)] as const);
  const [more, moreNamed] = [spread && compileExpression(spread, compilation), spreadNamed && compileExpression(spreadNamed, compilation)];
  if (names.length === 0 && !more && !moreNamed)
    return frame => ({ args: places.map(evaluate => evaluate(frame)), named: NO_NAMED_ARGUMENTS });
  return frame => ({
    args: [...places.map(evaluate => evaluate(frame)), ...(more ? iterate(more(frame)) : [])],
    named: new Map([
      ...names.map(([name, evaluate]): [string, Value] => [name, evaluate(frame)]),
      ...(moreNamed ? spreadNames(moreNamed(frame)) : []),
    ]),
  });
};

const compileMethod = (object: Evaluate, name: string, given: EvaluateArguments, { native }: Semantics): Evaluate => {
  if (!native)
    return frame => {
      const from = requireDefined(object(frame));
      const { args, named } = given(frame);
      return callMethod(from, name, args, named);
    };
  return frame => {
    const from = object(frame);
    if (from instanceof Undefined) return from;
    const { args, named } = given(frame);
    // Macros take undefined arguments.
    const missing = from instanceof PyObject ? undefined : firstUndefined(args, named);
    return missing ?? listed(callMethod(from, name, args, named));
  };
};
/** Views of a dict are given away as lists; a range is not. */
const listed = (value: Value): Value => (value instanceof RangeOrView && value.typeName !== 'range' ? [...value] : value);

const LOOKUPS: ReadonlySet<string> = new Set(['lookup', 'query', 'q']);
const compileCall = ({ callee, args }: Extract<Expression, { kind: 'call' }>, compilation: ExpressionCompilation): Evaluate => {
  const looksUp = callee.kind === 'name' && LOOKUPS.has(callee.name);
  const given = compileArguments(args, looksUp ? { ...compilation, renderConstants: true } : compilation);
  if (callee.kind === 'attribute')
    return compileMethod(compileExpression(callee.object, compilation), callee.name, given, compilation.semantics);
  const called = compileExpression(callee, compilation);
  return frame => {
    const value = called(frame);
    if (compilation.semantics.native && value instanceof Undefined) return value;
    const { args: values, named } = given(frame);
    return callValue(value, values, named);
  };
};

/** A filter whose first input is given by the caller when the chain names none. */
export const compileFilter = ({ name, input, args }: FilterExpression, compilation: ExpressionCompilation, first?: Evaluate): Evaluate => {
  const filter = compilation.services.filter(name);
  const from = input ? (input.kind === 'filter' ? compileFilter(input, compilation, first) : compileExpression(input, compilation)) : first;
  // The parser refuses unknown filters and every chain has an input.
  if (!filter || !from) throw new Error(`filter ${name} was not checked`);
  const given = compileArguments(args, compilation);
  const textClass =
    input && withoutCollection(name) === 'type_debug' && !compilation.semantics.native
      ? textClassOf(input, compilation.semantics.keepsTypes)
      : undefined;
  const passesUndefinedOn = compilation.semantics.native && !takesUndefined(name);
  return frame => {
    const value = from(frame);
    const { args: values, named } = given(frame);
    const missing = passesUndefinedOn ? firstUndefined([value, ...values], named) : undefined;
    if (missing) return missing;
    const result = textClass?.(value, frame) ?? filter(value, values, named, frame.instance.context);
    if (result !== value) frame.instance.context.budget.sized(result);
    // Ansible's filters give no range and no view of a dict away: a list of what is in it.
    return result instanceof RangeOrView && result.typeName !== 'set' ? [...result] : result;
  };
};

const compileTest = ({ name, input, args }: Extract<Expression, { kind: 'test' }>, compilation: ExpressionCompilation): Evaluate => {
  const test = compilation.services.test(name);
  // The parser refuses unknown tests.
  if (!test) throw new Error(`test ${name} was not checked`);
  const value = compileExpression(input, compilation);
  if (name === 'defined') return frame => !(value(frame) instanceof Undefined);
  const given = compileArguments(args, compilation);
  const handsOn = compilation.semantics.native && !takesUndefined(name);
  return frame => {
    const tested = value(frame);
    const { args: values, named } = given(frame);
    const missing = handsOn ? firstUndefined([tested, ...values], named) : undefined;
    if (missing) return missing;
    return test(tested, values, named, frame.instance.context);
  };
};

/** Jinja's sandbox hides private attributes. */
const guarded = (object: Value, name: string): Value =>
  object instanceof Undefined ? object : new Undefined(`access to attribute '${name}' of '${typeName(object)}' object is unsafe.`);

const compilers: Compilers = {
  constant: ({ value }, { renderConstants }) =>
    renderConstants && typeof value === 'string' && isTemplate(value)
      ? frame => frame.instance.context.services.render(value, frame.instance.context)
      : () => value,
  name: ({ name }, compilation) => compileName(name, compilation),
  list: ({ items }, compilation) => {
    const parts = all(items, compilation);
    return frame => parts.map(evaluate => evaluate(frame));
  },
  tuple: ({ items }, compilation) => {
    const parts = all(items, compilation);
    return frame => Tuple.fromItems(parts.map(evaluate => evaluate(frame)));
  },
  dict: ({ pairs }, compilation) => {
    const parts = pairs.map(([key, value]) => [compileExpression(key, compilation), compileExpression(value, compilation)] as const);
    return frame => dictOf(parts.map(([key, value]) => [key(frame), value(frame)]));
  },
  choice: ({ test, yes, no }, compilation) => {
    const [check, right, wrong] = [
      compileExpression(test, compilation),
      compileExpression(yes, compilation),
      no && compileExpression(no, compilation),
    ];
    return frame => (isTruthy(check(frame)) ? right(frame) : wrong ? wrong(frame) : new Undefined(NO_ELSE, true));
  },
  and: ({ left, right }, compilation) => {
    const [first, second] = [compileExpression(left, compilation), compileExpression(right, compilation)];
    return frame => {
      const value = first(frame);
      return isTruthy(value) ? second(frame) : value;
    };
  },
  or: ({ left, right }, compilation) => {
    const [first, second] = [compileExpression(left, compilation), compileExpression(right, compilation)];
    return frame => {
      const value = first(frame);
      return isTruthy(value) ? value : second(frame);
    };
  },
  not: ({ operand }, compilation) => {
    const value = compileExpression(operand, compilation);
    return frame => !isTruthy(value(frame));
  },
  negative: ({ operand }, compilation) => {
    const value = compileExpression(operand, compilation);
    return frame => negate(value(frame));
  },
  positive: ({ operand }, compilation) => {
    const value = compileExpression(operand, compilation);
    return frame => positive(value(frame));
  },
  compare: compileCompare,
  operation: ({ operator, left, right }, compilation) => {
    const [first, second] = [compileExpression(left, compilation), compileExpression(right, compilation)];
    return frame => applyOperator(operator, first(frame), second(frame));
  },
  concat: ({ parts }, compilation) => {
    const values = all(parts, compilation);
    return frame => values.map(evaluate => str(evaluate(frame))).join('');
  },
  attribute: ({ object, name }, compilation) => {
    const from = compileExpression(object, compilation);
    if (compilation.semantics.native && name === '__class__') return frame => guarded(from(frame), name);
    return frame => getAttribute(from(frame), name);
  },
  item: ({ object, key }, compilation) => {
    const [from, at] = [compileExpression(object, compilation), compileExpression(key, compilation)];
    return frame => getItem(from(frame), at(frame));
  },
  slice: compileSlice,
  call: compileCall,
  filter: (node, compilation) => compileFilter(node, compilation),
  test: compileTest,
};

/** Beside filters, these make values that are larger than their operands. */
const GROWING: ReadonlySet<Expression['kind']> = new Set(['list', 'tuple', 'dict', 'operation', 'concat', 'call']);

/** Turns an expression into a closure; done once for each source text. */
export const compileExpression = (node: Expression, compilation: ExpressionCompilation): Evaluate => {
  // The table's type says that each kind has the compiler of its own node.
  const evaluate = (compilers[node.kind] as (node: Expression, compilation: ExpressionCompilation) => Evaluate)(node, compilation);
  return GROWING.has(node.kind) ? frame => frame.instance.context.budget.sized(evaluate(frame)) : evaluate;
};
