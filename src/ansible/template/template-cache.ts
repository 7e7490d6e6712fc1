import { KplayError } from '../../model/errors.ts';
import type { Statement } from './language/ast.ts';
import { compileTemplate } from './compile/template.ts';
import type { Template } from './evaluation.ts';
import { CONDITION } from './language/names.ts';
import { Lexer } from './language/lexer.ts';
import type { KnownPlugins } from './language/parse-operand.ts';
import { parse } from './language/parser.ts';
import type { TemplateServices } from './evaluation.ts';
import type { Syntax } from './language/syntax.ts';

/** Compiled templates of one syntax, by their text. Those from files are kept for each file, since their errors name it. */
interface SyntaxCache {
  readonly lexer: Lexer;
  readonly texts: Map<string, Template>;
  readonly files: Map<string, Map<string, Template>>;
}

type Plugins = Pick<TemplateServices, 'filter' | 'test' | 'semantics'>;

/** Compiles each template once. */
export class TemplateCache {
  readonly #bySyntaxText = new Map<string, SyntaxCache>();
  /** Most evaluations use a syntax object seen before. */
  readonly #bySyntaxObject = new WeakMap<Syntax, SyntaxCache>();
  readonly #conditions = new Map<string, Template>();
  readonly #plugins: Plugins;
  readonly #known: KnownPlugins;
  /** Of playbook strings. */
  readonly #syntax: Syntax;
  constructor(plugins: Plugins, syntax: Syntax, known: KnownPlugins) {
    this.#plugins = plugins;
    this.#syntax = syntax;
    this.#known = known;
  }

  template(source: string, syntax: Syntax, file?: string): Template {
    const { texts, files } = this.#cacheFor(syntax);
    const templates = file === undefined ? texts : ofFile(files, file);
    const ready = templates.get(source);
    if (ready) return ready;
    const template = compileTemplate(this.parse(source, syntax, file), this.#plugins, file);
    templates.set(source, template);
    return template;
  }
  /** A template that does nothing but set CONDITION to the expression's value. */
  condition(expression: string): Template {
    const ready = this.#conditions.get(expression);
    if (ready) return ready;
    const template = compileTemplate(this.parseCondition(expression), this.#plugins, undefined, {
      renderConstants: this.#plugins.semantics.native,
    });
    this.#conditions.set(expression, template);
    return template;
  }

  /** E_SYNTAX with the place. */
  parse(source: string, syntax: Syntax, file?: string): readonly Statement[] {
    const tokens = this.#cacheFor(syntax).lexer.tokens(source, file);
    const { newline } = syntax;
    const data =
      newline === '\n'
        ? tokens
        : tokens.map(token => (token.type === 'data' ? { ...token, text: token.text.replaceAll('\n', newline) } : token));
    return parse(data, this.#known, file);
  }
  parseCondition(expression: string): readonly Statement[] {
    return this.parse(`{% set ${CONDITION} = ${expression} %}`, this.#syntax);
  }

  /** Whether a text has a complete tag: stricter than `isTemplate`, as Ansible is here. */
  holdsTag(text: string): boolean {
    try {
      return this.#cacheFor(this.#syntax)
        .lexer.tokens(text)
        .some(({ type }) => type === 'variable-end' || type === 'block-end');
    } catch (error) {
      if (error instanceof KplayError) return false;
      throw error;
    }
  }

  #cacheFor(syntax: Syntax): SyntaxCache {
    const seen = this.#bySyntaxObject.get(syntax);
    if (seen) return seen;
    const key = JSON.stringify(syntax);
    const cache = this.#bySyntaxText.get(key) ?? { lexer: new Lexer(syntax), texts: new Map(), files: new Map() };
    this.#bySyntaxText.set(key, cache);
    this.#bySyntaxObject.set(syntax, cache);
    return cache;
  }
}

const ofFile = (files: SyntaxCache['files'], file: string): Map<string, Template> => {
  const templates = files.get(file) ?? new Map<string, Template>();
  files.set(file, templates);
  return templates;
};
