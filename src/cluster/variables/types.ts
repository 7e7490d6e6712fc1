import { isIP } from 'node:net';
import * as z from 'zod';

/** The type of a variable. */
export interface VariableType {
  /** What text from `-e` or an INI file is converted to. */
  readonly kind: 'text' | 'boolean' | 'number' | 'list' | 'dict';
  /** Completes "NAME is …" in messages and in the reference. */
  readonly expected: string;
  readonly schema: z.ZodType;
  /** The values that it, or each of its items, can have. */
  readonly choices?: readonly string[];
}

const either = (words: readonly string[]): string => `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
const textLike = (expected: string, isValid: (text: string) => boolean): VariableType => ({
  kind: 'text',
  expected,
  schema: z.string().refine(isValid),
});
const integer = (expected: string, schema: z.ZodType): VariableType => ({ kind: 'number', expected, schema });

const isHost = (text: string): boolean => isIP(text) !== 0 || (/^\w[\w.-]*$/.test(text) && !/^[\d.]+$/.test(text));
const isCidr = (text: string): boolean => {
  const [, address = '', bits = ''] = /^(.*)\/(\d{1,3})$/.exec(text) ?? [];
  return isIP(address) !== 0 && Number(bits) <= (isIP(address) === 4 ? 32 : 128);
};

/** A function, so that runs of other playbooks do not pay for building schemas. */
export const variableTypes = () => ({
  // INI and YAML read a name such as 2024 as a number.
  text: { kind: 'text', expected: 'a string', schema: z.union([z.string(), z.number()]) } satisfies VariableType,
  boolean: { kind: 'boolean', expected: 'true or false', schema: z.boolean() } satisfies VariableType,
  seconds: { kind: 'number', expected: 'a number of seconds', schema: z.number().min(0) } satisfies VariableType,
  count: integer('an integer, 0 or more', z.int().min(0)),
  positive: integer('an integer, 1 or more', z.int().min(1)),
  port: integer('a port number', z.int().min(1).max(65_535)),
  between: (min: number, max: number) => integer(`an integer from ${min} to ${max}`, z.int().min(min).max(max)),
  path: textLike('a path', text => text !== ''),
  absolutePath: textLike('an absolute path', text => text.startsWith('/')),
  host: textLike('an IP address or a DNS name', isHost),
  // Adopted clusters may be dual-stack.
  cidr: textLike('a network in CIDR notation, such as 10.244.0.0/16', text => text.split(',').every(isCidr)),
  url: textLike('an http or https URL', text => /^https?:\/\/[^\s/]\S*$/.test(text)),
  image: textLike('an image reference', text => /^\S+$/.test(text)),
  matching: (expected: string, pattern: RegExp) => textLike(expected, text => pattern.test(text)),
  textOr: (expected: string, pattern: RegExp): VariableType => ({
    kind: 'text',
    expected,
    schema: z.union([z.int().min(1), z.string().regex(pattern)]),
  }),
  choice: (...choices: readonly string[]): VariableType => ({ kind: 'text', expected: either(choices), schema: z.enum(choices), choices }),
  orEmpty: (type: VariableType): VariableType => ({
    ...type,
    expected: `${type.expected}, or empty`,
    schema: z.union([type.schema, z.literal(['', null])]),
  }),
  list: (of: string, { schema, choices }: Pick<VariableType, 'schema' | 'choices'>): VariableType => ({
    kind: 'list',
    expected: `a list of ${of}`,
    schema: z.array(schema),
    ...(choices && { choices }),
  }),
  dict: (expected = 'a dict', schema: z.ZodType = z.record(z.string(), z.unknown())): VariableType => ({ kind: 'dict', expected, schema }),
});
export type VariableTypes = ReturnType<typeof variableTypes>;

export interface Variable {
  readonly type: VariableType;
  readonly description: string;
  /** The default in words, where it depends on the host or the inventory. Otherwise the reference evaluates the role's default. */
  readonly default?: string;
  /** No cluster has ever worked with an invalid value, so it is an error with `kube_defaults: 1` too. */
  readonly isAlwaysStrict?: boolean;
  /** It is an argument of these runbooks: a name such as `force` may mean something else in the inventory and in other playbooks. */
  readonly runbooks?: readonly string[];
}
export type Variables = Readonly<Record<string, Variable>>;

export const variable = (type: VariableType, description: string, more: Omit<Variable, 'type' | 'description'> = {}): Variable => ({
  type,
  description,
  ...more,
});

/** A variable that only these runbooks take, with `-e`. */
export const argument = (runbooks: string, type: VariableType, description: string, byDefault = 'required'): Variable =>
  variable(type, description, { runbooks: runbooks.split(' ').map(name => `${name}.yaml`), default: byDefault });
