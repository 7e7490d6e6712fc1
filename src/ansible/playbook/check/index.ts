import type { Compilation } from '../compilation.ts';
import type { Play } from '../types.ts';
import { checkArguments, countMissing } from './arguments.ts';
import { checkRolling, inspectExpressions } from './expressions.ts';
import { checkFiles } from './files.ts';
import { checkLoop, checkPlayKeywords, checkTaskKeywords } from './keywords.ts';
import { checkHosts, checkNames, definitions } from './names.ts';
import { checkNotify } from './notify.ts';
import { certainlyRuns } from './report.ts';
import { survey } from './survey.ts';
import type { Visit } from './report.ts';

/** What Ansible notices of a play before it looks for hosts. */
export const checkPlays = (plays: readonly Play[], compilation: Compilation): void => {
  for (const play of plays) {
    checkPlayKeywords(play, compilation);
    checkRolling(play, compilation);
    checkHosts(play, compilation);
  }
};

/**
 * What loading does not notice but every run would stumble over: arguments, templates, files, names. An error only where Ansible would
 * surely fail too; what fails only if a host gets there is a warning.
 */
export const checkTasks = (plays: readonly Play[], compilation: Compilation): void => {
  const seen = survey(plays, compilation);
  const known = definitions(plays, seen, compilation);
  if (seen.complete) checkNotify(seen.visits, compilation);
  const visits = distinct(seen.visits);
  if (compilation.options.runsNothing === true) countMissing(visits, compilation);
  for (const visit of visits) {
    checkTaskKeywords(visit, compilation);
    checkLoop(visit, compilation);
    checkArguments(visit, compilation);
    const inspected = inspectExpressions(visit, compilation);
    const template = checkFiles(visit, compilation);
    if (known) checkNames(visit, inspected, template, known, compilation);
  }
};

/** Each task once, though its role may be used ten times: where it is most certain to run. */
const distinct = (visits: readonly Visit[]): readonly Visit[] => {
  const byPlace = new Map<string, Visit>();
  for (const visit of visits) {
    const { file, line, col } = visit.task.at;
    const key = `${line}:${col} ${file}`;
    const before = byPlace.get(key);
    if (!before || weight(visit) > weight(before)) byPlace.set(key, visit);
  }
  return [...byPlace.values()];
};
const weight = (visit: Visit): number =>
  Number(certainlyRuns(visit)) * 2 + Number(visit.certainlyReached) + Number(certainlyRuns(visit) && !visit.afterControllerWrite);
