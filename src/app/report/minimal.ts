import type { Event, Outcome } from '../../model/event.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { diffText, paintDiff } from './diff.ts';
import { pythonJson } from './python-json.ts';
import { hostLabel } from './failure.ts';
import { InventoryOrder } from './inventory-order.ts';
import { shortName, shownFields } from './outcome-lines.ts';
import { type Paint, type Tone, painter } from './paint.ts';
import type { PlainOptions } from './plain.ts';
import type { Report, Write } from './report.ts';
import { warningText } from './event-text.ts';
import { Warnings } from './warnings.ts';

interface ResultOptions extends PlainOptions {
  readonly oneLine?: boolean;
}

/** Ad-hoc results as Ansible's callbacks `minimal` and `oneline` print them, hosts in inventory order. */
export const minimalReport = (write: Write, options: ResultOptions): Report => {
  const { verbosity, diff, color, warn = write, oneLine = false } = options;
  const warnings = new Warnings(warn, options);
  const paint = painter(color);
  const order = new InventoryOrder(lines => write(`${lines.join('\n')}\n`));
  const handle = (event: Event): void => {
    if (event.type === 'task-start') order.start(event.hosts);
    if (event.type === 'outcome') warnings.printFromResult(event.outcome.result);
    if (event.type === 'outcome')
      order.add(
        event.outcome.host,
        oneLine ? [lineOf(event.outcome, verbosity, paint)] : outcomeText(event.outcome, verbosity, diff, paint),
        true,
      );
    if (event.type === 'session' && event.client !== undefined && verbosity >= 2)
      write(`${paint('faint', `<${event.host}> SSH client: ${event.client}`)}\n`);
    if (event.type === 'host-wait') warn(paint('faint', `waiting: ${event.host}: ${event.reason}\n`));
    if (event.type === 'warning') warnings.print(warningText(event));
  };
  const close = (): Promise<void> => {
    order.flush();
    return Promise.resolve();
  };
  return { handle, close };
};

const outcomeText = (outcome: Outcome, verbosity: number, diff: boolean, paint: Paint): string[] => {
  const { host, status, result, hint, changes } = outcome;
  if (status === 'skipped') return [paint('skipped', `${host} | SKIPPED`)];
  const [tone, word] = statusWord(outcome);
  const body = isCommand(outcome)
    ? `${hostLabel(outcome)} | ${word.replace('!', '')} | rc=${pythonJson(result['rc'] ?? -1)} >>\n${outputText(result)}`
    : resultJson(outcome, word, verbosity);
  const changed = (outcome.diff ?? diff) ? diffText(changes, result, outcome.task.action) : '';
  return [
    ...(changed === '' ? [] : [paintDiff(changed, paint)]),
    paint(tone, body),
    ...(hint === undefined ? [] : [paint('faint', `  hint: ${hint}`)]),
  ];
};

const lineOf = (outcome: Outcome, verbosity: number, paint: Paint): string => {
  const { host, status, result, message = '' } = outcome;
  if (status === 'skipped') return paint('skipped', `${host} | SKIPPED`);
  if (status === 'unreachable') return paint('unreachable', `${host} | UNREACHABLE!: ${message}`);
  const [tone, word] = statusWord(outcome);
  // As in Ansible, only a command that did well is shown by its output.
  if (!isCommand(outcome) || tone === 'failed' || 'ansible_job_id' in result)
    return paint(tone, `${hostLabel(outcome)} | ${word} => ${pythonJson(shownFields(outcome, verbosity), 1).replaceAll(/\n */g, '')}`);
  const [stdout, stderr] = ['stdout', 'stderr'].map(key =>
    String(result[key] ?? '')
      .replaceAll('\n', '\\n')
      .replaceAll('\r', '\\r'),
  );
  return paint(
    tone,
    `${hostLabel(outcome)} | ${word} | rc=${pythonJson(result['rc'] ?? -1)} | (stdout) ${stdout}${stderr ? ` (stderr) ${stderr}` : ''}`,
  );
};
const isCommand = ({ task, status, result }: Outcome): boolean =>
  ['command', 'shell', 'raw'].includes(shortName(task.action)) && status !== 'unreachable' && 'rc' in result;

const statusWord = ({ status }: Outcome): [Tone, string] => {
  if (status === 'ok') return ['ok', 'SUCCESS'];
  if (status === 'changed') return ['changed', 'CHANGED'];
  return status === 'unreachable' ? ['unreachable', 'UNREACHABLE!'] : ['failed', 'FAILED!'];
};
const resultJson = (outcome: Outcome, word: string, verbosity: number): string =>
  `${hostLabel(outcome)} | ${word} => ${pythonJson(shownFields(outcome, verbosity), 4)}`;

/** Unlike in Ansible, each stream starts on a line of its own. */
const outputText = (result: Fields): string =>
  ['stdout', 'stderr', 'msg']
    .map(name => text(result[name]))
    .filter(part => part !== '')
    .join('\n');
const text = (value: Plain | undefined): string => (typeof value === 'string' ? value.replace(/\n$/, '') : '');
