import { foldCase, sizeOf, stepBack } from './characters.ts';
import { type Machine, MATCHED, type Step } from './machine.ts';
import type { Node, ParsedPattern, Repeat } from './parse.ts';

type Of<Kind extends Node['kind']> = Extract<Node, { kind: Kind }>;

/** The most code points that a node can match. */
const maxWidth = (node: Node): number => {
  switch (node.kind) {
    case 'character':
      return 1;
    case 'position':
    case 'look':
      return 0;
    case 'sequence':
      return node.items.reduce((sum, item) => sum + maxWidth(item), 0);
    case 'choice':
      return Math.max(...node.items.map(maxWidth));
    case 'group':
    case 'atomic':
      return maxWidth(node.body);
    case 'repeat':
      return node.max * maxWidth(node.body) || 0;
    default:
      return Infinity;
  }
};

const character =
  ({ test }: Of<'character'>, next: Step): Step =>
  machine => {
    const code = machine.text.codePointAt(machine.at);
    if (code === undefined || !test(code)) return undefined;
    machine.at += sizeOf(code);
    return next;
  };

/** A greedy repeat of one character needs one backtracking entry, however long the run is. */
const greedyRun =
  ({ min, max }: Repeat, { test }: Of<'character'>, next: Step): Step =>
  machine => {
    const { text } = machine;
    let [at, shortest, count] = [machine.at, machine.at, 0];
    for (let code; count < max && (code = text.codePointAt(at)) !== undefined && test(code);) {
      at += sizeOf(code);
      if (++count === min) shortest = at;
    }
    if (count < min) return undefined;
    if (at > shortest) machine.otherwise(next, stepBack(text, at), shortest);
    machine.at = at;
    return next;
  };

const reference =
  ({ index, ignoreCase, ascii }: Of<'reference'>, next: Step): Step =>
  machine => {
    const captured = machine.group(index);
    if (captured === undefined) return undefined;
    for (const char of captured) {
      const [wanted = 0, code] = [char.codePointAt(0), machine.text.codePointAt(machine.at)];
      if (code === undefined || (ignoreCase ? foldCase(code, ascii) !== foldCase(wanted, ascii) : code !== wanted)) return undefined;
      machine.at += sizeOf(code);
    }
    return next;
  };

const mark =
  (register: number, next: Step): Step =>
  machine => {
    machine.set(register, machine.at);
    return next;
  };
const either =
  (first: Step, second: Step): Step =>
  machine => {
    machine.otherwise(second);
    return first;
  };

class Compiler {
  /** Two for each group, then two for each repeat. */
  registerCount: number;
  constructor(groupCount: number) {
    this.registerCount = 2 * (groupCount + 1);
  }

  step(node: Node, next: Step): Step {
    switch (node.kind) {
      case 'character':
        return character(node, next);
      case 'position':
        return ({ text, at }) => (node.test(text, at) ? next : undefined);
      case 'sequence':
        return node.items.reduceRight((rest, item) => this.step(item, rest), next);
      case 'choice':
        return node.items.map(item => this.step(item, next)).reduceRight((rest, first) => either(first, rest));
      case 'group':
        return mark(2 * node.index, this.step(node.body, mark(2 * node.index + 1, next)));
      case 'reference':
        return reference(node, next);
      case 'repeat':
        return node.body.kind === 'character' && !node.lazy ? greedyRun(node, node.body, next) : this.#repeat(node, next);
      case 'look':
        return this.#look(node, next);
      case 'atomic': {
        const body = this.step(node.body, MATCHED);
        return machine => (machine.run(body, machine.at) ? next : undefined);
      }
      case 'conditional': {
        const [yes, no] = [this.step(node.yes, next), this.step(node.no, next)];
        return machine => (machine.group(node.index) === undefined ? no : yes);
      }
    }
  }

  /** Unlike JavaScript, Python keeps the captures of earlier iterations, and accepts one empty iteration. */
  #repeat({ body, min, max, lazy }: Repeat, next: Step): Step {
    const [count, lastStart] = [this.registerCount++, this.registerCount++];
    const decide: Step = machine => {
      const done = machine.get(count);
      if (done < min) return iterate;
      return done >= max || machine.get(lastStart) === machine.at ? next : optional;
    };
    const first = this.step(body, decide);
    const iterate: Step = machine => {
      machine.set(count, machine.get(count) + 1);
      return first;
    };
    const optional = lazy ? either(next, mark(lastStart, iterate)) : either(mark(lastStart, iterate), next);
    return machine => {
      machine.set(count, 0);
      machine.set(lastStart, -1);
      return decide;
    };
  }

  #look({ behind, negated, body }: Of<'look'>, next: Step): Step {
    const origin = this.registerCount++;
    const first = this.step(body, behind ? machine => (machine.at === machine.get(origin) ? MATCHED : undefined) : MATCHED);
    const width = behind ? maxWidth(body) : 0;
    const matches = (machine: Machine): boolean => {
      for (let [from, back] = [machine.at, 0]; from >= 0 && back <= width; from = stepBack(machine.text, from), back++)
        if (machine.run(first, from)) return true;
      return false;
    };
    return mark(origin, machine => {
      if (matches(machine) === negated) return undefined;
      machine.at = machine.get(origin);
      return next;
    });
  }
}

export interface Program {
  readonly first: Step;
  readonly registerCount: number;
}

/** Turns a pattern into steps, of which `last` decides whether a match counts. */
export const compilePattern = ({ root, groupCount }: ParsedPattern, last: Step): Program => {
  const compiler = new Compiler(groupCount);
  const first = compiler.step({ kind: 'group', index: 0, body: root }, last);
  return { first, registerCount: compiler.registerCount };
};
