import { basename } from 'node:path';
import pLimit from 'p-limit';
import type { Event, TaskInfo, Untimed } from '../../model/event.ts';

/** Why a resumed run can neither run nor skip a command without confirmation. */
export const RERUN_REASONS = {
  open: 'was interrupted, and its result is unknown',
  hidden: 'already ran, but its result is needed and is not in the journal',
  stale: 'already ran, but its result may be outdated after the failure',
  notified: 'already ran, but was notified again',
  changed: 'already ran with different arguments',
  edited: 'already started, and would edit its file a second time',
} as const;
export type RerunReason = keyof typeof RERUN_REASONS;

export interface Question {
  readonly host: string;
  readonly task: TaskInfo;
  readonly reason: RerunReason;
}
export type Answer = 'again' | 'done';

/** Ends a resumed run. It is not a task failure, so no rescue catches it. */
export class RerunUndecided extends Error {}

interface PromptOptions {
  readonly run: string;
  /** From the command line: `FILE:LINE`, or `FILE:LINE@HOST`. */
  readonly answers: Readonly<Record<Answer, readonly string[]>>;
  /** Absent without a terminal. */
  readonly ask?: ((question: string) => Promise<string>) | undefined;
}

const MAX_HOSTS_SHOWN = 10;
const LETTERS: Readonly<Record<string, Answer>> = { a: 'again', d: 'done' };

/** Gets the user's decision on whether to run a command again. */
export class RerunPrompts {
  readonly #options: PromptOptions;
  readonly #inTurn = pLimit(1);
  /** Answers that apply to all hosts, by task ID. */
  readonly #forAll = new Map<number, Answer>();
  readonly #unanswered: Question[] = [];
  constructor(options: PromptOptions) {
    this.#options = options;
  }

  /** Throws RerunUndecided. */
  async answer(question: Question): Promise<Answer> {
    const answer = this.#given(question) ?? (await this.#inTurn(() => this.#typed(question)));
    if (answer) return answer;
    this.#unanswered.push(question);
    throw new RerunUndecided();
  }

  /** An answer for a specific host takes precedence. */
  #given({ host, task: { at } }: Question): Answer | undefined {
    for (const whose of [`@${host}`, ''])
      for (const answer of ['done', 'again'] as const)
        if (this.#options.answers[answer].some(given => `${at.file}:${at.line}${whose}`.endsWith(`/${given.replace(/^\.?\//, '')}`)))
          return answer;
    return undefined;
  }

  async #typed({ host, task, reason }: Question): Promise<Answer | undefined> {
    const { ask } = this.#options;
    if (!ask || this.#unanswered.length > 0) return undefined;
    while (!this.#forAll.has(task.id)) {
      const choices = 'Run it (a)gain, treat it as (d)one, or (s)top? A and D apply to all hosts: ';
      const typed = (await ask(`${host}: ${titleOf(task)} ${RERUN_REASONS[reason]}.\n${choices}`)).trim();
      if (['s', 'stop', ''].includes(typed)) return undefined;
      if (/^(?:a|again|d|done)$/.test(typed)) return LETTERS[typed[0]!];
      if (/^[AD]$/.test(typed)) this.#forAll.set(task.id, LETTERS[typed.toLowerCase()]!);
    }
    return this.#forAll.get(task.id);
  }

  /** The `stopped` event that lists the undecided commands and how to decide them. */
  stopped(): Untimed<Event> {
    const { task: first, host } = this.#unanswered[0]!;
    const lines = [...Map.groupBy(this.#unanswered, ({ task, reason }) => `${titleOf(task)} ${RERUN_REASONS[reason]}`)].map(
      ([text, asked]) => {
        const more = asked.length > MAX_HOSTS_SHOWN ? [`${asked.length - MAX_HOSTS_SHOWN} more`] : [];
        return `${[...asked.slice(0, MAX_HOSTS_SHOWN).map(one => one.host), ...more].join(', ')}: ${text}`;
      },
    );
    const place = placeOf(first);
    return {
      type: 'stopped',
      message: 'resuming would run a command a second time, which needs your confirmation',
      detail: lines.join('\n'),
      hint:
        `check the host, then run: kplay run --resume ${this.#options.run} with --run-again ${place} ` +
        `or --take-as-done ${place} (${place}@${host} for one host)`,
      at: first.at,
    };
  }
}

/** Includes enough of the path to distinguish the `main.yml` files of roles. */
const placeOf = ({ at, role }: TaskInfo): string =>
  `${role === undefined ? basename(at.file) : at.file.split('/').slice(-3).join('/')}:${at.line}`;
const titleOf = (task: TaskInfo): string => `"${task.name || task.action}" (${placeOf(task)})`;
