import { integer } from '../../value/arithmetic.ts';
import { Float, type Value } from '../../value/value.ts';
import type { Arguments, Expression, FilterExpression } from './ast.ts';
import type { Token } from './lexer.ts';
import type { TokenStream } from './token-stream.ts';

const CONSTANTS: ReadonlyMap<string, Value> = new Map<string, Value>([
  ['true', true],
  ['True', true],
  ['false', false],
  ['False', false],
  ['none', null],
  ['None', null],
]);
export const isConstantName = (name: string): boolean => CONSTANTS.has(name);
const NO_ARGUMENTS: Arguments = { positional: [], named: [] };

/** Which filters and tests there are. */
export interface KnownPlugins {
  filter(name: string): boolean;
  test(name: string): boolean;
  /** Tags that Jinja has with an extension only: `do`, `break`, `continue`. */
  tag(name: string): boolean;
  /** A hint for the message about an unknown name; empty if there is none. */
  hint(kind: 'filter' | 'test', name: string): string;
}

export interface TupleOptions {
  /** Each item may be `a if b`. */
  readonly conditions?: boolean;
  /** Words that end it. */
  readonly until?: readonly string[];
  readonly inParentheses?: boolean;
}

/** What stands between operators: constants, names, brackets, and the attributes, calls, filters and tests that follow them. */
export abstract class OperandParser {
  readonly stream: TokenStream;
  readonly #known: KnownPlugins;
  constructor(stream: TokenStream, known: KnownPlugins) {
    this.stream = stream;
    this.#known = known;
  }

  /** With all operators. */
  abstract expression(): Expression;
  /** Expressions separated by commas; without a comma just the one. */
  abstract tuple(options?: TupleOptions): Expression;

  /** A sign, or a primary with what follows it. */
  unary(withFilters = true): Expression {
    return this.stream.nested(() => this.#signed(withFilters));
  }
  #signed(withFilters: boolean): Expression {
    const { stream } = this;
    let node: Expression;
    if (stream.skipOperator('-')) node = { kind: 'negative', operand: this.unary(false) };
    else if (stream.skipOperator('+')) node = { kind: 'positive', operand: this.unary(false) };
    else node = this.#primary();
    node = this.#postfix(node);
    return withFilters ? this.#filtersAndTests(node) : node;
  }

