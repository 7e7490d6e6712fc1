import { getAttribute } from '../../value/access.ts';
import { evaluationError } from '../../value/errors.ts';
import { isSequence } from '../../value/kinds.ts';
import { repr, str } from '../../value/repr.ts';
import { Undefined, type Value } from '../../value/value.ts';
import type { StatementOf } from '../language/ast.ts';
import { compileExpression, type ExpressionCompilation } from './expression.ts';
import { isOutputSuppressed, executeAll, type TemplateCompilation } from '../compiled-template.ts';
import type { Execute } from '../evaluation.ts';
import type { Template } from '../evaluation.ts';
import { TemplateModule } from '../objects.ts';
import { renderInto, runBlock } from '../render.ts';
import { type Frame, Instance } from '../evaluation.ts';

export const compileBlock = ({ name, body, scoped }: StatementOf<'block'>, compilation: TemplateCompilation): Execute => {
  const inside = compilation.body(body);
  compilation.blocks.set(name, (frame, out) => executeAll(inside, frame, out));
  // Unless it is scoped a block sees only what the page's top set.
  return (frame, out) => {
    if (!isOutputSuppressed(frame)) runBlock(scoped ? frame : frame.top(), out, name, 0);
  };
};

const load = (frame: Frame, name: Value): Template | undefined => {
  const { context } = frame.instance;
  return context.services.load(str(name), context);
};
const notFound = (name: Value): Error => evaluationError(`template not found: ${isSequence(name) ? repr(name) : str(name)}`);
const required = (frame: Frame, name: Value): Template => {
  const template = load(frame, name);
  if (!template) throw notFound(name);
  return template;
};

const renderNested = (frame: Frame, template: Template, withContext: boolean, out: Value[]): Frame => {
  const { context } = frame.instance;
  return context.budget.call(() => renderInto(new Instance(context, template, withContext ? { outer: frame } : { seesScope: false }), out));
};

export const compileInclude = (node: StatementOf<'include'>, compilation: ExpressionCompilation): Execute => {
  const name = compileExpression(node.template, compilation);
  return (frame, out) => {
    if (isOutputSuppressed(frame)) return;
    const wanted = name(frame);
    for (const candidate of isSequence(wanted) ? wanted : [wanted]) {
      const template = load(frame, candidate);
      if (template) return renderNested(frame, template, node.withContext, out);
    }
    if (!node.ignoreMissing) throw notFound(wanted);
  };
};

/** The names another template sets at its top; without context it sees no variables. */
const moduleOf = (frame: Frame, name: Value, withContext: boolean): TemplateModule =>
  new TemplateModule(renderNested(frame, required(frame, name), withContext, []).names);
export const compileFrom = (node: StatementOf<'from'>, compilation: ExpressionCompilation): Execute => {
  const name = compileExpression(node.template, compilation);
  return frame => {
    const file = name(frame);
    const module = moduleOf(frame, file, node.withContext);
    for (const [wanted, alias] of node.names) {
      const value = getAttribute(module, wanted);
      const missing = new Undefined(`the template '${str(file)}' does not export the requested name '${wanted}'`);
      frame.names.set(alias, value instanceof Undefined ? missing : value);
    }
  };
};
export const compileImport = ({ template, name, withContext }: StatementOf<'import'>, compilation: ExpressionCompilation): Execute => {
  const evaluate = compileExpression(template, compilation);
  return frame => void frame.names.set(name, moduleOf(frame, evaluate(frame), withContext));
};
export const compileExtends = ({ template }: StatementOf<'extends'>, compilation: ExpressionCompilation): Execute => {
  const name = compileExpression(template, compilation);
  return frame => {
    if (frame.instance.parent) throw evaluationError('extended multiple times');
    frame.instance.parent = required(frame, name(frame));
  };
};
