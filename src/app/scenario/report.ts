import type { Source } from '../../model/source.ts';
import { durationText } from '../report/duration.ts';
import { painter } from '../report/paint.ts';
import type { Write } from '../report/report.ts';

/** A task that failed, or that changed something in the idempotence run. */
export interface TaskFinding {
  readonly name: string;
  readonly at: Source;
  readonly hosts: readonly string[];
}

export interface StepResult {
  readonly exitCode: number;
  /** Absent on success. */
  readonly problem?: string;
  readonly tasks: readonly TaskFinding[];
  /** Commands for reaching the hosts that were kept running. */
  readonly kept?: readonly string[];
}

export interface ScenarioResult extends StepResult {
  readonly name: string;
  readonly durationMs: number;
}

/** The output of `kplay test` between its runs. */
export interface ScenarioReport {
  step(scenario: { readonly name: string }, step: string): void;
  readonly progress: (line: string) => void;
  summary(results: readonly ScenarioResult[]): void;
}

export const scenarioReport = (write: Write, { color, cwd }: { readonly color: boolean; readonly cwd: string }): ScenarioReport => {
  const paint = painter(color);
  const taskLine = ({ name, at: { file, line }, hosts }: TaskFinding): string =>
    `        ${file.startsWith(`${cwd}/`) ? file.slice(cwd.length + 1) : file}:${line}: ${name} (${hosts.join(', ')})`;
  const linesOf = ({ name, durationMs, problem, tasks, kept }: ScenarioResult): readonly string[] => [
    problem === undefined
      ? `${paint('ok', 'passed')}  ${name} (${durationText(durationMs)})`
      : `${paint('failed', 'FAILED')}  ${name} (${durationText(durationMs)}): ${problem}`,
    ...tasks.map(taskLine),
    ...(kept ? ['        The hosts are still running:', ...kept.map(command => `          ${command}`)] : []),
  ];
  return {
    step: ({ name }, step) => write(`\n${paint('strong', `== ${name}: ${step}`)}\n`),
    progress: line => write(`${line}\n`),
    summary: results => write(results.length === 0 ? '' : `\n${results.flatMap(linesOf).join('\n')}\n`),
  };
};
