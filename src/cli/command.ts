import type { Argument } from 'commander';
import type { OptionGroup } from '../app/settings/option.ts';
import type { System } from '../app/system.ts';

/** A command as it is typed, and what it does; or one that has commands of its own. */
export interface CommandDefinition {
  /** Its name and arguments, as commander takes them. */
  readonly usage: string;
  readonly summary: string;
  /** Instead of arguments in `usage`, where one has a text of its own. */
  readonly argument?: Argument;
  /** In the order of `--help`. */
  readonly options?: readonly OptionGroup[];
  /** Options behind the first argument are left to it. */
  readonly passesOptionsOn?: boolean;
  readonly commands?: readonly CommandDefinition[];
  /** Is given the arguments, then the options. Gives the exit code. */
  readonly run?: (system: System, ...typed: never[]) => Promise<number>;
}
