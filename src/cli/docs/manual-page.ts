import type { CommandDefinition } from '../command.ts';
import { argumentsOf, commandName, type Flag, flagsOf, type Placeholder } from '../usage.ts';
import { OPTIONS } from '../../app/settings/definitions/index.ts';
import type { Option } from '../../app/settings/option.ts';
import type { System } from '../../app/system.ts';
import { descriptionOf, EXAMPLES, EXIT_CODES, PURPOSE } from './about.ts';
import { withoutLinks } from './plain-text.ts';
import { defaultOf, textOf } from './settings-docs.ts';

/** A runnable command with its full name, such as `kplay vault edit`. */
interface Command {
  readonly name: string;
  readonly definition: CommandDefinition;
  readonly flags: readonly Flag[];
}
/** An option that at least this many commands have is described once. */
const COMMON_FROM = 4;

/** kplay(1) in man(7) format, generated from the definitions of commands and settings. */
export const manualPage = (definitions: readonly CommandDefinition[], { version, env }: Pick<System, 'version' | 'env'>): string => {
  const commands = commandsIn(definitions, 'kplay');
  const uses = Map.groupBy(
    commands.flatMap(({ flags }) => flags),
    ({ option }) => option,
  );
  const common = [...uses.values()].flatMap(flags => (flags.length >= COMMON_FROM ? flags.slice(0, 1) : []));
  const options: readonly Option[] = Object.values(OPTIONS);
  return `${[
    `.TH KPLAY 1 ${dateOf(env)} "kplay ${version}" "User Commands"`,
    // No hyphenation or justification, which would break options and paths.
    '.nh\n.ad l',
    ...section('NAME', [`kplay \\- ${text(PURPOSE[0]!.toLowerCase() + PURPOSE.slice(1, -1))}`]),
    ...section('SYNOPSIS', [`${bold('kplay')} ${italic('command')} [${italic('options')}] [${italic('arguments')}]`]),
    ...section('DESCRIPTION', [text(DESCRIPTION), ...definitions.map(one => entry(bold(commandName(one)), one.summary))]),
    ...section(
      'COMMANDS',
      commands.flatMap(command => commandPart(command, common)),
    ),
    ...section('COMMON OPTIONS', common.map(flagEntry)),
    ...section('SETTINGS', [text(SETTINGS), ...options.flatMap(settingEntry)]),
    ...section('ENVIRONMENT', [...ENVIRONMENT.map(([name, meaning]) => entry(bold(name), meaning)), ...options.flatMap(variableEntry)]),
    ...section(
      'EXIT STATUS',
      EXIT_CODES.map(([code, meaning]) => entry(bold(String(code)), meaning)),
    ),
    ...section(
      'EXAMPLES',
      EXAMPLES.map(([line, meaning]) => entry(bold(line), meaning)),
    ),
    ...section('SEE ALSO', [text(SEE_ALSO)]),
  ].join('\n')}\n`;
};

const DESCRIPTION =
  'kplay runs Ansible playbooks, roles and inventories unchanged, and includes runbooks that install and operate Kubernetes clusters. ' +
  'Its options follow `ansible-playbook`. `kplay COMMAND --help` lists the options of a command, and `kplay --version` prints the version.';
const SETTINGS =
  'In order of precedence, settings come from the command line, the environment, `kplay.config.yaml` and `ansible.cfg`. ' +
  'kplay searches for both files in the current directory and its parents. `kplay config dump` prints each setting with its source. ' +
  'The keys of `kplay.config.yaml` are:';
const ENVIRONMENT = [
  ['KPLAY_NODE', 'the Node.js executable that runs kplay'],
  ['NO_COLOR', 'disable colors'],
  ['ANSIBLE_CONFIG', 'path of the `ansible.cfg` to use'],
] as const;
const SEE_ALSO =
  '`kplay doc --list` lists the modules. The full manual is in `kplay/docs` under the directory that `npm root --global` prints.';

