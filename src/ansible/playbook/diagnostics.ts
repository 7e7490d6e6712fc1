import { KplayError } from '../../model/errors.ts';
import type { Diagnostic, ErrorCode } from '../../model/errors.ts';
import type { Source } from '../../model/source.ts';
import { place } from '../../model/source.ts';

export const asWarning = (diagnostic: Diagnostic): Diagnostic => ({ ...diagnostic, severity: 'warning' });

/** All errors and warnings of a compilation, in the order found. The same message about the same place is kept once, as an error if it is one. */
export class DiagnosticCollector {
  readonly #list = new Map<string, Diagnostic>();

  error(code: ErrorCode, at: Source, message: string, hint?: string): void {
    this.add({ severity: 'error', code, message, at, ...(hint === undefined ? {} : { hint }) });
  }
  warn(code: ErrorCode, at: Source, message: string, hint?: string): void {
    this.add({ severity: 'warning', code, message, at, ...(hint === undefined ? {} : { hint }) });
  }
  add(diagnostic: Diagnostic): void {
    const key = `${place(diagnostic.at)} ${diagnostic.message}`;
    const before = this.#list.get(key);
    if (!before || (before.severity === 'warning' && diagnostic.severity === 'error')) this.#list.set(key, diagnostic);
  }
  /** Reports a KplayError, at `at` if it has no place itself. Any other error is a bug, and is thrown again. */
  addError(error: unknown, at: Source, hint?: string): void {
    if (!(error instanceof KplayError)) throw error;
    this.error(error.code, error.at ?? at, error.message, error.hint ?? hint);
  }
  all(): readonly Diagnostic[] {
    return [...this.#list.values()];
  }
}
