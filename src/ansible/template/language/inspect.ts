import type { Expression, Statement } from './ast.ts';
import { isGlobal } from '../globals.ts';
import { isImpureLookup } from '../lookups/index.ts';
import { boundBy, CONDITION, walk } from './names.ts';
import { takesUndefined } from '../native-result.ts';
import type { Semantics } from '../semantics.ts';

export interface Inspection {
  /** Names that come from outside, wherever they stand. */
  readonly names: ReadonlySet<string>;
  /** Names whose value is surely used: undefined, they surely fail the evaluation. */
  readonly required: ReadonlySet<string>;
  /** It calls something whose answer differs from one evaluation to the next. */
  readonly impure: boolean;
  /** Lookups that it surely runs. */
  readonly lookups: readonly string[];
}

const IMPLICIT: ReadonlySet<string> = new Set(['loop', 'self', 'super', 'caller', 'varargs', 'kwargs', CONDITION]);
const IMPURE_FILTERS: ReadonlySet<string> = new Set(['random', 'shuffle', 'strftime', 'vault', 'password_hash', 'random_mac']);
/** Filters that raise when their input is undefined. */
const STRICT_FILTERS: ReadonlySet<string> = new Set(
  (
    'upper lower capitalize title trim string replace indent join list length count first last int float bool abs round sort unique ' +
    'to_json to_nice_json to_yaml to_nice_yaml from_json from_yaml b64encode b64decode hash md5 sha1 basename dirname quote split ' +
    'regex_replace regex_search regex_findall map select reject selectattr rejectattr dict2items items2dict flatten sum min max ' +
    'combine union difference intersect zip ternary mandatory random urlsplit'
  ).split(' '),
);
const LENIENT_TESTS: ReadonlySet<string> = new Set(['defined', 'undefined', 'none', 'string', 'mapping', 'number', 'boolean', 'sequence']);

/** What may leave out a part of a template. */
const BRANCHES: ReadonlySet<string> = new Set(['choice', 'and', 'or', 'if', 'for', 'macro', 'block', 'extends']);

const constantText = (node: Expression | undefined): string | undefined =>
  node?.kind === 'constant' && typeof node.value === 'string' ? node.value : undefined;
/** The name of the lookup that a call runs, as far as it can be seen; undefined for other calls. */
const lookupOf = (node: Statement | Expression): { readonly name: string | undefined } | undefined => {
  if (node.kind !== 'call' || node.callee.kind !== 'name' || !['lookup', 'query', 'q'].includes(node.callee.name)) return undefined;
  return { name: constantText(node.args.positional[0]) };
};
const isImpureCall = (node: Statement | Expression): boolean => {
  if (node.kind === 'filter') return IMPURE_FILTERS.has(node.name) && !node.args.named.some(([name]) => name === 'seed' || name === 'salt');
  if (node.kind === 'call' && node.callee.kind === 'name' && node.callee.name === 'now') return true;
  const lookup = lookupOf(node);
  // A lookup that is only known at run time may be any.
  return lookup !== undefined && (lookup.name === undefined || isImpureLookup(lookup.name));
};

/** Names used by an expression whose value is itself used. */
const used = (node: Expression): readonly string[] => {
  switch (node.kind) {
    case 'name':
      return [node.name];
    // What is undefined in there may go unnoticed, as long as it is not printed.
    case 'list':
    case 'tuple':
      return node.items.flatMap(within);
    case 'dict':
      return node.pairs.flat().flatMap(within);
    case 'choice':
      return used(node.test);
    case 'and':
    case 'or':
      return used(node.left);
    case 'not':
    case 'negative':
    case 'positive':
      return used(node.operand);
    case 'compare':
      return usedByComparison(node);
    case 'operation':
      return [...used(node.left), ...used(node.right)];
    case 'concat':
      return node.parts.flatMap(used);
    case 'attribute':
    case 'slice':
      return used(node.object);
    case 'item':
      return [...used(node.object), ...(node.key.kind === 'name' ? [] : within(node.key))];
    case 'call':
      return used(node.callee);
    case 'filter':
      return STRICT_FILTERS.has(node.name) && node.input ? used(node.input) : node.input ? within(node.input) : [];
    case 'test':
      return LENIENT_TESTS.has(node.name) ? within(node.input) : [];
    case 'constant':
      return [];
  }
};
/** Names used by an expression that is printed: a list needs all of its items. */
const printed = (node: Expression): readonly string[] => {
  if (node.kind === 'list' || node.kind === 'tuple') return node.items.flatMap(printed);
  return node.kind === 'dict' ? node.pairs.flat().flatMap(printed) : used(node);
};
/** Names that are used on the way even if the expression's own value is not. */
const within = (node: Expression): readonly string[] => {
  switch (node.kind) {
    case 'name':
    case 'attribute':
    case 'item':
      return [];
    default:
      return used(node);
  }
};
/** `x in []` looks at nothing, so the left side of `in` is not sure to be used. */
const usedByComparison = ({ first, rest }: Extract<Expression, { kind: 'compare' }>): readonly string[] => {
  const [next] = rest;
  if (!next) return used(first);
  const [comparison, right] = next;
  return comparison === 'in' || comparison === 'not in' ? used(right) : [...used(first), ...used(right)];
};

/** Names that running these statements surely uses, as long as none of them is bound by the template itself. */
const usedBy = (statements: readonly Statement[]): readonly string[] =>
  statements.flatMap(node => {
    switch (node.kind) {
      case 'output':
        return printed(node.value);
      case 'if':
        return node.branches[0] ? used(node.branches[0][0]) : [];
      case 'for':
        return used(node.source);
      case 'set':
        return node.target.kind === 'name' && node.target.name === CONDITION ? used(node.value) : within(node.value);
      case 'with':
        return node.values.flatMap(([, value]) => within(value));
      default:
        return [];
    }
  });

/** Looks a template over without evaluating it. */
export const inspectStatements = (statements: readonly Statement[], { native }: Semantics): Inspection => {
  const mentioned = new Set<string>();
  const bound = new Set<string>();
  const lookups: string[] = [];
  let impure = false;
  let forgiving = false;
  let branches = false;
  walk(statements, node => {
    if (BRANCHES.has(node.kind)) branches = true;
    for (const name of boundBy(node)) bound.add(name);
    // In 2.19 an undefined value is passed on to filters such as `default`, from any depth.
    if (native && (node.kind === 'filter' || node.kind === 'test') && takesUndefined(node.name)) forgiving = true;
    if (node.kind === 'name') mentioned.add(node.name);
    else if (node.kind !== 'tuple' && node.kind !== 'namespace') {
      const lookup = lookupOf(node)?.name;
      if (lookup !== undefined) lookups.push(lookup);
      if (isImpureCall(node)) impure = true;
    }
  });
  const outside = (name: string): boolean => !bound.has(name) && !IMPLICIT.has(name) && !isGlobal(name);
  // A layout decides for itself which of a page's statements run.
  const extending = statements.some(({ kind }) => kind === 'extends');
  return {
    names: new Set([...mentioned].filter(outside)),
    required: new Set(extending || forgiving ? [] : usedBy(statements).filter(outside)),
    impure,
    lookups: branches ? [] : lookups,
  };
};
