import { withoutCollection } from '../../model/builtin.ts';
import { applyOperator } from '../value/arithmetic.ts';
import type { BoundArguments } from '../value/call.ts';
import { isLower, isUpper } from '../value/text/letter-case.ts';
import { contains, equals, identical, inOrder } from '../value/compare.ts';
import { requireDefined, evaluationError, unsupportedError } from '../value/errors.ts';
import { getValue } from '../value/dict.ts';
import { iterate } from '../value/iterate.ts';
import { isDict, isInteger, isList, isMapping, isNumber, isString, isText, toNumber, isTruthy, unwrapText } from '../value/kinds.ts';
import { str, toText } from '../value/repr.ts';
import { VaultedText } from '../value/vaulted.ts';
import { isVaulted } from '../vault/envelope.ts';
import { Float, PyObject, Undefined, type Value } from '../value/value.ts';
import { withCollection, defineTest } from './filters/define.ts';
import { ipTests } from './filters/ip-tests.ts';
import { splitUrl } from './filters/logic.ts';
import { pythonRegex } from '../value/text/python-regex.ts';
import type { Test } from './evaluation.ts';
import { compareVersions, type VersionType } from './version.ts';

const of = (check: (value: Value) => boolean): Test => defineTest([], check);
const defineComparison = (check: (value: Value, other: Value) => boolean): Test =>
  defineTest(['other'], (value, [other = null]) => check(value, other), 1);

/** A registered result's field; anything but a dict is an error. */
const field = (result: Value, name: string, test: string): Value | undefined => {
  const value = requireDefined(result);
  if (!isDict(value)) throw evaluationError(`The '${test}' test expects a dictionary`);
  return getValue(value, name);
};
const flag = (result: Value, name: string): boolean => isTruthy(field(result, name, name) ?? false);
const changed = (result: Value): boolean => {
  const own = field(result, 'changed', 'changed');
  if (own !== undefined) return isTruthy(own);
  const results = field(result, 'results', 'changed');
  return isList(results) && results.some(item => isDict(item) && isTruthy(getValue(item, 'changed') ?? false));
};
const asynchronous = (result: Value, name: 'started' | 'finished'): boolean => {
  const value = field(result, name, name);
  return value === undefined || equals(value, 1);
};
const timedOut = (result: Value): boolean => {
  const value = field(result, 'timedout', 'timedout');
  return isDict(value) && isTruthy(getValue(value, 'period') ?? false);
};
const failed = of(result => flag(result, 'failed'));
const succeeded = of(result => !flag(result, 'failed'));
const skipped = of(result => flag(result, 'skipped'));

const matches = (value: Value, [pattern = '', ignoreCase = false, multiline = false]: BoundArguments, type: string): boolean => {
  const compiled = pythonRegex(str(pattern), { ignoreCase: isTruthy(ignoreCase), multiline: isTruthy(multiline) });
  if (type === 'match') return compiled.matchesStart(toText(value));
  if (type === 'fullmatch') return compiled.matchesWhole(toText(value));
  if (type === 'search' || type === 'findall') return compiled.test(toText(value));
  throw unsupportedError(`the match_type '${type}'`);
};
const regex = (type: string): Test => defineTest(['pattern', 'ignorecase', 'multiline'], (value, bound) => matches(value, bound, type));

