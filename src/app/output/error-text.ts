import { KplayError } from '../../model/errors.ts';
import { place } from '../../model/source.ts';
import { sourceExcerpt } from '../report/diagnostics.ts';

/** The cause's message, unless the error's own message includes it. */
const causeOf = (message: string, cause: unknown): string =>
  cause instanceof Error && !message.includes(cause.message) ? cause.message : '';

/** Formats an error: the message with Ansible's prefix, the source location, details and the hint. */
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
