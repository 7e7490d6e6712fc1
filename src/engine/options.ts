import type { PromptOptions } from '../model/prompt.ts';
import type { VarsPlugins } from '../ansible/vars/host.ts';
import type { Clock } from '../model/clock.ts';
import type { Emit, Origin } from '../model/event.ts';
import type { Catalog } from '../model/catalog.ts';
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

/** Defaults of the command line and the config; variables and keywords override them as in Ansible. */
export interface ConnectionDefaults {
  readonly user?: string;
  readonly password?: string;
  readonly privateKeyFile?: string;
  readonly connection?: string;
  readonly timeoutMs: number;
  readonly port?: number;
  /** What stands in for ansible_ssh_args, ansible_ssh_common_args and ansible_ssh_extra_args. */
  readonly sshArgs?: readonly string[];
  readonly become: boolean;
  readonly becomeUser?: string;
  readonly becomeMethod?: string;
  readonly becomePassword?: string;
  readonly becomeFlags?: string;
  /** Who is logged in as a user becomes that user all the same. */
  readonly becomeSameUser?: boolean;
  /** Has the last word on every address, whatever variables say: gives the one to use, or fails. */
  readonly fence?: (address: Address) => Address;
}
export interface RunOptions extends FactRules {
  /** Where group_vars and host_vars are looked for: beside the playbook (`top`), or in the first or all of the folders that a task's files are looked for in. */
  readonly varsRoot?: 'top' | 'bottom' | 'all' | undefined;
  /** Vars plugins for plays of a folder. */
  readonly varsPlugins?: (folder: string) => VarsPlugins | undefined;
  readonly run: string;
  readonly version: string;
  readonly origin?: Origin;
  readonly playbooks: readonly Playbook[];
  readonly inventory: Inventory;
  /** Reads its sources again (`meta: refresh_inventory`). */
  readonly refreshInventory?: () => void;
  /** The Python of the Ansible that is installed here. */
  readonly playbookPython?: () => string | undefined;
  readonly extraVars: RawVars;
  readonly selection: Selection;
  /** `--start-at-task`: a name or a shell pattern; everything before it is left out. */
  readonly startAtTask?: string;
  /** Parts of the `--limit` pattern; empty: no limit. */
  readonly limit: readonly string[];
  /** The pattern as it is written, for `ansible_limit`. */
  readonly limitText?: string;
  readonly connection: ConnectionDefaults;
  /** Inventory sources as given. */
  readonly sources: readonly string[];
  /** How many -v. */
  readonly verbosity: number;
  readonly forks: number;
  readonly check: boolean;
  /** A check asks guards, too: an act that would get no permit fails with E_GUARD. */
  readonly asksGuards?: boolean;
  readonly diff: boolean;
  /** No report shows the results of tasks that did not fail, so the journal omits them. It must never affect what is sent to a host. */
  readonly resultsUnread?: boolean;
  /** `kplay exec`: most commands only look, although they count as changed, so no disk is synced for them. */
  readonly adHoc?: boolean;
  /** Emits `spent` events: what takes how long. */
  readonly profile?: boolean;
  readonly forceHandlers: boolean;
  /** Whether a dict that is defined several times is the highest one, or all of them as one. Left out: `replace`. */
  readonly hashBehaviour?: 'replace' | 'merge';
  /** Which plays gather facts: those that do not say no, only those that say so, or, `smart`, for hosts of which none were gathered. Left out: `implicit`. */
  readonly gathering?: 'implicit' | 'explicit' | 'smart';
  /** Unless a play or task says otherwise. */
  readonly anyErrorsFatal?: boolean;
  readonly noLog?: boolean;
  /** Of tasks without `timeout`; 0: any time. */
  readonly taskTimeoutSeconds?: number;
  /** `false`: text that needs an undefined variable stays as it is written. */
  readonly errorOnUndefinedVars?: boolean;
  /** A task that notifies a handler which is not there fails; otherwise it is told. Unless set, it does. */
  readonly errorOnMissingHandler?: boolean;
  /** For how many tasks one request may ask, the current one included; 1 is strict order. */
  readonly window: number;
  /** For what playbooks include while they run. */
  readonly compile: CompileOptions;
  readonly files: Files;
  readonly catalog: Catalog;
  readonly templar: Templar;
  /** Warns of every value that the other version of Ansible's semantics would evaluate differently. */
  readonly strict?: boolean;
  readonly connector: Connector;
  /** Answers to the plays' vars_prompt. */
  readonly answers?: ReadonlyMap<Prompt, Value>;
  /** Asks the user who started the run; left out where nobody can answer. */
  readonly ask?: (question: string, isShown: boolean, end?: PromptOptions) => Promise<string>;
  /** `--step`: asks whether a task is to run, by Ansible's name for it. */
  readonly confirm?: (task: string) => Promise<boolean>;
  readonly clock: Clock;
  /** Guard names by group (kplay.config.yaml). */
  readonly guards: ReadonlyMap<string, string>;
  /** `guard@host`: refusals that the user has overridden. */
  readonly overrides: ReadonlySet<string>;
  /** The run adds the secrets that it meets. */
  readonly secrets: Secrets;
  /** Left out: nothing is noted, and the run cannot be resumed. */
  readonly journal?: Journal;
  /** Left out: this process has all hosts. */
  readonly shard?: Shard;
  readonly emit: Emit;
  readonly signal: AbortSignal;
  readonly lookAhead?: LookAheadPolicy;
}
