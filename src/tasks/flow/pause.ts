import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { ExactNumber } from '../../model/exact-number.ts';
import type { ActionContext } from '../../model/module.ts';
import { CTRL_C } from '../../model/prompt.ts';
import { argsOf, bool, optional, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';
import { pythonTime } from '../program.ts';

/** A number without its fraction, as Python's int() reads it. */
const whole = z.union([z.number(), z.string(), z.boolean(), z.instanceof(ExactNumber)]).transform((value, context): number => {
  const number = typeof value === 'string' && !/^\s*[+-]?\d+\s*$/.test(value) ? Number.NaN : Math.trunc(Number(value));
  if (Number.isNaN(number)) context.addIssue(`unable to convert to int: invalid literal for int() with base 10: '${value}'`);
  return number;
});
const args = argsOf(() => ({
  seconds: optional(whole).describe('Seconds to wait, at least 1.'),
  minutes: optional(whole).describe('Minutes to wait.'),
  prompt: optional(str).describe(
    'Prompt text. Without a duration, the run continues when you press Enter. Without a terminal, it continues immediately with a warning.',
  ),
  echo: bool.default(true).describe('Whether to echo the input.'),
}));

/** https://docs.ansible.com/ansible/latest/collections/ansible/builtin/pause_module.html */
export const pause = defineAction({
  name: 'pause',
  summary: 'Pause for a duration or for input. During the pause, Ctrl-C asks whether to continue or abort.',
  args,
  endsPrefetch: true,
  bypassHostLoop: true,
  async run({ seconds, minutes, prompt, echo }, context) {
    if (seconds !== undefined && minutes !== undefined)
      throw new KplayError('E_ARGS', 'parameters are mutually exclusive: minutes|seconds');
    const given = minutes === undefined ? seconds : minutes * 60;
    const start = context.now();
    const note = echo ? '' : ' (output is hidden)';
    const answer = given === undefined ? await ask(prompt, note, echo, context) : await wait(Math.max(1, given), prompt, note, context);
    const stop = context.now();
    const pausedSeconds = (stop.getTime() - start.getTime()) / 1000;
    const [unit, length] = seconds === undefined ? ['minutes', pausedSeconds / 60] : ['seconds', pausedSeconds];
    return {
      changed: false,
      rc: 0,
      stderr: '',
      stdout: `Paused for ${pythonFloat(Math.round(length * 100) / 100)} ${unit}`,
      start: pythonTime(start),
      stop: pythonTime(stop),
      delta: Math.trunc(pausedSeconds),
      echo,
      user_input: answer,
    };
  },
});
const pythonFloat = (value: number): string => (Number.isInteger(value) ? `${value}.0` : String(value));

const ask = async (prompt: string | undefined, note: string, echo: boolean, context: ActionContext): Promise<string> => {
  const question = `[${context.title}]\n${prompt || 'Press enter to continue, Ctrl+C to interrupt'}${note}:\n`;
  const answer = (await context.ask(question, echo, {})) ?? '';
  return answer === CTRL_C ? goOn(context) : answer;
};

const CONTROLS = "(ctrl+C then 'C' = continue early, ctrl+C then 'A' = abort)";
/** Without a terminal it simply waits. */
const wait = async (seconds: number, prompt: string | undefined, note: string, context: ActionContext): Promise<string> => {
  const question = prompt === undefined ? '' : `[${context.title}]\n${prompt}${note}:\n`;
  const limitMs = seconds * 1000;
  const answer = await context.ask(`Pausing for ${seconds} seconds${note}\n${CONTROLS}\n${question}`, false, { limitMs });
  if (answer === undefined) await context.wait(limitMs);
  return answer === CTRL_C ? goOn(context) : '';
};

/** After Ctrl-C. */
const goOn = async (context: ActionContext): Promise<string> => {
  const key = await context.ask("Press 'C' to continue the play or 'A' to abort \n", false, { keys: 'ac' });
  if (key === 'c') return '';
  throw new KplayError('E_STATE', 'user requested abort!');
};
