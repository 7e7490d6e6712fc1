import type { z } from 'zod';
import type { KplayError } from './errors.ts';
import type { Fields, Plain } from './json.ts';
import type { ApiTunnel } from './api-tunnel.ts';
import type { PromptOptions } from './prompt.ts';
import type { Probe, Probes } from './probe.ts';

export type { Fields, Plain };

/** One field that differs. `before`/`after` of the key `content` are texts and are shown as a unified diff. */
export interface Change {
  /** Which object differs, where the task manages several (a directory's files). */
  readonly path?: string;
  readonly key: string;
  readonly before: Plain;
  readonly after: Plain;
}
/** Empty: nothing is to be done. Diff, check mode, journal and all reports use this. */
export type Changes = readonly Change[];
/** What a module has decided to do: only the changes, or an object that has them and whatever else `act` and `result` need. */
export type AnyPlan = Changes | { readonly changes: Changes };
export const changesOf = (plan: AnyPlan): Changes => ('changes' in plan ? plan.changes : plan);

/**
 * Bytes for a step: in memory, or a stream from the controller that can start at any byte. A chunk is only valid until the next one is
 * requested.
 */
export type Input = Uint8Array | { readonly sizeBytes: number; readonly open: (fromByte?: number) => AsyncIterable<Uint8Array> };

/** Runs in its own subshell on the host. Secrets travel in `script` (it is sent on stdin, never in argv) or `stdin`. */
export interface Step {
  readonly script: string;
  /** A function makes it from the output of the step before. */
  readonly stdin?: Input | ((before: Output) => Input);
  /** `any`: the exit status is a result (commands). Otherwise a non-zero exit fails the task. */
  readonly exit?: 'zero' | 'any';
  readonly timeoutMs?: number;
  /** All paths it changes that must be on disk if the host loses power. Unset: anything on the host's disks may have changed. */
  readonly writes?: readonly string[];
  /** An account that it changes, and as which nothing may run meanwhile. */
  readonly account?: string;
  /** Makes the error for a non-zero exit, where the last line of stderr is not a good message. */
  readonly explain?: (output: Output) => KplayError | undefined;
}
export interface Output {
  readonly rc: number;
  readonly stdout: Buffer;
  readonly stderr: Buffer;
  readonly startedAt: Date;
  readonly endedAt: Date;
}

/** How to wait for a host that `act` has taken down. */
export interface Reconnection {
  /** `timeoutMs` for all, `delayMs` before the first attempt. */
  readonly timeoutMs: number;
  readonly delayMs: number;
  readonly connectTimeoutMs?: number;
  /** Runs on each new connection until `isBack` accepts its output, which is then added to those of `act`. */
  readonly look: Step;
  isBack(output: Output): boolean;
}

/** What `prepare` may use on the controller. `prepare` may run ahead for a prefetch, and runs again when it is the task's turn. */
export interface Controller {
  readonly check: boolean;
  readonly diff: boolean;
  /**
   * The absolute path of a file that a task names: in the role's subdirectory, in the play's, then as given. E_FILE lists the paths tried.
   */
  find(name: string, subdirectory: 'files' | 'templates' | 'vars' | 'tasks'): string;
  /** Renders a template file with the task's variables. */
  render(path: string, options: TemplateOptions): Promise<string>;
  /** Decrypts Ansible Vault's format with the run's passwords; `path` is for the message of E_VAULT. */
  decrypt(encrypted: Uint8Array, path: string): Uint8Array;
  /** Caches something expensive for all hosts of the run. The key must contain everything it depends on. Failures are not cached. */
  once<T>(key: string, make: () => Promise<T>): Promise<T>;
  /** `make(bytes)`, cached for equal bytes. */
  shared<T>(bytes: Uint8Array, make: (bytes: Uint8Array) => T): T;
}
export interface TemplateOptions {
  /** The template's name in the task (`template_path`), and the file it is for (`template_destpath`). */
  readonly named?: string;
  readonly destination?: string;
  readonly trimBlocks?: boolean;
  readonly lstripBlocks?: boolean;
  readonly newlineSequence?: string;
  readonly variableStart?: string;
  readonly variableEnd?: string;
  readonly blockStart?: string;
  readonly blockEnd?: string;
  readonly commentStart?: string;
  readonly commentEnd?: string;
}
export interface Mode {
  readonly check: boolean;
  readonly diff: boolean;
}

