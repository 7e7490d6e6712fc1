import { isText, textOf, isTruthy } from '../value/kinds.ts';
import { bindArguments, type NamedArguments } from '../value/call.ts';
import { update } from '../value/container-methods.ts';
import { DateTime } from '../value/datetime.ts';
import { unsupportedError } from '../value/errors.ts';
import { strftime } from '../value/time/strftime.ts';
import { OMIT } from '../value/omit.ts';
import { str } from '../value/repr.ts';
import { type Dict, Undefined, type Value } from '../value/value.ts';
import { lookup } from './lookups/index.ts';
import { Callable, Cycler, Namespace, range } from './objects.ts';
import type { EvaluationContext } from './evaluation.ts';

type Global = (args: readonly Value[], named: NamedArguments, context: EvaluationContext) => Value;

const dictOf: Global = (args, named) => {
  const dict: Dict = new Map();
  update(dict, args, named);
  return dict;
};
const namespace: Global = (args, named, context) => {
  const dict = dictOf(args, named, context) as Dict;
  return new Namespace(new Map([...dict].map(([key, value]) => [str(key), value])));
};
const joiner: Global = ([separator = ', ']) => {
  let used = false;
  return new Callable('joiner', () => {
    if (used) return separator;
    used = true;
    return '';
  });
};
const now: Global = (args, named, context) => {
  context.rejectIfSpeculative('now()');
  const instant = context.io.now();
  const [utc = false, format] = bindArguments('now', ['utc', 'fmt'], args, named);
  const time = isTruthy(utc) ? new DateTime(instant) : DateTime.local(instant);
  return isText(format) && isTruthy(format) ? strftime(textOf(format), time) : time;
};
const lipsum: Global = () => {
  throw unsupportedError('lipsum()');
};
const query: Global = ([name = null, ...terms], named, context) =>
  lookup(str(name), terms, new Map([...named, ['wantlist', true]]), context);

const globals: ReadonlyMap<string, Global> = new Map<string, Global>([
  ['range', range],
  ['dict', dictOf],
  ['namespace', namespace],
  ['cycler', args => new Cycler(args)],
  ['joiner', joiner],
  ['lipsum', lipsum],
  ['now', now],
  ['undef', ([hint], named) => new Undefined(str(hint ?? named.get('hint') ?? 'Mandatory variable has not been overridden'))],
  ['lookup', ([name = null, ...terms], named, context) => lookup(str(name), terms, named, context)],
  ['query', query],
  ['q', query],
]);

export const isGlobal = (name: string): boolean => globals.has(name) || name === 'omit';

/** What templates can call without anyone having defined it; variables of the same name come first. */
export const makeGlobal = (name: string, context: EvaluationContext): Value | undefined => {
  if (context.native && name === 'omit') return OMIT;
  const global = globals.get(name);
  return global && new Callable(name, (args, named) => global(args, named, context));
};
