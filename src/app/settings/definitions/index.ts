import type { FilledIn, Option, ValuesOf } from '../option.ts';
import { encryption, inventoryView } from './commands.ts';
import { galaxyServer } from './galaxy.ts';
import { callbacks } from './callbacks.ts';
import { factRules } from './facts.ts';
import { hosts, vaultPasswords } from './hosts.ts';
import { privilegeEscalation, connection } from './connection.ts';
import { testResults } from './reports.ts';
import { taskRules } from './task-rules.ts';
import { guardOverrides, listings, oneRun, playbookRules, resuming, tasks } from './run.ts';
import { lines, otherOutput } from './output.ts';

/**
 * Every option that several commands share, or that a config file or the environment can set. Journals and plans store the keys of flags,
 * so those keys must not be renamed.
 */
export const OPTIONS = {
  ...vaultPasswords.options,
  ...encryption.options,
  ...hosts.options,
  ...inventoryView.options,
  ...connection.options,
  ...privilegeEscalation.options,
  ...tasks.options,
  ...guardOverrides.options,
  ...oneRun.options,
  ...resuming.options,
  ...listings.options,
  ...playbookRules.options,
  ...factRules.options,
  ...taskRules.options,
  ...lines.options,
  ...otherOutput.options,
  ...testResults.options,
  ...galaxyServer.options,
  ...callbacks.options,
} as const;

/** The values from one source: the command line, the environment or a config file. */
export type Options = ValuesOf<typeof OPTIONS>;

const defaultsOf = (options: { readonly [K in keyof Options]-?: Option<NonNullable<Options[K]>> }): FilledIn<typeof OPTIONS> =>
  Object.fromEntries(
    Object.entries(options).flatMap(([name, option]) => (option.default === undefined ? [] : [[name, option.default]])),
  ) as FilledIn<typeof OPTIONS>;
export const DEFAULTS = defaultsOf(OPTIONS);
