import type { Value } from '../value/value.ts';
import type { Statement } from './language/ast.ts';
import type { ExpressionCompilation } from './compile/expression.ts';
import type { Block, Execute, Frame } from './evaluation.ts';

export type Assign = (frame: Frame, value: Value) => void;

/** What the compilers of statements share while one template is compiled. */
export interface TemplateCompilation extends ExpressionCompilation {
  readonly file: string | undefined;
  /** Collected on the way. */
  readonly blocks: Map<string, Block>;
  /** Compiles the statements inside another one. */
  body(statements: readonly Statement[]): readonly Execute[];
}

/** Once a page has named the layout it extends, its top prints nothing more: it only sets names. */
export const isOutputSuppressed = (frame: Frame): boolean => frame.instance.parent !== undefined && frame.instance.top === frame;
export const executeAll = (body: readonly Execute[], frame: Frame, out: Value[]): void => {
  for (const execute of body) execute(frame, out);
};
/** A body's own result, as the run puts pieces together. */
export const renderBody = (body: readonly Execute[], frame: Frame): Value => {
  const pieces: Value[] = [];
  executeAll(body, frame, pieces);
  return frame.instance.context.joinPieces(pieces);
};
