import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { fileAt, isFolder } from '../../model/files/file-at.ts';
import { parseJson } from '../../model/json.ts';
import type { Plan } from '../../model/plan.ts';

const FORMAT = 'kplay plan';
const VERSION = 1;

const text = z.string();
const texts = z.array(text);
const source = z.object({ file: text, line: z.number(), col: z.number() });
const prediction = z.object({
  state: z.enum(['changes', 'nothing', 'unknown', 'fails', 'unreachable']),
  changes: z.array(z.object({ path: text.optional(), key: text, before: z.json().optional(), after: z.json().optional() })),
  until: z.union([z.object({ task: text, at: source }), z.object({ because: text })]).optional(),
  opens: z.enum(['host', 'all']).optional(),
  guard: z.object({ permits: z.boolean(), says: text }).optional(),
  hosts: texts,
  proofs: z.record(text, z.array(z.tuple([z.number(), text, text]))).optional(),
});
/** The options that a plan stores, by their names in the settings table. None holds a secret. */
const options = z
  .object({
    inventory: texts,
    limit: text,
    tags: texts,
    skipTags: texts,
    extraVars: texts,
    modulePath: texts,
    overrides: texts,
    forceHandlers: z.boolean(),
    semantics: z.enum(['2.18', '2.19']),
    user: text,
    privateKeyFile: text,
    connection: text,
    become: z.boolean(),
    becomeUser: text,
    becomeMethod: text,
  })
  .partial();
const planFile = z.object({
  format: z.literal(FORMAT),
  version: z.literal(VERSION),
  madeAt: text,
  appliedAt: text.optional(),
  playbooks: texts.min(1),
  options,
  /** The number of `-e` options with inline values, which are not stored. */
  givenVars: z.number(),
  diff: z.boolean(),
  runsReadOnly: z.boolean(),
  salt: text,
  /** Missing in plans of earlier versions. */
  inputs: z.record(text, text).optional(),
  hosts: texts,
  tasks: z.array(
    z.object({ id: text, play: text, name: text, handler: z.boolean(), at: source, written: text, prospects: z.array(prediction) }),
  ),
});

/** A plan, and the options that it was made with. */
export interface PlanFile extends Plan, Omit<z.output<typeof planFile>, keyof Plan> {}
export const PLAN_HEADER = { format: FORMAT, version: VERSION } as const;
/** Picks the options that a plan stores. */
export const storedOptions = (given: object): PlanFile['options'] => options.parse(given);

/** Throws E_FILE if the file is not a plan of this version. */
export const readPlan = (path: string): PlanFile => {
  if (fileAt(path)?.isFile() === false) throw new KplayError('E_FILE', `the plan ${path} is not a regular file`);
  const found = parseJson(readText(path)) as { format?: unknown; version?: unknown } | null | undefined;
  const refuse = (why: string, hint = 'create a plan with: kplay plan PLAYBOOK -o FILE'): never => {
    throw new KplayError('E_FILE', `${path} ${why}`, { hint });
  };
  if (found === undefined) return refuse('is not a kplay plan, or is truncated: invalid JSON');
  if (found?.format !== FORMAT) return refuse('is not a kplay plan');
  if (typeof found.version === 'number' && found.version > VERSION)
    return refuse(
      `has plan format version ${found.version}, but this kplay reads version ${VERSION}`,
      'apply the plan with the kplay version that created it',
    );
  const { data, error } = planFile.safeParse(found);
  return data ?? refuse(`is corrupt at ${error.issues[0]?.path.join('.')}`);
};
const readText = (path: string): string => {
  try {
    return readFileSync(path, 'utf8');
  } catch (cause) {
    throw new KplayError('E_FILE', `cannot read the plan ${path}`, { cause });
  }
};

/** Throws E_FILE if the plan could not be saved, or would overwrite another file: `-o site.yml` is an easy typo. */
export const assertPlanWritable = (path: string): void => {
  const found = fileAt(path);
  if (found && !(found.isFile() && (found.size === 0 || readText(path).includes(`"${FORMAT}"`))))
    throw new KplayError('E_FILE', `${path} already exists and is not a kplay plan`, { hint: 'choose another file name with -o' });
  if (!isFolder(dirname(path)))
    throw new KplayError('E_FILE', `cannot write the plan ${path}: the directory ${dirname(path)} does not exist`);
};

/** The plan file's content. Diffs and messages are left out, as they may contain secrets. */
export const planJson = (plan: PlanFile): string => {
  const tasks = plan.tasks.map(task => ({
    ...task,
    prospects: task.prospects.map(({ message: _message, ...one }) => ({
      ...one,
      changes: one.changes.map(({ diff: _diff, ...change }) => change),
    })),
  }));
  return `${JSON.stringify({ ...plan, tasks })}\n`;
};
