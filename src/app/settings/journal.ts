import type { Options } from './definitions/index.ts';
import type { Head } from '../../engine/journal/format.ts';
import type { RecordedRun, InvocationLines } from '../../engine/journal/read.ts';

/** The journal of a run that is being resumed. */
export interface ResumedRun extends Pick<RecordedRun, 'path'> {
  readonly invocations: readonly InvocationLines[];
}

/** What a run needs to write its journal. */
export interface JournalSettings extends Pick<Head, 'run' | 'command' | 'cwd'> {
  readonly flags: Options;
  readonly directory: string;
  readonly resuming?: ResumedRun;
}
