import type { AnyModule, ModuleDefinition } from '../../../model/catalog.ts';
import { digest, writtenOf } from '../../journal/digest.ts';
import type { StepName, StepResult } from '../../journal/entry.ts';
import type { RecordedStep } from '../../journal/history.ts';
import type { Journal, Resumed } from '../../journal/journal.ts';
import type { RerunReason } from '../../journal/rerun-prompts.ts';
import { failure, isChanged, isFailed, isHidden, isSkipped, isUnreachable, type Result } from '../../result/result.ts';
import type { ModuleExecution, RetryState } from '../execution.ts';
import { guardClientFor } from '../guards.ts';
import { contentAfter, isEdit } from '../journal-edits.ts';
import { executeModule } from '../modules/execute.ts';
import { adoptJob, backgroundJobOf, canAdopt } from './background-job.ts';
import { assumedResult, endingOf, resultOf } from './recorded-result.ts';
import { changesByActing, isNoLog, stepName } from './step-name.ts';

type Attempts = (state: RetryState) => Promise<Result>;

/** One execution in the journal, with all its retries. */
export class JournalStep {
  readonly #execution: ModuleExecution;
  readonly #journal: Journal;
  readonly #noLog: boolean;
  readonly #name: StepName;
  readonly #past: RecordedStep | undefined;
  /** A digest of the content that this edit was about to write before the run was interrupted. */
  readonly #pastContent: string | undefined;

  constructor(execution: ModuleExecution, journal: Journal) {
    this.#execution = execution;
    this.#journal = journal;
    this.#noLog = isNoLog(execution);
    this.#name = stepName(execution, journal, this.#noLog);
    this.#pastContent = journal.resumed?.past.edits.take(this.#name);
    this.#past = journal.resumed?.past.take(this.#name);
  }

