import type { Turn } from '../task/interceptor.ts';
import type { PlannedChange, Fingerprint, Prediction, Until } from '../../model/plan.ts';
import type { Source } from '../../model/source.ts';

/** What several hosts' forecasts of one task share. */
export interface TaskHeading {
  name: string;
  readonly at: Source;
}

/** What one task comes to on one host, while the plan is made. */
export class Forecast {
  readonly heading: TaskHeading;
  readonly host: string;
  /** The same for all forecasts of which it is open which comes first. */
  readonly moment: unknown;
  /** It is unknown; `changes` are then those of the host as it is now. */
  until: Until | undefined;
  /** Another name of its machine takes the same task, and may come first. */
  isRaced = false;
  /** What is unknown of its result although the task is known: all, or all but whether it changes. */
  hides: 'details' | 'all' | undefined;
  acts = false;
  /** Nothing that can be looked at tells whether it will: so it is with commands. */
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

  /** For what waits for this task. */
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
