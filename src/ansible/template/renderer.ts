import { isAbsolute, join } from 'node:path';
import { withRuntimeLimits } from '../../model/limits/limits.ts';
import { extendError, KplayError } from '../../model/errors.ts';
import { withTypeErrorWording } from '../python/plugin-error.ts';
import { isNumber } from '../value/kinds.ts';
import type { Value } from '../value/value.ts';
import { decodeTemplate } from '../../model/text/decode-text.ts';
import { resultDifference } from './difference.ts';
import type { Template } from './evaluation.ts';
import { CONDITION } from './language/names.ts';
import type { TemplateCache } from './template-cache.ts';
import { renderInto } from './render.ts';
import { JoinedText, withNewlinesOf } from './result.ts';
import { Instance, EvaluationContext, type TemplateServices } from './evaluation.ts';
import { FILE_SYNTAX, isTemplate, readHeader, type Syntax } from './language/syntax.ts';

/** Where a compiled template came from. */
interface TemplateSource {
  readonly source: string;
  readonly newline: string;
  readonly file?: string;
}

const SOLE_NAME = /^\{\{\s*(\w*)\s*\}\}\n?$/;

/** Runs compiled templates in a context that the Templar has set up. */
export class Renderer {
  readonly #services: TemplateServices;
  readonly #cache: TemplateCache;
  constructor(services: TemplateServices, cache: TemplateCache) {
    this.#services = services;
    this.#cache = cache;
  }

  resolve(value: Value, context: EvaluationContext): Value {
    if (typeof value === 'string') return isTemplate(value) ? this.#resolveText(value, context) : value;
    if (value instanceof JoinedText) return isTemplate(value.text) ? this.#resolveText(value.text, context) : value;
    if (Array.isArray(value)) return Array.from(value, item => this.resolve(item, context));
    if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, this.resolve(item, context)]));
    return value;
  }
  #resolveText(text: string, context: EvaluationContext): Value {
    const name = SOLE_NAME.exec(text)?.[1];
    if (name !== undefined && !context.scope.isTemplated?.(name)) {
      const value = context.scope.lookup(name);
      if (value === null || isNumber(value)) return value;
    }
    const { body, syntax } = readHeader(text, context.syntax, this.#services.semantics.native);
    const template = this.#compiled(text, body, syntax);
    return this.#render(template, context, { source: text, newline: syntax.newline });
  }
  #compiled(text: string, body: string, syntax: Syntax): Template {
    try {
      return this.#cache.template(body, syntax);
    } catch (error) {
      if (!(error instanceof KplayError) || error.code !== 'E_SYNTAX') throw error;
      const { message } = error;
      throw extendError(error, { message: `template error while templating string: ${message}. String: ${text}. ${message}` });
    }
  }
  renderPage(source: string, file: string, context: EvaluationContext): Value {
    const { body, syntax } = readHeader(source, context.syntax, this.#services.semantics.native);
    const inner = syntax === context.syntax ? context : new EvaluationContext(this.#services, context.scope, { ...context, syntax });
    const template = this.#cache.template(body, syntax, file);
    return this.#render(template, inner, { source, newline: syntax.newline, file });
  }
  #render(template: Template, context: EvaluationContext, { source, newline, file }: TemplateSource): Value {
    return this.located(context, file === undefined ? source : undefined, () => {
      const pieces: Value[] = [];
      renderInto(new Instance(context, template), pieces);
      const ended = (result: Value): Value => withNewlinesOf(source, result, newline);
      const message = context.onDifference && resultDifference(pieces, file !== undefined, ended);
      if (message !== undefined)
        context.onDifference?.({ message, ...(file === undefined ? { text: source } : { at: { file, line: 1, col: 1 } }) });
      return context.budget.sized(ended(context.joinPieces(pieces)));
    });
  }
  conditionValue(text: string, context: EvaluationContext): Value {
    const template = this.#cache.condition(text);
    return this.located(context, text, () => renderInto(new Instance(context, template), []).lookup(CONDITION));
  }

  /** Adds the place in the template to errors that have none yet. */
  located<T>(context: EvaluationContext, text: string | undefined, evaluate: () => T): T {
    try {
      return evaluate();
    } catch (thrown) {
      const error = withRuntimeLimits(this.#services.semantics.native ? thrown : withTypeErrorWording(thrown, text ?? ''), 'E_TEMPLATE');
      if (error instanceof RangeError) throw new KplayError('E_TEMPLATE', error.message, { cause: error });
      if (!(error instanceof KplayError) || error.at || error.detail !== undefined) throw error;
      const { file, line } = context.place;
      throw extendError(
        error,
        file === undefined ? { detail: `line ${line} of the template: ${text ?? ''}` } : { at: { file, line, col: 1 } },
      );
    }
  }

  read(path: string): string {
    return decodeTemplate(this.#services.io.readFile(path), path);
  }
  load(name: string, context: EvaluationContext): Template | undefined {
    const candidates = isAbsolute(name) ? [name] : context.searchPath.map(directory => join(directory, name));
    const path = candidates.find(candidate => this.#services.io.kind(candidate, true) === 'file');
    if (path === undefined) return undefined;
    return this.#cache.template(this.read(path), context.syntax.rawStrings ? FILE_SYNTAX : context.syntax, path);
  }
}
