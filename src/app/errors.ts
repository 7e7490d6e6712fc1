import { withRuntimeLimits } from '../model/limits/limits.ts';
import { type ErrorCode, KplayError } from '../model/errors.ts';
import { EXIT } from './exit-codes.ts';

/** The same as ansible-playbook's (ansible/errors, ansible/cli). */
const EXIT_BY_ERROR: Partial<Record<ErrorCode, number>> = {
  E_USAGE: EXIT.wrongSetting,
  E_YAML: EXIT.doesNotParse,
  E_SYNTAX: EXIT.doesNotParse,
  E_ARGS: EXIT.doesNotParse,
  E_BUSY: EXIT.refused,
  E_PLAN: EXIT.refused,
  E_INTERRUPTED: EXIT.interrupted,
};

export const exitCodeOf = (error: KplayError): number => EXIT_BY_ERROR[error.code] ?? EXIT.error;

/** Anything but a KplayError is a bug, and is rethrown with its stack. */
export const asKplayError = (thrown: unknown): KplayError => {
  const error = withRuntimeLimits(thrown);
  if (error instanceof KplayError) return error;
  throw error;
};
