import { KplayError } from '../../../model/errors.ts';
import type { Fields, Mode, Output, Step } from '../../../model/module.ts';
import type { ActionPlugin, ThirdPartyJob, ActionPluginTask, SendOptions } from '../../../model/third-party.ts';
import type { Address } from '../../../model/session.ts';
import type { Value } from '../../../ansible/value/value.ts';
import type { LayeredScope } from '../../../ansible/vars/layered.ts';
import { type AsyncJob, type AsyncOptions, registerJob, startSteps, timeoutError } from '../../remote/async-job.ts';
import { becomes, exportsOf } from '../../remote/address.ts';
import { acting, type Converged, type ModuleRuntime } from '../../remote/converge.ts';
import { recordWrites } from '../../remote/disk-sync.ts';
import { permitted, stepsOf } from '../../remote/third-party.ts';
import { send } from '../../remote/send.ts';
import { withoutMachineLock, type ExecutionContext, withMachineLock } from '../../remote/targets.ts';
import type { Arguments } from '../../evaluate/arguments.ts';
import { moduleRuntime } from './runtime.ts';
import { failureText, type Result } from '../../result/result.ts';
import type { ConnectionDefaults } from '../../options.ts';
import type { TaskRun } from '../execution.ts';
import type { TaskRunner } from '../run-task.ts';

interface ThirdPartyInvocation {
  readonly action: ActionPlugin;
  readonly args: Arguments;
  /** A host had a part in them. */
  readonly isTainted: boolean;
  /** 0: none. */
  readonly timeoutSeconds: number;
  readonly asyncOptions: AsyncOptions | undefined;
  /** A variable of the host it runs on. */
  readonly variable: (name: string) => Value | undefined;
}

/** Runs an action plugin that others wrote. The host is reached when the plugin first needs it. */
export const runActionPlugin = async (
  runner: TaskRunner,
  taskRun: TaskRun,
  scope: LayeredScope,
  invocation: ThirdPartyInvocation,
): Promise<Result> => {
  const { action, args, timeoutSeconds, asyncOptions } = invocation;
  const { clock, signal } = runner.context.options;
  const runtime = moduleRuntime(runner, taskRun, scope, args);
  const host = new LazyHost(runner, taskRun, scope, runtime);
  const told = describe(runner, taskRun, scope, invocation);
  const limit = new AbortController();
  const run = async (mode: Mode): Promise<Converged> => {
    const done = await action.run({
      ...told(mode),
      ...mode,
      signal: limit.signal,
      variable: invocation.variable,
      ...(taskRun.loopEnds && { loopEnds: taskRun.loopEnds }),
      send: (step, as) => host.send(step, as, mode.check),
      ...(asyncOptions &&
        asyncOptions.pollSeconds <= 0 &&
        !runtime.guarded(action) && { leave: (job, as) => host.leave(job, as, asyncOptions) }),
      reset: () => host.reset(),
    });
    return { ...done, ...(!mode.check && { note: () => host.recordWrites() }) };
  };
  signal.throwIfAborted();
  // AbortSignal.any would do, but its signals can be lost to garbage collection.
  const interrupt = (): void => limit.abort(signal.reason);
  signal.addEventListener('abort', interrupt, { once: true });
  const timer = new AbortController();
  const expire = (): void => limit.abort(new KplayError('E_TIMEOUT', `${action.name} took too long`));
  if (timeoutSeconds > 0) clock.wait(timeoutSeconds * 1000, timer.signal).then(expire, () => undefined);
  try {
    const done = await permitted(action, runner.mode(taskRun.host, taskRun.task, scope), runtime, run);
    return resultOf(done, asyncOptions, runner.context.jobs, taskRun.begun !== undefined);
  } catch (error) {
    throw timeoutError(error, taskRun.task, timeoutSeconds, asyncOptions);
  } finally {
    signal.removeEventListener('abort', interrupt);
    timer.abort();
  }
};

/** A job that nobody waits for has ended already, unless the plugin has started one itself: who asks for it later gets what it returned. */
const resultOf = (
  { changes, result, note, how }: Converged,
  asyncOptions: AsyncOptions | undefined,
  jobs: Map<string, AsyncJob>,
  inLoop: boolean,
): Result => {
  const isLeft = asyncOptions !== undefined && asyncOptions.pollSeconds <= 0 && result['ansible_job_id'] === undefined;
  if (isLeft && result['failed'] !== true)
    return registerJob(jobs, asyncOptions, { folder: asyncOptions.folder, done: { changes, result, ...(note && { note }) } });
  // As Ansible has it.
  const isBare = how === 'raised' || (how === 'final' && inLoop);
  const fields = { ...(!isBare && { changed: changes.length > 0 }), ...result };
  const judging = { ...(how === 'final' && { isFinal: true as const }), ...(how === 'raised' && { unevaluated: true as const }) };
  return { fields, changes, ...failureText(fields), ...(note && { note }), ...judging };
};

