import { existsSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { InterceptedOptions } from '../../engine/task/interceptor.ts';
import { Secrets } from '../../model/secrets.ts';
import type { SemanticsVersion } from '../../model/semantics.ts';
import { Vault } from '../../ansible/vault/vault.ts';
import type { JournalSettings } from './journal.ts';
import { findPlaybook } from './find-playbook.ts';
import { openSecrets } from './secrets.ts';
import type { System } from '../system.ts';
import { declineInDaemon, readPassword } from '../input/password.ts';
import { openVault } from './vault-passwords.ts';
import type { Config } from './config.ts';
import { DEFAULTS, type Options } from './definitions/index.ts';
import { projectSemantics } from './project-semantics.ts';
import { fromHome } from './value-types.ts';

type Merged = typeof DEFAULTS;

/** Settings from all sources, merged, with absolute paths. */
export interface InventorySettings extends Omit<Merged, 'inventory' | 'rolesPath' | 'collectionsPath' | 'semantics'> {
  readonly semantics: SemanticsVersion;
  /** The file that the semantics were detected from, unless a setting chose them. */
  readonly semanticsBy?: string;
  readonly rolesPath: readonly string[];
  readonly collectionsPath: readonly string[];
  /** Absolute paths or comma-separated host lists, in the order given. Empty means only the implicit localhost. */
  readonly inventory: readonly string[];
  /** Holds the vault passwords. */
  readonly vault: Vault;
}

/** The settings of a command that connects to hosts, including prompted passwords. */
export interface Settings extends InventorySettings {
  /** Whether the output is colored. */
  readonly color: boolean;
  readonly password?: string;
  readonly becomePassword?: string;
  /** The command's registry of secrets, used to redact everything it stores or sends. */
  readonly secrets: Secrets;
}

/** `kplay run`. */
export interface RunSettings extends Settings {
  readonly playbooks: readonly string[];
  /** The playbooks as they were named on the command line. */
  readonly playbookNames: readonly string[];
  /** Only a listing or a syntax check: no task runs. */
  readonly isListing: boolean;
  /** Guards are consulted even in check mode. */
  readonly asksGuards?: boolean;
  /** Adjusts the engine's options, for a plan or a shard. */
  readonly oversee?: (options: InterceptedOptions) => InterceptedOptions;
  /** Replaces the run in this process, for `--shards`. */
  readonly runElsewhere?: (options: InterceptedOptions) => Promise<number>;
  /** Absent if the run writes no journal. */
  readonly journaling?: JournalSettings;
}

/** Prompts for passwords last, after the playbooks were found. */
export const runSettings = async (names: readonly string[], flags: Options, config: Config, system: System): Promise<RunSettings> => {
  const isListing = [flags.listHosts, flags.listTasks, flags.listTags, flags.syntaxCheck].includes(true);
  const playbooks = names.map(name => playbookPath(name, flags, config, system));
  const settings = await hostSettings(flags, config, system, { readsPasswords: !isListing, directory: dirname(playbooks[0]!) });
  return { playbooks, playbookNames: names, isListing, ...settings };
};

export const playbookPath = (name: string, flags: Options, config: Config, system: System): string => {
  const { collectionsPath } = galaxyPaths(merge(flags, config));
  const places = { cwd: system.cwd, home: system.home, collectionsPath, ...(config.dir !== undefined && { configDir: config.dir }) };
  return findPlaybook(name, places);
};

/** For commands that connect to hosts. Passwords are read unless nothing will run. `directory` is that of the project. */
export const hostSettings = async (
  flags: Options,
  config: Config,
  system: System,
  { readsPasswords = true, directory = system.cwd }: { readonly readsPasswords?: boolean; readonly directory?: string } = {},
): Promise<Settings> => {
  const merged = merge(flags, config);
  // The daemon only runs commands that use persistent connections. It has no stdin, which --step may read.
  if (system.daemon && ((merged.keepMs ?? 0) === 0 || merged.step)) system.daemon.decline();
  const asked = readsPasswords ? await passwords(merged, flags, system) : {};
  const settings = { ...(await inventorySettings(flags, config, system, directory)), ...asked };
  return { ...settings, secrets: openSecrets(settings), color: isColored(merged, system) };
};

/** For showing a finished run. Config files are ignored, because their callbacks would report the run a second time. */
export const viewSettings = (flags: Options, system: System): Settings => {
  const merged = { ...DEFAULTS, ...flags };
  return {
    ...merged,
    ...galaxyPaths(merged),
    semantics: '2.18',
    inventory: [],
    vault: new Vault(),
    secrets: new Secrets(),
    color: isColored(merged, system),
  };
};

/** Always reads the vault passwords, because the inventory may be encrypted. */
export const inventorySettings = async (
  flags: Options,
  config: Config,
  system: System,
  directory = system.cwd,
): Promise<InventorySettings> => {
  const merged = merge(flags, config);
  return {
    ...merged,
    ...galaxyPaths(merged),
    ...semanticsOf(merged, directory, system),
    inventory: merged.inventory ?? systemInventory(),
    vault: await openVault(flags, config, system),
  };
};
/** The configured semantics, or else those detected from the project. The built-in runbooks always use 2.18. */
export const semanticsOf = (
  { semantics }: Options,
  directory: string,
  { env, home }: Pick<System, 'env' | 'home'>,
): Pick<InventorySettings, 'semantics' | 'semanticsBy'> => {
  const project = semantics === undefined && !`${directory}/`.startsWith(`${home}/`) ? projectSemantics(directory, env) : undefined;
  return project ? { semantics: project.semantics, semanticsBy: project.by } : { semantics: semantics ?? '2.18' };
};
/** The search paths for roles and collections. The first entry of each is the installation directory. */
export const galaxyPaths = ({ rolesPath, collectionsPath }: Options): Pick<InventorySettings, 'rolesPath' | 'collectionsPath'> => {
  const installed = (kind: string): readonly string[] => [fromHome(`~/.ansible/${kind}`), `/usr/share/ansible/${kind}`];
  return {
    rolesPath: rolesPath ?? [...installed('roles'), '/etc/ansible/roles'],
    // Some configurations name the `ansible_collections` directory itself.
    collectionsPath: (collectionsPath ?? installed('collections')).map(path =>
      basename(path) === 'ansible_collections' ? dirname(path) : path,
    ),
  };
};
/** Ansible's default inventory, where there is one. */
export const systemInventory = (): readonly string[] => ['/etc/ansible/hosts'].filter(file => existsSync(file));

/** The command line overrides the environment and config files. */
export const merge = (flags: Options, config: Config): Merged => ({
  ...DEFAULTS,
  ...config,
  ...flags,
  verbosity: (flags.verbosity ?? 0) + (config.verbosity ?? 0),
});

const environmentPassword = (env: System['env'], method = 'sudo'): string | undefined =>
  env[/(?:^|\.)su$/.test(method) ? 'ANSIBLE_SU_PASS' : 'ANSIBLE_SUDO_PASS'] || env['ANSIBLE_BECOME_PASS'] || undefined;

/** Ansible's order and wording: the SSH password comes first, and is reused if the become password is left empty. */
const passwords = async (
  { askPass, passwordFile, becomePasswordFile, ...merged }: Merged,
  flags: Options,
  system: System,
): Promise<Pick<Settings, 'password' | 'becomePassword'>> => {
  declineInDaemon(system, [becomePasswordFile, passwordFile]);
  // A password file overrides a config setting to prompt.
  const asksBecome = flags.askBecomePass ?? (becomePasswordFile === undefined && merged.askBecomePass === true);
  const password = askPass ? await system.terminal.ask('SSH password: ', true) : read(passwordFile);
  const becomePassword = asksBecome
    ? await system.terminal.ask(askPass ? 'BECOME password[defaults to SSH password]: ' : 'BECOME password: ', true)
    : (read(becomePasswordFile) ?? environmentPassword(system.env, merged.becomeMethod));
  const repeated = becomePassword === '' ? password : becomePassword;
  return { ...(password !== undefined && { password }), ...(repeated !== undefined && { becomePassword: repeated }) };
};
const read = (file: string | undefined): string | undefined => (file === undefined ? undefined : readPassword(file));

const isColored = ({ color = true, noColor = false, forceColor = false }: Merged, { env, stdout }: System): boolean =>
  color && !noColor && (env['NO_COLOR'] ?? '') === '' && (forceColor || (stdout.isTTY === true && env['TERM'] !== 'dumb'));
