import type { OwedPermit } from '../../cluster/guard/permit-types.ts';
import type { Fields } from '../../model/module.ts';

/**
 * Names a step: one execution of a task, or of one item of its loop, with all its retries. Steps are known by what they do and not by where they are written,
 * so that a playbook may be put right before it is resumed. Equal ones are told apart by their order.
 */
export interface StepName {
  readonly host: string;
  /** A digest of module, arguments and delegate. */
  readonly key: string;
  /** It runs once for all hosts, whichever of them comes first. */
  readonly once?: true;
  /** Where it must not run twice: a digest of what its task is called. */
  readonly command?: string;
  /** Where it edits a file: a keyed digest of the arguments that decide the content. */
  readonly edit?: string;
}

/** A handler that has to run on a host. It is known by its name, or if that is gone by what it does. */
export interface Notification {
  readonly id: number;
  readonly on: string;
  /** A digest of the play, and how many of its flushes were over. */
  readonly play: string;
  readonly flush: number;
  /** Digests. */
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
  /** All of the result, with secrets masked, where somebody reads it and no_log does not hide it. */
  readonly result?: Fields;
}

/** A host has failed for good. Numbers count its steps since the run was begun or last resumed. */
export interface FailureSpan {
  /** The first step of the task that failed, and the first one behind it. */
  readonly from: number;
  readonly to: number;
  /** The first step that a rescue, an `always` or a rollback may have undone. */
  readonly undone?: number;
}

/** What the engine writes into a journal, beside the events; docs/guides/resume-a-run.md. */
export type Entry =
  /** A command is next. This is on the disk before it is sent. */
  | ({ readonly type: 'intent' } & StepName)
  | ({ readonly type: 'act' } & StepName)
  /** An attempt under `until` has ended, and another one follows. */
  | ({ readonly type: 'retry' } & StepName)
  | ({ readonly type: 'permit'; readonly permit: OwedPermit } & StepName)
  /** Without `ended` nothing new is known: it was replayed, the host was not reached, or a guard refused. */
  | ({ readonly type: 'step'; readonly ended?: StepResult } & StepName)
  /** An act of a task is sent before that task's turn. */
  | { readonly type: 'ahead'; readonly host: string; readonly task: string }
  /** An edit is about to be sent, in its turn or ahead of it. `after`: a keyed digest of the content that it writes; empty if none. */
  | { readonly type: 'edit'; readonly on: string; readonly edit: string; readonly after: string }
  /** Written before the act that may cause it is sent. */
  | ({ readonly type: 'notify' } & Notification)
  /** The handler has run, or the task has changed nothing after all. */
  | { readonly type: 'handled'; readonly ids: readonly number[] }
  | { readonly type: 'healthy'; readonly guard: string; readonly on: string }
  | ({ readonly type: 'setback'; readonly host: string } & FailureSpan);

/** Where entries go. None of this throws: a run goes on without its journal. */
export interface EntrySink {
  write(entry: Entry): void;
  /** Returns when all that was written would outlive the process. */
  flush(): void;
  /** Resolves when it would outlive a power cut. */
  sync(): Promise<void>;
}
