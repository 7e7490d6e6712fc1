import type { Event } from '../../model/event.ts';
import { failureLines, failureOf } from './failure.ts';
import { shortName } from './outcome-lines.ts';
import { painter } from './paint.ts';
import type { PlainOptions } from './plain.ts';
import type { Report, Write } from './report.ts';
import { hasFailed } from './event-text.ts';
import { Warnings } from './warnings.ts';

/** Only the messages of debug tasks. Failures and warnings go to `warn`. */
export const messagesReport = (write: Write, options: PlainOptions): Report => {
  const { color, warn = write } = options;
  const warnings = new Warnings(warn, options);
  const paint = painter(color);
  const handle = (event: Event): void => {
    if (event.type === 'warning') warnings.print(event.message);
    if (event.type !== 'outcome') return;
    const { status, task, result } = event.outcome;
    const said = result['msg'];
    if (status === 'ok' && shortName(task.action) === 'debug' && said !== undefined) write(`${[said].flat().map(String).join('\n')}\n`);
    if (hasFailed(event.outcome)) warn(`${paint('failed', failureLines(failureOf(event.outcome)).join('\n'))}\n`);
  };
  return { handle, close: () => Promise.resolve() };
};
