import type { Files } from '../files.ts';
import type { Host, Lab } from '../lab.ts';

/** Where a new host is. */
export interface HostAddress {
  readonly lab: Lab;
  readonly host: Host;
  /** URL of the kind's package repository. */
  readonly repository: string;
}

/** Where a kind is built. */
export interface Build {
  readonly lab: Lab;
  readonly progress: (line: string) => void;
  readonly signal?: AbortSignal | undefined;
}

/** A freshly installed server of one distribution. */
export interface Kind {
  /** Gives the root file system that hosts of this kind start from, built once. */
  readonly system: (build: Build) => Promise<string>;
  /** Gives the directory with the packages that these hosts can install, built once. */
  readonly repository: (build: Build, system: string) => Promise<string>;
  /** What a new host gets on top of the system: its resolver and its package source. */
  readonly files: (place: HostAddress) => Files;
  /** Accounts besides the lab's usual ones that accept the lab's key. */
  readonly users?: readonly { readonly name: string; readonly uid: number }[];
  /** The host's own network manager sets its address, not the lab's boot script. */
  readonly managesNetwork?: boolean;
}
