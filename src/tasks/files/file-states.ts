import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Fields, Mode } from '../../model/module.ts';
import type { Node, Stat } from '../../hosts/probes/stat.ts';
import type { Tree } from '../../hosts/probes/tree.ts';
import {
  attributeChanges,
  type Attributes,
  followLink,
  newNode,
  type AccountIds,
  nodeFields,
  pathFields,
  type ResolvedAttributes,
  resolveAttributes,
  type PathState,
  stateOf,
} from './attributes.ts';
import { type Deviation, deviationsIn } from './recurse.ts';
import { timestampChanges, type Timestamps, type TimestampsSeen } from './timestamps.ts';

/** The file module's arguments, with the timestamps parsed. */
interface StateArgs extends Attributes {
  readonly path: string;
  readonly state?: 'absent' | 'directory' | 'file' | 'hard' | 'link' | 'touch' | undefined;
  readonly src?: string | undefined;
  readonly recurse: boolean;
  readonly force: boolean;
  readonly follow: boolean;
  readonly times: Timestamps;
}
export interface FileSeen extends AccountIds, TimestampsSeen {
  readonly at: Stat;
  /** Where `path` is a directory that the file of `src` goes into. */
  readonly inside: Stat | undefined;
  readonly source: Stat | undefined;
  readonly empty: boolean | undefined;
  readonly below: Tree | undefined;
  readonly flagsBelow?: ReadonlyMap<string, string> | undefined;
}

/** What to do, and what the result needs. */
export interface StatePlan {
  readonly state: 'absent' | 'directory' | 'file' | 'hard' | 'link' | 'touch';
  readonly path: string;
  readonly resultKey: 'path' | 'dest';
  /** The target of a link, and for a hard link the path to link from. */
  readonly source?: string | undefined;
  readonly from?: string | undefined;
  /** What is at `path`. */
  readonly node?: Node | undefined;
  /** The file that gets the attributes: the target of a followed symlink. Unset if that does not exist. */
  readonly attributeTarget?: { readonly path: string; readonly node?: Node | undefined } | undefined;
  /** The symlink's target does not exist. */
  readonly dangling?: boolean;
  readonly make?: 'directory' | 'file' | 'link' | 'hard' | 'nothing' | undefined;
  readonly attributes: ResolvedAttributes;
  readonly times: Timestamps;
  readonly setsTimes: boolean;
  readonly deviations: readonly Deviation[];
  readonly changes: Changes;
}
type Decision = Pick<StatePlan, 'state' | 'path' | 'resultKey' | 'source' | 'from' | 'node' | 'attributeTarget' | 'make' | 'dangling'> & {
  readonly changes?: Changes;
};

/** Decides as ansible-core's file module does. Fails with E_STATE where that refuses, with its messages. */
export const planState = (params: StateArgs, seen: FileSeen, mode: Mode): StatePlan => {
  const { inside, below } = seen;
  const at = inside && seen.at.target?.type === 'directory' ? inside : seen.at;
  const previous = stateOf(at.node);
  const state = params.state ?? (previous === 'absent' ? (params.recurse ? 'directory' : 'file') : previous);
  const fields = errorFieldsOf(at);
  if (params.recurse && state !== 'directory')
    throw new KplayError('E_ARGS', "recurse option requires state to be 'directory'", { fields });
  if (params.src && state !== 'link' && state !== 'hard')
    throw new KplayError('E_ARGS', "src option requires state to be 'link' or 'hard'", { fields });

  const decision = DECISIONS[state](params, at, seen, mode);
  const target = decision.attributeTarget;
  if (state === 'absent' || target === undefined)
    return { ...decision, state, attributes: {}, times: params.times, setsTimes: false, deviations: [], changes: decision.changes ?? [] };
  const basis =
    target.node ?? (decision.make === 'link' ? NEW_LINK : newNode(decision.make === 'directory' ? 'directory' : 'file', at.umask));
  const want = mode.check && target.node === undefined ? { mode: params.mode } : params;
  const attributes = resolveAttributes(want, seen, basis, at.umask, pathFields(target.path, target.node));
  // Times are always those of a symlink's target.
  const stamped = timestampChanges(params.times, seen, target.node?.type === 'link' ? (at.target ?? target.node) : target.node);
  const found =
    decision.make === undefined && below
      ? deviationsIn(below.entries, {
          want: params,
          umask: at.umask,
          times: params.times,
          seen,
          follow: params.follow,
          flags: seen.flagsBelow,
        })
      : [];
  const changes = [
    ...(decision.changes ?? []),
    ...attributeChanges(params, attributes, target.node),
    ...stamped,
    ...found.flatMap(one => one.changes),
  ];
  return { ...decision, state, attributes, times: params.times, setsTimes: stamped.length > 0, deviations: found, changes };
};

const NEW_LINK: Pick<Node, 'bits' | 'type'> = { type: 'link', bits: 0o777 };

type Decide = (params: StateArgs, at: Stat, seen: FileSeen, mode: Mode) => Decision;

/** For a symlink to nothing, Ansible's result has only the path. */
const errorFieldsOf = ({ path, node, target }: Stat): Fields => pathFields(path, target && node);

const stateChange = (before: PathState, after: string): Change => ({ key: 'state', before, after });

/** What goes with a directory, where a diff is asked for. */
const contentOf = (below: Tree): Change => {
  const [directories, files] = [true, false].map(isFolder =>
    below.entries.filter(({ node }) => (node.type === 'directory') === isFolder).map(({ path }) => path),
  ) as [string[], string[]];
  return { key: 'path_content', before: { directories, files }, after: null };
};

