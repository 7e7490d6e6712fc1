import type { ErrorCode } from './errors.ts';
import type { Changes, Fields } from './module.ts';
import type { Source } from './source.ts';

/** How one task ended on one host. `ignored` failed under ignore_errors; `rescued` failed in a block that has a rescue. */
export type Status = 'ok' | 'changed' | 'skipped' | 'failed' | 'unreachable' | 'ignored' | 'rescued';

/** Ansible's recap counters. */
export interface Counts {
  readonly ok: number;
  readonly changed: number;
  readonly unreachable: number;
  readonly failed: number;
  readonly skipped: number;
  readonly rescued: number;
  readonly ignored: number;
}

/** A task in a run. `id` is unique in the run and orders tasks as they start. */
export interface TaskInfo {
  readonly id: number;
  readonly play: number;
  readonly name: string;
  readonly action: string;
  readonly role?: string;
  /** The role that an include_role names, as it is written. */
  readonly includes?: string;
  readonly handler: boolean;
  /** Its own, and those of its blocks, roles and play. */
  readonly tags?: readonly string[];
  /** The task uses a third-party module. */
  readonly foreign?: boolean;
  /** The task runs in check mode. */
  readonly check?: boolean;
  readonly at: Source;
}

export interface Outcome {
  readonly task: TaskInfo;
  readonly host: string;
  /** Set when the task ran elsewhere. */
  readonly delegate?: string;
  readonly status: Status;
  /** Ansible's result fields, censored under no_log. */
  readonly result: Fields;
  readonly changes: Changes;
  /** The task's `diff` keyword, which overrides the run's. */
  readonly diff?: boolean;
  /** A resumed run replayed the result from its journal. */
  readonly replayed?: boolean;
  /** Short failure text; full stderr is in `result`. */
  readonly message?: string;
  readonly hint?: string;
  /** The kind of a failure that kplay itself found. */
  readonly code?: ErrorCode;
  readonly durationMs: number;
}

/** Who started a run, where, and with what. */
export interface Origin {
  readonly controller: string;
  readonly user: string;
  readonly node: string;
  /** The settings that select hosts and tasks and configure connections. Never a secret. */
  readonly arguments: Fields;
}

/** What a host's time was spent on. */
export interface ProfilingSpan {
  /** `look`: probes. `wait`: a permit, a retry or a pause. `ahead`: prefetched probes, which no task waits for. */
  readonly on: 'connect' | 'look' | 'act' | 'wait' | 'ahead';
  /** The task waited for work that another had started, such as a connection or a prefetch, and sent nothing itself. */
  readonly joined?: true;
}

/** The one stream that every report consumes. Times are ISO 8601 in UTC. */
export type Event = { readonly time: string } & (
  | {
      readonly type: 'run-start';
      readonly run: string;
      readonly playbooks: readonly string[];
      /** The number of plays in each playbook. */
      readonly plays: readonly number[];
      readonly check: boolean;
      readonly diff: boolean;
      readonly version: string;
      readonly origin?: Origin;
    }
  | {
      readonly type: 'play-start';
      readonly play: number;
      readonly name: string;
      readonly hosts: readonly string[];
      /** The play's tasks run in check mode by default. */
      readonly check?: boolean;
      /** Its hosts do not wait for each other. */
      readonly free?: boolean;
      readonly at: Source;
    }
  | { readonly type: 'no-hosts'; readonly play: number; readonly name: string; readonly why: 'no match' | 'none left' }
  | { readonly type: 'task-start'; readonly task: TaskInfo; readonly hosts: readonly string[] }
  | { readonly type: 'host-start'; readonly task: TaskInfo; readonly host: string }
  /** A shell was started on a host, through ssh or become. The command contains no passwords. `client` is the SSH client, and why it is used. */
  | { readonly type: 'session'; readonly host: string; readonly command: string; readonly client?: string }
  /** What a host is waiting for: a permit, a retry, a pause. */
  | {
      readonly type: 'host-wait';
      readonly task: TaskInfo;
      readonly host: string;
      readonly reason: string;
      /** Set for a retry (`until`): how many are left. */
      readonly retriesLeft?: number;
    }
  /** How an `async` task that waits for its job is doing: at each poll, and at the end. */
  | {
      readonly type: 'job';
      readonly task: TaskInfo;
      readonly host: string;
      readonly id: string;
      readonly state: 'running' | 'ok' | 'failed';
    }
  | { readonly type: 'item'; readonly outcome: Outcome; readonly item: string }
  | { readonly type: 'outcome'; readonly outcome: Outcome }
  /** Only with --profile: something that the host's current task waited for has ended, successfully or not. */
  | ({ readonly type: 'spent'; readonly host: string; readonly durationMs: number } & ProfilingSpan)
  | {
      readonly type: 'included';
      readonly task: TaskInfo;
      readonly file: string;
      readonly hosts: readonly string[];
      /** The item's label, in a loop. */
      readonly item?: string;
    }
  /** A handler was notified. Emitted once per host until the handler has run. */
  | { readonly type: 'notified'; readonly task: TaskInfo; readonly host: string; readonly handler: string }
  /** A `meta` task, which has no outcome; one that the play's author wrote. */
  | { readonly type: 'meta'; readonly task: TaskInfo; readonly host: string; readonly message: string; readonly skipReason?: string }
  | { readonly type: 'warning'; readonly message: string; readonly at?: Source }
  /** Another playbook follows. */
  | { readonly type: 'playbook-end'; readonly hosts: Readonly<Record<string, Counts>> }
  | {
      readonly type: 'recap';
      readonly hosts: Readonly<Record<string, Counts>>;
      /** The values from set_stats, by host. `_run` holds those for the whole run. */
      readonly custom?: Readonly<Record<string, Fields>>;
    }
  /** After an interruption: a change that was sent and whose outcome is unknown. */
  | { readonly type: 'unknown-outcome'; readonly task: TaskInfo; readonly host: string }
  /** A rolling play stopped the run, or a resumed run needs a confirmation that was not given. */
  | { readonly type: 'stopped'; readonly message: string; readonly detail: string; readonly hint: string; readonly at?: Source }
  | { readonly type: 'run-end'; readonly exitCode: number; readonly durationMs: number }
);

/** Events as the engine emits them; the time is stamped by the sink. */
export type Untimed<E> = E extends unknown ? Omit<E, 'time'> : never;
export type Emit = (event: Untimed<Event>) => void;
