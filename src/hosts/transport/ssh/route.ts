import type { Address } from '../../../model/session.ts';
import { type ParsedSshArgs, parseSshArgs } from '../ssh-config/args.ts';
import { configError, type HostConfig, isNone } from '../ssh-config/line.ts';
import { matchesPattern } from '../../../model/host-names.ts';
import { type Destination, destinationOf, expandTokens } from '../ssh-config/tokens.ts';
import { type Hop, type HopOptions, hopTo } from './hop.ts';

/** The target and the way there: the jump hosts in order. The first host of all may be reached through a command's stdin and stdout. */
export interface Route {
  readonly target: Hop;
  readonly jumps: readonly Hop[];
  readonly proxyCommand?: string;
  /** The variables that SendEnv and SetEnv give to programs on the target, if its sshd accepts them. */
  readonly env: Readonly<Record<string, string>>;
}

export interface RouteOptions extends HopOptions {
  /** Finds the settings of a host, from its command line and the configuration files. */
  readonly config: (host: string, args: ParsedSshArgs) => Promise<HostConfig>;
  /** What SendEnv takes from the environment, by its patterns. They are mostly the same for all hosts. */
  readonly sentEnv?: Map<string, readonly (readonly [name: string, value: string | undefined])[]>;
}

/** Completes an address with ssh's own settings, as ssh(1) completes the arguments that Ansible gives to it. */
export const routeTo = async (address: Address, options: RouteOptions): Promise<Route> => {
  const args = parseSshArgs(address);
  const config = await options.config(args.host, args);
  const target = hopTo(args.host, config, address, options);
  return { target, env: envOf(config, options), ...(await findJumps(args.host, config, [], { ...address, file: args.file }, options)) };
};

/** Debian sends LANG and LC_* by default, so Ansible's commands see them. */
const envOf = (config: HostConfig, { env, sentEnv }: RouteOptions): Record<string, string> => {
  const patterns = config.get('sendenv') ?? [];
  const key = patterns.join(' ');
  const sent = sentEnv?.get(key) ?? Object.entries(env).filter(([name]) => patterns.some(pattern => matchesPattern(pattern, name)));
  sentEnv?.set(key, sent);
  const set = (config.get('setenv') ?? []).map(pair => [pair.replace(/=.*/s, ''), pair.replace(/^[^=]*=/, '')]);
  // Of several values for one name, ssh sends the first.
  return Object.fromEntries([...sent, ...set.toReversed()]) as Record<string, string>;
};

/** What jump hosts inherit from the address that they lead to. */
interface Inherited {
  readonly timeoutMs: number;
  /** `-F` */
  readonly file: string | undefined;
}

const NONE = ['none'];
const MAX_JUMPS = 16;

/**
 * Finds the way to a host whose settings are known. `ProxyJump a,b` is one jump after the other. Each jump host has its own settings, and the first one may
 * itself be behind a jump or a command.
 */
const findJumps = async (
  original: string,
  config: HostConfig,
  visited: readonly string[],
  inherited: Inherited,
  options: RouteOptions,
): Promise<Pick<Route, 'jumps' | 'proxyCommand'>> => {
  const destination = destinationOf(original, config, options);
  const name = nameOf(destination);
  const path = [...visited, name];
  if (visited.includes(name) || path.length > MAX_JUMPS) throw configError(`ProxyJump has a cycle: ${path.join(' → ')}`, undefined);
  const { proxyjump = NONE, proxycommand = NONE } = Object.fromEntries(config);
  if (isNone(proxyjump)) {
    return isNone(proxycommand) ? { jumps: [] } : { jumps: [], proxyCommand: expandTokens(proxycommand[0]!, destination, options) };
  }
  const jumps: Hop[] = [];
  let first: Pick<Route, 'jumps' | 'proxyCommand'> = { jumps: [] };
  for (const spec of expandTokens(proxyjump[0]!, destination, options)
    .replace(/\s*#.*/s, '')
    .split(',')) {
    const { host, lines } = parseJump(spec.trim());
    const jumpConfig = await options.config(host, { lines, ...(inherited.file !== undefined && { file: inherited.file }) });
    if (jumps.length === 0) first = await findJumps(host, jumpConfig, path, inherited, options);
    jumps.push(hopTo(host, jumpConfig, { name: host, timeoutMs: inherited.timeoutMs, isJump: true }, options));
  }
  return { ...first, jumps: [...first.jumps, ...jumps] };
};

const nameOf = ({ user, original, port }: Destination): string => `${user}@${original}:${port}`;

/** Reads `[user@]host[:port]`, also with `ssh://` before it. */
const parseJump = (spec: string): { readonly host: string; readonly lines: ParsedSshArgs['lines'] } => {
  const [, user, bracketed, plain, port] = /^(?:ssh:\/\/)?(?:(.+)@)?(?:\[([^\]]+)\]|([^:@/]+))(?::(\d+))?\/?$/.exec(spec) ?? [];
  const host = bracketed ?? plain;
  if (host === undefined) throw configError(`ProxyJump expects [user@]host[:port], not '${spec}'`, undefined);
  return { host, lines: parseSshArgs({ ...(user !== undefined && { user }), ...(port !== undefined && { port: Number(port) }) }).lines };
};
