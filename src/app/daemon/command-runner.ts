import type { Socket } from 'node:net';
import { finished } from 'node:stream/promises';
import type { CreateDaemonClient } from '../../hosts/transport/daemon-client.ts';
import { FRAMES } from './connections/protocol.ts';
import type { CommandRunner } from './connections/server.ts';
import { processUsageSince } from '../process-usage.ts';
import type { System } from '../system.ts';
import { CommandClient } from './command-client.ts';
import { COMMAND_FRAMES, type CommandEnd, type DaemonCommand, processContext } from './protocol.ts';

/** Above this memory use, the daemon declines commands, which then run in their own process. */
const MAX_RSS_BYTES = 1 << 29;

/** Thrown when a command has to run in the client's process. Not a failure. */
class Declined extends Error {}

/** The command line that the daemon runs for its clients. */
export interface Program extends Pick<System, 'home' | 'version'> {
  run(argv: readonly string[], system: System): Promise<number>;
  /** Loads what commands are going to need. */
  preload(): Promise<unknown>;
}

/** Runs commands for other processes, one at a time, each with the environment, directory and terminal of its process. */
export class DaemonCommandRunner implements CommandRunner {
  readonly #program: Program;
  #isBusy = false;
  constructor(program: Program) {
    this.#program = program;
  }

  async prepare(): Promise<void> {
    await this.#program.preload();
  }

  async run(socket: Socket, message: unknown, createClient: CreateDaemonClient): Promise<void> {
    const command = message as DaemonCommand;
    const client = new CommandClient(socket);
    const isDeclined = this.#isBusy || process.memoryUsage.rss() > MAX_RSS_BYTES || command.processContext !== processContext();
    if (isDeclined || !changeDirectory(command.cwd)) return client.end({});
    this.#isBusy = true;
    const ownEnv = { ...process.env };
    const ownUmask = process.umask(command.umask);
    setEnv(command.env);
    try {
      client.end(await this.#execute(command, client, createClient));
    } finally {
      process.umask(ownUmask);
      setEnv(ownEnv);
      process.chdir('/');
      this.#isBusy = false;
    }
  }

  async #execute(
    { argv, env, cwd, stdin, ...terminals }: DaemonCommand,
    client: CommandClient,
    createClient: CreateDaemonClient,
  ): Promise<CommandEnd> {
    const stdout = client.outputStream(FRAMES.stdout, terminals.stdout);
    const stderr = client.outputStream(FRAMES.stderr, terminals.stderr);
    client.onResize = terminal => void Object.assign(stdout, terminal).emit('resize');
    const decline = (): never => {
      throw new Declined();
    };
    const system: System = {
      home: this.#program.home,
      version: this.#program.version,
      env,
      cwd,
      stdout,
      stderr,
      signals: client,
      terminal: { stdin, stderr: terminals.stderr.isTTY === true, ask: (...question) => client.ask(...question) },
      processUsage: processUsageSince(performance.now(), process.cpuUsage()),
      daemon: { createClient, decline },
    };
    client.send(COMMAND_FRAMES.start);
    try {
      return { code: await this.#program.run(argv, system) };
    } catch (error) {
      if (error instanceof Declined) return {};
      // A bug in kplay. Printed as Node.js would print it.
      stderr.write(`${(error as Error).stack ?? String(error)}\n`);
      return { code: 1 };
    } finally {
      await Promise.all([stdout, stderr].map(stream => finished(stream.end())));
    }
  }
}

/** Returns whether the directory could be entered. */
const changeDirectory = (directory: string): boolean => {
  try {
    process.chdir(directory);
    return true;
  } catch {
    return false;
  }
};

const setEnv = (env: DaemonCommand['env']): void => {
  for (const name of Object.keys(process.env)) if (!(name in env)) delete process.env[name];
  Object.assign(process.env, env);
};
