/**
 * The rules of looking ahead that are kept here and not by what is around it (docs/concepts/look-ahead.md, by its numbers). A run keeps all of them; a test takes one
 * away to see the proof fail.
 */
export interface LookAheadPolicy {
  /** 2: an act makes what was seen of its target void. */
  readonly actsVoidTheirTarget: boolean;
  /** 3: an act that may reach further makes everything void. */
  readonly actsMayVoidAll: boolean;
  /** 4: only what a host itself shows is looked at early. */
  readonly onlyLocal: boolean;
  /** 5: what was seen ages, and is void once somebody has waited. */
  readonly ages: boolean;
  /** 7: looking early has a budget, becomes nobody new, and fails in silence. */
  readonly withoutEffects: boolean;
  /** 8: nothing is looked at across a flush of handlers. */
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
