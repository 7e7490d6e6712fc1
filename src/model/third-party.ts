import type { Changes, Fields, Mode, ModuleInfo, Output, Step } from './module.ts';

/** What a third-party module may use while it runs. */
export interface ThirdPartyContext extends Mode {
  /** The task has `async`, so its result includes what the program printed besides its JSON. */
  readonly isAsync?: boolean;
  /** Runs a step on the task's host, as the task's user. */
  send(step: Step): Promise<Output>;
  /** A variable of the host it runs on. */
  variable(name: string): unknown;
  /** Equal for equal environments. `send` applies the environment. */
  readonly environment: string;
}
/**
 * A module written for Ansible: a program that inspects, decides and changes the host in one step. Nothing is known before it has run, even
 * in check mode. Its changes have the reach `world`.
 */
export interface ThirdPartyModule extends ModuleInfo {
  readonly kind: 'third-party';
  /** `args` is a JSON object, as Python writes it. */
  run(args: string, context: ThirdPartyContext): Promise<ThirdPartyResult>;
  /** Uploads what the module needs, and returns the step that runs it in the background. */
  job(args: string, context: ThirdPartyContext): Promise<ThirdPartyJob>;
}
export interface ThirdPartyJob {
  readonly step: Step;
  conclude(output: Output): ThirdPartyResult;
}
export interface ThirdPartyResult {
  readonly changes: Changes;
  readonly result: Fields;
  /** `final`: `failed_when` and `changed_when` do not apply. `raised`: it also ends the task's loop. */
  readonly how?: 'returned' | 'final' | 'raised';
}

/** Whether a step runs as the become user instead of the login user, and its environment (src/ansible/value). */
export interface SendOptions {
  readonly becomes: boolean;
  readonly environment?: unknown;
}
/** What an action plugin may use. Values are template values (src/ansible/value). */
export interface ActionPluginTask extends Mode {
  /** Arguments and keywords under Ansible's names, and whether an argument contains data from a host. */
  readonly args: unknown;
  readonly isTainted: boolean;
  readonly keywords: unknown;
  /** The task's variables as written (a scope), and those of the delegate if there is one. */
  readonly variables: unknown;
  readonly delegated?: unknown;
  readonly host: string;
  /** The name of Ansible's connection plugin, and whether kplay's own connection does its work. */
  readonly connection: string;
  readonly isOurs: boolean;
  /** The command line's connection settings, under the names of Ansible's options. */
  readonly settings: Fields;
  readonly passwords: Fields;
  /** The playbook's directory, and the task's search path. */
  readonly folder: string;
  readonly search: readonly string[];
  readonly role?: { readonly name: string; readonly path: string };
  readonly signal: AbortSignal;
  /** In a loop: aborted after the last item. Until then, the plugin's process and connection are reused. */
  readonly loopEnds?: AbortSignal;
  /** Runs a step on the task's host. */
  send(step: Step, as: SendOptions): Promise<Output>;
  /** Starts a module in the background, and returns the job's initial result. Unset if the task waits for the job. */
  readonly leave?: (job: ThirdPartyJob, as: SendOptions) => Promise<Fields | undefined>;
  /** A variable of the host it runs on. */
  variable(name: string): unknown;
  /** Closes the connection. The next step opens a new one. */
  reset(): Promise<void>;
}
/** An action plugin written for Ansible. It runs on the controller and may do anything on the host. */
export interface ActionPlugin extends ModuleInfo {
  readonly kind: 'action-plugin';
  readonly bypassHostLoop?: boolean;
  run(task: ActionPluginTask): Promise<ThirdPartyResult>;
}
