import { getAttribute } from '../../value/access.ts';
import { evaluationError } from '../../value/errors.ts';
import { isMapping, isNumber, isTruthy, toNumber, typeName, unwrapText } from '../../value/kinds.ts';
import { parseFloatText } from '../../value/text/parse-float.ts';
import { strftimeAt } from '../../value/time/strftime.ts';
import { strptime } from '../../value/time/strptime.ts';
import { str } from '../../value/repr.ts';
import { type Dict, Undefined, type Value } from '../../value/value.ts';
import type { Filter } from '../evaluation.ts';
import { type Filters, defineFilter } from './define.ts';

const defaultFilter: Filter = defineFilter(['default_value', 'boolean'], (input, [otherwise = '', falsy = false], context) => {
  // Natively what an inline `if` without `else` gives is not undefined.
  if (input instanceof Undefined && !(context.native && input.lenient)) return otherwise;
  return isTruthy(falsy) && !isTruthy(input) ? otherwise : input;
});

const SPLIT = /^(?:([A-Za-z][A-Za-z\d+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s;
/** Python's urllib.parse.urlsplit. The port is its text, which only urlsplit converts. */
export const splitUrl = (text: string): Dict => {
  const [, scheme = '', netloc = '', path = '', query = '', fragment = ''] = SPLIT.exec(text.replace(/^[\s\p{Cc}]+|[\t\r\n]/gu, '')) ?? [];
  const at = netloc.lastIndexOf('@');
  const [user, password] = at < 0 ? [null, null] : netloc.slice(0, at).split(/:(.*)/s);
  const [, six, four = '', port] = /^(?:\[([^\]]*)\]|([^:]*))(?::(.*))?$/.exec(netloc.slice(at + 1)) ?? [];
  const name = (six ?? four).replace(/^[^%]*/, host => host.toLowerCase());
  return new Map<Value, Value>([
    ['fragment', fragment],
    ['hostname', name === '' ? null : name],
    ['netloc', netloc],
    ['password', password ?? null],
    ['path', path],
    ['port', port || null],
    ['query', query],
    ['scheme', scheme.toLowerCase()],
    ['username', user ?? null],
  ]);
};

/** In 2.19 a VerbatimText is a plain str. */
const nativeName = (value: Value): string =>
  value instanceof Undefined && !value.lenient ? 'UndefinedMarker' : typeName(unwrapText(value));

export const logicFilters: Filters = {
  default: defaultFilter,
  d: defaultFilter,
  ternary: defineFilter(
    ['true_val', 'false_val', 'none_val'],
    (input, [yes = null, no = null, none = null]) => (input === null && none !== null ? none : isTruthy(input) ? yes : no),
    2,
  ),
  mandatory: defineFilter(['msg'], (input, [message = null]) => {
    if (!(input instanceof Undefined)) return input;
    const name = input.variable === undefined ? /^('.*') is undefined$/.exec(input.message)?.[1] : `'${input.variable}'`;
    throw evaluationError(message === null ? `Mandatory variable ${name === undefined ? '' : `${name} `} not defined.` : str(message));
  }),
  type_debug: defineFilter([], (input, _, context) => (context.native ? nativeName(input) : typeName(input))),
  attr: defineFilter(
    ['name'],
    (input, [name = '']) => {
      // Attributes only: an item of that name does not count.
      const value = isMapping(input) && input instanceof Map ? getAttribute(new Map(), str(name)) : getAttribute(input, str(name));
      return value;
    },
    1,
  ),
  urlsplit: defineFilter(['query', 'alias'], (input, [query = '']) => {
    const parts = splitUrl(str(input));
    const port = str(parts.get('port') ?? '');
    if (!/^\d*$/.test(port)) throw evaluationError(`Port could not be cast to integer value as '${port}'`);
    if (Number(port) > 65_535) throw evaluationError('Port out of range 0-65535');
    if (port !== '') parts.set('port', Number(port));
    if (!isTruthy(query)) return parts;
    const part = parts.get(str(query));
    if (part === undefined) throw evaluationError(`urlsplit: unknown URL component: ${str(query)}`);
    return part;
  }),
  strftime: defineFilter(['second', 'utc'], (input, [second = null, utc = false], context) => {
    if (second === null) context.rejectIfSpeculative('strftime of the current time');
    const seconds = second === null ? context.io.now().getTime() / 1000 : isNumber(second) ? toNumber(second) : parseFloatText(str(second));
    const instant = new Date(Math.floor(seconds ?? Number.NaN) * 1000);
    if (Number.isNaN(instant.getTime())) throw evaluationError(`Invalid value for epoch value (${str(second)})`);
    return strftimeAt(str(input), instant, isTruthy(utc));
  }),
  to_datetime: defineFilter(['format'], (input, [format = '%Y-%m-%d %H:%M:%S']) => strptime(str(input), str(format))),
};
