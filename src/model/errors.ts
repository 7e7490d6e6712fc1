import type { Fields } from './json.ts';
import type { Source } from './source.ts';

/** Callers and tests match these codes, never the message. */
export type ErrorCode =
  | 'E_USAGE' // invalid command line or setting
  | 'E_YAML' // invalid YAML
  | 'E_SYNTAX' // a playbook, inventory or template does not parse
  | 'E_INVENTORY' // the inventory is missing or inconsistent
  | 'E_TEMPLATE' // a template failed during evaluation
  | 'E_UNDEFINED' // undefined variable
  | 'E_ARGS' // invalid module arguments
  | 'E_FILE' // a file on the controller cannot be read or written
  | 'E_VAULT' // none of the given passwords decrypts Ansible Vault data
  | 'E_STATE' // the host is in a state that the module refuses to change
  | 'E_ACT' // a change failed on the host
  | 'E_CONFLICT' // another process changed a file between the read and the write
  | 'E_PROBE' // a probe failed
  | 'E_TIMEOUT' // a time limit was exceeded
  | 'E_LIMIT' // an input or output exceeds one of kplay's limits
  | 'E_CONNECT' // the host is unreachable
  | 'E_LINK_LOST' // the connection broke; the outcome of the running command is unknown
  | 'E_ROUTE' // the SSH configuration for the host is invalid or ambiguous
  | 'E_AUTH' // authentication failed
  | 'E_HOST_KEY' // the host key is unknown, revoked or has changed
  | 'E_BECOME' // privilege escalation failed
  | 'E_GUARD' // a guard refused a permit
  | 'E_PLAN' // the hosts or the inputs no longer match the plan
  | 'E_ROLLING' // a rolling update stopped
  | 'E_GALAXY' // a role or collection cannot be installed
  | 'E_LAB' // the lab cannot be built on this machine
  | 'E_BUSY' // another run holds the lock
  | 'E_INTERRUPTED'; // the user interrupted the run

export interface ErrorFacts {
  /** Where in the user's own files. */
  readonly at?: Source | undefined;
  /** The full output of the host or program, shown beside the short message. */
  readonly detail?: string | undefined;
  /** What to do next. */
  readonly hint?: string | undefined;
  /** Additional fields for the failed result: Ansible's return values. */
  readonly fields?: Fields | undefined;
  readonly cause?: unknown;
}

/** An expected error, shown as a short message with an exit code. Any other error is a bug and keeps its stack trace. */
export class KplayError extends Error {
  override readonly name = 'KplayError';
  readonly code: ErrorCode;
  readonly at: Source | undefined;
  readonly detail: string | undefined;
  readonly hint: string | undefined;
  readonly fields: Fields | undefined;
  constructor(code: ErrorCode, message: string, { at, detail, hint, fields, cause }: ErrorFacts = {}) {
    super(message, cause === undefined ? undefined : { cause });
    this.code = code;
    this.at = at;
    this.detail = detail;
    this.hint = hint;
    this.fields = fields;
  }
}

/** A copy of the error with the given fields replaced, and the original as its cause. */
export const extendError = (
  error: KplayError,
  { code = error.code, message = error.message, ...facts }: ErrorFacts & { readonly code?: ErrorCode; readonly message?: string },
): KplayError => {
  const { at, detail, hint, fields } = error;
  return new KplayError(code, message, { at, detail, hint, fields, cause: error, ...facts });
};

/** One finding of a check that collects all it can before anything runs. */
export interface Diagnostic {
  readonly severity: 'error' | 'warning';
  readonly code: ErrorCode;
  readonly message: string;
  readonly at: Source;
  readonly hint?: string;
}
