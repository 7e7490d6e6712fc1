import { mistakeIn, UNKNOWN } from '../../cluster/variables/check.ts';
import type { VariableSchema } from '../../cluster/variables/schema.ts';
import type { VariableType } from '../../cluster/variables/types.ts';
import { KplayError } from '../../model/errors.ts';
import { isTemplate } from '../../ansible/playbook/fields.ts';
import { parseLiteral } from '../../ansible/value/literal.ts';
import { jsonKey, toPlain } from '../../ansible/value/plain.ts';
import { Float, type Value } from '../../ansible/value/value.ts';
import { VaultedText } from '../../ansible/value/vaulted.ts';
import type { Vars } from '../../ansible/vars/layered.ts';
import { parseYaml } from '../../ansible/yaml/parse.ts';

/** A value as the schema sees it. Nothing is templated or decrypted. */
export const checkable = (value: Value): unknown => {
  if (value instanceof VaultedText || isTemplate(value)) return UNKNOWN;
  if (value instanceof Float) return value.value;
  if (Array.isArray(value)) return Array.from(value, checkable);
  return value instanceof Map ? Object.fromEntries([...value].map(([key, item]) => [jsonKey(key), checkable(item)])) : toPlain(value);
};

/** The value in its variable's type. One that is valid as it is, or that no conversion makes valid, is returned unchanged. */
export const coerce = (type: VariableType, value: Value): Value => {
  const isValid = (one: Value): boolean => mistakeIn('', type, checkable(one)) === undefined;
  return isValid(value) ? value : (conversionsOf(type, value).find(isValid) ?? value);
};

/** The variables that `coerce` changes, with their new values. */
export const coercedIn = (vars: Vars, schema: VariableSchema): Vars =>
  new Map(
    [...vars].flatMap(([name, value]): [string, Value][] => {
      const type = schema.get(name)?.type;
      const typed = type ? coerce(type, value) : value;
      return typed === value ? [] : [[name, typed]];
    }),
  );

const conversionsOf = ({ kind, choices }: VariableType, value: Value): readonly Value[] => {
  // YAML reads a bare `off` as false.
  if (value === false && choices?.includes('off')) return ['off'];
  if (kind === 'boolean' && (value === 0 || value === 1)) return [value === 1];
  if (typeof value !== 'string') return [];
  const text = value.trim();
  if (kind === 'boolean') return booleanOf(text);
  if (kind === 'number') return literalOf(text);
  if (kind === 'text') return [];
  if (/^[[{]/.test(text)) return [...literalOf(text), ...flowYamlOf(text)];
  if (kind === 'dict') return [];
  const items = text === '' ? [] : text.split(',').map(item => item.trim());
  return [items, items.map(item => parseLiteral(item) ?? item)];
};

/** The spellings of the `bool` filter, so that a conversion never changes what a role has made of a value. */
const booleanOf = (text: string): readonly Value[] => {
  if (/^(?:true|yes|on|1)$/i.test(text)) return [true];
  return /^(?:false|no|off|0)$/i.test(text) ? [false] : [];
};

const literalOf = (text: string): readonly Value[] => [parseLiteral(text, { json: true })].filter(value => value !== undefined);

const flowYamlOf = (text: string): readonly Value[] => {
  try {
    return [parseYaml(text, '-e').value];
  } catch (error) {
    // The text stays as it is, and validation reports it.
    if (error instanceof KplayError) return [];
    throw error;
  }
};
