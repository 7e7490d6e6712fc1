import type { Changes } from '../../model/module.ts';
import type { Probe } from '../../model/probe.ts';
import type { ExecutionContext } from '../remote/targets.ts';
import type { Result } from '../result/result.ts';

/** `seen` is undefined, too, where the probe has failed. */
export interface ProbeResult extends Probe {
  readonly seen?: unknown;
}

/** What an execution has found in check mode. */
export interface DryRun {
  result: Result;
  changes: Changes;
  probeResults: readonly ProbeResult[];
  /** The same before they were amended. */
  there?: readonly ProbeResult[];
  /** Files of the controller that it has read. */
  readonly sources: string[];
  where?: ExecutionContext | undefined;
  /** What an edit leaves in a file of which nothing else changes. */
  leaves?: Buffer | undefined;
  /** Throws where a real run would fail for what check mode passes over, such as a folder that is not there. */
  strictly?: () => void;
}
