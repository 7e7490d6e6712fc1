import { type Command, Option as CommanderOption } from 'commander';
import { KplayError } from '../model/errors.ts';
import type { Option, OptionGroup } from '../app/settings/option.ts';

/** Adds the options to a command. Its action receives their values under the keys of the definitions. */
export const addOptions = (command: Command, cwd: string, groups: readonly OptionGroup[]): Command => {
  for (const { heading = 'Options:', options } of groups) {
    command.optionsGroup(heading);
    for (const [name, option] of Object.entries(options)) {
      if (option.flag !== undefined) command.addOption(commanderOption(name, option.flag, option, cwd));
      if (option.alias !== undefined) command.addOption(commanderOption(name, option.alias, { ...option, isHidden: true }, cwd));
    }
  }
  // For --help itself.
  command.optionsGroup('Options:');
  return command.hook('preAction', () => refuse(command.opts(), groups));
};

const refuse = (given: Readonly<Record<string, unknown>>, groups: readonly OptionGroup[]): void => {
  for (const [name, { flag = '', refused }] of groups.flatMap(({ options }) => Object.entries(options)))
    if (refused !== undefined && given[name] !== undefined)
      throw new KplayError('E_USAGE', `${flag.replace(/^-\w, | <.*/g, '')} is not supported`, { hint: refused });
};

const commanderOption = (name: string, flag: string, { type, help, ...option }: Option, cwd: string): CommanderOption => {
  const made = new CommanderOption(flag, help)
    .default(option.flagDefault)
    .makeOptionMandatory(option.isRequired ?? false)
    .hideHelp(option.isHidden ?? option.refused !== undefined)
    .conflicts([...(option.conflicts ?? [])]);
  if (type.choices) made.choices(type.choices);
  else if (type.fromArgument) made.argParser((value, before) => type.fromArgument!(value, before, cwd));
  return Object.assign(made, { attributeName: () => name });
};
