import { withoutCollection } from '../../model/builtin.ts';
import { KplayError } from '../../model/errors.ts';
import { controllerUser } from '../../model/identity.ts';
import type { Address, Become, SshArgs } from '../../model/session.ts';
import type { InheritedKeywords } from '../../ansible/playbook/types.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import { shlexSplit } from '../../ansible/value/text/shlex.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Value } from '../../ansible/value/value.ts';
import { sh } from '../../hosts/shell/sh.ts';
import type { ConnectionDefaults } from '../options.ts';

/** A keyword's templated value, or undefined when it was not written. */
export type Keyword = <K extends keyof InheritedKeywords>(name: K) => Value | undefined;

const text = (value: Value | undefined): string | undefined => (value === undefined || value === null ? undefined : String(value));
export const truthy = (value: Value | undefined): boolean => value === true || /^(1|yes|true|on|y|t)$/i.test(text(value) ?? '');

/** The first of these variables that is defined. Ansible still accepts older spellings. */
const first = (scope: Scope, ...names: readonly string[]): Value | undefined => {
  for (const name of names) {
    const value = scope.lookup(name);
    // `ansible_user` and `ansible_connection` default to keywords, which may be omitted.
    if (value !== undefined && value !== null && value !== scope.lookup('omit')) return value;
  }
  return undefined;
};

/** The host that a task is for, and the one that it runs on instead. */
export interface Delegation {
  readonly from: string;
  readonly to: string;
}

/**
 * Resolves how hosts are reached. Variables override keywords, which override the command line (Ansible, "Controlling how Ansible
 * behaves").
 */
export class Addresses {
  readonly defaults: ConnectionDefaults;
  /** Equal addresses are one object, as most tasks of a host have the same. */
  readonly #known = new Map<string, Address>();
  constructor(defaults: ConnectionDefaults) {
    this.defaults = defaults;
  }

  /** Whether only one of Ansible's connection plugins can reach the host. */
  needsPlugin(scope: Scope, keyword: Keyword, delegation: Delegation | undefined): boolean {
    return connectionOf(scope, keyword, this.defaults, delegation).connection === 'plugin';
  }

  of(host: string, scope: Scope, keyword: Keyword, delegation: Delegation | undefined): Address {
    const { sshArgs, ...stated } = statedOf(delegation?.to ?? host, scope, keyword, this.defaults, delegation);
    const key = JSON.stringify([stated, sshArgs]);
    let address = this.#known.get(key);
    const { fence = same => same } = this.defaults;
    if (!address) this.#known.set(key, (address = fence({ ...stated, sshArgs: inOrder(sshArgs) })));
    return address;
  }
}

type Stated = Omit<Address, 'sshArgs'> & { readonly sshArgs: readonly string[] };
const statedOf = (
  host: string,
  scope: Scope,
  keyword: Keyword,
  defaults: ConnectionDefaults,
  delegation: Delegation | undefined,
): Stated => {
  const port = text(first(scope, 'ansible_port', 'ansible_ssh_port') ?? keyword('port') ?? defaults.port);
  const user = text(first(scope, 'ansible_user', 'ansible_ssh_user') ?? keyword('remoteUser') ?? defaults.user);
  const password = text(first(scope, 'ansible_password', 'ansible_ssh_pass', 'ansible_ssh_password') ?? defaults.password);
  const privateKeyFile = text(first(scope, 'ansible_ssh_private_key_file', 'ansible_private_key_file') ?? defaults.privateKeyFile);
  const passphrase = text(first(scope, 'ansible_ssh_private_key_passphrase'));
  return {
    name: host,
    ...connectionOf(scope, keyword, defaults, delegation),
    host: text(first(scope, 'ansible_host', 'ansible_ssh_host')) ?? host,
    ...(port !== undefined && { port: Number(port) }),
    ...(user !== undefined && { user }),
    ...(password !== undefined && { password }),
    ...(privateKeyFile !== undefined && { privateKeyFile }),
    ...(passphrase !== undefined && { passphrase }),
    ...sshSettingsOf(scope, defaults),
  };
};

