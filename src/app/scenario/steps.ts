import { realpathSync } from 'node:fs';
import type { Event, Outcome, Untimed } from '../../model/event.ts';
import { fileAt } from '../../model/files/file-at.ts';
import type { StepResult, TaskFinding } from './report.ts';
import { EXIT } from '../exit-codes.ts';
import type { RunSettings } from '../settings/settings.ts';
import { runPlaybooks } from '../run/playbooks.ts';
import { withReports } from '../output/reports.ts';
import type { System } from '../system.ts';
import type { ScenarioStep } from './scenario.ts';

/** A syntax check that prints only errors; the run itself prints the warnings. */
export const checkPlaybook = (settings: RunSettings, system: System): Promise<number> =>
  withReports(settings, 'none', system, io =>
    runPlaybooks(
      { ...settings, syntaxCheck: true, isListing: true },
      {
        ...io,
        emit: () => undefined,
        write: () => undefined,
        diagnose: found => io.diagnose(found.filter(({ severity }) => severity === 'error')),
      },
    ),
  );

/** Runs a step's playbook and evaluates the result. An idempotence run prints only what changed. */
export const runStep = async (
  { name, isRepeat = false }: ScenarioStep,
  settings: RunSettings,
  system: System,
  signal: AbortSignal,
): Promise<StepResult> => {
  const [changed, failed]: [Outcome[], Outcome[]] = [[], []];
  let hadHosts = false;
  const watch = (event: Untimed<Event>): void => {
    if (event.type === 'play-start' && event.hosts.length > 0) hadHosts = true;
    if (event.type !== 'outcome') return;
    const { status, result } = event.outcome;
    if (status === 'failed' || status === 'unreachable') failed.push(event.outcome);
    if (status === 'changed' || (status === 'ignored' && result['changed'] === true)) changed.push(event.outcome);
  };
  const exitCode = await withReports(settings, isRepeat ? 'changes' : 'lines', system, io => {
    const emit = (event: Untimed<Event>): void => {
      // kplay chose the skipped tags, and most playbooks do not use them.
      if (event.type === 'warning' && event.message.startsWith('no task has the tag')) return;
      watch(event);
      io.emit(event);
    };
    return runPlaybooks(settings, { ...io, emit, signal });
  });
  if (exitCode !== 0) return { exitCode, problem: `${name} failed`, tasks: findingsOf(failed) };
  if (!hadHosts) return { exitCode: EXIT.hostFailed, problem: `${name} matched no hosts of the scenario`, tasks: [] };
  if (isRepeat && changed.length > 0) return { exitCode: EXIT.hostFailed, problem: `${name} reported changes`, tasks: findingsOf(changed) };
  return { exitCode, tasks: [] };
};

const findingsOf = (outcomes: readonly Outcome[]): readonly TaskFinding[] =>
  [...Map.groupBy(outcomes, ({ task }) => JSON.stringify([task.at, task.name])).values()].map(same => {
    const { name, role, at } = same[0]!.task;
    // Roles are found through symlinks in the lab's directory, which is removed afterward.
    const file = fileAt(at.file) ? realpathSync(at.file) : at.file;
    return {
      name: role === undefined ? name : `${role} : ${name}`,
      at: { ...at, file },
      hosts: [...new Set(same.map(({ host }) => host))].toSorted(),
    };
  });
