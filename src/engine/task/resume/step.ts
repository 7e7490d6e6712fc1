import type { AnyModule, ModuleDefinition } from '../../../model/catalog.ts';
import { digest, writtenOf } from '../../journal/digest.ts';
import type { StepResult, StepName } from '../../journal/entry.ts';
import type { Journal, Resumed } from '../../journal/journal.ts';
import type { RecordedStep } from '../../journal/history.ts';
import type { RerunReason } from '../../journal/rerun-prompts.ts';
import { execute } from '../modules/execute.ts';
import { guardClientFor } from '../modules/runtime.ts';
import { failure, isChanged, isFailed, isHidden, isSkipped, isUnreachable, type Result } from '../../result/result.ts';
import { FIRST_ATTEMPT, type Start } from '../stages/retry.ts';
import { contentAfter, isEdit } from '../journal-edits.ts';
import { assumedResult, endingOf, resultOf } from './recorded-result.ts';
import { changesByActing, type Execution, isEvaluated, isNoLog, isNondeterministic, stepName } from './step-name.ts';
import { adoptJob, canAdopt, backgroundJobOf } from './background-job.ts';

type Attempts = (start: Start) => Promise<Result>;

/**
 * Runs an execution and notes it in the journal. A resumed run goes through the playbook from its start, and here gives back what each step had come to: so
 * registers, handlers, rescues and includes come out as they did.
 */
export const journalled = async (execution: Execution, journal: Journal, attempts: Attempts): Promise<Result> => {
  if (isEvaluated(execution) && !isNondeterministic(execution)) return await attempts(FIRST_ATTEMPT);
  return await new Step(execution, journal, isNoLog(execution)).take(attempts);
};

class Step {
  readonly #execution: Execution;
  readonly #journal: Journal;
  readonly #noLog: boolean;
  readonly #name: StepName;
  readonly #past: RecordedStep | undefined;
  /** A digest of the content that this edit was to leave in an earlier sitting. */
  readonly #pastContent: string | undefined;

  constructor(execution: Execution, journal: Journal, noLog: boolean) {
    this.#execution = execution;
    this.#journal = journal;
    this.#noLog = noLog;
    this.#name = stepName(execution, journal, noLog);
    this.#pastContent = journal.resumed?.past.edits.take(this.#name);
    this.#past = journal.resumed?.past.take(this.#name);
  }

