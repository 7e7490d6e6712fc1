import { dirname, join } from 'node:path';
import { type Scope, withVariables, wrapScope } from '../value/scope.ts';
import type { Value } from '../value/value.ts';
import { EvaluationContext, type FileUse } from './evaluation.ts';
import { FILE_SYNTAX, withOptions } from './language/syntax.ts';
import { searchDirectories } from './lookups/search.ts';
import type { Semantics } from './semantics.ts';

/** The variables as a template file reads them. */
export const scopeForFile = (scope: Scope, { joinText, joinTextOfFile }: Semantics): Scope =>
  joinText === joinTextOfFile ? scope : (scope.forFile?.() ?? scope);

/** The variables with what the file may ask about itself. `ansible_managed` is a template, evaluated where it is read. */
export const withFileVariables = (
  scope: Scope,
  variables: ReadonlyMap<string, Value>,
  render: (value: Value, scope: Scope) => Value,
): Scope => {
  const all = withVariables(scope, variables);
  const managed = variables.get('ansible_managed') ?? '';
  return wrapScope(all, { lookup: name => (name === 'ansible_managed' ? render(managed, all) : all.lookup(name)) });
};

/** An evaluation's counterpart for a template file that it renders. It may include its neighbours, and what is in templates/. */
export const contextForFile = (
  path: string,
  context: EvaluationContext,
  { variables, options, keepsTypes }: FileUse,
): EvaluationContext => {
  const { semantics } = context.services;
  const render = (value: Value, inner: Scope): Value =>
    context.services.render(value, new EvaluationContext(context.services, inner, context));
  const scope = keepsTypes ? context.scope : scopeForFile(context.scope, semantics);
  return new EvaluationContext(context.services, withFileVariables(scope, variables, render), {
    ...context,
    syntax: withOptions(FILE_SYNTAX, options),
    searchPath: [dirname(path), ...searchDirectories(context).flatMap(directory => [join(directory, 'templates'), directory])],
    joinPieces: keepsTypes ? semantics.joinText : semantics.joinFile,
  });
};
