import { resolve } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { PLAN_HEADER, storedOptions, type PlanFile } from '../../engine/plan/file.ts';
import { withJournal } from '../run/journal-settings.ts';
import type { Options } from '../settings/definitions/index.ts';
import { playbookPath, runSettings, type RunSettings } from '../settings/settings.ts';
import { refuseApplied, runIdOf } from './plan-lock.ts';
import type { System } from '../system.ts';
import type { Plan } from '../../model/plan.ts';
import type { Config } from '../settings/config.ts';

/** The plan with what `kplay run --plan` needs to repeat the command line. Of `-e`, only the paths of files are stored. */
export const planFileOf = (
  plan: Plan,
  { runsReadOnly, salt, inputs }: Pick<PlanFile, 'runsReadOnly' | 'salt' | 'inputs'>,
  flags: Options,
  { playbooks, inventory, extraVars, limit, diff }: RunSettings,
  cwd: string,
): PlanFile => {
  const fromHere = (given: string): string => (isFile(given) ? `@${resolve(cwd, given.slice(1))}` : given);
  const options = storedOptions({
    ...flags,
    inventory,
    extraVars: extraVars.filter(isFile).map(fromHere),
    limit: limit && fromHere(limit),
  });
  const givenVars = extraVars.filter(one => !isFile(one)).length;
  const made = { madeAt: new Date().toISOString(), playbooks: [...playbooks], options, givenVars, diff, runsReadOnly, salt };
  return { ...PLAN_HEADER, ...made, inputs, ...plan };
};
const isFile = (given: string): boolean => given.startsWith('@');

interface PlanRequest {
  readonly path: string;
  readonly plan: PlanFile;
  /** The playbooks on the command line, if any. */
  readonly names: readonly string[];
  readonly flags: Options;
}

/** The settings to apply a plan with. The command line overrides the options stored in the plan. */
export const settingsForPlan = async ({ path, plan, names, flags }: PlanRequest, config: Config, system: System): Promise<RunSettings> => {
  refuseApplied(path, plan);
  requireMatchingArguments(
    path,
    plan,
    names.map(name => playbookPath(name, flags, config, system)),
    flags,
  );
  const { extraVars = [] } = plan.options;
  const given = flags.extraVars ?? [];
  const all = { ...(plan.options as Options), ...flags, extraVars: given.some(isFile) ? given : [...extraVars, ...given] };
  const { journaling, ...rest } = withJournal(await runSettings(plan.playbooks, all, config, system), 'plan', all, system);
  return { ...rest, ...(journaling && { journaling: { ...journaling, run: runIdOf(plan) } }) };
};

const requireMatchingArguments = (path: string, plan: PlanFile, playbooks: readonly string[], { extraVars = [] }: Options): void => {
  if (playbooks.length > 0 && playbooks.join('\0') !== plan.playbooks.join('\0'))
    throw new KplayError('E_USAGE', `${path} is a plan for ${plan.playbooks.join(', ')}`, {
      hint: 'omit the playbook when you use --plan',
    });
  if (plan.givenVars > 0 && extraVars.every(isFile))
    throw new KplayError('E_USAGE', `${path} was created with -e values, which plans do not store because they may be secret`, {
      hint: 'pass the same -e options again; only files (-e @FILE) are remembered',
    });
};
