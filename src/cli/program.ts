import { Command, CommanderError, Option } from 'commander';
import { escapeControls } from '../model/text/controls.ts';
import { COMMANDS, nameOf } from './command-tree/index.ts';
import type { CommandDefinition } from './command.ts';
import { descriptionOf, EXAMPLES, EXIT_CODES, PURPOSE } from './docs/about.ts';
import { EXIT } from '../app/exit-codes.ts';
import { addOptions } from './command-line.ts';
import type { System } from '../app/system.ts';

/** An option whose hyphens a word processor or web page has turned into dashes. */
const DASHED = /^[\u2010-\u2015\u2212]+[A-Za-z]/;

const HELP_COMMAND = ['help [command]', 'print help for a command'] as const;

/** Runs one command line and gives its exit code. Errors that kplay does not know are bugs and are thrown. */
export const runCli = async (argv: readonly string[], system: System): Promise<number> => {
  // Called by the scripts of `kplay completion`. It bypasses commander, which would reject an incomplete command line.
  if (argv[0] === '__complete') return await (await import('./editors/completion/answer.ts')).printAnswer(argv.slice(1), COMMANDS, system);
  // The entry point of a pod of --shards.
  if (argv[0] === '__shard') return await (await import('../app/shards/worker.ts')).serveAsShard(system);
  let exitCode = 0;
  const program = programOf(argv, system, async command => {
    exitCode = await command();
  });
  try {
    await program.parseAsync(argv, { from: 'user' });
    return exitCode;
  } catch (error) {
    if (error instanceof VersionAsked) return await (await import('./commands/version.ts')).printVersion(error.command, system);
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : EXIT.wrongCommandLine;
    const [{ extendError }, { asKplayError, exitCodeOf }, { errorText }, { readSource }] = await Promise.all([
      import('../model/errors.ts'),
      import('../app/errors.ts'),
      import('../app/output/error-text.ts'),
      import('../app/output/read-source.ts'),
    ]);
    const known = asKplayError(error);
    const dashed = argv.find(word => DASHED.test(word));
    const shown =
      dashed === undefined
        ? known
        : extendError(known, { hint: `${dashed} starts with a typographic dash: retype the option with hyphens (-)` });
    system.stderr.write(escapeControls(errorText(shown, readSource)));
    return exitCodeOf(known);
  }
};

/** `--version` after a command's name, which works even if required arguments are missing. */
class VersionAsked extends Error {
  readonly command: string;
  constructor(command: string) {
    super();
    this.command = command;
  }
}

/** Runs the command that was typed and keeps its exit code. */
type Run = (command: () => Promise<number>) => Promise<void>;

/** To start faster, it defines only the command that was typed. */
const programOf = (argv: readonly string[], system: System, run: Run): Command => {
  const program = new Command('kplay')
    .enablePositionalOptions()
    .description(PURPOSE)
    .version(`kplay ${system.version}`, '--version', 'print the version')
    .configureOutput({
      writeOut: text => system.stdout.write(text),
      writeErr: text => system.stderr.write(text),
      getOutHelpWidth: () => system.stdout.columns,
    })
    .configureHelp({
      // Of two long spellings, only the second is shown.
      optionTerm: ({ flags }) => flags.replace(/^--[\w-]+, (?=--)/, ''),
      subcommandTerm: command => command.name(),
    })
    .helpOption('-h, --help', 'print help')
    .showHelpAfterError('(run with --help for usage)')
    .exitOverride()
    .addHelpText('after', EPILOG);
  const named = COMMANDS.filter(command => nameOf(command) === argv[0]);
  for (const command of named.length > 0 ? named : COMMANDS) define(program, command, system, run);
  program.commandsGroup('Tools:').helpCommand(...HELP_COMMAND);
  return program;
};

const define = (parent: Command, definition: CommandDefinition, system: System, run: Run): void => {
  const { usage, summary, section, examples, argument, options = [], commands = [], passesOptionsOn = false } = definition;
  const command = parent.command(usage).summary(summary).description(descriptionOf(definition)).passThroughOptions(passesOptionsOn);
  if (section !== undefined) command.helpGroup(section);
  if (examples) command.addHelpText('after', `\nExamples:\n${examples.map(line => `  ${line}`).join('\n')}`);
  if (argument) command.addArgument(argument);
  command.addOption(new Option('--version').hideHelp()).on('option:version', () => {
    throw new VersionAsked(command.name());
  });
  addOptions(command, system.cwd, options);
  for (const one of commands) define(command, one, system, run);
  if (definition.run) command.action((...typed) => run(() => definition.run!(system, ...(typed as never[]))));
  else command.helpCommand(...HELP_COMMAND);
};

const EPILOG = `
Examples:
${EXAMPLES.map(([line, meaning]) => `  # ${meaning}\n  ${line}`).join('\n')}

Exit codes:
${EXIT_CODES.map(([code, meaning]) => `  ${String(code).padEnd(5)}${meaning}`).join('\n')}

Run kplay COMMAND --help for the options of a command.`;