const OPERATORS: Readonly<Record<string, (order: number) => boolean>> = {
  eq: order => order === 0,
  ne: order => order !== 0,
  lt: order => order < 0,
  le: order => order <= 0,
  gt: order => order > 0,
  ge: order => order >= 0,
};
const SIGNS: Readonly<Record<string, string>> = {
  '==': 'eq',
  '=': 'eq',
  '!=': 'ne',
  '<>': 'ne',
  '<': 'lt',
  '<=': 'le',
  '>': 'gt',
  '>=': 'ge',
};
const VERSION_TYPES: readonly VersionType[] = ['loose', 'strict', 'semver', 'semantic', 'pep440'];
const versionType = (strict: Value, name: Value): VersionType => {
  if (strict !== null && name !== null) throw evaluationError("Cannot specify both 'strict' and 'version_type'");
  if (isTruthy(strict)) return 'strict';
  if (name === null || !isTruthy(name)) return 'loose';
  const type = VERSION_TYPES.find(known => known === str(name));
  if (!type)
    throw evaluationError(`Invalid version type (${str(name)}). Must be one of ${VERSION_TYPES.map(known => `'${known}'`).join(', ')}`);
  return type;
};
const version: Test = defineTest(
  ['version', 'operator', 'strict', 'version_type'],
  (value, [other = null, operator = 'eq', strict = null, type = null]) => {
    const kind = versionType(strict, type);
    if (!isTruthy(value)) throw evaluationError('Input version value cannot be empty');
    if (!isTruthy(other)) throw evaluationError('Version parameter to compare against cannot be empty');
    const check = OPERATORS[SIGNS[str(operator)] ?? str(operator)];
    if (!check) throw evaluationError(`Invalid operator type (${str(operator)}). Must be one of ${Object.keys(SIGNS).join(', ')}`);
    return check(compareVersions(str(value), str(other), kind));
  },
  1,
);

const WORDS: ReadonlyMap<string, boolean> = new Map([
  ...['y', 'yes', 'on', '1', 'true', 't'].map((word): [string, boolean] => [word, true]),
  ...['n', 'no', 'off', '0', 'false', 'f'].map((word): [string, boolean] => [word, false]),
]);
const truthy = (value: Value, convert: Value): boolean => {
  if (!isTruthy(convert)) return isTruthy(value);
  const word = WORDS.get(str(unwrapText(value)).toLowerCase().trim());
  return word ?? isTruthy(value);
};

const sameMembers = (value: Value, other: Value): boolean => iterate(value).every(item => contains(iterate(other) as Value[], item));
const remainder = (value: Value, by: Value): number => toNumber(applyOperator('%', value, by) as number);

const path = (kind: 'file' | 'directory' | 'link' | 'any', follow: boolean): Test =>
  defineTest([], (value, _, context) => {
    const found = context.io.kind(str(value), follow);
    return kind === 'any' ? found !== undefined : found === kind;
  });
const isUri = (value: Value, schemes: Value): boolean => {
  const scheme = splitUrl(str(value)).get('scheme') ?? null;
  return schemes === null || !isTruthy(schemes) || contains(schemes, scheme);
};

const absolute = of(value => str(value).startsWith('/'));
const subset = defineComparison(sameMembers);
const superset = defineComparison((value, other) => sameMembers(other, value));
const nan = of(value => isNumber(value) && Number.isNaN(toNumber(value)));
const sequence = of(value => isText(value) || Array.isArray(value) || isMapping(value));
const link = path('link', false);
const sameFile: Test = defineTest(
  ['other'],
  (value, [other = null], context) => context.io.realPath(str(value)) === context.io.realPath(str(other)),
  1,
);
const mount: Test = defineTest([], (value, _, context) => context.io.isMount(str(value)));
const equal = defineComparison(equals);
const different = defineComparison((value, other) => !equals(value, other));
const order = (sign: '<' | '<=' | '>' | '>='): Test => defineComparison((value, other) => inOrder(sign, value, other));
const numberOnly = (check: (value: Value) => boolean): Test => of(value => check(requireDefined(value)));

