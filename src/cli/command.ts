import type { Argument } from 'commander';
import type { OptionGroup } from '../app/settings/option.ts';
import type { System } from '../app/system.ts';

/** A command, or a parent of subcommands. `--help`, the man page and shell completion are generated from these. */
export interface CommandDefinition {
  /** Its name and arguments, as commander takes them. */
  readonly usage: string;
  /** One line, in lower case and without a period. */
  readonly summary: string;
  /** Follows the summary on the command's own page. */
  readonly details?: string;
  /** Command lines. */
  readonly examples?: readonly string[];
  /** The heading under which `kplay --help` lists it. */
  readonly section?: string;
  /** Instead of arguments in `usage`, for an argument with a description or choices. */
  readonly argument?: Argument;
  /** In the order of `--help`. */
  readonly options?: readonly OptionGroup[];
  /** Options after the first argument are passed through as arguments. */
  readonly passesOptionsOn?: boolean;
  readonly commands?: readonly CommandDefinition[];
  /** Receives the arguments, then the options. Returns the exit code. */
  readonly run?: (system: System, ...typed: never[]) => Promise<number>;
}
