import * as z from 'zod';
import { ExactNumber } from '../../model/exact-number.ts';
import type { VariableType } from './types.ts';

// Inventories are loosely typed: 7 and "7" are the same setting, and so are null, '' and {}. These read a value as a template does.

/** The text that a template prints for a scalar. Empty for a list or a dict. */
export const textOf = (value: unknown): string => {
  if (typeof value === 'string' || typeof value === 'number' || value instanceof ExactNumber) return value.toString();
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  return value === null ? 'None' : '';
};

/** Jinja's `int` filter: 0 for what is not a number. */
export const integerOf = (value: unknown): number => Math.trunc(Number(typeof value === 'boolean' ? value : textOf(value))) || 0;

const isCollection = (value: unknown): value is object => typeof value === 'object' && value !== null && !(value instanceof ExactNumber);

/** Jinja's truth value: an empty list or dict is false. */
export const isSet = (value: unknown): boolean => (isCollection(value) ? Object.keys(value).length > 0 : Boolean(value?.valueOf()));

/** The fields of a dict. Any other value has none. */
export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  isCollection(value) && !Array.isArray(value) ? { ...value } : {};

/** A scalar whose text matches, whether it was written as a string or as a number. It is never converted. */
export const printed = (expected: string, pattern: RegExp): VariableType => ({
  kind: 'text',
  expected,
  schema: z.unknown().refine(value => pattern.test(textOf(value))),
});

/** A dict whose keys match. */
export const keyed = (keys: RegExp, values: z.ZodType = z.unknown()): z.ZodType => z.record(z.string().regex(keys), values);

/** A dict, or any empty value. Not a union, which would report a templated field as a mistake in the whole dict. */
export const optionalDict = (expected: string): VariableType => ({
  kind: 'dict',
  expected,
  schema: z.preprocess(value => (isSet(value) ? value : {}), z.record(z.string(), z.unknown())),
});
