import { repr } from '../../value/repr.ts';
import type { Value } from '../../value/value.ts';
import type { Compilation } from '../compilation.ts';
import { isTemplate, scalarText } from '../fields.ts';
import type { Located, Play, Task } from '../types.ts';
import { report } from './report.ts';
import type { Visit } from './report.ts';

type Type = 'bool' | 'int' | 'float';
const BOOL = /^(?:y|yes|on|1|true|t|1\.0|n|no|off|0|false|f|0\.0)$/i;
const FITS: Readonly<Record<Type, (text: string) => boolean>> = {
  bool: text => BOOL.test(text),
  int: text => Number.isInteger(Number(text.replaceAll('_', ''))) && text.trim() !== '',
  float: text => !Number.isNaN(Number(text.replaceAll('_', ''))) && text.trim() !== '',
};

export const TASK_KEYWORD_TYPES = {
  become: 'bool', runOnce: 'bool', ignoreErrors: 'bool', ignoreUnreachable: 'bool', anyErrorsFatal: 'bool', checkMode: 'bool', diff: 'bool',
  noLog: 'bool', delegateFacts: 'bool', port: 'int', throttle: 'int', timeout: 'int', retries: 'int', async: 'int', poll: 'int', delay: 'float',
} as const satisfies Partial<Record<keyof Task, Type>>; // prettier-ignore
const TYPED_KEYWORDS = Object.entries(TASK_KEYWORD_TYPES);
export const PLAY_KEYWORD_TYPES = {
  gatherFacts: 'bool', forceHandlers: 'bool', gatherTimeout: 'int', maxFailPercentage: 'float',
} as const satisfies Partial<Record<keyof Play, Type>>; // prettier-ignore

const NAMES: Readonly<Record<string, string>> = { async: 'async_val' };
/** Ansible's spelling of a property. */
export const keywordName = (property: string): string =>
  NAMES[property] ?? property.replaceAll(/[A-Z]/g, letter => `_${letter.toLowerCase()}`);

const NO_BOOLEAN = "Valid booleans include: 0, 1, 'y', 'yes', 'on', '1', 'true', 't', 'n', 'no', 'off', '0', 'false', 'f'";
/** `written`: what the message shows, where the value came from a template. */
export const misfit = (property: string, value: Value, type: Type, written = value): string | undefined => {
  if (typeof value === 'boolean' || value === null) return undefined;
  const given = scalarText(value);
  if (FITS[type](given.trim().replace(/%$/, type === 'float' ? '' : '$&'))) return undefined;
  const why = type === 'bool' ? `. The value '${given}' is not a valid boolean.  ${NO_BOOLEAN}` : '';
  return `the field '${keywordName(property)}' has an invalid value (${repr(written)}), and could not be converted to ${type}.${why}`;
};
const literalMisfit = (property: string, given: Located | undefined, type: Type): string | undefined =>
  given && !isTemplate(given.value) ? misfit(property, given.value, type) : undefined;

/** What is wrong with a task's keywords once their templates are evaluated: with the first that cannot be what it has to be. */
export const invalidKeywordMessage = (
  task: Task,
  evaluate: (keyword: Located, property: string) => Value | undefined,
): string | undefined => {
  for (const [property, type] of TYPED_KEYWORDS) {
    const given = task[property as keyof typeof TASK_KEYWORD_TYPES];
    if (!given || typeof given.value === 'boolean') continue;
    const value = isTemplate(given.value) ? evaluate(given, property) : given.value;
    const message = value === undefined ? undefined : misfit(property, value, type, given.value);
    if (message !== undefined) return message;
  }
  return undefined;
};

/** Literal keywords that cannot be what they have to be. */
export const checkTaskKeywords = (visit: Visit, compilation: Compilation): void => {
  for (const [property, type] of TYPED_KEYWORDS) {
    const given = visit.task[property as keyof typeof TASK_KEYWORD_TYPES];
    const message = literalMisfit(property, given, type);
    if (given && message !== undefined) report(visit, compilation, 'E_SYNTAX', given.at, message);
  }
};
/** `loop` takes a list; a literal of another kind is none. */
export const checkLoop = (visit: Visit, compilation: Compilation): void => {
  const { loop, when } = visit.task;
  if (loop?.style !== 'loop' || Array.isArray(loop.items.value) || isTemplate(loop.items.value)) return;
  const message = `Invalid data passed to 'loop', it requires a list, got this instead: ${scalarText(loop.items.value)}.`;
  report(
    visit,
    compilation,
    'E_SYNTAX',
    loop.items.at,
    message,
    'enclose the value in [ ] to make it a list',
    visit.certainlyReached && when.length === 0,
  );
};
/** Those of a play Ansible looks at before it looks for hosts. */
export const checkPlayKeywords = (play: Play, { diagnostics }: Compilation): void => {
  for (const [property, type] of Object.entries(PLAY_KEYWORD_TYPES)) {
    const given = play[property as keyof typeof PLAY_KEYWORD_TYPES];
    const message = literalMisfit(property, given, type);
    if (given && message !== undefined) diagnostics.error('E_SYNTAX', given.at, message);
  }
};
