import { TimeValue } from './datetime.ts';
import { undefinedError } from './errors.ts';
import { Builtin, Bytes, isMapping, NamedTuple, pairsOf, RangeOrView, VerbatimText, PyType } from './kinds.ts';
import { backslashEscape } from './text/codecs.ts';
import { Float, Tuple, Undefined, type Value } from './value.ts';

/** Python's float.__repr__: the shortest text that reads back the same. */
export const floatRepr = (value: number): string => {
  if (Number.isNaN(value)) return 'nan';
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf';
  if (Object.is(value, -0)) return '-0.0';
  const size = Math.abs(value);
  if (size !== 0 && (size >= 1e16 || size < 1e-4)) return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
  const text = String(value);
  return text.includes('.') ? text : `${text}.0`;
};

const named: Readonly<Record<string, string>> = { '\\': '\\\\', '\n': '\\n', '\r': '\\r', '\t': '\\t' };
const UNPRINTABLE = /[\\\n\r\t]|(?! )[\p{C}\p{Z}]/gu;

/** Python's str.__repr__. */
export const textRepr = (text: string): string => {
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'";
  const body = text.replace(UNPRINTABLE, char => named[char] ?? backslashEscape(char));
  return quote + (quote === "'" ? body.replaceAll("'", "\\'") : body) + quote;
};

const undefinedRepr = ({ message, lenient, variable }: Undefined): string => {
  if (lenient) return 'Undefined';
  const name = /^'(\w+)' is undefined$/.exec(message)?.[1];
  return name === undefined
    ? `AnsibleUndefined(hint=${textRepr(message)}, obj=missing, name=${variable === undefined ? 'None' : textRepr(variable)})`
    : `AnsibleUndefined(hint=None, obj=missing, name='${name}')`;
};
const items = (values: readonly Value[]): string => values.map(repr).join(', ');

/** Python's repr(value). An undefined one has a repr too, which Ansible does not print: a template's result must be defined throughout. */
export const repr = (value: Value): string => {
  if (value === null) return 'None';
  switch (typeof value) {
    case 'string':
      return textRepr(value);
    case 'boolean':
      return value ? 'True' : 'False';
    case 'number':
      return Math.abs(value) < 1e21 ? String(value) : String(BigInt(value));
    case 'bigint':
      return String(value);
  }
  if (value instanceof Float) return floatRepr(value.value);
  if (value instanceof NamedTuple && value.label !== '')
    return `${value.label}(${value.map((item, at) => `${value.names[at]}=${repr(item)}`).join(', ')})`;
  if (value instanceof Tuple) return value.length === 1 ? `(${items(value)},)` : `(${items(value)})`;
  if (value instanceof RangeOrView && value.typeName === 'set') return value.length === 0 ? 'set()' : `{${items(value)}}`;
  if (value instanceof RangeOrView) return value.label || `${value.typeName}([${items(value)}])`;
  if (Array.isArray(value)) return `[${items(value)}]`;
  if (value instanceof Bytes) return `b${textRepr(value.bytes.toString('latin1')).replace(/[\x80-\xff]/g, backslashEscape)}`;
  if (value instanceof VerbatimText) return textRepr(value.text);
  if (value instanceof Undefined) return undefinedRepr(value);
  if (value instanceof Builtin) return `<${value.label}>`;
  if (value instanceof PyType) return `<class '${value.name}'>`;
  if (value instanceof TimeValue) return value.repr();
  if (isMapping(value))
    return `{${pairsOf(value)
      .map(([key, item]) => `${repr(key)}: ${repr(item)}`)
      .join(', ')}}`;
  return `<${value.typeName} object>`;
};

/** Python's str(value). */
export const str = (value: Value): string => {
  if (typeof value === 'string') return value;
  if (value instanceof VerbatimText && !(value instanceof Bytes)) return value.text;
  if (value instanceof Undefined) {
    if (value.lenient) return '';
    throw undefinedError(value);
  }
  return value instanceof TimeValue ? value.toString() : repr(value);
};

/** Ansible's to_text(value), which differs from str() in that it decodes bytes. */
export const toText = (value: Value): string => (value instanceof Bytes ? value.text : str(value));

/** Python's ascii(value). */
export const ascii = (value: Value): string => repr(value).replace(/[\x80-\u{10ffff}]/gu, backslashEscape);
