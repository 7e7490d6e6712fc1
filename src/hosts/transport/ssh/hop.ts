import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import type { Address } from '../../../model/session.ts';
import { parseDurationMs } from '../ssh-config/control-persist.ts';
import { keywordNeeds, type OpensshNeed, SESSION_DEFAULTS } from '../ssh-config/keywords.ts';
import { configError, type HostConfig, isNone, isOff, isOn } from '../ssh-config/line.ts';
import { type Destination, destinationOf, expandPath, type LocalUser } from '../ssh-config/tokens.ts';
import { type AllowedAlgorithms, allowedAlgorithms } from './algorithms.ts';
import type { HostIdentity, HostKeyPolicy } from './host-keys.ts';

/** Everything that is needed to log in to one host on the way: a jump host, or the target. */
export interface Hop {
  readonly identity: HostIdentity;
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password?: string;
  readonly passphrase?: string;
  /** The key that the inventory or command line names. It is tried first. */
  readonly keyFile?: string;
  /** The keys that ssh's settings name, or ssh's default ones if nothing names a key. */
  readonly keyFiles: readonly string[];
  readonly identitiesOnly: boolean;
  readonly agentSocket?: string;
  readonly timeoutMs: number;
  readonly keepaliveMs: number;
  readonly keepaliveCountMax: number;
  /** The address of this machine to connect from. */
  readonly localAddress?: string;
  /** Connect only to addresses of this kind. */
  readonly family?: 4 | 6;
  readonly algorithms: AllowedAlgorithms;
  readonly minRsaBits?: number;
  /** The methods that ssh2 may use, in order. */
  readonly authMethods: readonly AuthMethod[];
  /** The user is not prompted. */
  readonly isBatchMode: boolean;
  readonly connectionAttempts: number;
  readonly openssh: OpensshSettings;
}

const AUTH_METHODS = ['publickey', 'keyboard-interactive', 'password'] as const;
type AuthMethod = (typeof AUTH_METHODS)[number];

/** The settings that only matter to OpenSSH. */
interface OpensshSettings {
  readonly needs: readonly OpensshNeed[];
  readonly certificateFiles: readonly string[];
  readonly hasGssapi: boolean;
  readonly hasControlPath: boolean;
  /** Options that undo settings with which ssh would not run a command. */
  readonly resets: readonly string[];
}

export const loginName = ({ user, host, port }: Hop): string => `${user}@${host}:${port}`;
export const keyFilesOf = ({ keyFile, keyFiles }: Hop): readonly string[] => (keyFile === undefined ? keyFiles : [keyFile, ...keyFiles]);

/** What is the same for all hosts. */
export interface HopOptions extends LocalUser {
  readonly hostKeyPolicy: HostKeyPolicy;
  readonly knownHostsFiles?: readonly string[];
  readonly agentSocket?: string;
  readonly keepaliveMs: number;
}

/** What the inventory says of a host and ssh's settings do not. */
type InventoryFields = Pick<Address, 'name' | 'password' | 'passphrase' | 'privateKeyFile' | 'timeoutMs' | 'hostKeyChecking'> & {
  readonly isJump?: true;
};

const DEFAULT_KEYS = ['id_rsa', 'id_ecdsa', 'id_ecdsa_sk', 'id_ed25519', 'id_ed25519_sk'];

/** Puts together what ssh's settings and the inventory say of a host. */
export const hopTo = (original: string, config: HostConfig, inventory: InventoryFields, options: HopOptions): Hop => {
  const destination = destinationOf(original, config, options);
  const { host, port, user } = destination;
  const path = (text: string): string => expandPath(text, destination, options);
  const configuredKeys = config.get('identityfile');
  const keyFile = inventory.privateKeyFile === undefined ? undefined : path(inventory.privateKeyFile);
  const defaultKeys = keyFile === undefined ? DEFAULT_KEYS.map(name => join(options.home, '.ssh', name)) : [];
  const agentSocket = agentSocketOf(config.get('identityagent')?.[0], path, options);
  const { algorithms, needs } = allowedAlgorithms(config);
  const context = {
    config,
    host,
    isJump: inventory.isJump === true,
    hasAgent: agentSocket !== undefined,
    hasDisplay: !!options.env['DISPLAY'],
  };
  return {
    host,
    port,
    user,
    identity: identityOf(inventory, destination, config, options),
    keyFiles:
      configuredKeys === undefined
        ? defaultKeys
        : configuredKeys
            .filter(file => file !== 'none')
            .map(path)
            .filter(file => file !== keyFile),
    identitiesOnly: isOn(config, 'identitiesonly'),
    algorithms,
    authMethods: authMethodsOf(config),
    isBatchMode: isOn(config, 'batchmode'),
    connectionAttempts: Number(config.get('connectionattempts')?.[0]) || 1,
    openssh: opensshSettingsOf(config, [...keywordNeeds(context), ...needs], path),
    timeoutMs: durationOf(config, 'connecttimeout') ?? inventory.timeoutMs,
    keepaliveMs: durationOf(config, 'serveraliveinterval') || options.keepaliveMs,
    keepaliveCountMax: Number(config.get('serveralivecountmax')?.[0] ?? 3),
    ...withoutUndefined({
      password: inventory.password,
      passphrase: inventory.passphrase,
      keyFile,
      agentSocket,
      minRsaBits: Number(config.get('requiredrsasize')?.[0]) || undefined,
      ...sourceOf(config, host),
    }),
  };
};

