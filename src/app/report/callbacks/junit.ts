import type { Event, Outcome } from '../../../model/event.ts';
import type { Plain } from '../../../model/module.ts';
import { fileName } from '../event-text.ts';
import { taskTitle } from '../failure.ts';
import { shortName, shownFields } from '../outcome-lines.ts';
import { pythonJson } from '../python-json.ts';
import type { Report } from '../report.ts';
import { attributes, escaped } from '../xml.ts';

export interface JunitOptions {
  readonly writeFile: (name: string, text: string) => void;
  /** What has changed has failed. */
  readonly failsOnChange?: boolean;
  readonly failsOnIgnored?: boolean;
  readonly leavesFactsOut?: boolean;
  /** Only tasks that begin with it are test cases, and those that fail. */
  readonly prefix?: string;
}
type Verdict = 'ok' | 'failed' | 'skipped';

/** The callback junit: a test case for each task on each host, as an XML file at the end of the run (ansible/plugins/callback/junit.py). */
export const junitReport = ({ writeFile, prefix = '', ...options }: JunitOptions): Report => {
  const cases: TestCase[] = [];
  const startsMs = new Map<number, number>();
  let [suite, play] = ['', ''];
  const finish = (outcome: Outcome, time: string): void => {
    const { task, host, result } = outcome;
    const title = taskTitle(task);
    const verdict = verdictOf(outcome, title, options);
    const isLeftOut = options.leavesFactsOut === true && ['setup', 'gather_facts'].includes(shortName(task.action));
    if (isLeftOut || (!title.startsWith(prefix) && verdict !== 'failed')) return;
    cases.push({
      name: `[${host}] ${play}: ${title}`,
      className: `${task.at.file}:${task.at.line}`,
      seconds: (Date.parse(time) - (startsMs.get(task.id) ?? Date.parse(time))) / 1000,
      verdict,
      message: textOf(verdict === 'failed' ? (result['msg'] ?? `rc=${String(result['rc'] ?? 0)}`) : (result['skip_reason'] ?? 'skipped')),
      output: pythonJson(shownFields(outcome, 0)),
    });
  };
  const handle = (event: Event): void => {
    if (event.type === 'run-start') suite = fileName(event.playbooks[0] ?? '').replace(/\.[^.]*$/, '');
    if (event.type === 'play-start') play = event.name;
    if (event.type === 'task-start') startsMs.set(event.task.id, Date.parse(event.time));
    if (event.type === 'outcome') finish(event.outcome, event.time);
    if (event.type === 'recap') writeFile(`${suite}-${Date.parse(event.time) / 1000}.xml`, xmlOf(suite, cases));
  };
  return { handle, close: () => Promise.resolve() };
};

const verdictOf = ({ status }: Outcome, title: string, { failsOnChange, failsOnIgnored }: Omit<JunitOptions, 'writeFile'>): Verdict => {
  if (status === 'skipped') return 'skipped';
  const isGood = status === 'ok' || (status === 'changed' && failsOnChange !== true) || (status === 'ignored' && failsOnIgnored !== true);
  if (!isGood && title.includes('EXPECTED FAILURE')) return 'ok';
  return isGood === title.includes('TOGGLE RESULT') ? 'failed' : 'ok';
};

interface TestCase {
  readonly name: string;
  readonly className: string;
  readonly seconds: number;
  readonly verdict: Verdict;
  readonly message: string;
  readonly output: string;
}

const xmlOf = (suite: string, cases: readonly TestCase[]): string => {
  const count = (verdict: Verdict): number => cases.filter(one => one.verdict === verdict).length;
  const seconds = cases.reduce((sum, one) => sum + one.seconds, 0).toFixed(3);
  const counts = { tests: cases.length, errors: 0, failures: count('failed'), disabled: 0, time: seconds };
  return [
    '<?xml version="1.0" ?>',
    `<testsuites${attributes(counts)}>`,
    `\t<testsuite${attributes({ name: suite, ...counts, skipped: count('skipped') })}>`,
    ...cases.map(caseXml),
    '\t</testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
};
const caseXml = ({ name, className, seconds, verdict, message, output }: TestCase): string => {
  const inner = {
    ok: `<system-out>${escaped(output)}</system-out>`,
    failed: `<failure${attributes({ message, type: 'failure' })}>${escaped(output)}</failure>`,
    skipped: `<skipped>${escaped(message)}</skipped>`,
  }[verdict];
  return `\t\t<testcase${attributes({ classname: className, name, time: seconds.toFixed(3) })}>\n\t\t\t${inner}\n\t\t</testcase>`;
};
const textOf = (value: Plain): string => (typeof value === 'string' ? value : pythonJson(value));
