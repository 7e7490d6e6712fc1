import type { Turn } from '../task/interceptor.ts';
import type { PlannedChange, Fingerprint, Prediction, Until } from '../../model/plan.ts';
import type { Source } from '../../model/source.ts';

/** What several hosts' forecasts of one task share. */
export interface TaskHeading {
  name: string;
  readonly at: Source;
}

/** The expected outcome of one task on one host, while the plan is being made. */
export class Forecast {
  readonly heading: TaskHeading;
  readonly host: string;
  /** Equal for forecasts whose order in the real run is undetermined. */
  readonly moment: unknown;
  /** Set if the outcome is unknown. `changes` then reflects the host's current state. */
  until: Until | undefined;
  /** Another name of the same machine runs this task too, and may come first. */
  isRaced = false;
  /** How much of the result is unknown although the outcome is known: all of it, or all but `changed`. */
  hides: 'details' | 'all' | undefined;
  acts = false;
  /** No probe can show whether the task will fail, as with commands. */
  mayFail = false;
  changes: readonly PlannedChange[] = NONE;
  proofs: readonly Fingerprint[] = NONE;
  opens: Prediction['opens'];
  guard: Prediction['guard'];
  ends: { readonly state: 'fails' | 'unreachable'; readonly message: string } | undefined;

  constructor(heading: TaskHeading, { batch, host, round }: Turn) {
    this.heading = heading;
    this.host = host.name;
    this.moment = batch.variables.play.strategy === 'linear' ? round : batch;
  }

  /** The `until` of whatever depends on this task. */
  get hasRun(): Until {
    return { task: this.heading.name, at: this.heading.at };
  }
  races(other: Forecast): boolean {
    return other.moment === this.moment && other.host !== this.host;
  }

  get prediction(): Omit<Prediction, 'hosts' | 'proofs'> {
    const { ends, until, changes, opens, guard } = this;
    if (ends) return { ...ends, changes: NONE };
    const state = until ? 'unknown' : this.acts ? 'changes' : 'nothing';
    return { state, changes, ...(until && { until }), ...(opens && { opens }), ...(guard && { guard }) };
  }
}
const NONE: readonly never[] = [];
