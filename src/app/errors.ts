import { withRuntimeLimits } from '../model/limits/limits.ts';
import { type ErrorCode, KplayError } from '../model/errors.ts';
import { place } from '../model/source.ts';
import { sourceExcerpt } from './report/diagnostics.ts';
import { EXIT } from './exit-codes.ts';

/** As ansible-playbook has them (ansible/errors, ansible/cli). */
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

/** Anything but a KplayError is a bug, and is thrown on with its stack. */
export const asKplayError = (thrown: unknown): KplayError => {
  const error = withRuntimeLimits(thrown);
  if (error instanceof KplayError) return error;
  throw error;
};

/** Why, unless the message says it itself. */
const causeOf = (message: string, cause: unknown): string =>
  cause instanceof Error && !message.includes(cause.message) ? cause.message : '';

/** A known error for people: short text, as Ansible begins it, place, everything known, what to do. */
export const errorText = ({ message, at, detail, hint, cause }: KplayError, read: (file: string) => string | undefined): string =>
  [
    `ERROR! ${message}`,
    ...(at === undefined ? [] : [`  at: ${place(at)}`, ...sourceExcerpt(read(at.file), at.line, at.col)]),
    ...(detail ?? causeOf(message, cause))
      .trimEnd()
      .split('\n')
      .filter(line => line !== '')
      .map(line => `  ${line}`),
    ...(hint === undefined ? [] : [`  hint: ${hint}`]),
    '',
  ].join('\n');
