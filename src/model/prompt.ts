/** How an answer ends that is not simply a line. Ctrl-C does not end the run then, but is an answer: `CTRL_C`. */
export interface PromptOptions {
  /** It ends after so long, with no answer, and Enter does not end it. */
  readonly limitMs?: number;
  /** It is one of these keys, in lower case. */
  readonly keys?: string;
}
export const CTRL_C = '\u0003';