const sshSettingsOf = (scope: Scope, defaults: ConnectionDefaults): Omit<Stated, 'name' | 'connection' | 'host'> => {
  const args = SSH_ARGS.map((name, index) => text(first(scope, name)) ?? defaults.sshArgs?.[index] ?? '');
  const sshExecutable = text(first(scope, 'ansible_ssh_executable') ?? defaults.sshExecutable) || 'ssh';
  const provider = text(first(scope, 'ansible_ssh_pkcs11_provider') ?? defaults.pkcs11Provider);
  const passwordPrompt = text(first(scope, 'ansible_sshpass_prompt') ?? defaults.sshpassPrompt) || (provider && 'Enter PIN for ');
  const checking = first(scope, 'ansible_ssh_host_key_checking', 'ansible_host_key_checking');
  return {
    timeoutMs: Number(first(scope, 'ansible_ssh_timeout')) * 1000 || defaults.timeoutMs,
    sshArgs: provider ? args.with(0, `${sh`-I ${provider}`} ${args[0]}`) : args,
    ...(sshExecutable !== 'ssh' && { sshExecutable }),
    ...(passwordPrompt && { passwordPrompt }),
    // Only a clear "no" turns the check off.
    ...(checking !== undefined && { hostKeyChecking: !/^(0|no|false|off|n|f)$/i.test(String(checking)) }),
  };
};
/** By the names of Ansible's connection plugins, old ones included. */
const CONNECTIONS: ReadonlyMap<string, Address['connection']> = new Map([
  ...(['ssh', 'smart', 'paramiko', 'paramiko_ssh'] as const).map(name => [name, 'ssh'] as const),
  ['openssh', 'openssh'],
  ['local', 'local'],
]);
const LOCALHOST: readonly string[] = ['127.0.0.1', 'localhost', '::1'];
/** A task of localhost that is delegated to localhost runs locally, whatever the inventory sets (ansible/playbook/play_context.py). */
const isWithinThisMachine = ({ from, to }: Delegation, scope: Scope): boolean =>
  LOCALHOST.includes(from) && LOCALHOST.includes(text(first(scope, 'ansible_host', 'ansible_ssh_host')) ?? to);
/** If kplay lacks the connection type or the become method, Ansible's plugins handle both. */
const connectionOf = (
  scope: Scope,
  keyword: Keyword,
  defaults: ConnectionDefaults,
  delegation: Delegation | undefined,
): Pick<Address, 'connection' | 'plugin'> => {
  // The implicit localhost has ansible_connection=local among its variables.
  const stated = keyword('connection') ?? (delegation && isWithinThisMachine(delegation, scope) ? 'local' : undefined);
  const named = text(first(scope, 'ansible_connection') ?? stated ?? defaults.connection) ?? 'ssh';
  const connection = CONNECTIONS.get(withoutCollection(named));
  if (connection === undefined) return { connection: 'plugin', plugin: named };
  if (!becomes(scope, keyword, defaults) || methodOf(methodNamed(scope, keyword, defaults)) !== undefined) return { connection };
  return { connection: 'plugin', plugin: connection === 'local' ? 'local' : 'ssh' };
};
const METHODS = ['sudo', 'su'] as const;
const methodNamed = (scope: Scope, keyword: Keyword, defaults: ConnectionDefaults): string =>
  text(first(scope, 'ansible_become_method') ?? keyword('becomeMethod') ?? defaults.becomeMethod) ?? 'sudo';
const methodOf = (name: string): Become['method'] | undefined => METHODS.find(method => method === withoutCollection(name));
/** Ansible puts `ansible_ssh_args` before its own options, and the common and extra ones after them. */
const inOrder = (args: readonly string[]): SshArgs => {
  const [before = [], ...after] = args.map((line, index) => {
    try {
      return shlexSplit(line);
    } catch (cause) {
      throw new KplayError('E_ROUTE', `${SSH_ARGS[index]}: ${(cause as Error).message}: ${line}`, { cause });
    }
  });
  return { before, after: after.flat() };
};
const SSH_ARGS = ['ansible_ssh_args', 'ansible_ssh_common_args', 'ansible_ssh_extra_args'] as const;

/** Is `become` on, even to the user who logged in? */
export const becomes = (scope: Scope, keyword: Keyword, defaults: ConnectionDefaults): boolean =>
  truthy(first(scope, 'ansible_become') ?? keyword('become') ?? defaults.become);

/** Undefined if the task runs as the login user: Ansible skips sudo to the same user. */
export const becomeOf = (scope: Scope, keyword: Keyword, defaults: ConnectionDefaults, address: Address): Become | undefined => {
  // Ansible's connection plugins become other users by themselves.
  if (address.connection === 'plugin' || !becomes(scope, keyword, defaults)) return undefined;
  const method = methodOf(methodNamed(scope, keyword, defaults));
  if (method === undefined) return undefined;
  // Of several spellings, Ansible takes the last that its plugin lists.
  const variable = (option: string): Value | undefined => first(scope, `ansible_${method}_${option}`, `ansible_become_${option}`);
  const user = text(variable('user') ?? keyword('becomeUser') ?? defaults.becomeUser ?? defaults[`${method}User`]) ?? 'root';
  const login = address.connection === 'local' ? controllerUser() : address.user;
  if (user === login && defaults.becomeSameUser !== true) return undefined;
  const password = text(variable('pass') ?? first(scope, 'ansible_become_password') ?? defaults.becomePassword);
  const flags = text(variable('flags') ?? keyword('becomeFlags') ?? defaults[`${method}Flags`] ?? defaults.becomeFlags);
  const exe = text(variable('exe') ?? keyword('becomeExe') ?? defaults[`${method}Exe`] ?? defaults.becomeExe)?.trim();
  return {
    method,
    user: user || 'root',
    ...(password !== undefined && password !== '' && { password }),
    ...(flags !== undefined && { flags }),
    ...(exe !== undefined && exe !== '' && { exe }),
  };
};

/** A task's environment as programs get it. */
export const environmentOf = (environment: ReadonlyMap<string, Value>): ReadonlyMap<string, string> =>
  new Map([...environment].map(([name, value]) => [name, str(value)]));
