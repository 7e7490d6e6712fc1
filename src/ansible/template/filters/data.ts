import { createHash } from 'node:crypto';
import { bytesFromText } from '../../../model/text/bytes-as-text.ts';
import { integerArgument, numberArgument } from '../../value/call.ts';
import { requireDefined, evaluationError, unsupportedError } from '../../value/errors.ts';
import { iterate } from '../../value/iterate.ts';
import { fromJson, type JsonLayout, toJson } from '../../value/json.ts';
import { Bytes, isText, VerbatimText, textOf, isTruthy } from '../../value/kinds.ts';
import { decode, encode } from '../../value/text/codecs.ts';
import { repr, str, toText } from '../../value/repr.ts';
import type { Value } from '../../value/value.ts';
import { withCiphertext } from '../../value/vaulted.ts';
import { prettyPrint } from '../pretty-print.ts';
import { toYaml, type YamlLayout } from '../yaml/emitter.ts';
import type { ScalarStyle } from '../yaml/scalar.ts';
import type { Filter } from '../evaluation.ts';
import { type Filters, defineFilter } from './define.ts';

type Given = ReadonlyMap<string, Value>;
const indentOf = (value: Value | undefined): number | string | undefined => {
  if (value === undefined || value === null) return undefined;
  return isText(value) ? textOf(value) : integerArgument(value, 0);
};
const separatorsOf = (value: Value | undefined): Pick<JsonLayout, 'separators'> => {
  if (value === undefined || value === null) return {};
  const [item, key, extra] = iterate(value).map(str);
  if (item === undefined || key === undefined || extra !== undefined) throw evaluationError('separators must be a pair');
  return { separators: [item, key] };
};
const jsonLayout = (named: Given): JsonLayout => ({
  indent: indentOf(named.get('indent')),
  sortKeys: isTruthy(named.get('sort_keys') ?? false),
  ascii: isTruthy(named.get('ensure_ascii') ?? true),
  allowNan: isTruthy(named.get('allow_nan') ?? true),
  ...separatorsOf(named.get('separators')),
});
const jsonText = (input: Value, named: Given, layout: JsonLayout): Value => {
  if (isTruthy(named.get('preprocess_unsafe') ?? false)) throw unsupportedError('preprocess_unsafe in to_json');
  return new VerbatimText(toJson(isTruthy(named.get('vault_to_text') ?? true) ? input : withCiphertext(input), layout));
};

const toNiceJson: Filter = (input, [indent = 4, sort = true], named) =>
  jsonText(input, named, { ...jsonLayout(new Map([['indent', indent], ['sort_keys', sort], ...named])), separators: [',', ': '] });
