import { KplayError } from '../../model/errors.ts';
import { Undefined, type Value } from './value.ts';

/** What a caught error says. */
export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** What Python would have raised while a template was evaluated; the message is Python's. */
export const evaluationError = (message: string): KplayError => new KplayError('E_TEMPLATE', message);

/** For input that Python accepts and kplay does not implement. */
export const unsupportedError = (what: string): KplayError => evaluationError(`kplay does not support ${what}`);

/** For an exception that Ansible does not catch: it shows the exception, and goes on with a loop's next item. */
export const uncaughtError = (name: string, message: string): KplayError =>
  new KplayError('E_TEMPLATE', message, { fields: { exception: `Traceback (most recent call last):\n${name}: ${message}` } });

export const undefinedError = ({ message }: Undefined): KplayError => new KplayError('E_UNDEFINED', message);

/** Using an undefined value is an error; anything else passes. */
export const requireDefined = <V extends Value>(value: V): Exclude<V, Undefined> => {
  if (value instanceof Undefined) throw undefinedError(value);
  return value as Exclude<V, Undefined>;
};
