import type { Deviation, Plan, PlannedTask, Fingerprint, Prediction } from '../../model/plan.ts';

/** Where a fresh plan differs from the saved one. Reports only the first difference for each host, as later ones may follow from it. */
export const deviationsOf = (planned: Plan, now: Plan): readonly Deviation[] => {
  const [before, after] = [byId(planned), byId(now)];
  const rewritten = now.tasks.find(({ id, written }) => (before.get(id)?.written ?? written) !== written);
  if (rewritten) return [{ task: rewritten, hosts: [], of: 'playbook' }];
  const reported = new Set<string>();
  return [...now.tasks, ...planned.tasks.filter(({ id }) => !after.has(id))].flatMap(task => {
    const [was, is] = [byHost(before.get(task.id)), byHost(after.get(task.id))];
    const found: Deviation[] = [];
    for (const host of new Set([...is.keys(), ...was.keys()])) {
      const sides = { planned: was.get(host), found: is.get(host) };
      const of = reported.has(host) ? undefined : difference(host, sides.planned, sides.found);
      if (of === undefined) continue;
      reported.add(host);
      found.push({ task, hosts: [host], of, ...sides });
    }
    const alike = Map.groupBy(found, one => `${one.of} ${one.planned?.state} ${one.found?.state}`);
    return [...alike.values()].map(all => ({ ...all[0]!, hosts: all.flatMap(({ hosts }) => hosts) }));
  });
};

const byId = ({ tasks }: Plan): ReadonlyMap<string, PlannedTask> => new Map(tasks.map(task => [task.id, task]));
export const byHost = (task: PlannedTask | undefined): ReadonlyMap<string, Prediction> =>
  new Map(task?.prospects.flatMap(prediction => prediction.hosts.map(host => [host, prediction] as const)));
export const proofsOf = (prediction: Prediction | undefined, host: string): readonly Fingerprint[] =>
  prediction?.proofs && Object.hasOwn(prediction.proofs, host) ? prediction.proofs[host]! : [];

const difference = (host: string, planned: Prediction | undefined, found: Prediction | undefined): Deviation['of'] | undefined => {
  if (!planned || !found) return 'hosts';
  return planned.state === found.state ? differenceOf(proofsOf(planned, host), proofsOf(found, host)) : 'state';
};
/** An edit's desired state follows from the current state, so the current state is compared first. */
export const differenceOf = (planned: readonly Fingerprint[], found: readonly Fingerprint[]): Deviation['of'] | undefined => {
  const differs = (part: number): boolean => planned.some((proof, index) => proof[part] !== found[index]?.[part]);
  if (planned.length !== found.length || differs(0)) return 'state';
  return differs(2) ? 'there' : differs(1) ? 'wanted' : undefined;
};
