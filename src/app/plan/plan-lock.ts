import { hash } from 'node:crypto';
import { mkdirSync, rmdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { type PlanFile, planJson, readPlan } from '../../engine/plan/file.ts';
import { recordedRuns } from '../../engine/journal/read.ts';
import { followed, PRIVATE, replaceFile } from '../../model/files/replace-file.ts';

export const writePlan = (path: string, plan: PlanFile): void => replaceFile(followed(path), planJson(plan), PRIVATE);

/** The run ID is derived from the plan, so the journal and its lock also recognize a copy of the file. */
export const runIdOf = ({ salt }: PlanFile): string => hash('sha256', salt).slice(0, 12);

/** Throws E_PLAN if the plan was already applied. `journals` is their directory, if journals are enabled. */
export const refuseApplied = (path: string, plan: PlanFile, journals?: string): void => {
  const [run] = journals === undefined ? [] : recordedRuns(journals, runIdOf(plan));
  const time = plan.appliedAt ?? run?.head.time;
  if (time !== undefined) throw refusal(`${path} was already applied at ${time}`);
};

/**
 * Marks the plan as applied. Of several processes exactly one succeeds, also across machines that share the directory; the others get
 * E_PLAN.
 */
export const markPlanApplied = (path: string, plan: PlanFile, journals: string | undefined): void => {
  // Named after the plan, so that a lock left by a killed process does not block the next plan.
  const lock = join(dirname(followed(path)), `.kplay-plan-${runIdOf(plan)}.lock`);
  try {
    mkdirSync(lock);
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'EEXIST')
      throw refusal(`${path} was already applied: another process has just started it`);
    throw new KplayError('E_FILE', `${path} cannot be written`, { cause, hint: 'a plan and its directory must be writable' });
  }
  try {
    const current = readPlan(path);
    if (current.salt !== plan.salt) throw refusal(`${path} was replaced by another plan; nothing was changed`);
    refuseApplied(path, current, journals);
    writePlan(path, { ...plan, appliedAt: new Date().toISOString() });
  } finally {
    rmdirSync(lock);
  }
};

const refusal = (message: string): KplayError => new KplayError('E_PLAN', message, { hint: 'create a new plan with kplay plan' });
