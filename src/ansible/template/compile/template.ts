import type { Statement, StatementOf } from '../language/ast.ts';
import * as flow from './flow.ts';
import * as layout from './layout.ts';
import { compileCallBlock, compileMacro } from './macro.ts';
import { isOutputSuppressed, type TemplateCompilation } from '../compiled-template.ts';
import type { Execute } from '../evaluation.ts';
import type { Template } from '../evaluation.ts';
import { surveyNames } from '../language/names.ts';
import type { Block, TemplateServices } from '../evaluation.ts';

type Compilers = { readonly [Kind in Statement['kind']]: (node: StatementOf<Kind>, compilation: TemplateCompilation) => Execute };
const compilers: Compilers = {
  text:
    ({ text }) =>
    (frame, out) => {
      if (!isOutputSuppressed(frame)) out.push(text);
    },
  output: flow.compileOutput,
  if: flow.compileIf,
  for: flow.compileFor,
  'loop-control': flow.compileLoopControl,
  with: flow.compileWith,
  set: flow.compileSet,
  'set-block': flow.compileSetBlock,
  'filter-block': flow.compileFilterBlock,
  macro: compileMacro,
  'call-block': compileCallBlock,
  block: layout.compileBlock,
  extends: layout.compileExtends,
  include: layout.compileInclude,
  import: layout.compileImport,
  from: layout.compileFrom,
};

const compileStatement = (node: Statement, compilation: TemplateCompilation): Execute => {
  // The table's type says that each kind has the compiler of its own node.
  const execute = (compilers[node.kind] as (node: Statement, compilation: TemplateCompilation) => Execute)(node, compilation);
  if (node.kind === 'text') return execute;
  const place = { file: compilation.file, line: node.line };
  return (frame, out) => {
    frame.instance.context.place = place;
    execute(frame, out);
  };
};

/** Turns a template's statements into closures; done once for each source text. */
export const compileTemplate = (
  statements: readonly Statement[],
  services: Pick<TemplateServices, 'filter' | 'test' | 'semantics'>,
  file: string | undefined,
  { renderConstants = false } = {},
): Template => {
  const { assigned, mutates } = surveyNames(statements);
  const blocks = new Map<string, Block>();
  const compilation: TemplateCompilation = {
    services,
    semantics: services.semantics,
    renderConstants,
    file,
    assigned,
    blocks,
    body: inner => inner.map(node => compileStatement(node, compilation)),
  };
  return { file, body: compilation.body(statements), blocks, mutates };
};
