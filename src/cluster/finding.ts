/** Worst first. `critical`: etcd or the Kubernetes API is down or at risk. Preflight stops on an `error`, and continues on a `warning`. */
export const SEVERITIES = ['critical', 'error', 'warning'] as const;
export type Severity = (typeof SEVERITIES)[number];

/** A problem that a preflight check or a health check found. */
export interface Finding<Check extends string = string> {
  /** The name of the check. */
  readonly check: Check;
  readonly severity: Severity;
  /** Unset for a problem of the cluster or the inventory as a whole. */
  readonly host?: string;
  readonly message: string;
  /** What to do about it. For a health check, a command to run. */
  readonly remedy: string;
}
