import { integerArgument, textArgument } from '../../value/call.ts';
import { evaluationError } from '../../value/errors.ts';
import { isTruthy } from '../../value/kinds.ts';
import { str, toText } from '../../value/repr.ts';
import { Tuple, type Value } from '../../value/value.ts';
import { type Match, type PythonRegex, pythonRegex } from '../../value/text/python-regex.ts';
import { type Filters, defineFilter } from './define.ts';

const flags = (ignoreCase: Value, multiline: Value): { ignoreCase: boolean; multiline: boolean } => ({
  ignoreCase: isTruthy(ignoreCase),
  multiline: isTruthy(multiline),
});

const regexSearch = (text: string, pattern: PythonRegex, references: readonly Value[]): Value => {
  const names = references.map(reference => {
    const [, name, digits] = /^\\g<(\S+)>|^\\(\d+)/.exec(str(reference)) ?? [];
    const wanted = name ?? digits;
    if (wanted === undefined) throw evaluationError('Unknown argument');
    return wanted;
  });
  const match = pattern.exec(text);
  if (!match) return null;
  if (names.length === 0) return match[0];
  return names.map(name => {
    const index = /^\d+$/.test(name) ? Number(name) : pattern.groupIndex(name);
    if (index === undefined || index >= match.length) throw evaluationError('no such group');
    return match[index] ?? null;
  });
};

const found = (match: Match): Value => {
  const groups = match.slice(1);
  const [only = ''] = groups;
  if (groups.length === 0) return match[0];
  return groups.length === 1 ? only : Tuple.fromItems(groups.map(group => group ?? ''));
};

const PYTHON_SPECIAL = /[\t\n\v\f\r !"#$%&'()*+,\-./:;<=>?@[\\\]^`{|}~]/g;
const NOT_ESCAPED = '!"%\',/:;<=>@`';
const CONTROL_NAMES: Readonly<Record<string, string>> = { '\n': '\\\n', '\t': '\\\t', '\r': '\\\r', '\v': '\\\v', '\f': '\\\f' };
const regexEscape = (text: string, kind: string): string => {
  switch (kind) {
    case 'python':
      return text.replace(PYTHON_SPECIAL, char => CONTROL_NAMES[char] ?? (NOT_ESCAPED.includes(char) ? char : `\\${char}`));
    case 'posix_basic':
      return text.replace(/[\].[^$*\\]/g, '\\$&');
    case 'posix_extended':
      throw evaluationError(`Regex type (${kind}) not yet implemented`);
    default:
      throw evaluationError(`Invalid regex type (${kind})`);
  }
};

export const regexFilters: Filters = {
  regex_replace: defineFilter(
    ['pattern', 'replacement', 'ignorecase', 'multiline', 'count', 'mandatory_count'],
    (input, [pattern = '', replacement = '', ignoreCase = false, multiline = false, count, mandatory]) => {
      const regex = pythonRegex(textArgument(pattern, 'the pattern'), flags(ignoreCase, multiline));
      const result = regex.replace(toText(input), str(replacement), integerArgument(count, 0));
      const wanted = integerArgument(mandatory, 0);
      if (wanted !== 0 && wanted !== result.count)
        throw evaluationError(
          `'${str(pattern)}' should match ${wanted} times, but matches ${integerArgument(count, 0)} times in '${str(input)}'`,
        );
      return result.text;
    },
  ),
  regex_search: (input, [pattern, ...references], named) => {
    const { ignoreCase, multiline } = flags(named.get('ignorecase') ?? false, named.get('multiline') ?? false);
    return regexSearch(
      toText(input),
      pythonRegex(textArgument(named.get('regex') ?? pattern, 'the pattern'), { ignoreCase, multiline }),
      references,
    );
  },
  regex_findall: defineFilter(
    ['regex', 'multiline', 'ignorecase'],
    (input, [regex = '', multiline = false, ignoreCase = false]) =>
      [...pythonRegex(textArgument(regex, 'the pattern'), flags(ignoreCase, multiline)).matchAll(toText(input))].map(found),
    1,
  ),
  regex_escape: defineFilter(['re_type'], (input, [kind = 'python']) => regexEscape(toText(input), str(kind))),
};
