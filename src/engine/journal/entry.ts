import type { OwedPermit } from '../../cluster/guard/permit-types.ts';
import type { Fields } from '../../model/module.ts';

/**
 * Identifies a step: one execution of a task, or of one loop item, with all its retries. Steps are identified by what they do and not by
 * their location, so that a playbook can be fixed before it is resumed. Identical steps are distinguished by their order.
 */
export interface StepName {
  readonly host: string;
  /** A digest of module, arguments and delegate. */
  readonly key: string;
  /** Runs once for all hosts, on whichever reaches it first. */
  readonly once?: true;
  /** For a command that must not run twice: a digest of its task's title. */
  readonly command?: string;
  /** For a file edit: a keyed digest of the arguments that determine the content. */
  readonly edit?: string;
}

/** A handler that has to run on a host. It is identified by its name, or by its action if it was renamed. */
export interface Notification {
  readonly id: number;
  readonly on: string;
  /** A digest of the play, and the number of handler flushes that were complete. */
  readonly play: string;
  readonly flush: number;
  /** Digests of the handler's name and action. */
  readonly handler: string;
  readonly action: string;
  /** For messages. */
  readonly title: string;
}

/** How a step ended. */
export interface StepResult {
  readonly changed?: true;
  readonly failed?: true;
  readonly skipped?: true;
  /** It set facts. */
  readonly isRead?: true;
  /** The full result with secrets redacted, if a later task reads it and no_log does not hide it. */
  readonly result?: Fields;
}

/** Where a host failed without a rescue. The numbers count its steps since the run was started or last resumed. */
export interface FailureSpan {
  /** The first step of the failed task, and the first step after that task. */
  readonly from: number;
  readonly to: number;
  /** The first step that a rescue, an `always` or a rollback may have undone. */
  readonly undone?: number;
}

/** What the engine writes to a journal besides events; see docs/guides/resume-a-run.md. The types and keys are a stored format. */
export type Entry =
  /** A command is about to run. This entry is synced to disk before the command is sent. */
  | ({ readonly type: 'intent' } & StepName)
  | ({ readonly type: 'act' } & StepName)
  /** An attempt under `until` has ended, and another one follows. */
  | ({ readonly type: 'retry' } & StepName)
  | ({ readonly type: 'permit'; readonly permit: OwedPermit } & StepName)
  /** Without `ended` there is no new result: the step was replayed, the host was unreachable, or a guard refused. */
  | ({ readonly type: 'step'; readonly ended?: StepResult } & StepName)
  /** A task's change is sent ahead of the task's turn. */
  | { readonly type: 'ahead'; readonly host: string; readonly task: string }
  /** An edit is about to be sent, in its turn or ahead of it. `after` is a keyed digest of the content it writes; empty if none. */
  | { readonly type: 'edit'; readonly on: string; readonly edit: string; readonly after: string }
  /** Written before the change that may notify the handler is sent. */
  | ({ readonly type: 'notify' } & Notification)
  /** The handler has run, or the task has changed nothing after all. */
  | { readonly type: 'handled'; readonly ids: readonly number[]; readonly isEarly?: true }
  | { readonly type: 'healthy'; readonly guard: string; readonly on: string }
  | ({ readonly type: 'setback'; readonly host: string } & FailureSpan);

/** The destination of entries. No method throws: a run continues without its journal. */
export interface EntrySink {
  write(entry: Entry): void;
  /** Returns when everything written would survive a crash of the process. */
  flush(): void;
  /** Resolves when everything written would survive a power failure. */
  sync(): Promise<void>;
}
