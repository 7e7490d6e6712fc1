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

/** All places merged, all paths absolute. */
export interface InventorySettings extends Omit<Merged, 'inventory' | 'rolesPath' | 'collectionsPath' | 'semantics'> {
  readonly semantics: SemanticsVersion;
  /** What says so, if that is no setting of kplay's. */
  readonly semanticsBy?: string;
  readonly rolesPath: readonly string[];
  readonly collectionsPath: readonly string[];
  /** Absolute paths, or host lists that hold a comma; in the order given. Empty: only the implicit localhost. */
  readonly inventory: readonly string[];
  /** Holds the vault passwords. */
  readonly vault: Vault;
}

/** The same for a command that reaches hosts, all questions asked. */
export interface Settings extends InventorySettings {
  /** Whether what is printed is coloured. */
  readonly color: boolean;
  readonly password?: string;
  readonly becomePassword?: string;
  /** The one registry of this command, for all that it stores or sends. */
  readonly secrets: Secrets;
}

/** `kplay run`. */
export interface RunSettings extends Settings {
  readonly playbooks: readonly string[];
  /** The same as they were asked for. */
  readonly playbookNames: readonly string[];
  /** Something is listed or checked, and nothing is run. */
  readonly isListing: boolean;
  /** A check asks guards too. */
  readonly asksGuards?: boolean;
  /** Puts a plan between the run and its tasks. */
  readonly oversee?: (options: InterceptedOptions) => InterceptedOptions;
  /** Takes the place of the run in this process. */
  readonly runElsewhere?: (options: InterceptedOptions) => Promise<number>;
  /** Left out: it writes no journal. */
  readonly journaling?: JournalSettings;
}

/** Asks for passwords last, once all else is known to be right. */
export const runSettings = async (names: readonly string[], flags: Options, config: Config, system: System): Promise<RunSettings> => {
  const isListing = [flags.listHosts, flags.listTasks, flags.listTags, flags.syntaxCheck].includes(true);
  const playbooks = names.map(name => playbookPath(name, flags, config, system));
  const settings = await hostSettings(flags, config, system, { readsPasswords: !isListing, folder: dirname(playbooks[0]!) });
  return { playbooks, playbookNames: names, isListing, ...settings };
};

export const playbookPath = (name: string, flags: Options, config: Config, system: System): string => {
  const { collectionsPath } = galaxyPaths(merge(flags, config));
  const places = { cwd: system.cwd, home: system.home, collectionsPath, ...(config.dir !== undefined && { configDir: config.dir }) };
  return findPlaybook(name, places);
};

/** For every command that reaches hosts. Login passwords are read unless nothing will be run. `folder`: of the project. */
export const hostSettings = async (
  flags: Options,
  config: Config,
  system: System,
  { readsPasswords = true, folder = system.cwd }: { readonly readsPasswords?: boolean; readonly folder?: string } = {},
): Promise<Settings> => {
  const merged = merge(flags, config);
  // The daemon runs what asks for kept connections, and nothing else; --step may read stdin, which it has not.
  if (system.daemon && ((merged.keepMs ?? 0) === 0 || merged.step)) system.daemon.decline();
  const asked = readsPasswords ? await passwords(merged, flags, system) : {};
  const settings = { ...(await inventorySettings(flags, config, system, folder)), ...asked };
  return { ...settings, secrets: openSecrets(settings), color: isColored(merged, system) };
};

/** For showing a run that is over. No config has a say: its callbacks would tell of the run a second time. */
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

/** Vault passwords are asked for whatever is to be done: nothing can be read without them. */
export const inventorySettings = async (
  flags: Options,
  config: Config,
  system: System,
  folder = system.cwd,
): Promise<InventorySettings> => {
  const merged = merge(flags, config);
  return {
    ...merged,
    ...galaxyPaths(merged),
    ...semanticsOf(merged, folder, system),
    inventory: merged.inventory ?? systemInventory(),
    vault: await openVault(flags, config, system),
  };
};
/** Whose semantics count: those that a setting names, else those of the project in the folder. kplay's own runbooks are written for 2.18. */
export const semanticsOf = (
  { semantics }: Options,
  folder: string,
  { env, home }: Pick<System, 'env' | 'home'>,
): Pick<InventorySettings, 'semantics' | 'semanticsBy'> => {
  const project = semantics === undefined && !`${folder}/`.startsWith(`${home}/`) ? projectSemantics(folder, env) : undefined;
  return project ? { semantics: project.semantics, semanticsBy: project.by } : { semantics: semantics ?? '2.18' };
};
/** Where roles and collections are looked for; the first of each is where they are installed. */
export const galaxyPaths = ({ rolesPath, collectionsPath }: Options): Pick<InventorySettings, 'rolesPath' | 'collectionsPath'> => {
  const installed = (kind: string): readonly string[] => [fromHome(`~/.ansible/${kind}`), `/usr/share/ansible/${kind}`];
  return {
    rolesPath: rolesPath ?? [...installed('roles'), '/etc/ansible/roles'],
    // Some name the folder itself that has the collections.
    collectionsPath: (collectionsPath ?? installed('collections')).map(path =>
      basename(path) === 'ansible_collections' ? dirname(path) : path,
    ),
  };
};
/** Ansible's default inventory, where there is one. */
export const systemInventory = (): readonly string[] => ['/etc/ansible/hosts'].filter(file => existsSync(file));

/** The command line beats what `config` has of the environment and of files. */
export const merge = (flags: Options, config: Config): Merged => ({
  ...DEFAULTS,
  ...config,
  ...flags,
  verbosity: (flags.verbosity ?? 0) + (config.verbosity ?? 0),
});

/** Ansible's order and wording: the login password first, which an empty answer to the second question repeats. */
const passwords = async (
  { askPass, passwordFile, becomePasswordFile, ...merged }: Merged,
  flags: Options,
  system: System,
): Promise<Pick<Settings, 'password' | 'becomePassword'>> => {
  declineInDaemon(system, [becomePasswordFile, passwordFile]);
  // A password file beats a config that says to ask.
  const asksBecome = flags.askBecomePass ?? (becomePasswordFile === undefined && merged.askBecomePass === true);
  const password = askPass ? await system.terminal.ask('SSH password: ', true) : read(passwordFile);
  const becomePassword = asksBecome
    ? await system.terminal.ask(askPass ? 'BECOME password[defaults to SSH password]: ' : 'BECOME password: ', true)
    : read(becomePasswordFile);
  const repeated = becomePassword === '' ? password : becomePassword;
  return { ...(password !== undefined && { password }), ...(repeated !== undefined && { becomePassword: repeated }) };
};
const read = (file: string | undefined): string | undefined => (file === undefined ? undefined : readPassword(file));

const isColored = ({ color = true, noColor = false, forceColor = false }: Merged, { env, stdout }: System): boolean =>
  color && !noColor && (env['NO_COLOR'] ?? '') === '' && (forceColor || (stdout.isTTY === true && env['TERM'] !== 'dumb'));
