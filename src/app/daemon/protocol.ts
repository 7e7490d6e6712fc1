import type { PromptOptions } from '../../model/prompt.ts';
import { readlinkSync, statSync } from 'node:fs';

/**
 * A command for the daemon to run, sent in the first line on a socket (connections/protocol.ts). The client then sends each `ClientEvent`
 * as one line of JSON. The daemon replies in frames: output, prompts, and the command's result.
 */
export interface DaemonCommand {
  readonly argv: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly umask: number;
  readonly processContext: string;
  /** Whether stdin is a terminal. */
  readonly stdin: boolean;
  readonly stdout: TerminalInfo;
  readonly stderr: TerminalInfo;
}
/** Empty for a stream that is no terminal. */
export interface TerminalInfo {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
}
export type ClientEvent =
  | { readonly type: 'signal'; readonly signal: NodeJS.Signals }
  | { readonly type: 'resize'; readonly terminal: TerminalInfo }
  | { readonly type: 'answer'; readonly answer: string }
  | { readonly type: 'noAnswer'; readonly message: string };

/**
 * Kinds of frames, in addition to those for stdout and stderr: the command starts, a `Question`, and a `CommandEnd`, which is the last
 * frame.
 */
export const COMMAND_FRAMES = { start: 4, question: 5, end: 6 } as const;
export interface Question {
  readonly question: string;
  readonly hidden: boolean;
  readonly end?: PromptOptions | undefined;
}
/** Without a code, the daemon declined the command and has done nothing. */
export interface CommandEnd {
  readonly code?: number;
}

export const terminalInfo = ({ isTTY, columns, rows }: NodeJS.WriteStream): TerminalInfo => (isTTY ? { isTTY, columns, rows } : {});

const NAMESPACES = ['cgroup', 'ipc', 'mnt', 'net', 'pid', 'user', 'uts'];

/**
 * What a process cannot adopt from another one: user, groups, namespaces(7) and the root directory. The daemon only runs the commands of
 * clients whose context equals its own.
 */
export const processContext = (): string => {
  const { dev, ino } = statSync('/');
  const namespaces = process.platform === 'linux' ? NAMESPACES.map(name => readlinkSync(`/proc/self/ns/${name}`)) : [];
  return [process.getuid?.(), process.getgid?.(), ...(process.getgroups?.() ?? []), ...namespaces, dev, ino].join(' ');
};
