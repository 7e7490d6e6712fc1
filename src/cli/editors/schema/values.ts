// Building blocks of JSON Schema draft 7, which every editor supports. Editors parse YAML 1.2 and kplay parses 1.1, so `yes` may be a
// boolean or a string.

export type Schema = Readonly<Record<string, unknown>>;
export type Schemas = Readonly<Record<string, Schema | boolean>>;

export const ref = (name: string): Schema => ({ $ref: `#/definitions/${name}` });
/** Draft 7 ignores the siblings of `$ref`. */
export const described = (description: string, schema: Schema): Schema => ({
  description,
  ...('$ref' in schema ? { allOf: [schema] } : schema),
});
export const each = <T>(names: readonly string[], make: (name: string) => T): Readonly<Record<string, T>> =>
  Object.fromEntries(names.map(name => [name, make(name)]));

/** A pattern that matches exactly these names. */
export const oneOfPattern = (names: readonly string[]): string => `^(${names.map(name => name.replaceAll('.', '\\.')).join('|')})$`;
/** Patterns have no flags. */
const anyCase = (words: string): string => words.replaceAll(/[a-z]/g, letter => `[${letter}${letter.toUpperCase()}]`);

export const TEMPLATE = '\\{[{%#]';
/** What YAML 1.1 reads as booleans. */
export const YAML_BOOLEAN = '^([Yy]es|YES|[Nn]o|NO|[Oo]n|ON|[Oo]ff|OFF)$';

export const SCALAR: Schema = { type: ['string', 'number', 'boolean', 'null'] };
export const MAPPING: Schema = { type: ['object', 'null'] };
export const listOf = (items: Schema): Schema => ({ type: ['array', 'null'], items });
/** A mapping of these keys and no others. */
export const only = (properties: Schemas): Schema => ({ ...MAPPING, properties, additionalProperties: false });
/** Allows only keys that match the patterns, with any value. */
export const onlyKeys = (...patterns: readonly string[]): Schema => ({
  patternProperties: each(patterns, () => true),
  additionalProperties: false,
});

/** Accepts either schema. yaml-language-server loses the description with `anyOf`, and offers no values with `if`. */
export const tolerating = (tolerated: Schema, usual: Schema): Schema => ({ oneOf: [usual, { ...tolerated, not: usual }] });
/** Also accepts null, a template, a vaulted value, and strings that match one of the patterns. */
export const orText = (usual: Schema, ...patterns: readonly string[]): Schema =>
  tolerating({ type: ['string', 'null'], pattern: [TEMPLATE, '^\\s*\\$ANSIBLE_VAULT;', ...patterns].join('|') }, usual);

/** Booleans and numbers, including the values that Ansible converts to them. */
export const VALUES: Schemas = {
  boolean: orText(
    tolerating({ type: 'integer', minimum: 0, maximum: 1 }, { type: 'boolean' }),
    `^\\s*(${anyCase('y|yes|on|true|t|n|no|off|false|f')}|[01](\\.0)?)\\s*$`,
  ),
  // With YAML 1.1's 1_000, 0b11 and 1:30.
  number: orText(
    tolerating({ type: 'boolean' }, { type: 'number' }),
    '^\\s*[-+]?(0[bx][\\da-fA-F_]+|[\\d._:]+([eE][-+]?\\d+)?)%?\\s*$',
    YAML_BOOLEAN,
  ),
};