/** Today, unless the build is to be reproducible (https://reproducible-builds.org/specs/source-date-epoch). */
const dateOf = ({ SOURCE_DATE_EPOCH: seconds = '' }: System['env']): string =>
  new Date(/^\d{1,11}$/.test(seconds) ? Number(seconds) * 1000 : Date.now()).toISOString().slice(0, 10);

const commandsIn = (definitions: readonly CommandDefinition[], parent: string): readonly Command[] =>
  definitions.flatMap(definition => {
    const name = `${parent} ${commandName(definition)}`;
    const flags = flagsOf(definition).filter(({ shown }) => shown.length > 0);
    return [...(definition.run ? [{ name, definition, flags }] : []), ...commandsIn(definition.commands ?? [], name)];
  });

const commandPart = ({ name, definition, flags }: Command, common: readonly Flag[]): readonly string[] => {
  const { argument } = definition;
  const placeholders = argumentsOf(definition);
  const shared = flags.filter(flag => common.some(({ option }) => option === flag.option));
  const own = flags.filter(flag => !shared.includes(flag));
  const about = argument && entry(italic(argument.name()), argument.description + valuesOf(argument.argChoices, argument.defaultValue));
  const entries = [...(about ? [about] : []), ...own.map(flagEntry)];
  return [
    `.SS ${[escaped(name), ...placeholders.map(placeholder)].join(' ')}`,
    text(descriptionOf(definition)),
    ...entries,
    ...(shared.length === 0 ? [] : ['.PP', `Common options: ${shared.map(({ shown }) => bold(shown.at(-1)!)).join(', ')}.`]),
  ];
};

const flagEntry = ({ shown, value, option: { help = '', flagDefault, isRequired } }: Flag): string =>
  entry(
    shown.map(bold).join(', ') + (value ? ` ${placeholder(value)}` : ''),
    help + valuesOf(value?.choices, flagDefault) + (isRequired ? '; required' : ''),
  );
const valuesOf = (choices: readonly string[] | undefined, preset: unknown): string =>
  (choices ? `; one of \`${choices.join('`, `')}\`` : '') +
  (preset === undefined || preset === '' ? '' : `; default: \`${String(preset)}\``);

const settingEntry = (option: Option): readonly string[] => {
  if (option.config === undefined) return [];
  const preset = defaultOf(option);
  const term = `${bold(option.config)}: ${text(option.type.inConfig ?? '')}`;
  return [entry(term, textOf(option) + (preset === '' ? '' : `; default: ${preset}`))];
};
const variableEntry = (option: Option): readonly string[] => {
  const name = option.ansible?.[2];
  return name === undefined ? [] : [entry(bold(name), textOf(option))];
};

const section = (title: string, lines: readonly string[]): readonly string[] => [`.SH ${title}`, ...lines];
const entry = (term: string, meaning: string): string => `.TP\n${term}\n${text(meaning)}`;
const placeholder = ({ name, isRequired, isRepeated }: Placeholder): string => {
  const shown = italic(name) + (isRepeated ? '...' : '');
  return isRequired ? shown : `[${shown}]`;
};
const bold = (plain: string): string => `\\fB${escaped(plain)}\\fR`;
const italic = (plain: string): string => `\\fI${escaped(plain)}\\fR`;

/** Converts Markdown to one line of roff. A leading period would make it a request. */
const text = (markdown: string): string =>
  withoutLinks(markdown)
    .replaceAll(/\s+/g, ' ')
    .split('`')
    .map((part, index) => (index % 2 === 0 ? escaped(part) : bold(part)))
    .join('')
    .replace(/^\./, '\\&.');

/** Characters that roff would interpret, or typeset in a form that cannot be pasted into a shell. */
const ESCAPES: Readonly<Record<string, string>> = { '\\': '\\e', '-': '\\-', "'": '\\(aq', '"': '\\(dq', '~': '\\(ti', '^': '\\(ha' };
const escaped = (plain: string): string =>
  plain.replaceAll(
    /[\\'"~^-]|[^ -~]/gu,
    char => ESCAPES[char] ?? `\\[u${char.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}]`,
  );
