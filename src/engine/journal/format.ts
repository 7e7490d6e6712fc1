/** The format version, which later versions of kplay must still read; see docs/guides/resume-a-run.md. */
export const FORMAT = 1;

/** The first line of each invocation in a journal: the original run, and each `--resume`. */
export interface Head {
  readonly type: 'journal';
  readonly format: number;
  readonly run: string;
  readonly time: string;
  readonly version: string;
  readonly command: 'run' | 'converge' | 'plan';
  readonly user: string;
  readonly controller: string;
  readonly cwd: string;
  /** The playbooks as named on the command line, and their files. */
  readonly playbookNames: readonly string[];
  readonly playbooks: readonly string[];
  readonly check: boolean;
  /** The command-line options that a resumed run inherits. */
  readonly flags: Readonly<Record<string, unknown>>;
  /** The names of `-e` variables whose values are not stored. */
  readonly extraNames: readonly string[];
}

/** The last line of an invocation that was not killed. */
export interface End {
  readonly type: 'end';
  readonly exitCode: number;
  readonly durationMs: number;
  /** The number of hosts in total, with changes, and failed or unreachable. */
  readonly hosts: number;
  readonly changed: number;
  readonly failed: number;
}

/** A journal that could not be written completely is made read-only, which works even on a full disk. */
export const MODE = { complete: 0o600, truncated: 0o400 } as const;
