import type { Changes } from '../../model/module.ts';
import type { Probe } from '../../model/probe.ts';
import type { ExecutionContext } from '../remote/targets.ts';
import type { Result } from '../result/result.ts';

/** `seen` is also undefined if the probe failed. */
export interface ProbeResult extends Probe {
  readonly seen?: unknown;
}

/** What an execution found in check mode. */
export interface DryRun {
  result: Result;
  changes: Changes;
  probeResults: readonly ProbeResult[];
  /** The probe results before they were amended. */
  there?: readonly ProbeResult[];
  /** The files that it read on the controller. */
  readonly sources: string[];
  where?: ExecutionContext | undefined;
  /** The content that an edit leaves, if nothing else about the file changes. */
  leaves?: Buffer | undefined;
  /** Throws if a real run would fail on something that check mode ignores, such as a missing directory. */
  strictly?: () => void;
}
