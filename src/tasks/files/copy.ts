import { basename } from 'node:path';
import type * as z from 'zod';
import { statSync } from '../../model/files/reads.ts';
import { bytesFromText } from '../../model/text/bytes-as-text.ts';
import { KplayError } from '../../model/errors.ts';
import type { Controller, Plain } from '../../model/module.ts';
import { joinLiteral } from '../../hosts/shell/path.ts';
import { toJson } from '../../ansible/value/json.ts';
import { fromPlain } from '../../ansible/value/value.ts';
import { any, argsOf, bool, mode, optional, path, str } from '../arguments/args.ts';
import { attributeArgs, type Attributes } from './attributes.ts';
import { definePrepared } from '../arguments/define.ts';
import { writesPathIn } from '../arguments/writes.ts';
import { octal } from '../arguments/mode.ts';
import {
  copySteps,
  type CopyRequest,
  type CopyPlan,
  type CopySeen,
  type CopyItem,
  foreseeCopy,
  observeCopy,
  planCopy,
  copyResult,
} from './copy-plan.ts';
import { observeRemoteCopy, planRemoteCopy, type RemoteCopy, type RemoteCopySeen } from './remote-copy.ts';
import { treeCopySteps, treeCopyResult, type TreePlan } from './remote-tree.ts';
import { readSource, requireChecksum, bytesSource, walkTree } from './content-source.ts';

const args = argsOf(() => ({
  dest: path.describe('Destination on the host. If it is a directory or ends with a slash, the source is copied into it.'),
  src: optional(path).describe("File or directory on the controller. With a trailing slash, only the directory's contents are copied."),
  content: any.optional().describe('Content to write, instead of `src`. Lists and mappings are written as JSON.'),
  backup: bool.default(false).describe('Keep a timestamped backup next to the file.'),
  force: bool.default(true).describe('Replace existing files. If false, copy only files that are missing.'),
  directory_mode: optional(mode).describe('Permissions of newly created directories.'),
  remote_src: bool.default(false).describe('`src` is on the host.'),
  follow: bool.default(false).describe('Follow a symlink at `dest` instead of replacing it.'),
  local_follow: optional(bool).describe('Follow symlinks in the source. Unset: true, or false with `remote_src`.'),
  checksum: optional(str).describe('Expected SHA-1 checksum of the source.'),
  validate: optional(str).describe(
    'Command that validates the new file, with %s for its path. The file is replaced only if the command succeeds.',
  ),
  decrypt: bool.default(true).describe('Decrypt the source if it is encrypted with Ansible Vault.'),
  ...attributeArgs,
}));
type Args = z.output<typeof args>;

const contentCopy = (params: Args, content: Plain): readonly CopyItem[] => {
  if (params.dest.endsWith('/')) throw new KplayError('E_ARGS', 'can not use content with a dir as dest');
  const text = content !== null && typeof content === 'object' ? toJson(fromPlain(content)) : str.parse(content);
  // Ansible puts it into a temporary file, whose permissions it then preserves.
  const attributes = params.mode === 'preserve' ? { ...params, mode: '0600' } : params;
  const source = bytesSource(bytesFromText(text));
  requireChecksum(params.checksum, source.sha1, 'content');
  return [{ kind: 'file', path: params.dest, source, attributes }];
};

/** `preserve` is the source's own permissions. */
const preserved = <Params extends Attributes>(params: Params, from: string): Attributes =>
  params.mode === 'preserve' ? { ...params, mode: octal(statSync(from).mode & 0o7777) } : params;

const fileCopy = async (params: Args, from: string, name: string, controller: Controller): Promise<CopyItem> => {
  const source = await readSource(from, controller, params.decrypt);
  requireChecksum(params.checksum, source.sha1, from);
  const attributes = preserved(params, from);
  const item = { kind: 'file', source, attributes, name: from } as const;
  if (!params.dest.endsWith('/')) return { ...item, path: params.dest, inside: joinLiteral(params.dest, `/${name}`) };
  return { ...item, path: joinLiteral(params.dest, name), directories: { ...params, mode: params.directory_mode } };
};