const AUTH_KEYWORDS: Readonly<Record<AuthMethod, string>> = {
  publickey: 'pubkeyauthentication',
  'keyboard-interactive': 'kbdinteractiveauthentication',
  password: 'passwordauthentication',
};

const authMethodsOf = (config: HostConfig): readonly AuthMethod[] =>
  (config.get('preferredauthentications')?.[0]?.split(',') ?? AUTH_METHODS).flatMap(name =>
    AUTH_METHODS.filter(method => method === name && !isOff(config, AUTH_KEYWORDS[method])),
  );

const opensshSettingsOf = (config: HostConfig, needs: readonly OpensshNeed[], path: (text: string) => string): OpensshSettings => ({
  needs:
    isIP(config.get('bindaddress')?.[0] ?? '0.0.0.0') === 0 ? [...needs, { reason: 'BindAddress is a name', isRequired: true }] : needs,
  certificateFiles: (config.get('certificatefile') ?? []).map(path),
  hasGssapi: isOn(config, 'gssapiauthentication'),
  hasControlPath: !isNone(config.get('controlpath') ?? ['none']),
  resets: Object.entries(SESSION_DEFAULTS).flatMap(([keyword, value]) =>
    config.has(keyword.toLowerCase()) ? [`${keyword}=${value}`] : [],
  ),
});

/** Where to connect from: BindAddress, BindInterface and AddressFamily. */
const sourceOf = (config: HostConfig, host: string): { localAddress: string | undefined; family: 4 | 6 | undefined } => {
  const family = ({ inet: 4, inet6: 6 } as const)[config.get('addressfamily')?.[0]?.toLowerCase() ?? ''];
  const device = config.get('bindinterface')?.[0];
  const kind = `IPv${family ?? (isIP(host) || 4)}`;
  const localAddress =
    config.get('bindaddress')?.[0] ?? (device && networkInterfaces()[device]?.find(each => each.family === kind)?.address);
  if (localAddress === undefined && device !== undefined)
    throw configError(`the controller has no ${kind} address on ${device} to connect from`, undefined);
  return { localAddress, family };
};

const identityOf = (
  { name, hostKeyChecking }: InventoryFields,
  destination: Destination,
  config: HostConfig,
  options: HopOptions,
): HostIdentity => {
  const { home, knownHostsFiles } = options;
  const checkingPolicy = options.hostKeyPolicy === 'off' ? 'strict' : options.hostKeyPolicy;
  const hostKeyPolicy = hostKeyChecking === undefined ? options.hostKeyPolicy : hostKeyChecking ? checkingPolicy : 'off';
  const files = (keyword: string, defaults: readonly string[]): readonly string[] =>
    (config.get(keyword) ?? defaults).map(file => (file.toLowerCase() === 'none' ? '/dev/null' : expandPath(file, destination, options)));
  const userFiles = files('userknownhostsfile', [join(home, '.ssh/known_hosts'), join(home, '.ssh/known_hosts2')]);
  const globalFiles = files('globalknownhostsfile', ['/etc/ssh/ssh_known_hosts', '/etc/ssh/ssh_known_hosts2']);
  // ssh's `no` also accepts changed keys. Here it only records the keys of new hosts.
  const acceptsNew = /^(accept-new|no|off|false)$/i.test(config.get('stricthostkeychecking')?.[0] ?? '');
  return {
    inventoryName: name,
    host: destination.host,
    port: destination.port,
    policy: hostKeyPolicy === 'strict' && acceptsNew ? 'accept-new' : hostKeyPolicy,
    files: knownHostsFiles ?? [...userFiles, ...globalFiles],
    hashNames: isOn(config, 'hashknownhosts'),
    ...withoutUndefined({ alias: destination.alias }),
  };
};

/** IdentityAgent: `SSH_AUTH_SOCK` means the default agent, `$NAME` the one that this variable names. */
const agentSocketOf = (configured: string | undefined, path: (text: string) => string, options: HopOptions): string | undefined => {
  if (configured === undefined || configured === 'SSH_AUTH_SOCK') return options.agentSocket;
  if (configured.toLowerCase() === 'none') return undefined;
  return /^\$\w+$/.test(configured) ? options.env[configured.slice(1)] : path(configured);
};

const durationOf = (config: HostConfig, keyword: string): number | undefined => parseDurationMs(config.get(keyword)?.[0] ?? '');

/** Drops the keys whose value is undefined, as exactOptionalPropertyTypes requires. */
const withoutUndefined = <T extends object>(fields: T): { [K in keyof T]?: Exclude<T[K], undefined> } =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as { [K in keyof T]?: Exclude<T[K], undefined> };
