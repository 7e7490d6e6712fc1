import type { Changes, Fields, SimulatedState, Mode, Output, Step } from '../../model/module.ts';
import type { Probes } from '../../model/probe.ts';
import { accountProbes, type Attributes, type AccountIds, nodeFields, printedNode } from './attributes.ts';
import type { FileSeen, StatePlan } from './file-states.ts';
import { stateStep } from './state-step.ts';
import { foreseeFile } from './foresight.ts';
import { file } from './file.ts';
import {
  placementSteps,
  observePlacement,
  type FilePlacement,
  type PlacementPlan,
  planPlacement,
  type PlacementOptions,
  type PlacementSeen,
} from './file-placement.ts';
import { backupPathIn } from './atomic-write.ts';

/** One object that a copy makes: a file, or a directory or link, which the file module's code makes. */
export type CopyItem =
  | CopiedFile
  | { readonly kind: 'directory'; readonly path: string; readonly attributes: Attributes }
  | { readonly kind: 'link'; readonly path: string; readonly target: string; readonly attributes: Attributes; readonly follow: boolean };

type CopiedFile = { readonly kind: 'file'; readonly name?: string } & FilePlacement;

export interface CopyRequest {
  readonly params: PlacementOptions & Attributes & { readonly dest: string };
  readonly items: readonly CopyItem[];
  /** Set if a directory is copied: the result then describes the directory, not each file. */
  readonly tree?: { readonly src: string; readonly dest: string };
}
export interface CopySeen extends AccountIds {
  /** What was seen of each item, in order. */
  readonly items: readonly (PlacementSeen | FileSeen)[];
}
type FileArgs = Parameters<typeof file.observe>[0];

/** The file module's arguments for a directory or a link. */
const fileArgs = (item: Exclude<CopyItem, { kind: 'file' }>): FileArgs => {
  const { path, attributes, kind } = item;
  const { mode, owner, group, seuser, serole, setype, selevel } = attributes;
  const told = file.args.parse({
    path: '/',
    state: kind,
    mode,
    owner,
    group,
    seuser,
    serole,
    setype,
    selevel,
    ...(kind === 'directory' && { attributes: attributes.attributes }),
    ...(kind === 'link' && { src: '/', force: true, follow: item.follow }),
  });
  return { ...told, path, ...(kind === 'link' && { src: item.target }) };
};

export const observeCopy = ({ params, items }: CopyRequest, mode: Mode): Probes<CopySeen> => ({
  ...accountProbes(params),
  items: items.map(item => (item.kind === 'file' ? observePlacement(item, mode) : file.observe(fileArgs(item), mode))),
});

/** The plans of all items, in order. */
export interface CopyPlan extends Omit<CopyRequest, 'items'> {
  readonly ids: AccountIds;
  readonly items: readonly (PlannedFile | StatePlan)[];
  readonly changes: Changes;
}
interface PlannedFile {
  readonly item: CopiedFile;
  readonly plan: PlacementPlan;
}

export const planCopy = ({ params, items, tree }: CopyRequest, { items: seen, ...ids }: CopySeen, mode: Mode): CopyPlan => {
  const planned = items.map((item, index) =>
    item.kind === 'file'
      ? { item, plan: planPlacement(item, ids, seen[index] as PlacementSeen, params, mode) }
      : file.analyze(fileArgs(item), seen[index] as FileSeen, mode),
  );
  const changes = planned.flatMap((each, index) => {
    if (!('plan' in each)) return withPath(items[index]!.path, each.changes);
    return tree === undefined ? each.plan.changes : withPath(each.plan.path, each.plan.changes);
  });
  return { params, ...(tree && { tree }), ids, items: planned, changes };
};
const withPath = (path: string, changes: Changes): Changes => changes.map(change => ({ path: path.replace('\0', ''), ...change }));

/** A directory's result has nothing that must be read from the host after the copy. */
export const copySteps = ({ params, tree, ids, items }: CopyPlan): readonly Step[] => {
  const reports = tree === undefined;
  return items.flatMap((each): readonly Step[] => {
    if (!('plan' in each)) return each.changes.length === 0 ? [] : [stateStep(each, reports)];
    return each.plan.changes.length === 0 ? [] : placementSteps(each.item, ids, each.plan, { ...params, reports });
  });
};

/** Of single files only. */
export const foreseeCopy = ({ params, tree, items: [only] }: CopyPlan): SimulatedState | undefined => {
  if (tree !== undefined || params.validate !== undefined || only === undefined || !('plan' in only)) return undefined;
  const { item, plan } = only;
  const { input, sha256 } = item.source;
  if (!(input instanceof Uint8Array)) return undefined;
  return foreseeFile({ ...plan, bytes: input, sha256 });
};

/** As in Ansible: all fields for one file, only `src` and `dest` for a directory. */
export const copyResult = ({ params, tree, items }: CopyPlan, outputs: readonly Output[] | undefined): Fields => {
  const [first] = items;
  if (tree !== undefined || first === undefined) return { ...tree };
  if (!('plan' in first)) return {};
  const { item, plan: planned } = first;
  const { source, name } = item;
  const from: Fields = name === undefined ? {} : { src: name };
  if (planned.node && !params.force)
    return { dest: planned.path, ...from, ...(item.copiedNode && { msg: 'file already exists', ...nodeFields(planned.node) }) };
  const stdout = outputs?.at(-1)?.stdout;
  const backup = stdout && planned.rewrite ? backupPathIn(stdout) : undefined;
  return {
    dest: planned.path,
    ...(planned.rewrite || item.copiedNode ? { ...from, md5sum: source.md5 } : { path: planned.path }),
    checksum: source.sha1,
    ...(!outputs && item.copiedNode && planned.newDirectory && { msg: `dest directory ${planned.newDirectory} would be created` }),
    ...nodeFields(stdout ? printedNode(stdout) : planned.node),
    ...(backup !== undefined && { backup_file: backup }),
  };
};