const treeCopy = async (params: Args, from: string, whole: boolean, controller: Controller): Promise<readonly CopyItem[]> => {
  const dest = params.dest.endsWith('/') ? params.dest : `${params.dest}/`;
  const top = whole ? `${basename(from)}/` : '';
  const { files, directories, links } = await walkTree(from, params.local_follow ?? true);
  const within: Args = { ...params, dest };
  const copied: CopyItem[] = [];
  // One after another: a large tree has more files than a process may open at once.
  for (const file of files) copied.push(await fileCopy(within, file.from, top + file.to, controller));
  const { mode: fileMode, ...owned } = params;
  const linkMode = fileMode === 'preserve' ? {} : { mode: fileMode };
  return [
    ...copied,
    ...directories.map((to): CopyItem => ({
      kind: 'directory',
      path: joinLiteral(dest, top + to),
      attributes: { ...owned, mode: params.directory_mode },
    })),
    ...links.map(({ target, to }): CopyItem => ({
      kind: 'link',
      path: joinLiteral(dest, top + to),
      target,
      attributes: { ...owned, ...linkMode },
      follow: directories.length === 0,
    })),
  ];
};

const isDirectory = (from: string): boolean => {
  try {
    return statSync(from).isDirectory();
  } catch (cause) {
    throw new KplayError('E_FILE', `could not find src=${from}`, { cause });
  }
};

const prepare = async (params: Args, controller: Controller): Promise<CopyRequest | RemoteCopy> => {
  const { src, content, dest } = params;
  if (content !== undefined && content !== null) {
    if (src) throw new KplayError('E_ARGS', 'src and content are mutually exclusive');
    return { params, items: contentCopy(params, content) };
  }
  if (src === undefined || src === '') throw new KplayError('E_ARGS', 'src (or content) is required');
  if (params.remote_src) return { params: { ...params, src } };
  const from = controller.find(src.replace(/(?<=[^/])\/+$/, ''), 'files');
  if (!isDirectory(from)) return { params, items: [await fileCopy(params, from, basename(from), controller)] };
  const items = await treeCopy(params, from, !src.endsWith('/'), controller);
  // Ansible reports on a directory's only file as if the task had named it.
  if (items.length === 1 && items[0]?.kind === 'file') return { params, items };
  const follow = params.follow && !items.some(({ kind }) => kind === 'directory');
  return { params: { ...params, follow }, items, tree: { src: from, dest: dest.endsWith('/') ? dest : `${dest}/` } };
};

/** ansible.builtin.copy. */
export const copy = definePrepared<CopySeen | RemoteCopySeen, CopyRequest | RemoteCopy, CopyPlan | TreePlan>()({
  name: 'copy',
  contents: ['content'],
  summary: 'Copy files and directories to the host, or write text into a file.',
  reach: 'host',
  writes: writesPathIn('dest'),
  args,
  aliases: { attr: 'attributes' },
  missingMessage: 'dest is required',
  prepare,
  observe: (copies, mode) => ('items' in copies ? observeCopy(copies, mode) : observeRemoteCopy(copies, mode)),
  analyze: (copies, seen, mode) =>
    'items' in copies ? planCopy(copies, seen as CopySeen, mode) : planRemoteCopy(copies, seen as RemoteCopySeen, mode),
  act: (_copies, _seen, plan) => ('items' in plan ? copySteps(plan) : treeCopySteps(plan)),
  simulate: (_copies, _seen, plan) => ('items' in plan ? foreseeCopy(plan) : undefined),
  result: (_copies, _seen, plan, outputs) => ('items' in plan ? copyResult(plan, outputs) : treeCopyResult(plan, outputs)),
});
