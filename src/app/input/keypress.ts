import { writeSync } from 'node:fs';
import { ReadStream } from 'node:tty';
import { unlessAborted } from '../../model/abort.ts';
import { KplayError } from '../../model/errors.ts';
import { type PromptOptions, CTRL_C } from '../../model/prompt.ts';
import { LineEditor, openTerminal } from './password.ts';

/** Prompts on the terminal for an answer that ends with a key press or a timeout. Fails with E_USAGE without a terminal. */
export const askKeys = async (question: string, hidden: boolean, { limitMs, keys, signal }: PromptOptions): Promise<string> => {
  const terminal = openTerminal();
  if (terminal === undefined) throw new KplayError('E_USAGE', `cannot prompt for "${question.trim()}" without a terminal`);
  const input = new ReadStream(terminal);
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  const timer = limitMs === undefined ? undefined : setTimeout(() => resolve(''), limitMs);
  const typed = new LineEditor();
  const press = (key: string): void => {
    const before = typed.text;
    const end = typed.press(key);
    if (end === 'interrupted') return resolve(CTRL_C);
    if (keys !== undefined) return keys.includes(key.toLowerCase()) ? resolve(key.toLowerCase()) : undefined;
    if (end === 'done') return limitMs === undefined ? resolve(typed.text) : undefined;
    if (!hidden && limitMs === undefined) writeSync(terminal, shown(before, typed.text));
  };
  try {
    // Before the prompt is printed; otherwise an immediate Ctrl-C would end the run.
    input.setRawMode(true);
    input.setEncoding('utf8');
    input.on('error', reject);
    input.on('data', (chunk: string) => [...chunk].forEach(press));
    writeSync(terminal, question);
    return await unlessAborted(promise, signal);
  } finally {
    clearTimeout(timer);
    input.setRawMode(false);
    writeSync(terminal, '\n');
    input.destroy();
  }
};

/** The output that changes the line on the terminal from `before` to `after`. */
const shown = (before: string, after: string): string =>
  after.startsWith(before) ? after.slice(before.length) : '\b \b'.repeat(before.length - after.length);