  async take(attempts: Attempts): Promise<Result> {
    const { resumed } = this.#journal;
    this.#journal.begin(this.#name, this.#execution.taskRun.task);
    try {
      return (resumed && (await this.#fromPast(resumed))) ?? (await this.#run(attempts));
    } catch (error) {
      return this.#end({ ...failure(error), unevaluated: true });
    }
  }

  /** Undefined where the step has to run. */
  async #fromPast({ past, questions }: Resumed): Promise<Result | undefined> {
    const { runner, taskRun, scope } = this.#execution;
    const { host, task, info } = taskRun;
    for (const permit of this.#past ? past.owed(this.#past) : []) {
      await runner.permits.retake(host.name, permit, task.guard ?? 'play', guardClientFor(runner, taskRun, scope));
      past.settle(permit);
    }
    const replayed = this.#holds() ? this.#recorded() : undefined;
    if (replayed) return this.#replay(replayed);
    const doubt = this.#name.command === undefined ? await this.#doubtOfEdit() : this.#doubt(past);
    if (doubt === undefined) return undefined;
    const isProven = doubt === 'open' && (await this.#isProven());
    if (!isProven && (await questions.answer({ host: host.name, task: info, reason: doubt })) === 'again') return undefined;
    if (doubt === 'changed') past.takeVariant(this.#name);
    const result = this.#recorded() ?? assumedResult(task, this.#past?.ended);
    this.#journal.end(this.#name, endingOf(this.#journal.secrets, task, result, false));
    return { ...result, isReplayed: true };
  }

  /** A handler that has run has not run for what was changed since. */
  #holds(): boolean {
    const [journal, past, { host }] = [this.#journal, this.#past, this.#name];
    if (!past?.ended || past.redo) return false;
    if (!this.#execution.taskRun.info.handler) return true;
    const isNotifiedSince = (journal.notifiedAt(host) ?? 0) > (past.endedAt ?? 0);
    return !isNotifiedSince && !journal.hasChanged(host) && journal.resumed!.past.changedIn(host) <= past.endedIn;
  }
  #recorded(): Result | undefined {
    const ended = this.#past?.ended;
    return ended && resultOf(this.#journal.secrets, this.#execution.taskRun.task, ended);
  }
  async #replay(result: Result): Promise<Result> {
    const job = backgroundJobOf(this.#execution, result);
    if (job !== undefined) await adoptJob(this.#execution, job);
    this.#journal.end(this.#name);
    return { ...result, isReplayed: true };
  }

  #doubt(past: Resumed['past']): RerunReason | undefined {
    if (!this.#past) return past.hasVariant(this.#name) ? 'changed' : undefined;
    const { isOpen, actedIn, ended, redo } = this.#past;
    if (isOpen) return 'open';
    if (actedIn === 0 || !ended || redo === 'failed') return undefined;
    return redo ?? (this.#holds() ? 'hidden' : 'notified');
  }
  /** By `creates` or `removes` the host itself tells that a command has done its work, though not what it printed. */
  async #isProven(): Promise<boolean> {
    const { taskRun, definition, args } = this.#execution;
    const canTell = ['command', 'shell'].includes(definition.name) && (args['creates'] ?? args['removes']) !== undefined;
    if (!canTell || taskRun.task.register !== undefined) return false;
    const seen = await this.#check(definition);
    return !isChanged(seen) && !isSkipped(seen) && !isFailed(seen);
  }
  /** There is none where the edit finds nothing to do, or would leave what it was to leave before. */
  async #doubtOfEdit(): Promise<RerunReason | undefined> {
    const { definition } = this.#execution;
    if (this.#pastContent === undefined || !isEdit(definition)) return undefined;
    let after: Buffer | undefined;
    const analyze: AnyModule['analyze'] = (...given) => {
      const plan = definition.analyze(...given);
      after = contentAfter(plan);
      return plan;
    };
    // What fails here fails again when the step runs, and is reported there.
    await this.#check({ ...definition, analyze }).catch(failure);
    return after === undefined || this.#journal.keyedDigest(after) === this.#pastContent ? undefined : 'edited';
  }
  #check(module: ModuleDefinition): Promise<Result> {
    const { runner, taskRun, scope, args } = this.#execution;
    const { async: _async, ...task } = taskRun.task;
    return execute(runner, { ...taskRun, task: { ...task, checkMode: { value: true, at: task.at } } }, scope, module, args, true);
  }

  async #run(attempts: Attempts): Promise<Result> {
    const [journal, name] = [this.#journal, this.#name];
    const announce = async (): Promise<void> => {
      if (name.command === undefined) return;
      await journal.intend(name);
      const { definition, taskRun } = this.#execution;
      // These begin their work where no act is seen.
      if (taskRun.task.async || definition.kind === 'action-plugin') journal.acting(name.host, taskRun.task);
    };
    await announce();
    const between: Start['between'] = async delay => {
      journal.retrying(name);
      await delay();
      await announce();
    };
    const hasChanged = this.#hasChanged();
    const result = await attempts({ attempts: this.#past?.attempts ?? 0, hasChanged, between });
    // It may have run only for the secrets that its record lacks.
    const replayed = this.#holds() && !journal.hasActed(name.host) && !isUnreachable(result) ? this.#recorded() : undefined;
    if (replayed) return this.#replay(replayed);
    const isEarlier = hasChanged && isChanged(result) && !journal.hasActed(name.host);
    return { ...this.#end(result), ...(isEarlier && { isReplayed: true }) };
  }
  #hasChanged(): boolean {
    const { resumed, secrets } = this.#journal;
    if (!resumed || this.#name.command !== undefined || !changesByActing(this.#execution)) return false;
    return this.#past?.hasChanged ?? resumed.past.hasSentAhead(this.#name.host, digest(writtenOf(this.#execution.taskRun.task), secrets));
  }

  #end(result: Result): Result {
    // Neither is an answer that may be given again unasked.
    const isOpen = isUnreachable(result) || result.code === 'E_GUARD';
    this.#journal.end(this.#name, isOpen ? undefined : this.#ending(result));
    return result;
  }
  #ending(result: Result): StepResult {
    const job = backgroundJobOf(this.#execution, result);
    const isLost = job !== undefined && !canAdopt(this.#execution, job);
    return endingOf(this.#journal.secrets, this.#execution.taskRun.task, result, this.#hides(result) || isLost);
  }
  #hides(result: Result): boolean {
    return this.#noLog || isHidden(result);
  }
}
