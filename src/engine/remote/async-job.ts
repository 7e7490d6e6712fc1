import { isUtf8 } from 'node:buffer';
import { KplayError } from '../../model/errors.ts';
import type { Fields, JobState, Output, Step } from '../../model/module.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import { JOB_TEMP_FILE_CLEANUP } from '../../hosts/shell/temp-files.ts';
import { joinLiteral, shellPath } from '../../hosts/shell/path.ts';
import { raw, type Sh, sh } from '../../hosts/shell/sh.ts';
import { STAY_IN_JOB_SESSION } from '../../hosts/shell/session.ts';
import { PATIENCE_MS } from '../../cluster/guard/turns.ts';
import type { HostModule } from '../../model/catalog.ts';
import { converge, type Converged, type ModuleRuntime, type Invocation, paced } from './converge.ts';
import { finishedResult, RESULT_FUNCTIONS, startedResult, stateInResults } from './job-results.ts';
import type { Act, ObservationCache } from './observation-cache.ts';
import { requireSuccess, send, type Sender } from './send.ts';
import type { ExecutionContext } from './targets.ts';
import { recordWrites } from './disk-sync.ts';

/**
 * A background job (`async` with `poll: 0`), or the result of a task that could not run as one. `async_status` finds it only under the
 * directory that it was started in. `file` is the path of its results file, as the host has expanded it.
 */
export type AsyncJob = { readonly folder: string; readonly file?: string } & ({ readonly done: Converged } | RunningJob);
interface RunningJob {
  readonly steps: readonly Step[];
  readonly act: Act;
  readonly conclude: (outputs: readonly Output[]) => Converged;
}

/** What `async` and `poll` ask for: a time limit, and whether the task waits for the end. */
export interface AsyncOptions {
  readonly id: string;
  readonly limitSeconds: number;
  /** The interval of progress reports; 0: the task does not wait. */
  readonly pollSeconds: number;
  /** The directory on the host for job files. */
  readonly folder: string;
}
/** The result's fields about its job; the files are where Ansible has them. */
export const jobFields = ({ id, folder }: Pick<AsyncOptions, 'id' | 'folder'>, finished: 0 | 1): Fields => ({
  ansible_job_id: id,
  started: 1,
  finished,
  results_file: `${folder}/${id}`,
});
/** Stores a job for `async_status`, and returns the result of the task that started it. */
export const registerJob = (jobs: Map<string, AsyncJob>, asyncOptions: AsyncOptions, job: AsyncJob): { fields: Fields; changes: [] } => {
  jobs.set(asyncOptions.id, job);
  return {
    fields: { changed: true, ...jobFields(asyncOptions, 0), ...(job.file !== undefined && { results_file: job.file }) },
    changes: [],
  };
};
/** Ansible leaves this directory behind after every asynchronous task, even one that it waited for. */
export const creatingJobDirectory = (where: ExecutionContext, { folder }: AsyncOptions): ExecutionContext => ({
  ...where,
  prelude: sh`${raw(where.prelude)}(umask 077; mkdir -p ${shellPath(folder)}) 2>/dev/null
`,
});
/** Fields that every job's result has. */
export const NO_OUTPUT: Fields = { stdout: '', stdout_lines: [], stderr: '', stderr_lines: [] };

/** E_TIMEOUT in Ansible's words and fields, for the limit of `async` or `timeout`. */
export const timeoutError = (error: unknown, { action }: Task, limitSeconds: number, asyncOptions: AsyncOptions | undefined): unknown => {
  if (!(error instanceof KplayError) || error.code !== 'E_TIMEOUT' || limitSeconds <= 0) return error;
  const { detail } = error;
  const more = { cause: error, ...(detail !== undefined && { detail }) };
  if (asyncOptions) return new KplayError('E_TIMEOUT', `async task did not complete within the requested time - ${limitSeconds}s`, more);
  const message = `The ${action} action failed to execute in the expected time frame (${limitSeconds}) and was terminated`;
  return new KplayError('E_TIMEOUT', message, { ...more, fields: { timedout: { period: limitSeconds } } });
};

/**
 * Observes now and starts the change in the background, where it outlives the task, the connection and the run. The task runs synchronously
 * instead in check mode, if it needs a permit, if it reboots the host, or if its input is streamed.
 */
export const startJob = async (invocation: Invocation, runtime: ModuleRuntime, asyncOptions: AsyncOptions): Promise<AsyncJob> => {
  const { module, mode } = invocation;
  const isOwn = !mode.check && module.reconnection === undefined && !runtime.guarded(module);
  const { folder } = asyncOptions;
  const started = isOwn ? await pacedJob(invocation, runtime, asyncOptions, () => launch(invocation, runtime, asyncOptions)) : undefined;
  const job = started ?? { folder, done: await converge(invocation, runtime) };
  return 'done' in job ? finishedJob(job.done, invocation, runtime, asyncOptions) : job;
};

