import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import type { Address } from '../../../model/session.ts';
import { sh } from '../../shell/sh.ts';
import { splitOptions } from '../ssh-config/args.ts';
import { type Hop, keyFilesOf } from '../ssh/hop.ts';
import type { Route } from '../ssh/route.ts';

/** Set for the ssh of a jump host, whose prompts must not get the target's password. */
export const JUMP_VARIABLE = 'KPLAY_SSH_JUMP';

export interface CommandContext {
  /** For `-F`, unless the address has its own. */
  readonly configFile: string | undefined;
  /** Whether ssh would not find kplay's known_hosts and default keys by itself. */
  readonly namesFiles: boolean;
  /** The hosts that have a key on record. */
  readonly known: ReadonlySet<Hop>;
  readonly logFile: string;
}

/** Options about ssh's terminal, log and master connection, which are kplay's to decide. */
const RESERVED = new Set('EefMnqSTtvy');

export const asOptions = (...settings: readonly string[]): readonly string[] => settings.flatMap(setting => ['-o', setting]);

/**
 * ssh's options for an address, in Ansible's order. The first value of a setting counts, so what kplay enforces comes first. Everything else
 * comes from ssh's own configuration.
 */
export const sshOptions = (address: Address, route: Route, context: CommandContext): readonly string[] => {
  const { user, port, password, sshArgs, sshExecutable = 'ssh' } = address;
  const { jumps, target } = route;
  const [before, after] = [splitOptions(sshArgs?.before), splitOptions(sshArgs?.after)];
  const configFile = [...before, ...after].findLast(({ letter }) => letter === 'F')?.value ?? context.configFile;
  const wordsOf = (options: typeof before): readonly string[] =>
    options
      .filter(({ letter }) => !RESERVED.has(letter) && letter !== 'F' && (letter !== 'J' || jumps.length === 0))
      .flatMap(({ letter, value }) => (value === undefined ? [`-${letter}`] : [`-${letter}`, value]));
  // A wrapper may not understand -W.
  const proxy = proxyOptions(basename(sshExecutable) === 'ssh' ? sshExecutable : 'ssh', jumps, { ...context, configFile });
  return [
    ...hopOptions(target, { ...context, configFile }),
    ...proxy,
    ...(password === undefined && target.passphrase === undefined ? [] : asOptions('BatchMode=no')),
    ...wordsOf(before),
    ...(port === undefined ? [] : asOptions(`Port=${port}`)),
    ...(user === undefined ? [] : ['-l', user]),
    // Unlike in Ansible, keyboard-interactive stays on, for a second factor.
    ...(password === undefined
      ? asOptions(
          'PasswordAuthentication=no',
          'PreferredAuthentications=gssapi-with-mic,gssapi-keyex,hostbased,publickey,keyboard-interactive',
        )
      : []),
    ...wordsOf(after),
  ];
};

const hopOptions = (hop: Hop, { configFile, namesFiles, known }: CommandContext): readonly string[] => {
  const { identity, timeoutMs, keepaliveMs, keyFile, openssh } = hop;
  // Older versions take a key of another type for that of a new host.
  const checking = { strict: 'yes', 'accept-new': known.has(hop) ? 'yes' : 'accept-new', off: 'no' }[identity.policy];
  const seconds = (ms: number): number => Math.max(1, Math.ceil(ms / 1000));
  const keys = namesFiles ? keyFilesOf(hop).filter(file => file === keyFile || existsSync(file)) : keyFile === undefined ? [] : [keyFile];
  return [
    ...(configFile === undefined ? [] : ['-F', configFile]),
    ...asOptions(
      `StrictHostKeyChecking=${checking}`,
      ...(namesFiles ? [`UserKnownHostsFile=${identity.files.map(quotePath).join(' ')}`, 'GlobalKnownHostsFile=/dev/null'] : []),
      `ConnectTimeout=${seconds(timeoutMs)}`,
      ...(keepaliveMs > 0 ? [`ServerAliveInterval=${seconds(keepaliveMs)}`] : []),
      ...keys.map(file => `IdentityFile=${quotePath(file)}`),
      ...openssh.resets,
    ),
  ];
};

/**
 * ProxyJump, spelled out as a ProxyCommand. ssh would pass none of its options on to jump hosts, so that their host keys would not be checked by
 * kplay's policy.
 */
const proxyOptions = (executable: string, jumps: readonly Hop[], context: CommandContext): readonly string[] => {
  const jump = jumps.at(-1);
  if (jump === undefined) return [];
  const options = [...logOptions(context.logFile), ...hopOptions(jump, context), ...proxyOptions(executable, jumps.slice(0, -1), context)];
  const command = sh`env ${`${JUMP_VARIABLE}=1`} ${executable} ${options} -l ${jump.user} -p ${jump.port}`;
  return asOptions(`ProxyCommand=${escapeTokens(command)} -W '[%h]:%p' ${escapeTokens(sh`${jump.identity.inventoryName}`)}`);
};

/** ssh's own messages go to a file, so that they never end up in a task's stderr. */
export const logOptions = (file: string): readonly string[] => ['-E', file, ...asOptions('LogLevel=INFO')];

export const quotePath = (path: string): string => `"${escapeTokens(path).replaceAll(/["\\]/g, String.raw`\$&`)}"`;
const escapeTokens = (text: string): string => text.replaceAll('%', '%%');