  async replayOrRun(attempts: Attempts): Promise<Result> {
    const { resumed } = this.#journal;
    this.#journal.begin(this.#name, this.#execution.task, this.#execution.notifications);
    try {
      return (resumed && (await this.#fromPast(resumed))) ?? (await this.#run(attempts));
    } catch (error) {
      return this.#end({ ...failure(error), unevaluated: true });
    }
  }

  /** Undefined if the step has to run. */
  async #fromPast({ past, questions }: Resumed): Promise<Result | undefined> {
    const { permits, host, task, info } = this.#execution;
    for (const permit of this.#past ? past.owed(this.#past) : []) {
      await permits.retake(host.name, permit, task.guard ?? 'play', guardClientFor(this.#execution));
      past.settle(permit);
    }
    const replayed = this.#isRecordValid() ? this.#recorded() : undefined;
    if (replayed) return this.#replay(replayed);
    const rerunReason = this.#name.command === undefined ? await this.#rerunReasonOfEdit() : this.#rerunReason(past);
    if (rerunReason === undefined) return undefined;
    const isDoneOnHost = rerunReason === 'open' && (await this.#isDoneOnHost());
    if (!isDoneOnHost && (await questions.answer({ host: host.name, task: info, reason: rerunReason })) === 'again') return undefined;
    if (rerunReason === 'changed') past.takeVariant(this.#name);
    const result = this.#recorded() ?? assumedResult(task, this.#past?.ended);
    this.#journal.end(this.#name, endingOf(this.#journal.secrets, task, result, false));
    return { ...result, isReplayed: true };
  }

  /** A recorded handler has to run again if something changed after it ran. */
  #isRecordValid(): boolean {
    const [journal, past, { host }] = [this.#journal, this.#past, this.#name];
    if (!past?.ended || past.redo) return false;
    if (!this.#execution.info.handler) return true;
    const isNotifiedSince = (journal.notifiedAt(host) ?? 0) > (past.endedAt ?? 0);
    return !isNotifiedSince && !journal.hasChanged(host) && journal.resumed!.past.changedIn(host) <= past.endedIn;
  }
  #recorded(): Result | undefined {
    const ended = this.#past?.ended;
    return ended && resultOf(this.#journal.secrets, this.#execution.task, ended);
  }
  async #replay(result: Result): Promise<Result> {
    const job = backgroundJobOf(this.#execution, result);
    if (job !== undefined) await adoptJob(this.#execution, job);
    this.#journal.end(this.#name);
    return { ...result, isReplayed: true };
  }

  #rerunReason(past: Resumed['past']): RerunReason | undefined {
    if (!this.#past) return past.hasVariant(this.#name) ? 'changed' : undefined;
    const { isOpen, actedIn, ended, redo } = this.#past;
    if (isOpen) return 'open';
    if (actedIn === 0 || !ended || redo === 'failed') return undefined;
    return redo ?? (this.#isRecordValid() ? 'hidden' : 'notified');
  }
  /** With `creates` or `removes`, the host shows whether a command has completed, though not its output. */
  async #isDoneOnHost(): Promise<boolean> {
    const { task, module, args } = this.#execution;
    const canCheck = ['command', 'shell'].includes(module.name) && (args['creates'] ?? args['removes']) !== undefined;
    if (!canCheck || task.register !== undefined) return false;
    const seen = await this.#check(module);
    return !isChanged(seen) && !isSkipped(seen) && !isFailed(seen);
  }
  /** Undefined if the edit has nothing to do, or would write the same content as before. */
  async #rerunReasonOfEdit(): Promise<RerunReason | undefined> {
    const { module } = this.#execution;
    if (this.#pastContent === undefined || !isEdit(module)) return undefined;
    let after: Buffer | undefined;
    const analyze: AnyModule['analyze'] = (...given) => {
      const plan = module.analyze(...given);
      after = contentAfter(plan);
      return plan;
    };
    // An error here recurs when the step runs, and is reported there.
    await this.#check({ ...module, analyze }).catch(failure);
    return after === undefined || this.#journal.keyedDigest(after) === this.#pastContent ? undefined : 'edited';
  }
  #check(module: ModuleDefinition): Promise<Result> {
    const { async: _async, ...task } = this.#execution.task;
    return executeModule({ ...this.#execution, task: { ...task, checkMode: { value: true, at: task.at } }, module, isTainted: true });
  }

  async #run(attempts: Attempts): Promise<Result> {
    const [journal, name] = [this.#journal, this.#name];
    const announce = async (): Promise<void> => {
      if (name.command === undefined) return;
      await journal.intend(name);
      const { module, task } = this.#execution;
      // These start their work without going through `acting`.
      if (task.async || module.kind === 'action-plugin') journal.acting(name.host, task);
    };
    await announce();
    const between: RetryState['between'] = async delay => {
      journal.retrying(name);
      await delay();
      await announce();
    };
    const hasChanged = this.#hasChanged();
    const result = await attempts({ attempts: this.#past?.attempts ?? 0, hasChanged, between });
    // The step may have run only to recover the secrets that its record lacks.
    const replayed = this.#isRecordValid() && !journal.hasActed(name.host) && !isUnreachable(result) ? this.#recorded() : undefined;
    if (replayed) return this.#replay(replayed);
    const isEarlier = hasChanged && isChanged(result) && !journal.hasActed(name.host);
    return { ...this.#end(result), ...(isEarlier && { isReplayed: true }) };
  }
  #hasChanged(): boolean {
    const { resumed, secrets } = this.#journal;
    if (!resumed || this.#name.command !== undefined || !changesByActing(this.#execution)) return false;
    return this.#past?.hasChanged ?? resumed.past.hasSentAhead(this.#name.host, digest(writtenOf(this.#execution.task), secrets));
  }

  #end(result: Result): Result {
    // Neither result may be replayed.
    const isOpen = isUnreachable(result) || result.code === 'E_GUARD';
    this.#journal.end(this.#name, isOpen ? undefined : this.#ending(result));
    return result;
  }
  #ending(result: Result): StepResult {
    const job = backgroundJobOf(this.#execution, result);
    const isLost = job !== undefined && !canAdopt(this.#execution, job);
    return endingOf(this.#journal.secrets, this.#execution.task, result, this.#hides(result) || isLost);
  }
  #hides(result: Result): boolean {
    return this.#noLog || isHidden(result);
  }
}