/** Jinja's own: safe inside HTML. */
const toHtmlJson: Filter = (input, [indent], named) =>
  toJson(input, { indent: indentOf(indent ?? named.get('indent')), sortKeys: true }).replace(
    /[<>&']/g,
    char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

const STYLES: Readonly<Record<string, ScalarStyle>> = { '"': 'double', "'": 'single', '|': 'literal' };
const yamlLayout = (named: Given): Omit<YamlLayout, 'indent' | 'flow'> => {
  const given = (name: string): string => (isTruthy(named.get(name) ?? null) ? str(named.get(name) ?? null) : '');
  const unsupported = ['canonical', 'version', 'tags', 'stream'].find(name => given(name) !== '');
  if (unsupported !== undefined) throw unsupportedError(`${unsupported} in to_yaml`);
  if (given('default_style') === '>' || given('encoding').startsWith('utf-16'))
    throw unsupportedError('folded style and UTF-16 in to_yaml');
  return {
    style: STYLES[given('default_style')],
    lineBreak: /^\r\n?$/.test(given('line_break')) ? given('line_break') : '\n',
    width: Math.trunc(numberArgument(named.get('width'), 80)),
    sortKeys: named.get('sort_keys') !== null && isTruthy(named.get('sort_keys') ?? true),
    explicitStart: isTruthy(named.get('explicit_start') ?? false),
    explicitEnd: isTruthy(named.get('explicit_end') ?? false),
  };
};
const flowStyle = (value: Value | undefined, otherwise: YamlLayout['flow']): YamlLayout['flow'] => {
  if (value === undefined) return otherwise;
  if (value === null) return 'leaves';
  return isTruthy(value) ? 'all' : 'none';
};

const textual = (input: Value): string => {
  const value = requireDefined(input);
  if (!isText(value)) throw evaluationError(`the JSON object must be str, bytes or bytearray, not ${str(value)}`);
  return textOf(value);
};

const bytesOf = (value: Value, encoding = 'utf-8'): Buffer => {
  if (value instanceof Bytes) return value.bytes;
  return encoding === 'utf-8' ? bytesFromText(str(value)) : encode(str(value), encoding, 'surrogateescape');
};

/** Python skips what is no digit, but wants the digits to be whole bytes. */
const padded = (text: string): string => {
  let digits = '';
  for (const [, run = '', padding = ''] of text.replace(/[^A-Za-z\d+/=]/g, '').matchAll(/([^=]*)(=*)/g)) {
    digits += run;
    if (digits.length % 4 >= 2 && (digits.length % 4) + padding.length >= 4) return digits;
  }
  if (digits.length % 4 !== 0) throw evaluationError('Incorrect padding');
  return digits;
};

const HASHES = [
  'md5',
  'sha1',
  'sha224',
  'sha256',
  'sha384',
  'sha512',
  'sha3-224',
  'sha3-256',
  'sha3-384',
  'sha3-512',
  'blake2b512',
  'blake2s256',
  'sha512-224',
  'sha512-256',
  'ripemd160',
  'sm3',
];
const hash = (input: Value, kind: string): string => {
  const name = kind
    .toLowerCase()
    .replaceAll('_', '-')
    .replace(/^blake2b$/, 'blake2b512')
    .replace(/^blake2s$/, 'blake2s256');
  if (!HASHES.includes(name)) throw evaluationError(`unsupported hash type ${kind}`);
  return createHash(name).update(bytesOf(input)).digest('hex');
};

const UUID_NAMESPACE = '361E6D51-FAEC-444A-9079-341386DA8E2E';
/** RFC 9562 version 5. */
const uuid5 = (text: string, namespace: string): string => {
  const space = namespace.replace(/urn:|uuid:|[-{}]/g, '');
  if (!/^[\da-fA-F]{32}$/.test(space))
    throw evaluationError(`Invalid value '${namespace}' for 'namespace': badly formed hexadecimal UUID string`);
  const bytes = createHash('sha1').update(Buffer.from(space, 'hex')).update(text).digest().subarray(0, 16);
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x50;
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
};

export const dataFilters: Filters = {
  to_json: (input, args, named) => {
    if (args.length > 0) throw evaluationError(`dumps() takes 1 positional argument but ${args.length + 1} were given`);
    return jsonText(input, named, jsonLayout(named));
  },
  to_nice_json: toNiceJson,
  tojson: toHtmlJson,
  // What Ansible 2.19 makes of containers Python's pprint does not know.
  pprint: defineFilter([], (input, _, { native }) => (native && !isText(input) ? repr(input) : prettyPrint(input))),
  from_json: defineFilter([], input => fromJson(textual(input))),
  to_yaml: (input, _, named) =>
    new VerbatimText(
      toYaml(input, {
        ...yamlLayout(named),
        indent: integerArgument(named.get('indent'), 2),
        flow: flowStyle(named.get('default_flow_style'), 'leaves'),
      }),
    ),
  to_nice_yaml: (input, [indent], named) =>
    new VerbatimText(toYaml(input, { ...yamlLayout(named), indent: integerArgument(indent ?? named.get('indent'), 4), flow: 'none' })),
  from_yaml: defineFilter([], (input, _, context) => {
    const value = requireDefined(input);
    return isText(value) ? context.io.parseYaml(textOf(value)) : value;
  }),
  from_yaml_all: defineFilter([], (input, _, context) => {
    const value = requireDefined(input);
    return isText(value) ? [...context.io.parseYamlAll(textOf(value))] : value;
  }),
  b64encode: defineFilter(['encoding'], (input, [name = 'utf-8']) => bytesOf(input, str(name)).toString('base64')),
  b64decode: defineFilter(['encoding'], (input, [name = 'utf-8']) =>
    decode(Buffer.from(padded(toText(input)), 'base64'), str(name), 'surrogateescape'),
  ),
  hash: defineFilter(['hashtype'], (input, [kind = 'sha1']) => hash(input, str(kind))),
  md5: defineFilter([], input => hash(input, 'md5')),
  sha1: defineFilter([], input => hash(input, 'sha1')),
  checksum: defineFilter([], input => hash(input, 'sha1')),
  to_uuid: defineFilter(['namespace'], (input, [namespace = UUID_NAMESPACE]) => uuid5(toText(input), str(namespace))),
};
