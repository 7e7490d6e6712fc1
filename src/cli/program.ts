import { Command, CommanderError, Option } from 'commander';
import { escapeControls } from '../model/text/controls.ts';
import { COMMANDS, nameOf } from './command-tree/index.ts';
import type { CommandDefinition } from './command.ts';
import { EXAMPLES, EXIT_CODES, PURPOSE } from './docs/about.ts';
import { EXIT } from '../app/exit-codes.ts';
import { addOptions } from './command-line.ts';
import type { System } from '../app/system.ts';

/** What word processors and web pages make of an option. */
const DASHED = /^[\u2010-\u2015\u2212]+[A-Za-z]/;

/** Runs one command line and gives its exit code. Errors that kplay does not know are bugs and are thrown. */
export const runCli = async (argv: readonly string[], system: System): Promise<number> => {
  // What the scripts of `kplay completion` ask. No command: a line that is half typed is not for commander to read.
  if (argv[0] === '__complete') return await (await import('./editors/completion/answer.ts')).printAnswer(argv.slice(1), COMMANDS, system);
  // What a pod of --shards runs. Nobody types it.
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
    const told = dashed === undefined ? known : extendError(known, { hint: `${dashed} begins with a dash: options begin with hyphens` });
    system.stderr.write(escapeControls(errorText(told, readSource)));
    return exitCodeOf(known);
  }
};

/** `--version` behind a command's name: it answers whatever else is missing there. */
class VersionAsked extends Error {
  readonly command: string;
  constructor(command: string) {
    super();
    this.command = command;
  }
}

/** Runs the command that was typed and keeps its exit code. */
type Run = (command: () => Promise<number>) => Promise<void>;

/** Start-up is felt: where one command was typed, the others are not even defined. */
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
    // The second of two long spellings is the one to show.
    .configureHelp({ optionTerm: ({ flags }) => flags.replace(/^--[\w-]+, (?=--)/, '') })
    .showHelpAfterError('(--help lists what there is)')
    .exitOverride()
    .addHelpText('after', AFTERWORD);
  const named = COMMANDS.filter(command => nameOf(command) === argv[0]);
  for (const command of named.length > 0 ? named : COMMANDS) define(program, command, system, run);
  return program;
};

const define = (parent: Command, definition: CommandDefinition, system: System, run: Run): void => {
  const { usage, summary, argument, options = [], commands = [], passesOptionsOn = false } = definition;
  const command = parent
    .command(usage)
    .summary(summary)
    .description(`${summary[0]?.toUpperCase()}${summary.slice(1)}.`)
    .passThroughOptions(passesOptionsOn);
  if (argument) command.addArgument(argument);
  command.addOption(new Option('--version').hideHelp()).on('option:version', () => {
    throw new VersionAsked(command.name());
  });
  addOptions(command, system.cwd, options);
  for (const one of commands) define(command, one, system, run);
  if (definition.run) command.action((...typed) => run(() => definition.run!(system, ...(typed as never[]))));
};

const exitCodes = EXIT_CODES.map(([code, meaning]) => `${code} ${meaning}`);
const AFTERWORD = `
Examples:
${EXAMPLES.map(([line, meaning]) => `  ${line.padEnd(43)}    ${meaning}`).join('\n')}

Exit codes: ${exitCodes.slice(0, 4).join(', ')},
${exitCodes.slice(4).join(', ')}.`;
