import type { PromptOptions } from '../model/prompt.ts';
import type { CreateDaemonClient } from '../hosts/transport/daemon-client.ts';
import type { Signals } from './signals.ts';

export type Env = Readonly<Record<string, string | undefined>>;

/** A command's view of its process. Tests and the daemon provide their own. */
export interface System {
  readonly env: Env;
  readonly cwd: string;
  readonly stdout: NodeJS.WriteStream;
  readonly stderr: NodeJS.WriteStream;
  /** The package's own directory. */
  readonly home: string;
  readonly version: string;
  readonly signals: Signals;
  readonly terminal: Terminal;
  processUsage(): ProcessUsage;
  /** Set if the daemon runs the command. */
  readonly daemon?: DaemonContext;
}

/** The user's terminal. */
export interface Terminal {
  /** Whether stdin and stderr are terminals. */
  readonly stdin: boolean;
  readonly stderr: boolean;
  /** Reads the next line of stdin if there is no terminal. Fails with E_FILE at the end of stdin. */
  ask(question: string, hidden: boolean, end?: PromptOptions): Promise<string>;
}

/** Since the command began. */
export interface ProcessUsage {
  readonly wallMs: number;
  readonly processorMs: number;
}

interface DaemonContext {
  /** Connects the command to the connections that this daemon holds. */
  readonly createClient: CreateDaemonClient;
  /** Ends the command before it has done anything; the client then runs it in its own process. */
  decline(): never;
}
