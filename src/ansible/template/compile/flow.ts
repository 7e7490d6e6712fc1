import { evaluationError } from '../../value/errors.ts';
import { iterate } from '../../value/iterate.ts';
import { isTruthy } from '../../value/kinds.ts';
import type { Value } from '../../value/value.ts';
import type { StatementOf, Target } from '../language/ast.ts';
import { compileExpression, compileFilter, type Evaluate, type ExpressionCompilation } from './expression.ts';
import { type Assign, renderBody, isOutputSuppressed, executeAll, type TemplateCompilation } from '../compiled-template.ts';
import type { Execute } from '../evaluation.ts';
import { checkItems } from '../budget.ts';
import { Loop, Namespace } from '../objects.ts';
import { requireAllDefined } from '../result.ts';
import type { Frame } from '../evaluation.ts';

const compileAssign = (target: Target): Assign => {
  if (target.kind === 'name') return (frame, value) => void frame.names.set(target.name, value);
  if (target.kind === 'namespace')
    return (frame, value) => {
      const namespace = frame.lookup(target.name);
      if (!(namespace instanceof Namespace)) throw evaluationError('cannot assign attribute on non-namespace object');
      namespace.values.set(target.attribute, value);
    };
  const parts = target.items.map(compileAssign);
  return (frame, value) => {
    const items = iterate(value);
    if (items.length < parts.length) throw evaluationError(`not enough values to unpack (expected ${parts.length}, got ${items.length})`);
    if (items.length > parts.length) throw evaluationError(`too many values to unpack (expected ${parts.length})`);
    parts.forEach((assign, at) => assign(frame, items[at] ?? null));
  };
};

/** Leaves one turn of a loop, or the whole of it. */
class LoopControl extends Error {
  readonly ends: boolean;
  constructor(ends: boolean) {
    super('a loop catches this');
    this.ends = ends;
  }
}
export const compileLoopControl = ({ ends }: StatementOf<'loop-control'>): Execute => {
  const control = new LoopControl(ends);
  return () => {
    throw control;
  };
};
/** Whether the loop goes on. */
const executeTurn = (body: readonly Execute[], frame: Frame, out: Value[]): boolean => {
  try {
    executeAll(body, frame, out);
    return true;
  } catch (error) {
    if (error instanceof LoopControl) return !error.ends;
    throw error;
  }
};

export const compileFor = (node: StatementOf<'for'>, compilation: TemplateCompilation): Execute => {
  const [source, assign] = [compileExpression(node.source, compilation), compileAssign(node.target)];
  const test = node.test && compileExpression(node.test, compilation);
  const [body, otherwise] = [compilation.body(node.body), compilation.body(node.otherwise)];
  const usesLoop = compilation.assigned.has('loop');
  const kept = (frame: Frame, items: readonly Value[], check: Evaluate): readonly Value[] =>
    items.filter(item => {
      const inner = frame.inner();
      assign(inner, item);
      return isTruthy(check(inner));
    });
  const repeat = (frame: Frame, out: Value[], given: Value, depth: number): void => {
    const { budget } = frame.instance.context;
    const all = iterate(given);
    budget.spend(all.length);
    const items = test ? kept(frame, all, test) : all;
    if (items.length === 0) return executeAll(otherwise, frame.inner(), out);
    const recurse = (deeper: Value): Value => {
      const pieces: Value[] = [];
      budget.call(() => repeat(frame, pieces, deeper, depth + 1));
      return frame.instance.context.joinPieces(pieces);
    };
    const loop = usesLoop ? new Loop(items, depth, node.recursive ? recurse : undefined) : undefined;
    for (let at = 0; at < items.length; at++) {
      const inner = frame.inner();
      if (loop) {
        loop.at = at;
        inner.names.set('loop', loop);
      }
      assign(inner, items[at] ?? null);
      if (!executeTurn(body, inner, out)) break;
      checkItems('the output of a loop', out.length);
    }
  };
  return (frame, out) => repeat(frame, out, source(frame), 0);
};

export const compileIf = ({ branches, otherwise = [] }: StatementOf<'if'>, compilation: TemplateCompilation): Execute => {
  const cases = branches.map(([test, body]) => ({ test: compileExpression(test, compilation), body: compilation.body(body) }));
  const rest = compilation.body(otherwise);
  return (frame, out) => {
    for (const { test, body } of cases) if (isTruthy(test(frame))) return executeAll(body, frame, out);
    executeAll(rest, frame, out);
  };
};

export const compileWith = (node: StatementOf<'with'>, compilation: TemplateCompilation): Execute => {
  const values = node.values.map(([target, value]) => ({ assign: compileAssign(target), value: compileExpression(value, compilation) }));
  const body = compilation.body(node.body);
  return (frame, out) => {
    const inner = frame.inner();
    const given = values.map(({ value }) => value(frame));
    values.forEach(({ assign }, at) => assign(inner, given[at] ?? null));
    executeAll(body, inner, out);
  };
};

const BLOCK_TEXT = ' block';
/** The block's text goes through the filters by way of a name no template can write. */
const compileBlockFilter = (
  filter: Parameters<typeof compileFilter>[0],
  compilation: ExpressionCompilation,
): ((frame: Frame, text: Value) => Value) => {
  const evaluate = compileFilter(filter, compilation, frame => frame.own(BLOCK_TEXT) ?? '');
  return (frame, text) => {
    const inner = frame.inner();
    inner.names.set(BLOCK_TEXT, text);
    return evaluate(inner);
  };
};
export const compileSetBlock = (node: StatementOf<'set-block'>, compilation: TemplateCompilation): Execute => {
  const [assign, body] = [compileAssign(node.target), compilation.body(node.body)];
  const filter = node.filter && compileBlockFilter(node.filter, compilation);
  return frame => {
    const text = renderBody(body, frame.inner());
    assign(frame, filter ? filter(frame, text) : text);
  };
};

export const compileSet = ({ target, value }: StatementOf<'set'>, compilation: ExpressionCompilation): Execute => {
  const [assign, evaluate] = [compileAssign(target), compileExpression(value, compilation)];
  return frame => assign(frame, evaluate(frame));
};
export const compileFilterBlock = ({ filter, body }: StatementOf<'filter-block'>, compilation: TemplateCompilation): Execute => {
  const [inside, apply] = [compilation.body(body), compileBlockFilter(filter, compilation)];
  return (frame, out) => void out.push(requireAllDefined(apply(frame, renderBody(inside, frame.inner()))));
};
export const compileOutput = ({ value }: StatementOf<'output'>, compilation: ExpressionCompilation): Execute => {
  const evaluate = compileExpression(value, compilation);
  return (frame, out) => {
    if (!isOutputSuppressed(frame)) out.push(requireAllDefined(frame.instance.context.budget.sized(evaluate(frame))));
  };
};
