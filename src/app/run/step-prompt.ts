import { stdin } from 'node:process';
import { createInterface } from 'node:readline';
import pLimit from 'p-limit';
import { KplayError } from '../../model/errors.ts';
import type { Io } from '../io.ts';

/** `--step`: prompts before each task until the user chooses to continue. Without a terminal, the answers are lines of stdin. */
export class StepPrompt implements Disposable {
  readonly #io: Pick<Io, 'terminal' | 'write' | 'signal'>;
  readonly #lines: AsyncIterator<string> | undefined;
  readonly #close: () => void;
  #isOver = false;
  /** With the `free` strategy, several hosts prompt at the same time. */
  readonly #inTurn = pLimit(1);
  constructor(io: Pick<Io, 'terminal' | 'write' | 'signal'>) {
    this.#io = io;
    const input = io.terminal.stdin ? undefined : createInterface({ input: stdin, signal: io.signal });
    this.#lines = input?.[Symbol.asyncIterator]();
    this.#close = () => input?.close();
  }

  /** Resolves with whether to run the task. */
  readonly confirm = (task: string): Promise<boolean> =>
    this.#inTurn(async () => {
      if (this.#isOver) return true;
      const answer = (await this.#ask(`Perform task: ${task} (N)o/(y)es/(c)ontinue: `)).toLowerCase();
      this.#isOver = ['c', 'continue'].includes(answer);
      return this.#isOver || ['y', 'yes'].includes(answer);
    });

  async #ask(question: string): Promise<string> {
    if (!this.#lines) return await this.#io.terminal.ask(question, false);
    this.#io.write(question);
    const { value, done } = await this.#lines.next();
    this.#io.write('\n');
    this.#io.signal.throwIfAborted();
    if (done) throw new KplayError('E_USAGE', 'stdin ended before all prompts of --step were answered');
    return value;
  }

  [Symbol.dispose](): void {
    this.#close();
  }
}
