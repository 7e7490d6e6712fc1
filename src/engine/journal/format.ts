/** Later versions of kplay read this one; docs/guides/resume-a-run.md. */
export const FORMAT = 1;

/** The first line of a journal, and of each resumed sitting in it. */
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
  /** As they were typed, and their files. */
  readonly playbookNames: readonly string[];
  readonly playbooks: readonly string[];
  readonly check: boolean;
  /** What a resumed run takes over from the command line. */
  readonly flags: Readonly<Record<string, unknown>>;
  /** Names of the variables of `-e`, where `flags` cannot give them again. */
  readonly extraNames: readonly string[];
}

/** The last line of a sitting that was not killed. */
export interface End {
  readonly type: 'end';
  readonly exitCode: number;
  readonly durationMs: number;
  /** How many hosts took part, changed, and failed or were not reached. */
  readonly hosts: number;
  readonly changed: number;
  readonly failed: number;
}

/** A journal that could not be written to its end is made read-only, which needs no room on its disk. */
export const MODE = { complete: 0o600, truncated: 0o400 } as const;
