import type { PromptOptions } from '../../model/prompt.ts';
import { readlinkSync, statSync } from 'node:fs';

/**
 * A command that the daemon should run. It is part of the first line on a socket (transport/daemon/protocol.ts). Then the process that was asked for the
 * command sends a `ClientEvent` for each thing that happens there, one JSON object a line. The daemon answers in frames: what to print, what to ask the
 * user, and how the command ended.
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

/** Kinds of frames, in addition to those for stdout and stderr: the command starts, a `Question`, and a `CommandEnd`, which is the last frame. */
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
 * What a process cannot take over from another one: user, groups, namespaces(7) and the root folder. The daemon only runs commands of processes that have the
 * same as itself.
 */
export const processContext = (): string => {
  const { dev, ino } = statSync('/');
  const namespaces = process.platform === 'linux' ? NAMESPACES.map(name => readlinkSync(`/proc/self/ns/${name}`)) : [];
  return [process.getuid?.(), process.getgid?.(), ...(process.getgroups?.() ?? []), ...namespaces, dev, ino].join(' ');
};