/** What all kinds of modules have. */
export interface ModuleInfo {
  /** Ansible's short name: `copy`. */
  readonly name: string;
  /** Its collections, where it is not in ansible.builtin and ansible.legacy: `community.docker`. */
  readonly collections?: readonly string[];
  readonly summary: string;
  /** Refuses unknown keys; each field has a description. */
  readonly args: z.ZodObject;
  /** Other spellings of an argument: `{ dest: 'path', name: 'path' }`. */
  readonly aliases?: Readonly<Record<string, string>>;
  /** Variables of the task's `environment` that are the defaults of arguments: `{ KUBECONFIG: 'kubeconfig' }`. The last one wins. */
  readonly environment?: Readonly<Record<string, string>>;
  /** The argument that takes free-form text (`command: ls -l`). Unset: free-form text is `k=v` pairs. */
  readonly freeForm?: string;
  /** Ansible's message for a missing required argument, if it is not the usual one. */
  readonly missingMessage?: string;
  /** The module may take a service down: on hosts of a guarded group, every change needs a permit. */
  readonly disruptive?: boolean;
  /**
   * The paths that it writes, if it does nothing else on its host; empty for a read. Without this, it is paced on hosts of a guarded group.
   */
  readonly writes?: (args: Readonly<Record<string, unknown>>) => readonly string[] | undefined;
  /** No probe of a later task is fetched before this one has ended: time passes in it, or it sets variables. */
  readonly endsPrefetch?: boolean;
  /** Its command line goes to the login shell, without the task's environment. */
  readonly isRaw?: boolean;
  /** Accepts any further argument, as set_fact and add_host do. */
  readonly open?: boolean;
  /**
   * The module that this one normally delegates to, unless the host or a setting selects another. Its arguments are only known at run time,
   * and that module's `module_defaults` apply too.
   */
  readonly standsFor?: string;
  /** Names what only Ansible's module can do with these validated arguments. That module then runs the task, which fails without it. */
  readonly needsAnsible?: (args: Readonly<Record<string, unknown>>) => string | undefined;
}

/**
 * What a probe would see after `act`, so that it need not run again. `read` finds it in the output of `act`; undefined if it is not there.
 */
export interface PredictedState<Seen = unknown> {
  readonly probe: Probe<Seen>;
  read(outputs: readonly Output[]): { readonly seen: Seen } | undefined;
}

/** The simulated state after a change, for the later links of a chain. */
export interface SimulatedState {
  /** The probe's result after the change, derived from its result before. */
  guess(probe: Probe, before: unknown): unknown;
  /** Whether a successful change guarantees that result, so that the host need not confirm it. */
  isCertain?(probe: Probe): boolean;
}

/**
 * Observe → analyze → act. All functions are pure, except that `prepare` reads the controller's files; none of them has a connection. A
 * thrown KplayError fails this task on this host. `Ready` is what `prepare` returns, `Seen` what the probes of `observe` have seen, under
 * the same names, and `Plan` what `analyze` returns.
 */
export interface Module<Args extends z.ZodObject, Seen, Ready = z.output<Args>, Plan extends AnyPlan = Changes> extends ModuleInfo {
  readonly kind: 'module';
  readonly args: Args;
  /** Arguments that are only content to write: `observe` gives the same probes without them, except for a diff. */
  readonly contents?: readonly string[];
  /** Whether other hosts can notice a change: `world`, unless it is sure that they cannot. */
  readonly reach: 'host' | 'world';
  /** The module may run for long, so hosts that share a machine do not wait for each other. */
  readonly aside?: boolean;
  /** Keys of changes that are always made and take nothing down: alone they do not count as a difference, and need no permit. */
  readonly nonDisruptive?: readonly string[];
  /** False if these changes certainly take down nothing that runs, such as the start of a stopped service: no guard is asked then. */
  disturbs?(ready: Ready, seen: Seen, plan: Plan): boolean;
  /** It sets facts of the host whose names are not known before. */
  readonly gathersFacts?: boolean;
  /** `skip`: it is skipped in check mode, as Ansible does with commands. */
  readonly checkMode: 'full' | 'skip';
  prepare(args: z.output<Args>, controller: Controller): Ready | Promise<Ready>;
  observe(ready: Ready, mode: Mode): Probes<Seen>;
  analyze(ready: Ready, seen: Seen, mode: Mode): Plan;
  /** Not called in check mode, nor without changes. */
  act(ready: Ready, seen: Seen, plan: Plan): readonly Step[];
  /** What probes would see after a successful `act`, exactly as the same user would see it. Those probes are not run again. */
  predict?(ready: Ready, seen: Seen, plan: Plan): readonly PredictedState[];
  /**
   * Lets the change run in a chain (docs/concepts/look-ahead.md). Returns undefined for a change that starts a user's program, or that
   * depends on more than its probes can confirm: for a file, its type, permissions, owner and content.
   */
  simulate?(ready: Ready, seen: Seen, plan: Plan): SimulatedState | undefined;
  /**
   * Defined where `act` takes the host down: the connection may break, and the task ends when the host is back. Not called after a failed
   * `act`.
   */
  reconnection?(ready: Ready, seen: Seen): Reconnection;
  /** Ansible's return values. `outputs` is undefined if `act` did not run. May set `changed`, `failed`, `msg` and `skipped` itself. */
  result(ready: Ready, seen: Seen, plan: Plan, outputs: readonly Output[] | undefined): Fields;
}

/**
 * Like Module, but for objects behind an API, which the controller calls through the task's host. It is never observed ahead of its turn,
 * as any task on any host may change what the API says, and its own changes have the reach `world`.
 */
