import { isFields, orderedFields } from '../../model/json.ts';
import type { Fields, Plain } from '../../model/module.ts';

/** JSON with the spaces and sorted keys of Python's json.dumps(sort_keys=True), as scripts grep the `=> {…}` in Ansible's lines. */
export const pythonJson = (value: Plain, indent?: number): string =>
  indent === undefined ? inline(value) : JSON.stringify(sorted(value), null, indent);

const inline = (value: Plain): string => {
  if (isList(value)) return `[${value.map(inline).join(', ')}]`;
  if (!isFields(value)) return JSON.stringify(value);
  return `{${entries(value)
    .map(([key, item]) => `${JSON.stringify(key)}: ${inline(item)}`)
    .join(', ')}}`;
};

const sorted = (value: Plain): Plain => {
  if (isList(value)) return value.map(sorted);
  return isFields(value) ? orderedFields(entries(value).map(([key, item]) => [key, sorted(item)])) : value;
};

const isList = (value: Plain): value is readonly Plain[] => Array.isArray(value);
const entries = (fields: Fields): [string, Plain][] => Object.entries(fields).toSorted(([a], [b]) => (a < b ? -1 : 1));
