/**
 * The look-ahead rules that the engine can switch off, numbered as in docs/concepts/look-ahead.md. A run follows all of them; a test
 * switches one off to show that the property test then fails.
 */
export interface LookAheadPolicy {
  /** 2: a change invalidates the observations of its machine. */
  readonly actsVoidTheirTarget: boolean;
  /** 3: a change that other hosts may notice invalidates all observations. */
  readonly actsMayVoidAll: boolean;
  /** 4: only probes of the host's own state are prefetched. */
  readonly onlyLocal: boolean;
  /** 5: observations expire with time and after any wait. */
  readonly ages: boolean;
  /** 7: prefetching has a budget, does not become a new user, and fails silently. */
  readonly withoutEffects: boolean;
  /** 8: nothing is prefetched across a handler flush. */
  readonly stopsAtFlush: boolean;
}
export const LOOK_AHEAD_POLICY: LookAheadPolicy = {
  actsVoidTheirTarget: true,
  actsMayVoidAll: true,
  onlyLocal: true,
  ages: true,
  withoutEffects: true,
  stopsAtFlush: true,
};