export interface ApiModule<Args extends z.ZodObject, Api extends Disposable, Seen, Done, Ready = z.output<Args>> extends ModuleInfo {
  readonly kind: 'api';
  readonly args: Args;
  prepare(args: z.output<Args>, controller: Controller): Ready | Promise<Ready>;
  /** Called once for each task, which disposes of the client at its end. */
  connect(ready: Ready, tunnel: ApiTunnel): Promise<Api>;
  /** Changes nothing. May wait for a state. */
  observe(ready: Ready, api: Api, mode: Mode): Promise<Seen>;
  analyze(ready: Ready, seen: Seen, mode: Mode): Changes;
  /** Not called in check mode, nor without changes. */
  act(ready: Ready, seen: Seen, changes: Changes, api: Api): Promise<Done>;
  /** Return values. `done` is what `act` returned; undefined if it did not run. */
  result(ready: Ready, seen: Seen, changes: Changes, done: Done | undefined): Fields;
}

/** State of an `async` job. `unknown`: there is no such job. `done` has the task's result; a failed job throws instead. */
export type JobState = (
  | { readonly is: 'unknown' | 'running' }
  | { readonly is: 'done'; readonly changes: Changes; readonly result: Fields }
) & {
  /** The results file, with `~` expanded. */
  readonly file?: string;
};
/** `name` without its port. `changed`: the host, a group or a variable was new. */
export interface AddedHost {
  readonly name: string;
  readonly port?: number | undefined;
  readonly changed: boolean;
}
/** What an Action may use: the variables, and the host only through probes. */
export interface ActionContext extends Controller {
  readonly host: string;
  readonly signal: AbortSignal;
  /** Whether Ansible would read the host's files with sftp, which keeps their permissions: not on a local connection, nor with become. */
  viaSftp(): boolean;
  /** Runs the probes now. */
  observe<Seen>(probes: Probes<Seen>): Promise<Seen>;
  /** Whether a string such as `yes` stays a string instead of becoming a boolean. */
  readonly keepsTypes: boolean;
  /** Evaluates a condition as `when` does. */
  condition(expression: string): boolean;
  /** A variable as JSON; undefined if it is not defined. */
  variable(name: string): Plain | undefined;
  /** The same as a template value (src/ansible/value). E_UNDEFINED if its definition uses an undefined variable. */
  value(name: string): unknown;
  /** Renders a text, or all texts in a structure. */
  template(value: unknown): Plain;
  /** The conditions in the list that a template evaluates to; undefined if it is no list. Fails for conditions that contain host data. */
  conditionList(template: string): readonly Plain[] | undefined;
  /** Reads a YAML file of variables on the controller. Templates in it are not rendered, and encrypted values stay encrypted. */
  readVars(path: string): Fields;
  /** State of a job that `async` started; `cleanup` removes its files from the host. */
  job(jid: string, mode: 'status' | 'cleanup'): Promise<JobState>;
  /** Adds to the inventory for the rest of the run. E_INVENTORY. */
  readonly inventory: {
    addHost(host: { readonly name: string; readonly groups: readonly string[]; readonly vars: Fields }): AddedHost;
    /** Adds the task's host to a group, and the group to its parents. Returns whether something was new. */
    groupBy(group: string, parents: readonly string[]): boolean;
  };
  /**
   * Tries a new connection and a shell on it. Returns undefined on success, else why it is not possible yet; throws if waiting cannot help.
   */
  reach(connectTimeoutMs?: number): Promise<string | undefined>;
  now(): Date;
  /** Waits on the injected clock; rejects with E_INTERRUPTED on abort. */
  wait(durationMs: number): Promise<void>;
  /** The task's name in headings. */
  readonly title: string;
  /** What the user types; undefined where there is no terminal, with a warning if there is no limit. */
  ask(question: string, isShown: boolean, end?: PromptOptions): Promise<string | undefined>;
}
/**
 * A module that runs on the controller (debug, set_fact, assert, fetch …). It sets facts by `ansible_facts` in its result, with the
 * precedence of `facts`.
 */
export interface Action<Args extends z.ZodObject = z.ZodObject> extends ModuleInfo {
  readonly kind: 'action';
  readonly args: Args;
  /** Arguments that the action renders itself (assert's `that`, debug's `var`). */
  readonly raw?: readonly string[];
  /** Arguments passed as template values (src/ansible/value) and not as JSON, where 1.0 is 1. */
  readonly values?: readonly string[];
  /** How `ansible_facts` in its result are stored. Unset: as host facts. `none`: they are only shown. */
  readonly facts?: 'set_fact' | 'include_vars' | 'none';
  /** Runs once for all hosts of a batch, as if run_once were set (pause). */
  readonly bypassHostLoop?: boolean;
  /** The action connects to the host. */
  readonly usesHost?: boolean;
  run(args: z.output<Args>, context: ActionContext): Fields | Promise<Fields>;
}