/** A job that has ended within its task. */
export const finishedJob = async (
  done: Converged,
  { where, mode }: Pick<Invocation, 'where' | 'mode'>,
  runtime: Sender,
  { id, folder }: AsyncOptions,
): Promise<AsyncJob> => {
  if (mode.check) return { folder, done };
  const stdin = Buffer.from(finishedResult(done.changes.length > 0, done.result));
  const script = sh`f=${pathOfJob({ jid: id, folder })}
umask 077; mkdir -p ${shellPath(folder)} && cat >"$f" && printf %s "$f"`;
  const { stdout } = await send({ script, stdin }, where, runtime, undefined, () => undefined);
  return { folder, done, file: stdout.toString() };
};

const POLL_MS = 250;
/** If other members are waiting for a paced job, its task lasts until the job ends or they stop waiting. */
export const pacedJob = (
  { module, where }: Pick<Invocation<HostModule>, 'module' | 'where'>,
  runtime: ModuleRuntime,
  { id, folder }: AsyncOptions,
  start: () => Promise<AsyncJob | undefined>,
): Promise<AsyncJob | undefined> =>
  paced(module, runtime, async isAwaited => {
    const job = await start();
    if (!isAwaited || job === undefined || 'done' in job) return job;
    const script = sh`[ -e ${pathOfJob({ jid: id, folder })}.d/done ] || echo running`;
    try {
      for (let ms = 0; ms <= PATIENCE_MS && (await runScript(script, where, runtime)).stdout.length > 0; ms += POLL_MS)
        await runtime.wait(POLL_MS);
    } catch (error) {
      // The job may have ended the connection. The health check that follows makes a new one.
      if (!(error instanceof KplayError) || error.code !== 'E_LINK_LOST') throw error;
    }
    return job;
  });

/** Undefined if a step's input has to be streamed. */
const launch = async (
  { module, args, where, controller, mode }: Invocation,
  runtime: ModuleRuntime,
  asyncOptions: AsyncOptions,
): Promise<AsyncJob | undefined> => {
  const ready = await module.prepare(args, controller);
  return where.target.machine.exclusive(async () => {
    // A job cannot observe again after a conflict, so it starts from a fresh observation.
    runtime.observations.void({ targets: [where.target.machine.id], isAll: false });
    const { seen, plan, changes } = await runtime.observer.observeToAct(where, module.observe(ready, mode), all =>
      module.analyze(ready, all, mode),
    );
    const conclude = (outputs: readonly Output[] | undefined): Converged => ({
      changes,
      result: module.result(ready, seen, plan, outputs),
    });
    const steps = changes.length === 0 ? [] : module.act(ready, seen, plan);
    if (steps.length === 0) return { folder: asyncOptions.folder, done: conclude(undefined) };
    return startSteps({ steps, reach: module.reach, conclude }, where, runtime, asyncOptions);
  });
};

export interface JobSteps extends Pick<RunningJob, 'steps' | 'conclude'> {
  readonly reach: Act['reach'];
  /** The last step prints the module's result as JSON. */
  readonly printsResult?: true;
}

/** Starts a job's steps. Undefined if a step's input has to be streamed. */
export const startSteps = async (
  { steps, reach, conclude, printsResult }: JobSteps,
  where: ExecutionContext,
  runtime: Sender & Pick<ModuleRuntime, 'observations'>,
  asyncOptions: AsyncOptions,
): Promise<AsyncJob | undefined> => {
  const scripts = steps.map(scriptWithInput);
  if (!scripts.every(script => script !== undefined)) return undefined;
  // No observation of the host may be cached until the job is known to have ended.
  const act = runtime.observations.begin(where.target.machine.id, reach, asyncOptions.limitSeconds * 1000);
  const exits = steps.map(({ exit = 'zero' }) => exit);
  const { stdout } = await runScript(
    launching(where.prelude, scripts, exits, printsResult ? 'json' : 'text', asyncOptions),
    where,
    runtime,
  );
  return { folder: asyncOptions.folder, file: stdout.toString(), steps, act, conclude };
};

/** Embeds a step's input in its script. Undefined if the input is a stream or binary. */
const scriptWithInput = ({ script, stdin }: Step): string | undefined => {
  if (stdin === undefined) return script;
  if (!(stdin instanceof Uint8Array) || stdin.includes(0) || !isUtf8(stdin)) return undefined;
  return sh`printf %s ${Buffer.from(stdin).toString()} | {
${raw(script)}
}`;
};

/** The state of a job. Of one that another run started, only its results file is known. Throws the error that the job failed with. */
export const stateOf = async (
  job: AsyncJob | undefined,
  { jid, folder }: JobName,
  where: ExecutionContext,
  runtime: Sender & { readonly observations: ObservationCache },
): Promise<JobState> => {
  if (job?.folder !== folder) return stateOnHost({ jid, folder }, where, runtime);
  if ('done' in job) {
    job.done.onChanged?.();
    return { is: 'done', ...job.done };
  }
  const { stdout } = await runScript(collecting({ jid, folder }), where, runtime);
  const [word = ''] = stdout.toString().split('\n', 1);
  if (word === 'running') return { is: word };
  runtime.observations.end(job.act);
  if (word !== 'done') return stateOnHost({ jid, folder }, where, runtime);
  const outputs = outputsIn(stdout.subarray(word.length + 1));
  for (const [index, output] of outputs.entries()) requireSuccess(job.steps[index]!, output);
  recordWrites(where, job.steps);
  return { is: 'done', ...job.conclude(outputs) };
};

