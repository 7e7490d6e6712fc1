import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Controller, Fields, Output, Plain } from '../../model/module.ts';
import { glob } from '../../hosts/probes/glob.ts';
import { escapeGlob, expandedWord } from '../../hosts/shell/expand.ts';
import { quote } from '../../hosts/shell/sh.ts';
import { any, bool, list, optional, path, str } from '../arguments/args.ts';
import { definePrepared, type Definition } from '../arguments/define.ts';
import { changeDir, FIND_PROGRAM, programStep, parseProgramOutput, userShellCommand, outputFields, timingFields } from '../program.ts';
import { shlexJoin, shlexSplit } from '../../ansible/value/text/shlex.ts';

const common = {
  cmd: optional(str).describe('The command line, as free-form text or by name.'),
  argv: optional(list).describe('The command as a list of arguments.'),
  chdir: optional(path).describe('Working directory on the host.'),
  creates: optional(path).describe('Skip the command if this path or glob exists on the host.'),
  removes: optional(path).describe('Skip the command unless this path or glob exists on the host.'),
  executable: optional(str).describe('Absolute path of the shell. `command` uses no shell and ignores it.'),
  stdin: optional(str).describe('Text to send to standard input.'),
  stdin_add_newline: bool.default(true).describe('Add a newline to the end of `stdin`.'),
  strip_empty_ends: bool.default(true).describe('Strip newlines from the end of stdout and stderr.'),
};
const bothArgs = z.strictObject(common);
const shellArgs = bothArgs.extend({ expand_argument_vars: optional(any).describe('Not allowed: the shell always expands variables.') });
const commandArgs = bothArgs.extend({
  expand_argument_vars: bool.default(true).describe('Expand `~` and environment variables in the arguments, on the host.'),
});

/** The command, as a script that sets `$@`, and as the result shows it. */
interface Prepared {
  readonly args: z.output<typeof bothArgs>;
  readonly check: boolean;
  readonly cmd: Plain;
  readonly argvScript: string;
  /** The command line as messages show it. */
  readonly displayText: string;
  readonly warnings: readonly string[];
}
/** Whether paths match `creates` and `removes`, and the directory to run in. */
interface Seen {
  readonly creates: boolean | undefined;
  readonly removes: boolean | undefined;
  readonly chdir: boolean | undefined;
}

/** Relative globs start in the directory that the command runs in. */
const globProbe = (pattern: string | undefined, chdir: string | undefined) => {
  if (!pattern) return undefined;
  const relative = chdir && !/^[/~$]/.test(pattern);
  return { kind: glob, subject: relative ? `${escapeGlob(chdir)}/${pattern}` : pattern };
};

const notRunFields = (cmd: Plain): Fields => ({ cmd, start: null, end: null, delta: null, ...outputFields('', '') });
const BAD_ARGUMENTS_FIELDS: Fields = { ...notRunFields(null), rc: 256 };

const commandIn = ({ cmd, argv }: z.output<typeof bothArgs>): string | readonly string[] => {
  const line = cmd === undefined || cmd.trim() === '' ? undefined : cmd;
  if (line !== undefined && argv !== undefined && argv.length > 0)
    throw new KplayError('E_ARGS', 'only command or argv can be given, not both', { fields: BAD_ARGUMENTS_FIELDS });
  const found = line ?? argv;
  if (found === undefined || found.length === 0) throw new KplayError('E_ARGS', 'no command given', { fields: BAD_ARGUMENTS_FIELDS });
  return found;
};

/** The reason to skip the command, in Ansible's words. */
const skipReason = ({ args: { creates, removes } }: Prepared, seen: Seen): string | undefined => {
  if (seen.creates === true) return `since ${creates} exists`;
  return seen.removes === false ? `since ${removes} does not exist` : undefined;
};