  #primary(): Expression {
    const { stream } = this;
    const token = stream.current;
    switch (token.type) {
      case 'name': {
        stream.next();
        const value = CONSTANTS.get(token.text);
        if (value !== undefined) return { kind: 'constant', value };
        if (/^\d/.test(token.text)) stream.fail('Invalid character in identifier', token);
        return { kind: 'name', name: token.text };
      }
      case 'string': {
        let text = '';
        while (stream.is('string')) text += stream.next().text;
        return { kind: 'constant', value: text };
      }
      case 'integer':
        stream.next();
        return { kind: 'constant', value: integer(BigInt(token.text)) };
      case 'float':
        stream.next();
        return { kind: 'constant', value: new Float(Number(token.text)) };
      default:
        return this.#bracketed();
    }
  }
  #bracketed(): Expression {
    const { stream } = this;
    if (stream.skipOperator('(')) {
      const inside = this.tuple({ inParentheses: true });
      stream.expectOperator(')');
      return inside;
    }
    if (stream.skipOperator('[')) return { kind: 'list', items: this.#separated(']', () => this.expression()) };
    if (stream.skipOperator('{')) return { kind: 'dict', pairs: this.#separated('}', () => this.#pair()) };
    return stream.fail(`unexpected '${stream.described()}'`);
  }
  #pair(): readonly [Expression, Expression] {
    const key = this.expression();
    this.stream.expectOperator(':');
    return [key, this.expression()];
  }
  /** `one, one, …` up to the closing bracket; a last comma is allowed. */
  #separated<T>(end: string, one: () => T): T[] {
    const items: T[] = [];
    while (!this.stream.operator(end)) {
      if (items.length > 0) this.stream.expectOperator(',');
      if (this.stream.operator(end)) break;
      items.push(one());
    }
    this.stream.expectOperator(end);
    return items;
  }

  #postfix(node: Expression): Expression {
    const { stream } = this;
    let result = node;
    for (;;) {
      if (stream.skipOperator('.')) result = this.#dotted(result);
      else if (stream.skipOperator('[')) result = this.#subscript(result);
      else if (stream.operator('(')) result = { kind: 'call', callee: result, args: this.callArguments() };
      else return result;
    }
  }
  #dotted(object: Expression): Expression {
    const token = this.stream.next();
    if (token.type === 'name') return { kind: 'attribute', object, name: token.text };
    if (token.type !== 'integer') this.stream.fail('expected name or number', token);
    return { kind: 'item', object, key: { kind: 'constant', value: Number(token.text) } };
  }
  #subscript(object: Expression): Expression {
    const { stream } = this;
    const bounds: (Expression | undefined)[] = [];
    let colons = 0;
    while (!stream.operator(']')) {
      if (stream.skipOperator(':')) colons++;
      else if (stream.operator(',') && colons === 0) break;
      else bounds[colons] = this.expression();
      if (colons > 2) stream.fail("expected token ']', got ':'");
    }
    const key = bounds[0];
    if (stream.operator(',') && key) return { kind: 'item', object, key: this.#tupleKey(key) };
    stream.expectOperator(']');
    if (colons > 0) return { kind: 'slice', object, bounds };
    return key ? { kind: 'item', object, key } : stream.fail('expected subscript expression');
  }
  #tupleKey(first: Expression): Expression {
    const items = [first];
    while (this.stream.skipOperator(',')) if (!this.stream.operator(']')) items.push(this.expression());
    this.stream.expectOperator(']');
    return { kind: 'tuple', items };
  }

  #filtersAndTests(node: Expression): Expression {
    const { stream } = this;
    let result = node;
    for (;;) {
      if (stream.operator('|')) result = this.filter(result);
      else if (stream.keyword('is')) result = this.#test(result);
      else if (stream.operator('(')) result = { kind: 'call', callee: result, args: this.callArguments() };
      else return result;
    }
  }
  #dottedName(): string {
    let name = this.stream.expect('name').text;
    while (this.stream.skipOperator('.')) name += `.${this.stream.expect('name').text}`;
    return name;
  }

  #unknown(kind: 'filter' | 'test', name: string, token: Token): never {
    const hint = this.#known.hint(kind, name);
    return this.stream.fail(`Could not load "${name}": '${name}'${hint === '' ? '' : ` (${hint})`}`, token);
  }
  /** One `| name(…)`. */
  filter(input: Expression): FilterExpression {
    this.stream.expectOperator('|');
    return this.#namedFilter(input);
  }
  #namedFilter(input: Expression | undefined): FilterExpression {
    const token = this.stream.current;
    const name = this.#dottedName();
    if (!this.#known.filter(name)) this.#unknown('filter', name, token);
    const args = this.stream.operator('(') ? this.callArguments() : NO_ARGUMENTS;
    return { kind: 'filter', name, args, ...(input && { input }) };
  }
  /** `name(…) | name …` whose first input is a block's text. */
  filterChain(): FilterExpression {
    let chain = this.#namedFilter(undefined);
    while (this.stream.operator('|')) chain = this.filter(chain);
    return chain;
  }

  #test(input: Expression): Expression {
    const { stream } = this;
    stream.next();
    const negated = stream.skipKeyword('not');
    const token = stream.current;
    const name = this.#dottedName();
    if (!this.#known.test(name)) this.#unknown('test', name, token);
    const test: Expression = { kind: 'test', name, input, args: this.#testArguments() };
    return negated ? { kind: 'not', operand: test } : test;
  }
  #testArguments(): Arguments {
    const { stream } = this;
    if (stream.operator('(')) return this.callArguments();
    const { type, text } = stream.current;
    const word = type === 'name' && !['else', 'or', 'and'].includes(text);
    const bracket = type === 'operator' && (text === '[' || text === '{');
    if (!word && !bracket && type !== 'string' && type !== 'integer' && type !== 'float') return NO_ARGUMENTS;
    if (stream.keyword('is')) stream.fail('You cannot chain multiple tests with is');
    return { positional: [this.#postfix(this.#primary())], named: [] };
  }

  callArguments(): Arguments {
    const { stream } = this;
    const positional: Expression[] = [];
    const named: [string, Expression][] = [];
    let spread: Expression | undefined;
    let spreadNamed: Expression | undefined;
    stream.expectOperator('(');
    this.#separated(')', () => {
      // `*list` may follow `name=value`, as in Python; a plain argument may not.
      if (spreadNamed) this.#badArgument();
      else if (stream.skipOperator('**')) spreadNamed = this.expression();
      else if (stream.skipOperator('*')) spread = spread ? this.#badArgument() : this.expression();
      else if (stream.is('name') && stream.following.type === 'operator' && stream.following.text === '=') {
        const name = stream.next().text;
        if (named.some(([other]) => other === name)) stream.fail(`keyword argument repeated: ${name}`);
        stream.next();
        named.push([name, this.expression()]);
      } else positional.push(named.length > 0 || spread ? this.#badArgument() : this.expression());
    });
    return { positional, named, ...(spread && { spread }), ...(spreadNamed && { spreadNamed }) };
  }
  #badArgument(): never {
    return this.stream.fail('invalid syntax for function call expression');
  }
}