const stateOnHost = async (job: JobName, where: ExecutionContext, runtime: Sender): Promise<JobState> => {
  const { stdout } = await runScript(sh`f=${pathOfJob(job)}; [ ! -f "$f" ] || { echo; cat "$f"; }`, where, runtime);
  return stdout.length === 0 ? { is: 'unknown' } : stateInResults(stdout.subarray(1).toString());
};

export const forgetJob = (job: JobName, where: ExecutionContext, runtime: Sender): Promise<Output> =>
  runScript(sh`rm -rf ${pathOfJob(job)} ${pathOfJob(job)}.d`, where, runtime);

const runScript = (script: string, where: ExecutionContext, runtime: Sender): Promise<Output> =>
  send({ script }, where, runtime, undefined, () => undefined);

interface JobName {
  readonly jid: string;
  readonly folder: string;
}
const pathOfJob = ({ jid, folder }: JobName): Sh => shellPath(joinLiteral(folder, `/${jid}`));

/** The steps' text goes through a pipe, as it may hold secrets: it is never on a disk or in a list of processes. */
const launching = (
  prelude: string,
  scripts: readonly string[],
  exits: readonly string[],
  format: 'json' | 'text',
  { id, folder, limitSeconds }: AsyncOptions,
): string => sh`f=${pathOfJob({ jid: id, folder })}
(umask 077; mkdir -p "$f.d" && echo ${startedResult(id)} >"$f") || exit
printf %s "$f"
own=
if command -v setsid >/dev/null 2>&1; then own=setsid; fi
printf '%s' ${scripts.map((script, index) => `step_${index}() {\n${prelude}${script}\n}\n`).join('')} |
$own nohup /bin/sh -c ${RUN} /bin/sh "$f" "$own" ${limitSeconds} ${format} ${exits} >/dev/null 2>&1 &`;

/** Runs the steps in turn and keeps what each one prints. Only with a process group of its own can a job be killed when its time is up. */
const RUN = `eval "$(cat)"
exec </dev/null
${JOB_TEMP_FILE_CLEANUP}
${RESULT_FUNCTIONS}
f=$1 d=$1.d own=$2 limit=$3 format=$4 watch= n=0
shift 4
if [ -n "$own" ]; then
  (trap 'kill "$nap"; exit' TERM; sleep "$limit" & nap=$!; wait "$nap"
    echo '{"msg": "Timeout exceeded", "failed": true}' | save "$f"; : >"$d/killed"; kill -KILL 0) &
  watch=$!
fi
for exit; do
  date +%s >"$d/$n.start"
  (${STAY_IN_JOB_SESSION}; set --; "step_$n") >"$d/$n.out" 2>"$d/$n.err"
  rc=$?
  date +%s >"$d/$n.end"
  echo "$rc" >"$d/$n.rc"
  last=$d/$n
  [ "$rc" = 0 ] || [ "$exit" = any ] || break
  n=$((n + 1))
done
[ -z "$watch" ] || kill "$watch"
result "$last" "$rc" "$format" | save "$f"
: >"$d/done"`;

/** kplay 0.1.0 kept a job's files in a directory at the path of the results file, and a resumed run may adopt such a job. */
const collecting = (job: JobName): string => sh`d=${pathOfJob(job)}
[ -d "$d" ] || d=$d.d
[ -d "$d" ] && [ ! -e "$d/killed" ] || { echo gone; exit; }
[ -e "$d/done" ] || { echo running; exit; }
echo done
n=0
while [ -e "$d/$n.rc" ]; do
  echo $(cat "$d/$n.rc" "$d/$n.start" "$d/$n.end") $(wc -c <"$d/$n.out") $(wc -c <"$d/$n.err")
  cat "$d/$n.out" "$d/$n.err"
  n=$((n + 1))
done`;

/** For each step a line with exit status, start and end (seconds since the epoch), and sizes; then that much of stdout and of stderr. */
const outputsIn = (text: Buffer): readonly Output[] => {
  const outputs: Output[] = [];
  for (let rest = text; rest.length > 0;) {
    const line = rest.indexOf('\n');
    const [rc = 0, start = 0, end = 0, out = 0, err = 0] = rest.subarray(0, line).toString().split(' ').map(Number);
    const at = line + 1;
    outputs.push({
      rc,
      stdout: rest.subarray(at, at + out),
      stderr: rest.subarray(at + out, at + out + err),
      startedAt: new Date(start * 1000),
      endedAt: new Date(end * 1000),
    });
    rest = rest.subarray(at + out + err);
  }
  return outputs;
};
