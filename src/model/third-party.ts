import type { Changes, Fields, Mode, ModuleInfo, Output, Step } from './module.ts';

/** What a foreign module's run may use. */
export interface ThirdPartyContext extends Mode {
  /** The task is asynchronous: its result then tells what the program printed beside that. */
  readonly isAsync?: boolean;
  /** Runs a step on the task's host, as the task's user. */
  send(step: Step): Promise<Output>;
  /** A variable of the host it runs on. */
  variable(name: string): unknown;
  /** Tells environments apart: the same text, the same environment. `send` sets it. */
  readonly environment: string;
}
/**
 * A module that others wrote for Ansible: a program that looks, decides and acts on the host in one go. Nothing is known before it has run, in check mode too,
 * where it changes nothing itself. Its changes have the reach `world`.
 */
export interface ThirdPartyModule extends ModuleInfo {
  readonly kind: 'third-party';
  /** `args` is a JSON object, as Python writes it. */
  run(args: string, context: ThirdPartyContext): Promise<ThirdPartyResult>;
  /** Sends what the module needs, and tells how to run it without kplay. */
  job(args: string, context: ThirdPartyContext): Promise<ThirdPartyJob>;
}
export interface ThirdPartyJob {
  readonly step: Step;
  conclude(output: Output): ThirdPartyResult;
}
export interface ThirdPartyResult {
  readonly changes: Changes;
  readonly result: Fields;
  /** One that is `final` is not judged by `failed_when` and its like; `raised` ends the loop around it, too. */
  readonly how?: 'returned' | 'final' | 'raised';
}

/** As the user who logged in, or as the one that the task becomes, and with this environment (src/ansible/value). */
export interface SendOptions {
  readonly becomes: boolean;
  readonly environment?: unknown;
}
/** What an action plugin that others wrote may use. What it gets is values as templates have them (src/ansible/value). */
export interface ActionPluginTask extends Mode {
  /** Arguments and keywords by the names that Ansible gives them, and whether a host had a part in an argument. */
  readonly args: unknown;
  readonly isTainted: boolean;
  readonly keywords: unknown;
  /** The variables of the task, as they are written (a scope); of one that is delegated also those of that host. */
  readonly variables: unknown;
  readonly delegated?: unknown;
  readonly host: string;
  /** The name of Ansible's connection plugin, and whether kplay's own connection does its work. */
  readonly connection: string;
  readonly isOurs: boolean;
  /** What the command line says of connections, by the names of Ansible's options. */
  readonly settings: Fields;
  readonly passwords: Fields;
  /** The folders of the playbook, and of the task's files. */
  readonly folder: string;
  readonly search: readonly string[];
  readonly role?: { readonly name: string; readonly path: string };
  readonly signal: AbortSignal;
  /** Of one item of a loop: aborted after the last. Until then the plugin's process and connection are for the next ones, too. */
  readonly loopEnds?: AbortSignal;
  /** Runs a step on the task's host. */
  send(step: Step, as: SendOptions): Promise<Output>;
  /** Leaves a module to go on by itself; what it returns meanwhile. Absent where the task waits for its end. */
  readonly leave?: (job: ThirdPartyJob, as: SendOptions) => Promise<Fields | undefined>;
  /** A variable of the host it runs on. */
  variable(name: string): unknown;
  /** Gives the connection up: the next step opens a new one. */
  reset(): Promise<void>;
}
/** An action plugin that others wrote for Ansible: it runs on the controller, and does on the host what it likes. */
export interface ActionPlugin extends ModuleInfo {
  readonly kind: 'action-plugin';
  readonly bypassHostLoop?: boolean;
  run(task: ActionPluginTask): Promise<ThirdPartyResult>;
}