/** The task's host at the end of kplay's connection, which is opened for the first step. */
class LazyHost {
  readonly #connect: () => Promise<ExecutionContext>;
  readonly #runner: TaskRunner;
  readonly #runtime: ModuleRuntime;
  #where: Promise<ExecutionContext> | undefined;
  #reached: ExecutionContext | undefined;
  constructor(runner: TaskRunner, { host, task }: TaskRun, scope: LayeredScope, runtime: ModuleRuntime) {
    this.#connect = () => runner.where(host, task, scope);
    this.#runner = runner;
    this.#runtime = runtime;
  }

  async #as({ becomes: isOther, environment = new Map() }: SendOptions): Promise<ExecutionContext> {
    this.#where ??= this.#connect();
    const { become, ...login } = (this.#reached = await this.#where);
    return {
      ...withoutMachineLock(login),
      prelude: exportsOf(environment as ReadonlyMap<string, Value>),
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
  /** Undefined where only kplay can give the module its input. */
  async leave(job: ThirdPartyJob, as: SendOptions, asyncOptions: AsyncOptions): Promise<Fields | undefined> {
    const where = await this.#as(as);
    const started = await withMachineLock(where, () => startSteps(stepsOf(job), where, this.#runtime, asyncOptions));
    return started && registerJob(this.#runner.context.jobs, asyncOptions, started).fields;
  }
  async reset(): Promise<void> {
    if (this.#reached) await this.#runner.context.targets.reset(this.#reached.target);
    this.#where = undefined;
  }
  /** It may have written anything. */
  recordWrites(): void {
    if (this.#reached) recordWrites(this.#reached, [{ script: '' }]);
  }
}

type Told = Omit<ActionPluginTask, 'check' | 'diff' | 'signal' | 'loopEnds' | 'variable' | 'send' | 'reset'>;

/** What the plugin is told of its task. */
const describe = (
  runner: TaskRunner,
  { host, task }: TaskRun,
  scope: LayeredScope,
  { args, isTainted }: ThirdPartyInvocation,
): ((mode: Mode) => Told) => {
  const { addresses, options } = runner.context;
  const { defaults } = addresses;
  const keywords = runner.keywords(host, task, scope);
  const { address } = runner.plannedContext(host, task, scope);
  const delegate = keywords.delegate();
  const asked = (name: Parameters<typeof keywords.value>[0], otherwise: Value = null): Value => keywords.value(name) ?? otherwise;
  const known: readonly (readonly [string, Value])[] = [
    ['name', task.name ? keywords.text(task.name) : ''],
    ['action', task.actionAsWritten.includes('{{') ? task.action : task.actionAsWritten],
    ['async_val', keywords.number(task.async) ?? 0],
    ['poll', keywords.number(task.poll) ?? 15],
    ['delegate_to', delegate ?? null],
    ['environment', [new Map<Value, Value>(keywords.environment())]],
    ['no_log', keywords.flag('noLog', options.noLog)],
    ['ignore_errors', keywords.flag('ignoreErrors')],
    ['register', task.register ?? null],
    ['remote_user', asked('remoteUser', defaults.user)],
    ['port', address.port ?? null],
    ['connection', connectionName(address)],
    ['become', becomes(delegate === undefined ? scope : runner.variables.hostScope(delegate), keywords.value, defaults)],
    ['become_user', asked('becomeUser', defaults.becomeUser)],
    ['become_method', asked('becomeMethod', defaults.becomeMethod ?? 'sudo')],
    ['become_flags', asked('becomeFlags', defaults.becomeFlags)],
  ];
  return ({ check, diff }) => ({
    args: new Map(Object.entries(args)),
    isTainted,
    keywords: new Map<Value, Value>([...known, ['check_mode', check], ['diff', diff]]),
    variables: scope.asWritten(),
    ...(delegate !== undefined && { delegated: runner.variables.hostScope(delegate).asWritten() }),
    host: host.name,
    connection: connectionName(address),
    isOurs: address.connection !== 'plugin',
    settings: settingsOf(defaults, options.verbosity),
    passwords: { conn_pass: defaults.password ?? '', become_pass: defaults.becomePassword ?? '' },
    folder: runner.variables.play.folder,
    search: [...task.folders, runner.variables.play.folder],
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
