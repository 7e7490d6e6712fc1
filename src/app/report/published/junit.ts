import { counted, fileName } from '../event-text.ts';
import { stoppedLines, taskTitle } from '../failure.ts';
import { hostNames } from '../host-names.ts';
import { isFailure, LISTED_HOSTS, type PlayRecord, type Result, type ResultDetails, type TaskRecord } from './play-record.ts';
import type { Report, Write } from '../report.ts';
import { clipped, type Output } from './result-output.ts';
import { recordReport, type RunRecord } from './run-record.ts';
import { type Attributes, attributes, escaped } from '../xml.ts';

interface TestCase {
  readonly name: string;
  readonly classname: string;
  readonly file?: string;
  readonly line?: number;
  readonly durationMs: number;
  readonly status: Result['status'] | 'stopped';
  readonly message: string;
  readonly text: string;
}
interface Suite {
  readonly name: string;
  readonly startedMs?: number;
  readonly cases: readonly TestCase[];
}

/** The element that CI systems count. What is ignored or rescued passes, as the run does. */
const ELEMENTS: Readonly<Partial<Record<TestCase['status'], 'failure' | 'error' | 'skipped'>>> = {
  failed: 'failure',
  unreachable: 'error',
  unknown: 'error',
  stopped: 'error',
  skipped: 'skipped',
};

/** The run as JUnit XML: a suite for each play, a case for each task on each host. Of many hosts, those that ended alike are one case. */
export const junitReport = (write: Write): Report => recordReport(write, xmlOf);

const xmlOf = (record: RunRecord): string => {
  const { start, end, plays } = record;
  const suites = [...[...plays.values()].map(play => suiteOf(play, start?.diff === true)), ...earlyEnd(record)];
  const { skipped: _skipped, ...totals } = countsOf(suites.flatMap(({ cases }) => cases));
  const unique = numbering();
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${attributes({ name: start?.playbooks.map(fileName).join(', '), ...totals, time: seconds(end?.durationMs ?? 0) })}>`,
    ...suites.flatMap(({ name, startedMs = Date.parse(start?.time ?? ''), cases }) => {
      const timestamp = Number.isNaN(startedMs) ? undefined : new Date(startedMs).toISOString().slice(0, 19);
      const time = seconds(cases.reduce((sum, one) => sum + one.durationMs, 0));
      return [
        `\t<testsuite${attributes({ name, ...countsOf(cases), time, timestamp, hostname: start?.origin?.controller })}>`,
        ...cases.map(one => caseXml({ ...one, name: unique(one) })),
        '\t</testsuite>',
      ];
    }),
    '</testsuites>',
    '',
  ].join('\n');
};

/** An incomplete run must fail in CI even if no task failed. */
const earlyEnd = ({ start, end, stopped }: RunRecord): readonly Suite[] => {
  if (!stopped && (!start || (end && end.exitCode !== 130))) return [];
  const message = stopped?.message ?? 'the run was interrupted';
  const text = stopped ? [message, ...stoppedLines(stopped)].join('\n') : message;
  return [{ name: 'kplay', cases: [{ name: 'the run', classname: 'kplay', durationMs: 0, status: 'stopped', message, text }] }];
};

const suiteOf = (play: PlayRecord, showsDiffs: boolean): Suite => ({
  name: play.name,
  ...(play.tasks[0] && { startedMs: play.tasks[0].startedMs }),
  cases: play.tasks.flatMap(task => [...task.results.values()].flatMap(result => casesOf(play, task, result, showsDiffs))),
});

const casesOf = (play: PlayRecord, { info }: TaskRecord, result: Result, showsDiffs: boolean): readonly TestCase[] => {
  const { status, hosts, turns, said } = result;
  const shared = { classname: play.name, file: info.at.file, line: info.at.line, status, message: messageOf(result) };
  const text = [`${status}: ${info.action} at ${info.at.file}:${info.at.line}`, ...(said ? saidLines(said, showsDiffs) : [])].join('\n');
  if (play.hosts.length <= LISTED_HOSTS && turns.length === hosts.length) {
    // Else one text would be there for each host, and the file fifty times what the record may hold.
    const again = text.length > 1000 ? `${clipped(text, 1000)}\nsee the test case of ${hosts[0]} for the full output` : text;
    return turns.map(({ host, delegate, durationMs }, index) => ({
      ...shared,
      name: `${taskTitle(info)} [${host}]`,
      durationMs,
      text: `${delegate === undefined ? '' : `delegated to ${delegate}\n`}${index === 0 ? text : again}`,
    }));
  }
  const inOrder = hosts.toSorted((a, b) => play.placeOf(a) - play.placeOf(b));
  const name = `${taskTitle(info)} [${hosts.length === 1 ? hosts[0] : counted(hosts.length, 'host')}]`;
  const durationMs = Math.max(...turns.map(turn => turn.durationMs));
  return [{ ...shared, name, durationMs, text: `hosts: ${hostNames(inOrder, isFailure(result) ? 10_000 : 500)}\n${text}` }];
};

/** Of a loop, that of its first item that failed. */
const messageOf = ({ status, said }: Result): string => {
  const item = said?.items.find(isFailure);
  return clipped((item ? `item=${item.label}: ${item.output.message}` : said?.output.message) || status, 400);
};

const saidLines = ({ output, items, itemsLeftOut }: ResultDetails, showsDiffs: boolean): string[] => [
  ...outputLines(output, showsDiffs),
  ...items.flatMap(item => [`${item.status}: item=${item.label}`, ...outputLines(item.output, showsDiffs)]),
  ...(itemsLeftOut === 0 ? [] : [`${counted(itemsLeftOut, 'more item')}`]),
];
const outputLines = ({ message, hint, stderr, stdout, fields, diff }: Output, showsDiffs: boolean): string[] =>
  Object.entries({ message, hint, stderr, stdout, result: fields, diff: showsDiffs ? diff : '' })
    .filter(([, text]) => text !== '')
    .map(([title, text]) => `${title}:${text.includes('\n') ? '\n' : ' '}${text}`);

/** GitLab keeps one of the cases that have the same name. */
const numbering = (): ((one: TestCase) => string) => {
  const seen = new Map<string, number>();
  return ({ classname, name }) => {
    const count = (seen.get(`${classname}\n${name}`) ?? 0) + 1;
    seen.set(`${classname}\n${name}`, count);
    return count === 1 ? name : `${name} #${count}`;
  };
};

const countsOf = (cases: readonly TestCase[]): Attributes => {
  const count = (element: string): number => cases.filter(({ status }) => ELEMENTS[status] === element).length;
  return { tests: cases.length, failures: count('failure'), errors: count('error'), skipped: count('skipped') };
};

const caseXml = ({ durationMs, status, message, text, ...named }: TestCase): string => {
  const element = ELEMENTS[status] ?? 'system-out';
  const about = { failure: { message, type: status }, error: { message, type: status }, skipped: { message }, 'system-out': {} }[element];
  const inner = `<${element}${attributes(about)}>${escaped(text)}</${element}>`;
  return `\t\t<testcase${attributes({ ...named, time: seconds(durationMs) })}>\n\t\t\t${inner}\n\t\t</testcase>`;
};
const seconds = (durationMs: number): string => (durationMs / 1000).toFixed(3);