const settings = {
  reach: 'world',
  aside: true,
  checkMode: 'skip',
  freeForm: 'cmd',
  observe: ({ args: { creates, removes, chdir }, check }) => ({
    creates: globProbe(creates, chdir),
    removes: globProbe(removes, chdir),
    // Otherwise the program itself tells. Without a directory it is the way to the host that is tried, become and all.
    chdir: check || (chdir && (creates || removes)) ? { kind: glob, subject: `${escapeGlob(chdir ?? '')}/.` } : undefined,
  }),

  analyze(ready, seen) {
    if (seen.chdir === false)
      throw new KplayError(
        'E_STATE',
        `Unable to change directory before execution: [Errno 2] No such file or directory: b'${ready.args.chdir}'`,
        { fields: { ...notRunFields(ready.cmd), rc: null } },
      );
    return skipReason(ready, seen) === undefined ? [{ key: 'command', before: null, after: ready.displayText }] : [];
  },

  act({ args, argvScript }) {
    const prepare = [argvScript, ...(args.chdir ? [changeDir(expandedWord(args.chdir))] : []), FIND_PROGRAM].join('\n');
    if (args.stdin === undefined || args.stdin === '') return [programStep(prepare)];
    return [programStep(prepare, Buffer.from(args.stdin_add_newline ? `${args.stdin}\n` : args.stdin))];
  },

  result(ready, seen, _changes, outputs): Fields {
    const warnings = ready.warnings.length > 0 ? { warnings: ready.warnings } : {};
    const [output] = outputs ?? [];
    if (output !== undefined) return { ...programResult(ready, output), ...warnings };
    const idle = { ...notRunFields(ready.cmd), rc: 0, ...warnings };
    const why = skipReason(ready, seen);
    if (why !== undefined) {
      const quoted = why.replace(/^since (.*) (exists|does not exist)$/s, "since '$1' $2");
      return {
        ...idle,
        changed: false,
        msg: `${ready.check ? 'Would' : 'Did'} not run command ${quoted}`,
        ...outputFields(`skipped, ${why}`, ''),
      };
    }
    const conditional = ready.args.creates !== undefined || ready.args.removes !== undefined;
    const skipped = conditional ? { changed: true } : { changed: false, skipped: true };
    return { ...idle, ...skipped, msg: 'Command would have run if not in check mode' };
  },
} satisfies Omit<Definition<typeof bothArgs, Seen, Prepared>, 'name' | 'summary' | 'args'>;

const programResult = ({ args, cmd, displayText }: Prepared, output: Output): Fields => {
  const ran = parseProgramOutput(output);
  if (ran.startError !== undefined) {
    const failure = { changed: false, failed: true, msg: ran.startError };
    return {
      ...failure,
      ...(ran.rc === 0 ? { ...notRunFields(cmd), rc: null } : { ...outputFields('', ''), cmd: displayText, rc: ran.rc }),
    };
  }
  const strip = (text: string): string => (args.strip_empty_ends ? text.replace(/[\r\n]+$/, '') : text);
  return {
    changed: true,
    cmd,
    rc: ran.signal === undefined ? ran.rc : -ran.signal,
    ...timingFields(output),
    ...outputFields(strip(ran.stdout), strip(ran.stderr)),
    msg: ran.rc === 0 ? '' : 'non-zero return code',
    ...(ran.rc === 0 ? {} : { failed: true }),
  };
};

export const command = definePrepared<Seen, Prepared>()({
  ...settings,
  name: 'command',
  summary: 'Run a program on the host, without a shell.',
  args: commandArgs,
  prepare(args, { check }: Controller): Prepared {
    const line = commandIn(args);
    const cmd = typeof line === 'string' ? shlexSplit(line) : line;
    const spell = args.expand_argument_vars ? expandedWord : quote;
    const warnings = !args.executable
      ? []
      : [`As of Ansible 2.4, the parameter 'executable' is no longer supported with the 'command' module. Not using '${args.executable}'.`];
    return { args, check, cmd, argvScript: `set -- ${cmd.map(spell).join(' ')}`, displayText: shlexJoin(cmd), warnings };
  },
});

export const shell = definePrepared<Seen, Prepared>()({
  ...settings,
  name: 'shell',
  summary: 'Run a command line on the host, with a shell.',
  args: shellArgs,
  prepare(args, { check }: Controller): Prepared {
    if (args.expand_argument_vars !== undefined)
      throw new KplayError('E_ARGS', 'Unsupported parameters for (shell) module: expand_argument_vars');
    const cmd = commandIn(args);
    const line = typeof cmd === 'string' ? cmd : shlexJoin(cmd);
    const displayText = args.executable ? shlexJoin([args.executable, '-c', line]) : line;
    return { args, check, cmd, argvScript: userShellCommand(line, args.executable), displayText, warnings: [] };
  },
});
