import { posix } from 'node:path';
import type * as z from 'zod';
import { treeFlags } from '../../hosts/probes/file-flags.ts';
import type { Fields } from '../../model/module.ts';
import { content } from '../../hosts/probes/content.ts';
import { empty } from '../../hosts/probes/empty-directory.ts';
import { joinLiteral } from '../../hosts/shell/path.ts';
import { stat } from '../../hosts/probes/stat.ts';
import { treeSubject, tree } from '../../hosts/probes/tree.ts';
import { argsOf, bool, choice, optional, path, str } from '../arguments/args.ts';
import { accountProbes, attributeArgs, nodeFields, printedNode } from './attributes.ts';
import { defineModule } from '../arguments/define.ts';
import { writesPathIn } from '../arguments/writes.ts';
import { type FileSeen, planState, type StatePlan } from './file-states.ts';
import { type MissingOwners, missingOwnerProbes, ownerWarnings, warning } from './missing-owners.ts';
import { foreseeState } from './foresight.ts';
import { stateStep } from './state-step.ts';
import { parseTimestamp, timestampProbe } from './timestamps.ts';

const NO_TARGET = 'Cannot set fs attributes on a non-existent symlink target. follow should be set to False to avoid this.';
const TIME_FORMAT = '%Y%m%d%H%M.%S';
const args = argsOf(() => ({
  path: path.describe('The file to manage.'),
  state: optional(choice('absent', 'directory', 'file', 'hard', 'link', 'touch')).describe(
    'Desired type of the path. Unset: the current type; `file` if the path does not exist, or `directory` with `recurse`.',
  ),
  src: optional(path).describe("Target of the link, with state link or hard. A symlink's target may be relative to the link's directory."),
  recurse: bool.default(false).describe("Apply the attributes recursively to a directory's contents."),
  force: bool.default(false).describe('Create dangling links, and replace files and empty directories with links.'),
  follow: bool.default(true).describe('Follow symlinks.'),
  modification_time: optional(str).describe('`preserve`, `now`, or a time. Unset: `now` with state touch, otherwise `preserve`.'),
  modification_time_format: str.default(TIME_FORMAT).describe('strptime(3) format of modification_time.'),
  access_time: optional(str).describe('`preserve`, `now`, or a time.'),
  access_time_format: str.default(TIME_FORMAT).describe('strptime(3) format of access_time.'),
  _original_basename: optional(str).describe('Internal to Ansible modules: the file name to use if the path is a directory.'),
  _diff_peek: optional(bool).describe('Internal to Ansible modules: only report whether the file appears to be binary.'),
  ...attributeArgs,
}));
type Args = z.output<typeof args>;

const timesOf = ({ state, ...times }: Args) => {
  const unset = state === 'touch' ? 'now' : 'preserve';
  return {
    mtime: parseTimestamp(times.modification_time ?? unset, times.modification_time_format),
    atime: parseTimestamp(times.access_time ?? unset, times.access_time_format),
  };
};

/** What a link's `src` names: relative to the link's directory for symlinks, to the working directory for hard links. */
const sourceSubject = ({ path: at, src, state }: Args): string | undefined => {
  if (src === undefined || state !== 'link' || /^[/~$]/.test(src)) return src;
  const directory = posix.dirname(at);
  return directory === '/' ? `/${src}` : joinLiteral(directory, `/${src}`);
};

interface Seen extends FileSeen {
  readonly owners?: MissingOwners | undefined;
  readonly bytes?: Buffer | undefined;
}
/** Ansible looks for a NUL in the first bytes. */
const looksBinary = (bytes: Buffer | undefined): boolean => bytes?.subarray(0, 8192).includes(0) === true;
const ONLY_PEEKED: Omit<StatePlan, 'path' | 'times'> = {
  state: 'file',
  resultKey: 'path',
  attributes: {},
  setsTimes: false,
  deviations: [],
  changes: [],
};

/** ansible.builtin.file: what is at a path, and its attributes. */
export const file = defineModule<Seen, StatePlan>()({
  name: 'file',
  summary: 'Manage files, directories, links and their attributes.',
  reach: 'host',
  writes: writesPathIn('path'),
  args,
  aliases: { dest: 'path', name: 'path', attr: 'attributes' },

  observe: (params, mode) => {
    const source = sourceSubject(params);
    const { mtime, atime } = timesOf(params);
    const name = params._original_basename ?? (params.src ? posix.basename(params.src) : undefined);
    const within = name !== undefined && params.state !== 'link' && params.state !== 'absent';
    const inside = within ? joinLiteral(params.path, `/${name}`) : undefined;
    const tellsTree = params.state === 'absent' && mode.diff;
    return {
      at: { kind: stat, subject: params.path },
      ...accountProbes(params),
      inside: inside === undefined ? undefined : { kind: stat, subject: inside },
      source: source === undefined ? undefined : { kind: stat, subject: source },
      empty: params.state === 'link' && params.force ? { kind: empty, subject: params.path } : undefined,
      mtime: timestampProbe(mtime),
      atime: timestampProbe(atime),
      owners: params.state === 'absent' ? undefined : missingOwnerProbes(params, mode),
      bytes: params._diff_peek === undefined ? undefined : { kind: content, subject: params.path },
      below: params.recurse || tellsTree ? { kind: tree, subject: treeSubject(params.path, params.follow ? 'F' : 'P') } : undefined,
      flagsBelow: params.recurse && params.attributes ? { kind: treeFlags, subject: params.path } : undefined,
    };
  },

  // What a file says stays what it was.
  disturbs: ({ state }) => state === 'absent',
  analyze: (params, seen, mode) => {
    const times = timesOf(params);
    if (params._diff_peek !== undefined) return { ...ONLY_PEEKED, path: seen.at.path, times };
    return warning(ownerWarnings(params, seen.owners), () => planState({ ...params, times }, seen, mode));
  },
  act: (_given, _seen, plan) => [stateStep(plan)],
  simulate: (_given, { at }, plan) => foreseeState(plan, at.umask),

  result: (params, seen, done, outputs): Fields => {
    if (params._diff_peek !== undefined) return { path: done.path, appears_binary: looksBinary(seen.bytes), ...nodeFields(seen.at.node) };
    const warnings = ownerWarnings(params, seen.owners);
    const named: Fields = {
      [done.resultKey]: done.path,
      ...(warnings.length > 0 && { warnings }),
    };
    const source: Fields = done.state === 'link' || done.state === 'hard' ? { src: done.source ?? null } : {};
    // In check mode it is still there, and Ansible tells of whatever is at a path.
    if (done.state === 'absent') return { ...named, state: 'absent', ...(outputs === undefined && nodeFields(done.node)) };
    if (done.dangling === true) return { ...named, ...source, ...(params.follow && outputs && { warnings: [NO_TARGET] }) };
    const node = outputs ? printedNode(outputs.at(-1)?.stdout ?? Buffer.alloc(0)) : done.node;
    return { ...named, ...source, ...nodeFields(node) };
  },
});
