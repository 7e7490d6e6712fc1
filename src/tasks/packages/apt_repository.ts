import { posix } from 'node:path';
import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change, Output, Step } from '../../model/module.ts';
import { type DirectoryFile, directoryFiles } from '../../hosts/probes/directory-files.ts';
import type { Node } from '../../hosts/probes/stat.ts';
import { argsOf, bool, choice, int, mode, optional, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { type EditArgs, editOnly, type EditPlan, type EditSeen, editStep, observeEdit, planEdit } from '../edit/edit.ts';
import { writeTextFile } from '../files/atomic-write.ts';
import { removeFile, stillHolds, unchangedFile, unchangedDirectoryFile } from '../files/precondition.ts';
import { updateListsScript } from './apt-script.ts';
import { enableIn, fileNameFor, type ListChange, readLine, removeFrom, type SourceList, withSource } from './source-lists.ts';

const args = argsOf(() => ({
  repo: str.describe('The repository as a line of sources.list(5): `deb [signed-by=…] https://… bookworm main`.'),
  state: choice('present', 'absent')
    .default('present')
    .describe('Whether the repository should be present. `absent` removes its lines from every source list.'),
  filename: optional(str).describe('File name in /etc/apt/sources.list.d, without `.list`. Unset: derived from the URL.'),
  mode: optional(mode).describe('Permissions of the source list file.'),
  update_cache: bool.default(true).describe('Update the package cache after a change. If the update fails, the change is rolled back.'),
  update_cache_retries: int.default(5).describe('Number of attempts to update the cache.'),
  update_cache_retry_max_delay: int.default(12).describe('Maximum delay between attempts, in seconds.'),
  codename: optional(str).describe("Only for PPAs, which need Ansible's module."),
  install_python_apt: bool.default(true).describe('No effect: kplay does not need Python.'),
  validate_certs: bool.default(true).describe("Only for PPAs, which need Ansible's module."),
}));
type Args = z.output<typeof args>;

const MAIN_LIST = '/etc/apt/sources.list';
const DIRECTORY = `${MAIN_LIST}.d`;

/** E_ARGS where it is no source, or a disabled one. */
const sourceOf = ({ repo }: Args): string => {
  const { source, isValid, isEnabled } = readLine(repo);
  if (repo === '') throw new KplayError('E_ARGS', "Please set argument 'repo' to a non-empty value");
  if (!isValid || !isEnabled) throw new KplayError('E_ARGS', `Invalid repository string: ${repo.trim()}`);
  return source;
};
/** The file for a repository that no list has. */
const targetOf = (params: Args): EditArgs => {
  const name = `${params.filename ?? fileNameFor(sourceOf(params))}.list`;
  return { ...editOnly(name.includes('/') ? name : `${DIRECTORY}/${name}`), mode: params.mode };
};

interface Seen {
  readonly main: EditSeen;
  readonly folder: readonly DirectoryFile[];
  readonly target: EditSeen;
}
const isReadByApt = (path: string): boolean =>
  path === MAIN_LIST || (posix.dirname(path) === DIRECTORY && /^[^.].*\.list$/s.test(posix.basename(path)));
const listsIn = ({ main: { at, bytes }, folder }: Seen): readonly SourceList[] => [
  ...(at.target && bytes
    ? [
        {
          path: MAIN_LIST,
          realPath: at.realPath ?? MAIN_LIST,
          node: at.target,
          text: bytes.toString(),
          precondition: unchangedFile(at, bytes),
        },
      ]
    : []),
  ...folder.filter(({ path }) => isReadByApt(path)).map(file => ({ ...file, precondition: unchangedDirectoryFile(file) })),
];

interface Plan {
  /** What is done to the file that the repository is added to, and whether it is the first there. */
  readonly addition?: EditPlan & { readonly isFirst: boolean };
  readonly rewrites: readonly ListChange[];
  readonly changes: readonly Change[];
}

/** ansible.builtin.apt_repository: a repository in apt's one-line style. */
export const aptRepository = defineModule<Seen, Plan>()({
  name: 'apt_repository',
  summary: 'Manage apt repositories in the one-line format.',
  args,
  aliases: { 'update-cache': 'update_cache' },
  needsAnsible: ({ repo }) => (String(repo).startsWith('ppa:') ? `the PPA ${String(repo)}` : undefined),
  reach: 'host',
  observe: params => ({
    main: observeEdit(editOnly(MAIN_LIST)),
    folder: { kind: directoryFiles, subject: DIRECTORY },
    target: observeEdit(targetOf(params)),
  }),

  analyze(params, seen, when) {
    const source = sourceOf(params);
    const lists = listsIn(seen);
    const rewrites = params.state === 'present' ? enableIn(lists, source) : removeFrom(lists, source);
    if (rewrites !== undefined)
      return {
        rewrites,
        changes: rewrites.map(({ list: { path, text }, after = null }) => ({ path, key: 'content', before: text, after })),
      };
    const target = targetOf(params);
    // What apt does not read is written anew.
    const old = isReadByApt(target.path) ? (seen.target.bytes?.toString() ?? '') : '';
    const addition = planEdit(target, seen.target, () => ({ after: Buffer.from(withSource(old, source)), msg: '' }), when);
    return {
      addition: { ...addition, isFirst: old === '' },
      rewrites: [],
      changes: addition.changes.map(change => ({ path: target.path, ...change })),
    };
  },

  act(params, { target }, { addition, rewrites }) {
    const distinct = withoutAliases(rewrites);
    const writes = [
      ...(addition ? [editStep(targetOf(params), target, addition)] : []),
      ...distinct.map(({ list: { path, realPath, node, precondition }, after }) =>
        after === undefined ? removeFile(path, precondition) : writeTextFile(realPath, after, precondition, node),
      ),
    ];
    if (!params.update_cache) return writes;
    const { at, bytes } = target;
    const added = { path: at.path, realPath: at.realPath ?? at.path, node: at.target, text: bytes?.toString() };
    const undo = [
      ...(addition ? [restore(added, addition.after ?? bytes)] : []),
      ...distinct.map(({ list, after }) => restore(list, after)),
    ];
    return [...writes, updateStep(params, undo)];
  },

  result: ({ repo, state }, { target }, { addition, rewrites }) => ({
    repo,
    state,
    sources_added: addition?.isFirst === true ? [target.at.path] : [],
    sources_removed: rewrites.filter(({ after }) => after === undefined).map(({ list }) => list.path),
  }),
});

interface Was {
  readonly path: string;
  readonly realPath: string;
  readonly node: Node | undefined;
  readonly text: string | undefined;
}
/** Writes a file as it was, or removes it again; unless another process has changed what the task left there (`written`). */
const restore = ({ path, realPath, node, text }: Was, written: Uint8Array | string | undefined): Step => {
  const precondition = stillHolds(path, written);
  return text === undefined ? removeFile(path, precondition) : writeTextFile(realPath, text, precondition, node);
};

/** Symlinks can make several lists one file, whose second write would conflict with the first. It is written once, and links are removed before it. */
const withoutAliases = (rewrites: readonly ListChange[]): readonly ListChange[] =>
  [...Map.groupBy(rewrites, ({ list }) => list.realPath).values()].flatMap(same =>
    same[0]!.after === undefined ? same.toSorted((one, other) => Number(isLink(other)) - Number(isLink(one))) : same.slice(0, 1),
  );
const isLink = ({ list }: ListChange): boolean => list.path !== list.realPath;

/** Fetches the lists; where that fails, nothing is left of the change. */
const updateStep = (params: Args, undo: readonly Step[]): Step => {
  const stdin = undo.find(step => step.stdin !== undefined)?.stdin;
  return {
    script: `LC_ALL=C; export LC_ALL
(
${updateListsScript(params)}
) </dev/null || {
${undo.map(({ script }) => `(\n${script}\n) >/dev/null`).join('\n')}
exit 100
}`,
    writes: undo.flatMap(({ writes = [] }) => writes),
    ...(stdin !== undefined && { stdin }),
    explain: ({ stderr }: Output) => new KplayError('E_ACT', stderr.toString().trim()),
  };
};
