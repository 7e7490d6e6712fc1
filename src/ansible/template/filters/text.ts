import { bytesFromText } from '../../../model/text/bytes-as-text.ts';
import { wrapText } from '../../../model/text/wrap-text.ts';
import { integerArgument, textArgument } from '../../value/call.ts';
import { requireDefined, evaluationError, unsupportedError } from '../../value/errors.ts';
import { percentFormat } from '../../value/text/percent.ts';
import { iterate } from '../../value/iterate.ts';
import { isMapping, isText, pairsOf, VerbatimText, textOf, isTruthy } from '../../value/kinds.ts';
import { repr, str, toText } from '../../value/repr.ts';
import { capitalize } from '../../value/text/letter-case.ts';
import { center, replace, SPACES, split, splitLines, textMethods } from '../../value/text/methods.ts';
import { Tuple, type Value } from '../../value/value.ts';
import { type Filters, defineFilter } from './define.ts';

const HTML: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', "'": '&#39;', '"': '&#34;' };
export const escapeHtml = (text: string): string => text.replace(/[&<>'"]/g, char => HTML[char] ?? char);

const ENTITIES: ReadonlyMap<string, string> = new Map(
  Object.entries({ amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: '\xa0', copy: '©' }),
);
const unescapeHtml = (text: string): string =>
  text.replace(/&(#\d+|#x[\da-f]+|[a-z][a-z\d]+);/gi, (whole, name: string) => {
    const code = Number(name.replace('#', '0'));
    const char = (code >= 32 && code < 127) || (code >= 160 && code < 0xd800) ? String.fromCodePoint(code) : ENTITIES.get(name);
    if (char === undefined) throw unsupportedError(`the HTML entity ${whole} in striptags`);
    return char;
  });

/** Jinja's title: words begin after white space, hyphens and brackets. */
const title = (text: string): string =>
  text
    .split(new RegExp(`([-${SPACES}({[<]+)`))
    .filter(part => part !== '')
    .map(([first = '', ...rest]) => first.toUpperCase() + rest.join('').toLowerCase())
    .join('');

const indent = (text: string, width: Value, first: boolean, blank: boolean): string => {
  const margin = isText(width) ? textOf(width) : ' '.repeat(Math.max(0, integerArgument(width, 4)));
  const lines = splitLines(`${text}\n`);
  const body = lines.map((line, at) => (at > 0 && (blank || line !== '') ? margin + line : line)).join('\n');
  return first ? margin + body : body;
};

const truncate = (text: string, length: number, killWords: boolean, end: string, leeway: number): string => {
  const points = [...text];
  if (length < [...end].length) throw evaluationError(`expected length >= ${[...end].length}, got ${length}`);
  if (points.length <= length + leeway) return text;
  const kept = points.slice(0, length - [...end].length).join('');
  if (killWords) return kept + end;
  const space = kept.lastIndexOf(' ');
  return (space < 0 ? kept : kept.slice(0, space)) + end;
};

const COMMENTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  plain: { decoration: '# ' },
  erlang: { decoration: '% ' },
  c: { decoration: '// ' },
  cblock: { beginning: '/*', decoration: ' * ', end: ' */' },
  xml: { beginning: '<!--', decoration: ' - ', end: '-->' },
};
/** Ansible's comment filter. */
const comment = (text: string, style: string, given: ReadonlyMap<string, Value>): string => {
  const named = COMMENTS[style];
  if (!named) throw evaluationError(`'${style}'`);
  const decorated = given.get('decoration');
  const edge = (decorated === undefined ? (named['decoration'] ?? '') : str(decorated)).trimEnd();
  const option = (name: string, otherwise: string): string => {
    const value = given.get(name);
    return value === undefined ? (named[name] ?? otherwise) : str(value);
  };
  const newline = option('newline', '\n');
  const [beginning, decoration, end] = [option('beginning', ''), option('decoration', ''), option('end', '')];
  const [prefix, postfix] = [option('prefix', edge), option('postfix', edge)];
  const count = (name: string): number => Math.max(0, integerArgument(given.get(name), 1));
  const before = prefix === '' ? '' : (prefix === newline ? newline : prefix + newline).repeat(count('prefix_count'));
  const body = (decoration + text.replaceAll(newline, newline + decoration)).replaceAll(
    decoration + newline,
    decoration.trimEnd() + newline,
  );
  const after = (newline + postfix).repeat(count('postfix_count'));
  return (beginning && beginning + newline) + before + body + after + (end && newline + end);
};

/** Python's shlex.quote. */
const shellQuote = (text: string): string => {
  if (text === '') return "''";
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'"'"'`)}'`;
};

const percentEncode = (text: string): string =>
  bytesFromText(text)
    .toString('latin1')
    .replace(/[^\w.~-]/g, byte => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`);
const urlencode = (value: Value): string => {
  const given = requireDefined(value);
  const pairs = isMapping(given)
    ? pairsOf(given)
    : Array.isArray(given)
      ? given.map((pair): [Value, Value] => {
          const [key, item] = iterate(pair);
          if (key === undefined || item === undefined) throw evaluationError('not enough values to unpack (expected 2)');
          return [key, item];
        })
      : undefined;
  if (!pairs) return percentEncode(toText(given)).replaceAll('%2F', '/');
  const query = (part: Value): string => percentEncode(toText(part)).replaceAll('%20', '+');
  return pairs.map(([key, item]) => `${query(key)}=${query(item)}`).join('&');
};

const urlDecode = (text: string): string => {
  const bytes = text
    .replaceAll('+', ' ')
    .replace(/(?:%[\da-fA-F]{2})+/g, run => Buffer.from(run.replaceAll('%', ''), 'hex').toString('utf8'));
  return bytes;
};

const wrapWidth = (given: Value | undefined): number => {
  const width = integerArgument(given, 79);
  if (width <= 0) throw evaluationError(`invalid width ${width} (must be > 0)`);
  return width;
};

const textOrEmpty = (value: Value | undefined): string => (value === undefined ? '' : str(value));

export const textFilters: Filters = {
  upper: defineFilter([], input => str(input).toUpperCase()),
  lower: defineFilter([], input => str(input).toLowerCase()),
  capitalize: defineFilter([], input => capitalize(str(input))),
  title: defineFilter([], input => title(str(input))),
  trim: defineFilter(['chars'], (input, [chars = null]) => textMethods.get('strip')?.(str(input), [chars], new Map()) ?? ''),
  string: defineFilter([], input => new VerbatimText(str(input))),
  replace: defineFilter(
    ['old', 'new', 'count'],
    (input, [old, fresh, count]) => replace(str(input), textOrEmpty(old), textOrEmpty(fresh), integerArgument(count, -1)),
    2,
  ),
  indent: defineFilter(['width', 'first', 'blank'], (input, [width = 4, first = false, blank = false]) =>
    indent(textArgument(input, 'the text to indent'), width, isTruthy(first), isTruthy(blank)),
  ),
  center: defineFilter(['width'], (input, [width]) => center(str(input), integerArgument(width, 80))),
  truncate: defineFilter(['length', 'killwords', 'end', 'leeway'], (input, [length, kill = false, end = '...', leeway]) =>
    truncate(str(input), integerArgument(length, 255), isTruthy(kill), str(end), integerArgument(leeway, 5)),
  ),
  wordwrap: defineFilter(
    ['width', 'break_long_words', 'wrapstring', 'break_on_hyphens'],
    (input, [width, breakLong = true, wrap = null, hyphens = true]) =>
      splitLines(textArgument(input, 'the text to wrap'))
        .map(line =>
          wrapText(line, wrapWidth(width), { keepsTabs: true, breaksLong: isTruthy(breakLong), atHyphens: isTruthy(hyphens) }).join(
            str(wrap ?? '\n'),
          ),
        )
        .join(str(wrap ?? '\n')),
  ),
  wordcount: defineFilter([], input => str(input).match(/[\p{L}\p{N}_]+/gu)?.length ?? 0),
  escape: defineFilter([], input => escapeHtml(str(input))),
  e: defineFilter([], input => escapeHtml(str(input))),
  forceescape: defineFilter([], input => escapeHtml(str(input))),
  safe: defineFilter([], input => str(input)),
  striptags: defineFilter([], input => unescapeHtml(split(str(input).replace(/<!--.*?-->|<[^>]*>/gs, ''), null, -1).join(' '))),
  format: (input, args, named) => {
    if (args.length > 0 && named.size > 0) throw evaluationError("can't handle positional and keyword arguments at the same time");
    return percentFormat(str(input), named.size > 0 ? new Map(named) : Tuple.fromItems(args));
  },
  urlencode: defineFilter([], urlencode),
  urldecode: defineFilter([], input => urlDecode(textArgument(input, 'the text to decode'))),
  comment: (input, args, named) => {
    const [style = named.get('style') ?? 'plain'] = args;
    return comment(textArgument(input, 'the text of a comment'), str(style), named);
  },
  quote: defineFilter([], input => shellQuote(input === null ? '' : toText(input))),
  split: defineFilter(['sep', 'maxsplit'], (input, [by, most]) => {
    const text = requireDefined(input);
    if (!isText(text)) throw evaluationError(`descriptor 'split' for 'str' objects doesn't apply to a ${repr(text)} object`);
    return split(textOf(text), by, most);
  }),
};
