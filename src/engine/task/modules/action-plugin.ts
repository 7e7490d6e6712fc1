import { withoutUndecryptable } from '../../../ansible/python/wire.ts';
import type { Value } from '../../../ansible/value/value.ts';
import { KplayError } from '../../../model/errors.ts';
import type { Fields, Mode, Output, Step } from '../../../model/module.ts';
import type { Address } from '../../../model/session.ts';
import type { ActionPlugin, ActionPluginTask, SendOptions, ThirdPartyJob } from '../../../model/third-party.ts';
import type { ConnectionDefaults } from '../../options.ts';
import { environmentPrelude } from '../../../hosts/shell/environment.ts';
import { becomes, environmentOf } from '../../remote/address.ts';
import { type AsyncJob, type AsyncOptions, registerJob, startSteps, timeoutError } from '../../remote/async-job.ts';
import { acting, type Converged, type ModuleRuntime } from '../../remote/converge.ts';
import { recordWrites } from '../../remote/disk-sync.ts';
import { send } from '../../remote/send.ts';
import { type ExecutionContext, withMachineLock, withoutMachineLock } from '../../remote/targets.ts';
import { permitted, stepsOf } from '../../remote/third-party.ts';
import { failureText, type Result } from '../../result/result.ts';
import { connect, keywordsOf, modeOf, placementOf, type TaskOnHost } from '../../state/task-on-host.ts';
import type { ModuleExecution } from '../execution.ts';
import { isBackground, targetVariables, timeoutSecondsOf } from './host-call.ts';
import { moduleRuntime } from './runtime.ts';

/** Runs an action plugin that was written for Ansible. The connection to the host is opened when the plugin first needs it. */
export const runActionPlugin = async (execution: ModuleExecution, action: ActionPlugin, asyncOptions?: AsyncOptions): Promise<Result> => {
  const { context, task, item } = execution;
  const { clock, signal } = context.io;
  const variable = targetVariables(execution);
  const timeoutSeconds = timeoutSecondsOf(execution, asyncOptions);
  const runtime = moduleRuntime(execution);
  const host = new LazyHost(execution, runtime);
  const description = describe(execution);
  const limit = new AbortController();
  const run = async (mode: Mode): Promise<Converged> => {
    const done = await action.run({
      ...description(mode),
      ...mode,
      signal: limit.signal,
      variable,
      ...(item && { loopEnds: item.loopEnds }),
      send: (step, as) => host.send(step, as, mode.check),
      ...(asyncOptions &&
        isBackground(asyncOptions) &&
        !runtime.guarded(action) && { leave: (job, as) => host.leave(job, as, asyncOptions) }),
      reset: () => host.reset(),
    });
    return { ...done, ...(!mode.check && { onChanged: () => host.recordWrites() }) };
  };
  signal.throwIfAborted();
  // AbortSignal.any would do, but its signals can be lost to garbage collection.
  const interrupt = (): void => limit.abort(signal.reason);
  signal.addEventListener('abort', interrupt, { once: true });
  const timer = new AbortController();
  const expire = (): void => limit.abort(new KplayError('E_TIMEOUT', `${action.name} timed out`));
  if (timeoutSeconds > 0) clock.wait(timeoutSeconds * 1000, timer.signal).then(expire, () => undefined);
  try {
    const done = await permitted(action, modeOf(execution), runtime, run);
    return resultOf(done, asyncOptions, context.jobs, item !== undefined);
  } catch (error) {
    throw timeoutError(error, task, timeoutSeconds, asyncOptions);
  } finally {
    signal.removeEventListener('abort', interrupt);
    timer.abort();
  }
};

/** With `poll: 0` the plugin has already finished, unless it started a job itself. `async_status` later returns its result. */
const resultOf = (
  { changes, result, onChanged, how }: Converged,
  asyncOptions: AsyncOptions | undefined,
  jobs: Map<string, AsyncJob>,
  inLoop: boolean,
): Result => {
  const isJob = asyncOptions !== undefined && isBackground(asyncOptions) && result['ansible_job_id'] === undefined;
  if (isJob && result['failed'] !== true)
    return registerJob(jobs, asyncOptions, { folder: asyncOptions.folder, done: { changes, result, ...(onChanged && { onChanged }) } });
  // Ansible adds no `changed` in these cases.
  const isBare = how === 'raised' || (how === 'final' && inLoop);
  const fields = { ...(!isBare && { changed: changes.length > 0 }), ...result };
  const judging = { ...(how === 'final' && { isFinal: true as const }), ...(how === 'raised' && { unevaluated: true as const }) };
  return { fields, changes, ...failureText(fields), ...(onChanged && { onChanged }), ...judging };
};

/** The task's host, connected when the first step is sent. */
class LazyHost {
  readonly #subject: TaskOnHost;
  readonly #runtime: ModuleRuntime;
  #where: Promise<ExecutionContext> | undefined;
  #reached: ExecutionContext | undefined;
  constructor(subject: TaskOnHost, runtime: ModuleRuntime) {
    this.#subject = subject;
    this.#runtime = runtime;
  }

