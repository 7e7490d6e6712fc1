import { createHash } from 'node:crypto';
import { controllerHost, controllerUser } from '../../../model/identity.ts';
import { type HostConfig, configError, isNone } from './line.ts';

/** Where a connection leads, as far as the settings tell so far. */
export interface Destination {
  /** The host's name in the inventory or in ProxyJump. */
  readonly original: string;
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly alias?: string;
  /** The last jump host. */
  readonly jump?: string;
}

/** The user of this machine, as paths and tokens refer to them. */
export interface LocalUser {
  /** Where `~` is. */
  readonly home: string;
  /** For `${NAME}`. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Looked up when first needed, because not every user has a name here. */
  readonly userName: () => string;
}

export const localUser = (home: string, env: LocalUser['env']): LocalUser => {
  let name: string | undefined;
  return { home, env, userName: () => (name ??= controllerUser()) };
};

/** Reads the destination from the settings found so far. Until HostName is final, it may contain `%h`, the original name. */
export const destinationOf = (original: string, config: HostConfig, localUser: LocalUser, isFinal = true): Destination => {
  const user = config.get('user')?.[0] ?? localUser.userName();
  const port = Number(config.get('port')?.[0] ?? 22);
  const alias = config.get('hostkeyalias')?.[0];
  const jump = config.get('proxyjump');
  const name = config.get('hostname')?.[0];
  return {
    original,
    port,
    user,
    host: name === undefined || isFinal ? (name ?? original) : replaceTokens(name, { h: original, '%': '%' }),
    ...(alias !== undefined && { alias }),
    ...(jump && !isNone(jump) && { jump: jump[0]!.replace(/^.*[,@]/s, '').replace(/^\[|\]?(:\d+)?$/g, '') }),
  };
};

/** Replaces the tokens of ssh_config(5). Fails for a token that does not exist there. */
export const expandTokens = (text: string, destination: Destination, user: LocalUser): string =>
  text.includes('%') ? replaceTokens(text, tokensOf(destination, user)) : text;

const replaceTokens = (text: string, tokens: Readonly<Record<string, string>>): string =>
  text.replaceAll(/%(.?)/gs, (whole, letter: string) => {
    const value = tokens[letter];
    if (value === undefined)
      throw configError(`unknown token ${whole}: ${text}`, undefined, { hint: 'Write a literal percent sign as %%.' });
    return value;
  });

const tokensOf = (
  { original, host, port, user, alias, jump = '' }: Destination,
  { home, userName }: LocalUser,
): Readonly<Record<string, string>> => {
  const localHostname = controllerHost();
  return {
    '%': '%',
    C: createHash('sha1').update(`${localHostname}${host}${port}${user}${jump}`).digest('hex'),
    L: localHostname.replace(/\..*/s, ''),
    d: home,
    h: host,
    i: String(process.getuid?.()),
    j: jump,
    k: alias ?? original,
    l: localHostname,
    n: original,
    p: String(port),
    r: user,
    u: userName(),
  };
};

/** Replaces `~`, `${NAME}` and tokens in a path. */
export const expandPath = (text: string, destination: Destination, user: LocalUser): string => {
  const withEnv = text.replaceAll(/\$\{([^}]*)\}/g, (whole, name: string) => {
    const value = user.env[name];
    if (value === undefined) throw configError(`the environment variable ${whole} is not set: ${text}`, undefined);
    return escapePercent(value);
  });
  return expandTokens(withEnv.replace(/^~(?=\/|$)/, escapePercent(user.home)), destination, user);
};
const escapePercent = (text: string): string => text.replaceAll('%', '%%');
