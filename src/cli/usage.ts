// Parses the commander notation of the command definitions.
import type { CommandDefinition } from './command.ts';
import type { Option } from '../app/settings/option.ts';

/** `<name>`, `[name]` or `<name...>`. */
export interface Placeholder {
  readonly name: string;
  readonly isRequired: boolean;
  readonly isRepeated: boolean;
  readonly choices?: readonly string[] | undefined;
}
export interface Flag {
  /** The option's name in its group. */
  readonly key: string;
  readonly option: Option;
  /** The spellings that `--help` shows, such as `-i` and `--inventory`. Empty for a hidden option. */
  readonly shown: readonly string[];
  /** All accepted spellings. */
  readonly spellings: readonly string[];
  readonly value: Placeholder | undefined;
}

const placeholdersIn = (text: string): readonly Placeholder[] =>
  [...text.matchAll(/([<[])(.+?)(\.\.\.)?[>\]]/g)].map(([, bracket, name = '', dots]) => ({
    name,
    isRequired: bracket === '<',
    isRepeated: dots !== undefined,
  }));

export const commandName = ({ usage }: CommandDefinition): string => usage.split(' ')[0]!;

export const argumentsOf = ({ usage, argument }: CommandDefinition): readonly Placeholder[] => [
  ...placeholdersIn(usage),
  ...(argument
    ? [{ name: argument.name(), isRequired: argument.required, isRepeated: argument.variadic, choices: argument.argChoices }]
    : []),
];

const spellingsIn = (flag = ''): readonly string[] => flag.match(/(?<=^|, )-[\w-]+/g) ?? [];

export const flagsOf = ({ options = [] }: CommandDefinition): readonly Flag[] =>
  options
    .flatMap(group => Object.entries(group.options))
    .flatMap(([key, option]) => {
      const { flag, alias, type, isHidden, refused } = option;
      if (flag === undefined) return [];
      const [value] = placeholdersIn(flag);
      return {
        key,
        option,
        shown: (isHidden ?? refused !== undefined) ? [] : spellingsIn(flag.replace(/^--[\w-]+, (?=--)/, '')),
        spellings: [...spellingsIn(flag), ...spellingsIn(alias)],
        value: value && { ...value, choices: type.choices },
      };
    });