  async #as({ becomes: isOther, environment = new Map() }: SendOptions): Promise<ExecutionContext> {
    this.#where ??= connect(this.#subject);
    const { become, ...login } = (this.#reached = await this.#where);
    return {
      ...withoutMachineLock(login),
      prelude: environmentPrelude(environmentOf(environment as ReadonlyMap<string, Value>)),
      ...(isOther && become && { become }),
    };
  }
  async send(step: Step, as: SendOptions, check: boolean): Promise<Output> {
    const where = await this.#as(as);
    const work = (): Promise<Output> => send(step, where, this.#runtime, undefined, () => undefined);
    try {
      return await withMachineLock(where, () => (check ? work() : acting(where, 'world', this.#runtime, work)));
    } catch (error) {
      if (error instanceof KplayError && error.code === 'E_LINK_LOST') await this.reset();
      throw error;
    }
  }
  /** Starts a background job. Undefined if the module needs input that only kplay can stream to it. */
  async leave(job: ThirdPartyJob, as: SendOptions, asyncOptions: AsyncOptions): Promise<Fields | undefined> {
    const where = await this.#as(as);
    const started = await withMachineLock(where, () => startSteps(stepsOf(job), where, this.#runtime, asyncOptions));
    return started && registerJob(this.#subject.context.jobs, asyncOptions, started).fields;
  }
  async reset(): Promise<void> {
    if (this.#reached) await this.#subject.context.targets.reset(this.#reached.target);
    this.#where = undefined;
  }
  /** A plugin may have written anywhere. */
  recordWrites(): void {
    if (this.#reached) recordWrites(this.#reached, [{ script: '' }]);
  }
}

type TaskDescription = Omit<ActionPluginTask, 'check' | 'diff' | 'signal' | 'loopEnds' | 'variable' | 'send' | 'reset'>;

/** Describes the task to the plugin. */
const describe = (execution: ModuleExecution): ((mode: Mode) => TaskDescription) => {
  const { context, variables, host, task, scope, args, isTainted } = execution;
  const { defaults } = context.addresses;
  const keywords = keywordsOf(execution);
  const { address } = placementOf(execution);
  const delegate = keywords.delegate();
  const keyword = (name: Parameters<typeof keywords.value>[0], otherwise: Value = null): Value => keywords.value(name) ?? otherwise;
  const known: readonly (readonly [string, Value])[] = [
    ['name', task.name ? keywords.text(task.name) : ''],
    ['action', task.actionAsWritten.includes('{{') ? task.action : task.actionAsWritten],
    ['async_val', keywords.number(task.async) ?? 0],
    ['poll', keywords.number(task.poll) ?? 15],
    ['delegate_to', delegate ?? null],
    ['environment', [new Map<Value, Value>(keywords.environment())]],
    ['no_log', keywords.flag('noLog', context.config.noLog)],
    ['ignore_errors', keywords.flag('ignoreErrors')],
    ['register', task.register ?? null],
    ['place', `${task.at.file}:${task.at.line}`],
    ['tags', [...task.tags]],
    ['run_once', keywords.flag('runOnce')],
    ['when', task.when.map(({ value }) => value)],
    ['notify', task.notify.length > 0 ? task.notify.map(({ value }) => value) : null],
    ['loop', withoutUndecryptable(task.loop?.items.value ?? null)],
    ['loop_with', task.loop && task.loop.style !== 'loop' ? task.loop.style : null],
    ['remote_user', keyword('remoteUser', defaults.user)],
    ['port', address.port ?? null],
    ['connection', connectionName(address)],
    ['become', becomes(delegate === undefined ? scope : variables.delegateScope(delegate, task), keywords.value, defaults)],
    ['become_user', keyword('becomeUser', defaults.becomeUser)],
    ['become_method', keyword('becomeMethod', defaults.becomeMethod ?? 'sudo')],
    ['become_flags', keyword('becomeFlags', defaults.becomeFlags)],
    ['become_exe', keyword('becomeExe', defaults.becomeExe)],
  ];
  return ({ check, diff }) => ({
    args: new Map(Object.entries(args)),
    isTainted,
    keywords: new Map<Value, Value>([...known, ['check_mode', check], ['diff', diff]]),
    variables: scope.asWritten(),
    ...(delegate !== undefined && { delegated: variables.delegateScope(delegate, task).asWritten() }),
    host: host.name,
    connection: connectionName(address),
    isOurs: address.connection !== 'plugin',
    settings: settingsOf(defaults, context.mode.verbosity),
    passwords: { conn_pass: defaults.password ?? '', become_pass: defaults.becomePassword ?? '' },
    folder: variables.play.folder,
    search: [...task.folders, variables.play.folder],
    ...(task.role && { role: { name: task.role.name, path: task.role.path } }),
  });
};

const connectionName = ({ connection, plugin }: Address): string => plugin ?? (connection === 'local' ? 'local' : 'ssh');

const settingsOf = ({ timeoutMs, privateKeyFile, user }: ConnectionDefaults, verbosity: number): Fields => ({
  timeout: timeoutMs / 1000,
  private_key_file: privateKeyFile ?? null,
  remote_user: user ?? null,
  verbosity,
});
