import type { Play, Prompt } from '../../ansible/playbook/types.ts';
import { markUnsafe } from '../../ansible/value/unsafe.ts';
import type { Value } from '../../ansible/value/value.ts';

interface Prompter {
  /** Variables given with `-e`, which are not asked for. */
  readonly given: { has(name: string): boolean };
  /** Renders the question, which may be a template. */
  text(question: string, play: Play): string;
  /** The password hash for `encrypt`, `salt` and `salt_size`. Throws E_TEMPLATE. */
  hash(secret: Value, prompt: Prompt): Value;
  /** Undefined without a terminal. */
  readonly ask: ((question: string, isShown: boolean) => Promise<string>) | undefined;
  warn(message: string): void;
}

/**
 * Asks for the `vars_prompt` of all plays before the first one starts, so that a run does not stop halfway. Without a terminal or with
 * empty input, the answer is the default, or null.
 */
export const askPrompts = async (plays: readonly Play[], prompter: Prompter): Promise<ReadonlyMap<Prompt, Value>> => {
  const answers = new Map<Prompt, Value>();
  for (const play of plays)
    for (const prompt of play.varsPrompt) {
      if (prompter.given.has(prompt.name)) continue;
      const typed = await askPrompt(prompt, play, prompter);
      const input = typed === '' ? (prompt.default ?? null) : typed;
      const answer = prompt.encrypt === undefined ? input : prompter.hash(input, prompt);
      answers.set(prompt, prompt.unsafe ? markUnsafe(answer) : answer);
    }
  return answers;
};

const askPrompt = async (prompt: Prompt, play: Play, { ask, text, warn }: Prompter): Promise<string> => {
  const questionText = text(prompt.prompt, play);
  if (!ask) {
    warn(`Not prompting as we are not in interactive mode: ${questionText}`);
    return '';
  }
  const defaultText = prompt.default === undefined ? '' : ` [${text(String(prompt.default), play)}]`;
  for (;;) {
    const typed = await ask(`${questionText}${defaultText}: `, !prompt.private);
    if (!prompt.confirm || typed === (await ask(`confirm ${questionText}${defaultText}: `, !prompt.private))) return typed;
    warn('***** VALUES ENTERED DO NOT MATCH ****');
  }
};
