import { basename } from 'node:path';
import type * as z from 'zod';
import { stat as statFile } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import type { Controller } from '../../model/module.ts';
import { joinLiteral } from '../../hosts/shell/path.ts';
import { argsOf, bool, mode, optional, path, str } from '../arguments/args.ts';
import { attributeArgs } from './attributes.ts';
import { copySteps, type CopyRequest, type CopyPlan, type CopySeen, foreseeCopy, observeCopy, planCopy, copyResult } from './copy-plan.ts';
import { definePrepared } from '../arguments/define.ts';
import { writesPathIn } from '../arguments/writes.ts';
import { encodeText } from '../arguments/encoding.ts';
import { octal } from '../arguments/mode.ts';
import { bytesSource } from './content-source.ts';

const args = argsOf(() => ({
  src: str.describe('Template on the controller, UTF-8.'),
  dest: path.describe('Destination on the host. If it is a directory or ends with a slash, the file is written into it.'),
  backup: bool.default(false).describe('Keep a timestamped backup next to the file.'),
  force: bool.default(true).describe('Replace existing files. If false, copy only files that are missing.'),
  follow: bool.default(false).describe('Follow a symlink at `dest` instead of replacing it.'),
  directory_mode: optional(mode).describe('Permissions of newly created directories.'),
  validate: optional(str).describe(
    'Command that validates the new file, with %s for its path. The file is replaced only if the command succeeds.',
  ),
  remote_src: bool
    .default(false)
    .refine(isRemote => !isRemote, 'a template on the host is not supported: fetch it first')
    .describe('Only false: templates are always on the controller.'),
  newline_sequence: str.default('\n').describe('Line ending: \\n, \\r or \\r\\n.'),
  trim_blocks: bool.default(true).describe('Remove the first newline after a block tag.'),
  lstrip_blocks: bool.default(false).describe('Remove spaces and tabs before a block tag.'),
  variable_start_string: optional(str).describe('Delimiter to use instead of {{.'),
  variable_end_string: optional(str).describe('Delimiter to use instead of }}.'),
  block_start_string: optional(str).describe('Delimiter to use instead of {%.'),
  block_end_string: optional(str).describe('Delimiter to use instead of %}.'),
  comment_start_string: optional(str).describe('Delimiter to use instead of {#.'),
  comment_end_string: optional(str).describe('Delimiter to use instead of #}.'),
  output_encoding: str
    .default('utf-8')
    .describe(
      'Output encoding: a UTF, ISO 8859, Windows-125x or KOI8 encoding, by its name in Python. utf-8-sig, utf-16 and utf-32 write a BOM.',
    ),
  ...attributeArgs,
}));
type Args = z.output<typeof args>;

const NEWLINES: Readonly<Record<string, string>> = { '\n': '\n', '\r': '\r', '\r\n': '\r\n', '\\n': '\n', '\\r': '\r', '\\r\\n': '\r\n' };

/** Set values only: an absent option is the renderer's own. */
const delimiters = (params: Args) => ({
  ...(params.variable_start_string !== undefined && { variableStart: params.variable_start_string }),
  ...(params.variable_end_string !== undefined && { variableEnd: params.variable_end_string }),
  ...(params.block_start_string !== undefined && { blockStart: params.block_start_string }),
  ...(params.block_end_string !== undefined && { blockEnd: params.block_end_string }),
  ...(params.comment_start_string !== undefined && { commentStart: params.comment_start_string }),
  ...(params.comment_end_string !== undefined && { commentEnd: params.comment_end_string }),
});

const prepare = async (params: Args, controller: Controller): Promise<CopyRequest> => {
  const newlineSequence = NEWLINES[params.newline_sequence];
  if (newlineSequence === undefined) throw new KplayError('E_ARGS', 'newline_sequence needs to be one of: \\n, \\r or \\r\\n');
  const from = controller.find(params.src, 'templates');
  const text = await controller.render(from, {
    named: params.src,
    destination: params.dest,
    trimBlocks: params.trim_blocks,
    lstripBlocks: params.lstrip_blocks,
    newlineSequence,
    ...delimiters(params),
  });
  const attributes = params.mode === 'preserve' ? { ...params, mode: octal((await statFile(from)).mode & 0o7777) } : params;
  const source = controller.shared(encodeText(text, params.output_encoding), bytesSource);
  const item = { kind: 'file', source, attributes, name: from } as const;
  const name = basename(from);
  if (!params.dest.endsWith('/')) return { params, items: [{ ...item, path: params.dest, inside: joinLiteral(params.dest, `/${name}`) }] };
  return { params, items: [{ ...item, path: joinLiteral(params.dest, name), directories: { ...params, mode: params.directory_mode } }] };
};

/** ansible.builtin.template: a template of the controller, rendered with the task's variables and placed as copy does. */
export const template = definePrepared<CopySeen, CopyRequest, CopyPlan>()({
  name: 'template',
  summary: 'Render a template into a file on the host.',
  reach: 'host',
  writes: writesPathIn('dest'),
  args,
  aliases: { attr: 'attributes' },
  missingMessage: 'src and dest are required',
  prepare,
  observe: observeCopy,
  analyze: planCopy,
  act: (_copies, _seen, plan) => copySteps(plan),
  simulate: (_copies, _seen, plan) => foreseeCopy(plan),
  result: (_copies, _seen, plan, outputs) => copyResult(plan, outputs),
});
