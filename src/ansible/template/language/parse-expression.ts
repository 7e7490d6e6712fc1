import type { Operator } from '../../value/arithmetic.ts';
import type { Comparison, Expression } from './ast.ts';
import { OperandParser, type TupleOptions } from './parse-operand.ts';

const COMPARISONS: ReadonlySet<string> = new Set(['==', '!=', '<', '<=', '>', '>=']);

/** Jinja's expressions, by its own precedence: `a if b else c`, or, and, not, comparisons, + -, ~, * / // %, **, unary, postfix, filters. */
export class ExpressionParser extends OperandParser {
  override expression(): Expression {
    let result = this.#or();
    while (this.stream.skipKeyword('if')) {
      const test = this.#or();
      const no = this.stream.skipKeyword('else') ? this.stream.nested(() => this.expression()) : undefined;
      result = { kind: 'choice', test, yes: result, ...(no && { no }) };
    }
    return result;
  }

  override tuple({ conditions = true, until = [], inParentheses = false }: TupleOptions = {}): Expression {
    const items: Expression[] = [];
    let comma = false;
    for (;;) {
      if (items.length > 0) this.stream.expectOperator(',');
      if (this.#endsTuple(until)) break;
      items.push(conditions ? this.expression() : this.#or());
      if (!this.stream.operator(',')) break;
      comma = true;
    }
    const [only] = items;
    if (!comma && only) return only;
    if (!comma && !inParentheses) this.stream.fail(`Expected an expression, got '${this.stream.described()}'`);
    return { kind: 'tuple', items };
  }
  #endsTuple(until: readonly string[]): boolean {
    const { type, text } = this.stream.current;
    if (type === 'variable-end' || type === 'block-end') return true;
    return (type === 'operator' && text === ')') || (type === 'name' && until.includes(text));
  }

  #or(): Expression {
    let left = this.#and();
    while (this.stream.skipKeyword('or')) left = { kind: 'or', left, right: this.#and() };
    return left;
  }
  #and(): Expression {
    let left = this.#not();
    while (this.stream.skipKeyword('and')) left = { kind: 'and', left, right: this.#not() };
    return left;
  }
  #not(): Expression {
    return this.stream.skipKeyword('not') ? { kind: 'not', operand: this.stream.nested(() => this.#not()) } : this.#compare();
  }
  #compare(): Expression {
    const first = this.#sum();
    const rest: [Comparison, Expression][] = [];
    for (;;) {
      const comparison = this.#comparison();
      if (!comparison) break;
      rest.push([comparison, this.#sum()]);
    }
    return rest.length === 0 ? first : { kind: 'compare', first, rest };
  }
  #comparison(): Comparison | undefined {
    const { stream } = this;
    const { type, text } = stream.current;
    if (type === 'operator' && COMPARISONS.has(text)) {
      stream.next();
      // COMPARISONS holds exactly these members of Comparison.
      return text as Comparison;
    }
    if (stream.skipKeyword('in')) return 'in';
    if (!stream.keyword('not') || stream.following.type !== 'name' || stream.following.text !== 'in') return undefined;
    stream.next();
    stream.next();
    return 'not in';
  }

  #operations(operators: readonly Operator[], operand: () => Expression): Expression {
    let left = operand();
    for (;;) {
      const operator = operators.find(text => this.stream.operator(text));
      if (!operator) return left;
      this.stream.next();
      left = { kind: 'operation', operator, left, right: operand() };
    }
  }
  #sum(): Expression {
    return this.#operations(['+', '-'], () => this.#concat());
  }
  #concat(): Expression {
    const first = this.#product();
    if (!this.stream.operator('~')) return first;
    const parts = [first];
    while (this.stream.skipOperator('~')) parts.push(this.#product());
    return { kind: 'concat', parts };
  }
  #product(): Expression {
    return this.#operations(['*', '/', '//', '%'], () => this.#operations(['**'], () => this.unary()));
  }
}
