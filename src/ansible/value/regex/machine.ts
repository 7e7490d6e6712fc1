import { stepBack } from './characters.ts';

/** Matches one element of a pattern. Returns the next step, or undefined to backtrack. */
export type Step = (machine: Machine) => Step | undefined;
export const MATCHED: Step = () => undefined;

interface Alternative {
  readonly step: Step;
  /** The step is tried at each position from `at` down to `lowest`. */
  at: number;
  readonly lowest: number;
  readonly undoLength: number;
}

/** The state of a backtracking match. It has its own stack, so that the length of the text is not limited by the call stack. */
export class Machine {
  readonly text: string;
  at = 0;
  /** The whole match must not end before this position. */
  minEnd = 0;
  readonly #registers: number[];
  /** Pairs of a register and its previous value. */
  readonly #undo: number[] = [];
  readonly #alternatives: Alternative[] = [];
  constructor(text: string, registerCount: number) {
    this.text = text;
    this.#registers = Array<number>(registerCount).fill(-1);
  }

  get(register: number): number {
    return this.#registers[register] ?? -1;
  }
  set(register: number, value: number): void {
    this.#undo.push(register, this.get(register));
    this.#registers[register] = value;
  }
  span(group: number): readonly [start: number, end: number] | undefined {
    const [start, end] = [this.get(2 * group), this.get(2 * group + 1)];
    return start < 0 || end < start ? undefined : [start, end];
  }
  group(index: number): string | undefined {
    const span = this.span(index);
    return span && this.text.slice(...span);
  }

  /** Where to continue if what follows fails. */
  otherwise(step: Step, at = this.at, lowest = at): void {
    this.#alternatives.push({ step, at, lowest, undoLength: this.#undo.length });
  }

  /** After a match, its alternatives are dropped and its registers stay. After a failure, the registers are restored. */
  run(first: Step, at: number): boolean {
    const [depth, undoLength] = [this.#alternatives.length, this.#undo.length];
    this.at = at;
    let step: Step | undefined = first;
    while (step !== MATCHED) {
      step = step(this) ?? this.#backtrack(depth);
      if (step === undefined) {
        this.restore(undoLength);
        return false;
      }
    }
    if (this.#alternatives.length > depth) this.#alternatives.length = depth;
    return true;
  }

  restore(undoLength = 0): void {
    while (this.#undo.length > undoLength) {
      const value = this.#undo.pop() ?? -1;
      this.#registers[this.#undo.pop() ?? 0] = value;
    }
  }

  #backtrack(depth: number): Step | undefined {
    const last = this.#alternatives.length > depth ? this.#alternatives.at(-1) : undefined;
    if (!last) return undefined;
    this.restore(last.undoLength);
    this.at = last.at;
    if (last.at > last.lowest) last.at = stepBack(this.text, last.at);
    else this.#alternatives.pop();
    return last.step;
  }
}
