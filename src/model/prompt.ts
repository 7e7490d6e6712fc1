/** For a prompt that does not simply read a line. Ctrl-C is then returned as `CTRL_C` instead of interrupting the run. */
export interface PromptOptions {
  /** The prompt ends after this time without an answer, and Enter does not end it. */
  readonly limitMs?: number;
  /** The prompt ends at one of these keys, in lower case. */
  readonly keys?: string;
  /** The prompt fails with the signal's reason. */
  readonly signal?: AbortSignal;
}
export const CTRL_C = '\u0003';