const jinja: Readonly<Record<string, Test>> = {
  defined: of(value => !(value instanceof Undefined)),
  undefined: of(value => value instanceof Undefined),
  none: of(value => value === null),
  // Ansible's encrypted text is no str, even where it is used as one.
  string: of(value => isString(value) && !(value instanceof VaultedText)),
  number: of(isNumber),
  integer: of(value => isInteger(value) && typeof value !== 'boolean'),
  float: of(value => value instanceof Float),
  boolean: of(value => typeof value === 'boolean'),
  true: of(value => value === true),
  false: of(value => value === false),
  mapping: of(isMapping),
  sequence,
  iterable: of(value => isText(value) || Array.isArray(value) || isMapping(value) || value instanceof Undefined),
  callable: of(value => value instanceof PyObject && value.call !== undefined),
  escaped: of(() => false),
  lower: of(value => isLower(str(value))),
  upper: of(value => isUpper(str(value))),
  odd: numberOnly(value => remainder(value, 2) === 1),
  even: numberOnly(value => remainder(value, 2) === 0),
  divisibleby: defineComparison((value, by) => remainder(value, by) === 0),
  sameas: defineComparison(identical),
  in: defineComparison((value, other) => contains(other, value)),
  eq: equal,
  equalto: equal,
  '==': equal,
  ne: different,
  '!=': different,
  lt: order('<'),
  lessthan: order('<'),
  '<': order('<'),
  le: order('<='),
  '<=': order('<='),
  gt: order('>'),
  greaterthan: order('>'),
  '>': order('>'),
  ge: order('>='),
  '>=': order('>='),
  filter: defineTest([], (value, _, context) => context.services.filter(str(value)) !== undefined),
  test: of(value => findTest(str(value)) !== undefined),
};

const ansible: Readonly<Record<string, Test>> = {
  failed,
  failure: failed,
  succeeded,
  success: succeeded,
  successful: succeeded,
  changed: of(changed),
  change: of(changed),
  skipped,
  skip: skipped,
  unreachable: of(result => flag(result, 'unreachable')),
  reachable: of(result => !flag(result, 'unreachable')),
  started: of(result => asynchronous(result, 'started')),
  finished: of(result => asynchronous(result, 'finished')),
  timedout: of(timedOut),
  match: regex('match'),
  search: regex('search'),
  regex: defineTest(['pattern', 'ignorecase', 'multiline', 'match_type'], (value, bound) =>
    matches(value, bound, str(bound[3] ?? 'search')),
  ),
  version,
  version_compare: version,
  any: of(value => iterate(value).some(isTruthy)),
  all: of(value => iterate(value).every(isTruthy)),
  truthy: defineTest(['convert_bool'], (value, [convert = false]) => truthy(requireDefined(value), convert)),
  falsy: defineTest(['convert_bool'], (value, [convert = false]) => !truthy(requireDefined(value), convert)),
  vault_encrypted: of(value => value instanceof VaultedText && isVaulted(value.ciphertext)),
  vaulted_file: defineTest([], (value, _, context) => context.io.isVaulted(str(value))),
  subset,
  issubset: subset,
  superset,
  issuperset: superset,
  contains: defineComparison(contains),
  nan,
  isnan: nan,
  uri: defineTest(['schemes'], (value, [schemes = null]) => isUri(value, schemes)),
  url: defineTest(['schemes'], (value, [schemes = null]) => {
    const parts = splitUrl(str(value));
    return isUri(value, schemes) && (parts.get('netloc') !== '' || parts.get('scheme') === 'file');
  }),
  urn: of(value => isUri(value, ['urn'])),
  directory: path('directory', true),
  is_dir: path('directory', true),
  file: path('file', true),
  is_file: path('file', true),
  link,
  is_link: link,
  exists: path('any', true),
  link_exists: path('any', false),
  mount,
  is_mount: mount,
  abs: absolute,
  is_abs: absolute,
  same_file: sameFile,
  is_same_file: sameFile,
};

const tests: ReadonlyMap<string, Test> = new Map(Object.entries({ ...jinja, ...ansible, ...withCollection('ansible.utils', ipTests) }));

/** A test by its short name or its FQCN. */
export const findTest = (name: string): Test | undefined => tests.get(withoutCollection(name));
export const testNames = (): Iterable<string> => tests.keys();
