import { checkItems } from '../budget.ts';
import { textArgument } from '../../value/call.ts';
import { evaluationError } from '../../value/errors.ts';
import { repr, str } from '../../value/repr.ts';
import { percentFormat } from '../../value/text/percent.ts';
import type { Value } from '../../value/value.ts';
import type { Lookup } from '../evaluation.ts';
import { inlineOptions, LookupOptions } from './options.ts';

const NUMBER = '0?x?[0-9a-f]+';
const SHORTCUT = new RegExp(`^(?:(?<start>${NUMBER})-)?(?<end>${NUMBER})(?:/(?<stride>${NUMBER}))?(?::(?<format>.+))?$`, 'i');
const FIELDS: readonly string[] = ['start', 'end', 'stride', 'count', 'format'];

const fieldsOf = (term: string): Iterable<readonly [string, string]> => {
  const short = SHORTCUT.exec(term)?.groups;
  if (short) return Object.entries(short).filter(([, value]) => value !== undefined);
  const pairs = inlineOptions(term);
  const unknown = [...pairs.keys()].filter(name => !FIELDS.includes(name));
  if (unknown.length > 0) throw evaluationError(`unrecognized arguments to with_sequence: ${repr(unknown)}`);
  return pairs;
};

const numbers = (options: LookupOptions): Value[] => {
  const [start = 1, stride = 1, count, last] = ['start', 'stride', 'count', 'end'].map(name => options.integer(name));
  const format = str(options.raw('format') ?? '%d');
  if (count === undefined && last === undefined) throw evaluationError('must specify count or end in with_sequence');
  if (count !== undefined && last !== undefined) throw evaluationError("can't specify both count and end in with_sequence");
  const end = last ?? start + count! * stride - 1;
  const step = count === 0 ? 0 : stride;
  if (step > 0 && end < start) throw evaluationError('to count backwards make stride negative');
  if (step < 0 && end > start) throw evaluationError("to count forward don't make stride negative");
  if (format.split('%').length !== 2) throw evaluationError(`bad formatting string: ${format}`);
  const length = step === 0 ? 0 : Math.floor((end - start) / step) + 1;
  checkItems('the sequence', length);
  return Array.from({ length }, (_, at) => percentFormat(format, start + at * step));
};

/** Terms are `[START-]END[/STRIDE][:FORMAT]`, or `name=value` pairs. */
export const sequence: Lookup = (terms, named, { native }) =>
  (native && terms.length === 0 ? [''] : terms).flatMap(term =>
    numbers(new LookupOptions('sequence', named).with(fieldsOf(textArgument(term, 'the term of with_sequence')))),
  );
