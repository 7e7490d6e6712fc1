import type { Event } from '../../../model/event.ts';
import { wrapText } from '../../../model/text/wrap-text.ts';
import { durationText } from '../duration.ts';
import { counted, fileName, hasFailed } from '../event-text.ts';
import { failureOf, stoppedLines } from '../failure.ts';
import { hostNames, NAMES_WIDTH } from '../host-names.ts';
import type { Paint } from '../paint.ts';
import { firstLine, truncate } from './fit-text.ts';
import { type NextStep, nextSteps } from './next-steps.ts';
import type { Phase } from './phase.ts';
import { taskName } from './phase-text.ts';

export type RunResult = 'completed' | 'failed' | 'interrupted';

/** The details of all failures are above the phase list. */
const MAX_FAILED_TASKS = 3;
const MAX_MESSAGE_LENGTH = 300;

/** The lines below the final phase list: how the run ended, and what to do next. */
export class RunSummary {
  readonly #start: Extract<Event, { type: 'run-start' }>;
  readonly #inventory: readonly string[];
  /** By task name. Hosts are listed under their first failure, which is the cause of any later one. */
  readonly #failures = new Map<string, { readonly message: string; readonly hosts: string[] }>();
  readonly #failedHosts = new Set<string>();
  #stopped: Extract<Event, { type: 'stopped' }> | undefined;

  constructor(start: Extract<Event, { type: 'run-start' }>, inventory: readonly string[]) {
    this.#start = start;
    this.#inventory = inventory;
  }

  handle(event: Event): void {
    if (event.type === 'stopped') this.#stopped = event;
    if (event.type !== 'outcome' || !hasFailed(event.outcome) || this.#failedHosts.has(event.outcome.host)) return;
    const { task, host } = event.outcome;
    const failure = this.#failures.get(taskName(task)) ?? { message: firstLine(failureOf(event.outcome).message), hosts: [] };
    this.#failures.set(taskName(task), failure);
    failure.hosts.push(host);
    this.#failedHosts.add(host);
  }

  lines(phases: readonly Phase[], result: RunResult, endedMs: number, columns: number, paint: Paint): readonly string[] {
    const { playbooks, check, time } = this.#start;
    const name = `${playbooks.map(fileName).join(', ')}${check ? ' (check mode)' : ''}`;
    const ran = phases.filter(({ ended }) => ended?.result !== 'empty');
    if (ran.length === 0 && result === 'completed')
      return [paint('warning', `${name} ran no task. Check the inventory (-i), --limit and --tags.`)];
    const changes = ran.reduce((sum, phase) => sum + phase.changes, 0);
    const hosts = new Set(ran.flatMap(phase => phase.hosts.map(host => host.name)));
    const verb = { completed: 'completed in', failed: 'failed after', interrupted: 'was interrupted after' }[result];
    const head = `${name} ${verb} ${durationText(endedMs - Date.parse(time))}`;
    const changed = changes === 0 ? 'no changes' : counted(changes, check ? 'pending change' : 'change');
    const totals = `${counted(hosts.size, 'host')}, ${changed}`;
    const rest = result === 'completed' ? stepLines(this.#steps(ran, changes), paint) : this.#failureLines(columns, paint);
    const gap = head.length + 2 + totals.length <= columns ? ' ' : '\n  ';
    return [`${paint(result === 'completed' ? 'ok' : 'failed', head)}:${gap}${totals}`, ...rest];
  }

  #steps(phases: readonly Phase[], changes: number): readonly NextStep[] {
    const { playbooks, check, origin } = this.#start;
    if (check) return changes === 0 ? [] : [{ purpose: 'To apply the changes, run the same command without --check.' }];
    return nextSteps({
      runbook: fileName(playbooks.at(-1)!),
      inventory: this.#inventory,
      hosts: phases.at(-1)!.hosts.map(({ name }) => name),
      extraVars: [origin?.arguments['extraVars'] ?? []].flat().map(String),
    });
  }

  #failureLines(columns: number, paint: Paint): readonly string[] {
    const failures = [...this.#failures];
    const hidden = failures.length - MAX_FAILED_TASKS;
    const stopped = this.#stopped;
    const wrap = (text: string, indent: string): string[] =>
      wrapText(text, Math.max(20, columns - indent.length), { breaksLong: false, atHyphens: false }).map(line => indent + line);
    return [
      ...failures
        .slice(0, MAX_FAILED_TASKS)
        .flatMap(([task, { message, hosts }]) => [
          ...wrap(`${hostNames(hosts, NAMES_WIDTH.other)}: ${task}`, '  ').map(line => paint('failed', line)),
          ...wrap(truncate(message, MAX_MESSAGE_LENGTH), '    '),
        ]),
      ...(hidden > 0 ? [`  and ${counted(hidden, 'more failed task')}`] : []),
      ...(stopped ? ['', ...wrap(`Stopped: ${stopped.message}`, '').map(line => paint('failed', line))] : []),
      // Not wrapped: the hint may contain a command to copy.
      ...(stopped ? stoppedLines(stopped).map(line => `  ${line}`) : []),
    ];
  }
}

const stepLines = (steps: readonly NextStep[], paint: Paint): readonly string[] =>
  steps.flatMap(({ purpose, command }, index) => [
    ...(index === 0 ? [''] : []),
    ...(command === undefined ? [purpose] : [`${purpose}:`, `  ${paint('strong', command)}`]),
  ]);
