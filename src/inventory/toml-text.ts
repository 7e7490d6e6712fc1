import { KplayError } from '../model/errors.ts';
import { Moment } from '../ansible/value/datetime.ts';
import { isText, textOf, typeName } from '../ansible/value/kinds.ts';
import { str } from '../ansible/value/repr.ts';
import type { Dict, Value } from '../ansible/value/value.ts';

const LONGEST_INLINE = 100;
const INDENT = '    ';

/** A mapping as TOML, laid out as Python's tomli-w does. Throws E_INVENTORY for what TOML has no words for. */
export const tomlText = (root: Dict): string => [...tableLines(root, '', 'table')].join('');

/** Its own values, then the tables in it. */
function* tableLines(table: Dict, name: string, kind: 'table' | 'entry'): Generator<string> {
  const tables: (readonly [key: string, body: Dict, kind: 'table' | 'entry'])[] = [];
  const values: string[] = [];
  for (const [written, value] of table) {
    const key = keyText(written);
    if (value instanceof Map) tables.push([key, value, 'table']);
    else if (isListOfTables(value)) tables.push(...value.map(entry => [key, entry, 'entry'] as const));
    else values.push(`${key} = ${valueText(value, '')}\n`);
  }
  let isFirst = true;
  if (kind === 'entry' || (name !== '' && (values.length > 0 || tables.length === 0))) {
    isFirst = false;
    yield kind === 'entry' ? `[[${name}]]\n` : `[${name}]\n`;
  }
  yield* values;
  isFirst &&= values.length === 0;
  for (const [key, body, inner] of tables) {
    if (!isFirst) yield '\n';
    isFirst = false;
    yield* tableLines(body, name === '' ? key : `${name}.${key}`, inner);
  }
}

/** Short ones stand on a line of their own in a list. */
const isListOfTables = (value: Value): value is Dict[] => {
  if (!Array.isArray(value) || value.length === 0 || !value.every(item => item instanceof Map)) return false;
  return !value.every(item => {
    const line = `${INDENT}${valueText(item, '')},`;
    return line.length <= LONGEST_INLINE && !line.includes('\n');
  });
};

const keyText = (key: Value): string => {
  if (!isText(key)) throw unwritable(`Invalid mapping key '${str(key)}' of type '${typeName(key)}'. A string is required.`);
  const text = textOf(key);
  return /^[\w-]+$/.test(text) ? text : quoted(text);
};

const valueText = (value: Value, indent: string): string => {
  if (isText(value)) return quoted(textOf(value));
  if (typeof value === 'boolean' || value instanceof Moment) return String(value);
  if (value instanceof Map) {
    const pairs = [...value].map(([key, item]) => `${keyText(key)} = ${valueText(item, '')}`);
    return pairs.length === 0 ? '{}' : `{ ${pairs.join(', ')} }`;
  }
  if (Array.isArray(value)) {
    const inner = indent + INDENT;
    return value.length === 0 ? '[]' : `[\n${value.map(item => `${inner}${valueText(item, inner)},\n`).join('')}${indent}]`;
  }
  if (value === null) throw unwritable("Object of type 'NoneType' is not TOML serializable");
  return str(value);
};

const ESCAPES: Readonly<Record<string, string>> = { '\b': '\\b', '\n': '\\n', '\f': '\\f', '\r': '\\r', '"': '\\"', '\\': '\\\\' };
const quoted = (text: string): string =>
  `"${text.replaceAll(/["\\\p{Cc}]/gu, char => {
    if (char === '\t' || char > '\u007f') return char;
    return ESCAPES[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
  })}"`;

const unwritable = (why: string): KplayError =>
  new KplayError('E_INVENTORY', `The source inventory contains a value that cannot be represented in TOML: ${why}`);
