import type { PromptOptions } from '../model/prompt.ts';
import type { CreateDaemonClient } from '../hosts/transport/daemon-client.ts';
import type { Signals } from './signals.ts';

export type Env = Readonly<Record<string, string | undefined>>;

/** What a command sees of its process. Tests and the daemon give it another one. */
export interface System {
  readonly env: Env;
  readonly cwd: string;
  readonly stdout: NodeJS.WriteStream;
  readonly stderr: NodeJS.WriteStream;
  /** The package's own folder. */
  readonly home: string;
  readonly version: string;
  readonly signals: Signals;
  readonly terminal: Terminal;
  processUsage(): ProcessUsage;
  /** Set where the daemon runs the command. */
  readonly daemon?: DaemonContext;
}

/** Where the user who typed the command can be asked. */
export interface Terminal {
  /** Whether stdin and stderr are terminals. */
  readonly stdin: boolean;
  readonly stderr: boolean;
  /** By the next line of stdin where there is no terminal; fails with E_FILE where there is none either. */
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
  /** Ends the command before it has done anything: the process that handed it over then runs it itself. */
  decline(): never;
}
