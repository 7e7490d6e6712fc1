import type { PromptOptions } from '../model/prompt.ts';
import type { VarsPlugins } from '../ansible/vars/host.ts';
import type { Clock } from '../model/clock.ts';
import type { Emit, Origin } from '../model/event.ts';
import type { Catalog } from '../model/catalog.ts';
import type { Mode } from '../model/module.ts';
import type { Secrets } from '../model/secrets.ts';
import type { Address, Connector } from '../model/session.ts';
import type { Inventory } from '../inventory/inventory.ts';
import type { CompileOptions, Files } from '../ansible/playbook/options.ts';
import type { Selection } from '../ansible/playbook/select.ts';
import type { Playbook, Prompt, RawVars } from '../ansible/playbook/types.ts';
import type { Templar } from '../ansible/template/templar.ts';
import type { Value } from '../ansible/value/value.ts';
import type { FactRules } from '../ansible/vars/facts.ts';
import type { Journal } from './journal/journal.ts';
import type { LookAheadPolicy } from './look-ahead-policy.ts';
import type { Shard } from './shard.ts';

/** Everything that one run is given. The application fills it; inside the engine, RunContext exposes each part on its own. */
export interface RunOptions extends RunIo {
  /** The run's id. */
  readonly run: string;
  readonly version: string;
  readonly origin?: Origin;
  readonly project: RunProject;
  readonly selection: RunSelection;
  readonly mode: RunMode;
  readonly config: AnsibleConfig;
  readonly guards: GuardConfig;
  readonly connection: ConnectionDefaults;
  readonly connector: Connector;
  /** The run adds every secret that it comes across. */
  readonly secrets: Secrets;
  /** Without a journal, the run cannot be resumed. */
  readonly journal?: Journal;
  /** Unset: this process runs all hosts. */
  readonly shard?: Shard;
}

/** Events, prompts, time and cancellation. */
export interface RunIo {
  readonly emit: Emit;
  /** No report shows the results of tasks that did not fail, so the journal omits them. Must never affect what is sent to a host. */
  readonly resultsUnread?: boolean;
  /** Prompts the user. Unset without a terminal. */
  readonly ask?: ((question: string, isShown: boolean, options?: PromptOptions) => Promise<string>) | undefined;
  /** `--step`: asks whether to run the task of this name. */
  readonly confirm?: ((task: string) => Promise<boolean>) | undefined;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** What is run: playbooks, inventory and variables, and what is needed to load and evaluate more of them. */
export interface RunProject {
  readonly playbooks: readonly Playbook[];
  readonly inventory: Inventory;
  /** The inventory sources as given. */
  readonly sources: readonly string[];
  /** Reads the sources again (`meta: refresh_inventory`). */
  readonly refreshInventory?: () => void;
  readonly extraVars: RawVars;
  /** The answers to `vars_prompt`. */
  readonly answers?: ReadonlyMap<Prompt, Value>;
  /** The vars plugins for the plays in a directory. */
  readonly varsPlugins?: (directory: string) => VarsPlugins | undefined;
  /** The Python interpreter of the Ansible installation on the controller. */
  readonly playbookPython?: () => string | undefined;
  /** For files that are included while the run is in progress. */
  readonly compile: CompileOptions;
  readonly files: Files;
  readonly catalog: Catalog;
  readonly templar: Templar;
}

/** Which tasks and hosts are run. */
export interface RunSelection extends Selection {
  /** `--start-at-task`: a name or a shell pattern. */
  readonly startAtTask?: string | undefined;
  /** The parts of the `--limit` pattern; empty for no limit. */
  readonly limit: readonly string[];
  /** The pattern as written, for `ansible_limit`. */
  readonly limitText?: string | undefined;
}

/** How tasks are run and how much is reported. */
export interface RunMode extends Mode {
  /** Check mode consults guards too: a change that would get no permit fails with E_GUARD. */
  readonly asksGuards?: boolean | undefined;
  /** `kplay exec`: commands count as changed but mostly only read, so disks are not synced for them. */
  readonly adHoc?: boolean;
  /** The number of `-v` flags. */
  readonly verbosity: number;
  /** Emits `spent` events. */
  readonly profile?: boolean;
  /** Warns about every value that the other version of Ansible's semantics would evaluate differently. */
  readonly strict?: boolean;
  readonly forks: number;
  /** How many tasks one request may probe for, the current one included. 1 turns look-ahead off. */
  readonly window: number;
  readonly lookAhead?: LookAheadPolicy;
}

/** Settings of ansible.cfg that change what a playbook means. An unset one has Ansible's default; keywords override them. */
export interface AnsibleConfig extends FactRules {
  /** `playbook_vars_root`: group_vars and host_vars are beside the playbook (`top`), or in the first or all of a task's search path. */
  readonly varsRoot?: 'top' | 'bottom' | 'all' | undefined;
  readonly hashBehaviour?: 'replace' | 'merge' | undefined;
  readonly gathering?: 'implicit' | 'explicit' | 'smart';
  readonly forceHandlers: boolean;
  readonly anyErrorsFatal?: boolean;
  readonly noLog?: boolean;
  /** 0: no limit. */
  readonly taskTimeoutSeconds?: number;
  /** `false`: a template that needs an undefined variable stays as written. */
  readonly errorOnUndefinedVars?: boolean;
  /** `false`: notifying a handler that does not exist is only a warning. */
  readonly errorOnMissingHandler?: boolean;
}

export interface GuardConfig {
  /** Guard names by inventory group (kplay.config.yaml). */
  readonly byGroup: ReadonlyMap<string, string>;
  /** `guard@host`: refusals that the user has overridden. */
  readonly overrides: ReadonlySet<string>;
}

/** Defaults from the command line and the configuration. Variables and keywords override them, as in Ansible. */
export interface ConnectionDefaults {
  readonly user?: string;
  readonly password?: string;
  readonly privateKeyFile?: string;
  readonly connection?: string;
  readonly timeoutMs: number;
  readonly port?: number;
  /** Defaults for ansible_ssh_args, ansible_ssh_common_args and ansible_ssh_extra_args, in that order. */
  readonly sshArgs?: readonly string[];
  readonly sshExecutable?: string;
  readonly sshpassPrompt?: string;
  readonly pkcs11Provider?: string;
  readonly become: boolean;
  readonly becomeUser?: string;
  readonly becomeMethod?: string;
  readonly becomePassword?: string;
  readonly becomeFlags?: string;
  readonly becomeExe?: string;
  /** The same for only one of the two methods. */
  readonly sudoUser?: string;
  readonly sudoFlags?: string;
  readonly sudoExe?: string;
  readonly suUser?: string;
  readonly suFlags?: string;
  readonly suExe?: string;
  /** Runs `become` even if the login user already is the target user. */
  readonly becomeSameUser?: boolean;
  /** Applied to every address after all variables: returns the address to use, or throws. */
  readonly fence?: (address: Address) => Address;
}