const absent: Decide = (_given, at, { below }) => {
  const previous = stateOf(at.node);
  const gone = previous === 'absent';
  if (/^\/+$/.test(at.path)) throw new KplayError('E_STATE', 'refusing to remove the root directory');
  return {
    state: 'absent',
    path: at.path,
    resultKey: 'path',
    node: at.node,
    make: gone ? undefined : 'nothing',
    changes: gone ? [] : [stateChange(previous, 'absent'), ...(previous === 'directory' && below ? [contentOf(below)] : [])],
  };
};

const regular: Decide = (params, at) => {
  const { path, node } = followLink(at, params.follow);
  const previous = stateOf(node);
  if (previous !== 'file' && previous !== 'hard')
    throw new KplayError('E_STATE', `file (${path}) is ${previous}, cannot continue`, {
      fields: { state: previous, ...pathFields(path, node) },
      ...(previous === 'absent' && { hint: 'state: file does not create; use state: touch, or copy' }),
    });
  return { state: 'file', path, resultKey: 'path', node, attributeTarget: { path, node } };
};

const directory: Decide = (params, at) => {
  const { path, node } = followLink(at, params.follow);
  const previous = stateOf(node);
  if (previous !== 'absent' && previous !== 'directory')
    throw new KplayError('E_STATE', `${path} already exists as a ${previous}`, { fields: pathFields(path, node) });
  if (node) return { state: 'directory', path, resultKey: 'path', node, attributeTarget: { path, node } };
  return {
    state: 'directory',
    path,
    resultKey: 'path',
    attributeTarget: { path },
    make: 'directory',
    changes: [stateChange('absent', 'directory')],
  };
};

const touched: Decide = (params, at, _seen, mode) => {
  const { path, node } = followLink(at, params.follow);
  if (node === undefined && at.parent === undefined && !mode.check)
    throw new KplayError('E_STATE', `Error, could not touch target: [Errno 2] No such file or directory: b'${at.path}'`, {
      fields: errorFieldsOf(at),
    });
  const common: Decision = { state: 'touch', path: at.path, resultKey: 'dest', node: at.node, attributeTarget: { path, node } };
  return node ? common : { ...common, make: 'file', changes: [stateChange('absent', 'file')] };
};

const link: Decide = (params, at, { source, empty }) => {
  const { path, node } = at;
  const previous = stateOf(node);
  const src = linkText(params, at, source);
  if (!params.force && params.src !== undefined && source?.target === undefined)
    throw new KplayError(
      'E_STATE',
      `src file does not exist, use "force=yes" if you really want to create the link: ${source?.path ?? src}`,
      { fields: { src: src ?? null, ...errorFieldsOf(at) } },
    );
  if (previous !== 'absent' && previous !== 'link') {
    if (!params.force)
      throw new KplayError('E_STATE', `refusing to convert from ${previous} to symlink for ${path}`, { fields: errorFieldsOf(at) });
    if (previous === 'directory' && empty !== true)
      throw new KplayError('E_STATE', `the directory ${path} is not empty, refusing to convert it`, { fields: errorFieldsOf(at) });
  }
  if (previous !== 'link' && src === undefined) throw new KplayError('E_STATE', 'src is required for creating new symlinks');

  const same = previous === 'link' && (src === undefined || src === at.linkTo);
  const end = same ? at.target : source?.target;
  const real = same ? (at.realPath ?? path) : (source?.realPath ?? source?.path ?? path);
  const settled = params.follow ? end && { path: real, node: end } : { path, node: same ? node : undefined };
  const decision: Decision = {
    state: 'link',
    path,
    resultKey: 'dest',
    source: src,
    node,
    attributeTarget: settled,
    dangling: end === undefined,
  };
  if (same) return decision;
  const changes: Change[] = previous === 'link' ? [] : [stateChange(previous, 'link')];
  return { ...decision, make: 'link', changes: [...changes, { key: 'src', before: at.linkTo ?? null, after: src ?? null }] };
};
/** The link's text. `~` and variables in it were expanded on the host when the source was looked at. */
const linkText = ({ src, follow }: StateArgs, at: Stat, source: Stat | undefined): string | undefined => {
  if (src === undefined) return follow && at.target ? at.linkTo : undefined;
  return /^[/~$]/.test(src) ? (source?.path ?? src) : src;
};

const hard: Decide = (params, at, { source }) => {
  const { path, node } = at;
  const fields: Fields = { dest: path, src: source?.path ?? null, ...(at.target && nodeFields(node)) };
  const previous = stateOf(node);
  if (previous !== 'hard' && params.src === undefined) throw new KplayError('E_STATE', 'src is required for creating new hardlinks');
  if (params.src !== undefined && source?.target === undefined) throw new KplayError('E_STATE', 'src does not exist', { fields });
  const from = params.follow ? (source?.realPath ?? source?.path) : source?.path;
  const decision: Decision = { state: 'hard', path, resultKey: 'dest', source: source?.path, from, node };
  const linked = source?.target && node?.inode === source.target.inode && node.dev === source.target.dev;
  if (linked || params.src === undefined) return { ...decision, attributeTarget: { path, node } };
  if (!params.force && previous !== 'absent' && previous !== 'link')
    throw new KplayError(
      'E_STATE',
      previous === 'file' ? `Cannot link, ${previous} exists at destination` : 'Cannot link, different hard link exists at destination',
      { fields },
    );
  return { ...decision, attributeTarget: { path, node: source?.target }, make: 'hard', changes: [stateChange(previous, 'hard')] };
};

const DECISIONS: Readonly<Record<StatePlan['state'], Decide>> = { absent, directory, file: regular, hard, link, touch: touched };
