import { EXIT } from '../app/exit-codes.ts';
import { daemonDirectory } from '../app/daemon/directory.ts';
import { bundleLoader } from './load-bundle.ts';
import { packageInfo } from '../app/package-info.ts';
import type { System } from '../app/system.ts';
import { processUsageSince } from '../app/process-usage.ts';

// Not imported, for the reason given in main.ts.
const { existsSync, writeSync } = process.getBuiltinModule('node:fs');
const { isatty } = process.getBuiltinModule('node:tty');

/** Commands that a connection daemon runs when there is one. */
const DAEMON_COMMANDS = ['run', 'exec'];

/** Runs the command line of this process, here or in the daemon, and gives its exit code. */
export const start = async (argv: readonly string[]): Promise<number> => {
  // Scripts call this often, so nothing is loaded.
  if (argv.length === 1 && argv[0] === '--version') {
    writeSync(1, `kplay ${packageInfo().version}\n`);
    return 0;
  }
  const load = bundleLoader(process.env);
  const system = currentSystem(load);
  if (DAEMON_COMMANDS.includes(argv[0] ?? '') && existsSync(daemonDirectory(system.env))) {
    const { runInDaemon } = await import('../app/daemon/client.ts');
    const code = await runInDaemon(argv, system);
    if (code !== undefined) return code;
  }
  const { runCli } = await load();
  return await exitCodeOnceWritten(await runCli(argv, system), system);
};

const currentSystem = (load: ReturnType<typeof bundleLoader>): System => ({
  ...packageInfo(),
  env: process.env,
  cwd: process.cwd(),
  stdout: ignoreWriteErrors(process.stdout),
  // A write error on stderr cannot be reported anywhere.
  stderr: ignoreWriteErrors(process.stderr),
  signals: process,
  terminal: {
    stdin: isatty(0),
    stderr: isatty(2),
    ask: async (question, hidden, end) => {
      const { askKeys, askLine, askPassword } = await load();
      if (end) return await askKeys(question, hidden, end);
      return await (hidden ? askPassword : askLine)(question);
    },
  },
  processUsage: processUsageSince(),
});

/** Runs listen for write errors themselves and stop gracefully (signals.ts). Other commands continue. */
const ignoreWriteErrors = (stream: NodeJS.WriteStream): NodeJS.WriteStream => stream.on('error', () => undefined);

/** The command's exit code, or another one when it succeeded but its output could not be written. */
const exitCodeOnceWritten = async (code: number, { stdout, stderr }: System): Promise<number> => {
  if (code !== 0) return code;
  const { promise, resolve } = Promise.withResolvers<NodeJS.ErrnoException | null | undefined>();
  stdout.write('', resolve);
  const error = stdout.errored ?? (await promise);
  if (!error) return code;
  if ((error as NodeJS.ErrnoException).code === 'EPIPE') return EXIT.outputNotRead;
  stderr.write(`ERROR! the output cannot be written: ${error.message}\n`);
  return EXIT.error;
};
