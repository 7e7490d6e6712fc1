import { getAttribute } from '../../value/access.ts';
import { evaluationError } from '../../value/errors.ts';
import { isMapping, isTruthy, typeName, unwrapText } from '../../value/kinds.ts';
import { numberArgument } from '../../value/call.ts';
import { DateTime, strftime, strptime } from '../../value/datetime.ts';
import { str } from '../../value/repr.ts';
import { type Dict, Undefined, type Value } from '../../value/value.ts';
import type { Filter } from '../evaluation.ts';
import { type Filters, defineFilter } from './define.ts';

const defaultFilter: Filter = defineFilter(['default_value', 'boolean'], (input, [otherwise = '', falsy = false], context) => {
  // Natively what an inline `if` without `else` gives is not undefined.
  if (input instanceof Undefined && !(context.native && input.lenient)) return otherwise;
  return isTruthy(falsy) && !isTruthy(input) ? otherwise : input;
});

const SPLIT = /^(?:([A-Za-z][\w+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s;
/** Python's urllib.parse.urlsplit. */
export const splitUrl = (text: string): Dict => {
  const [, scheme = '', netloc = '', path = '', query = '', fragment = ''] = SPLIT.exec(text.trim()) ?? [];
  const at = netloc.lastIndexOf('@');
  const [user, password] = at < 0 ? [null, null] : netloc.slice(0, at).split(/:(.*)/s);
  const host = netloc.slice(at + 1);
  const [, six, four = '', port] = /^(?:\[([^\]]*)\]|([^:]*))(?::(\d*))?$/.exec(host) ?? [];
  const name = (six ?? four).toLowerCase();
  return new Map<Value, Value>([
    ['fragment', fragment],
    ['hostname', name === '' ? null : name],
    ['netloc', netloc],
    ['password', password ?? null],
    ['path', path],
    ['port', port ? Number(port) : null],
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
    if (query === '') return parts;
    const part = parts.get(str(query));
    if (part === undefined) throw evaluationError(`urlsplit: unknown URL component: ${str(query)}`);
    return part;
  }),
  strftime: defineFilter(['second', 'utc'], (input, [second = null, utc = false], context) => {
    if (second === null) context.rejectIfSpeculative('strftime of the current time');
    const seconds =
      second === null ? context.io.now().getTime() / 1000 : typeof second === 'string' ? Number(second) : numberArgument(second, 0);
    if (Number.isNaN(seconds)) throw evaluationError(`Invalid value for epoch value (${str(second)})`);
    const instant = new Date(seconds * 1000);
    return strftime(str(input), isTruthy(utc) ? new DateTime(instant) : DateTime.local(instant), isTruthy(utc) ? '+0000' : zoneOf(instant));
  }),
  to_datetime: defineFilter(['format'], (input, [format = '%Y-%m-%d %H:%M:%S']) => {
    const time = strptime(str(input), str(format));
    if (!time) throw evaluationError(`time data '${str(input)}' does not match format '${str(format)}'`);
    return time;
  }),
};

/** The controller's offset as %z prints it. */
const zoneOf = (instant: Date): string => {
  const minutes = -instant.getTimezoneOffset();
  const size = Math.abs(minutes);
  const pad = (value: number): string => String(Math.floor(value)).padStart(2, '0');
  return `${minutes < 0 ? '-' : '+'}${pad(size / 60)}${pad(size % 60)}`;
};
