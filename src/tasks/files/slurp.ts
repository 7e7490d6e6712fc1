import { dirname } from 'node:path/posix';
import { KplayError } from '../../model/errors.ts';
import { content } from '../../hosts/probes/content.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { argsOf, path } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';

const args = argsOf(() => ({ src: path.describe('File on the host.') }));

/** ansible.builtin.slurp. */
export const slurp = defineModule<{ at: Stat; bytes: Buffer | undefined; folder: Stat }>()({
  name: 'slurp',
  summary: 'Return the content of a file, in base64.',
  reach: 'host',
  args,
  aliases: { path: 'src' },
  observe: ({ src }) => ({
    at: { kind: stat, subject: src },
    bytes: { kind: content, subject: src },
    folder: { kind: stat, subject: dirname(src) },
  }),
  analyze: (_given, { at, bytes, folder: { target: folder } }) => {
    const fail = (why: string): never => {
      throw new KplayError('E_STATE', `${why}: ${at.path}`);
    };
    if (at.target !== undefined && !at.access.read) fail('file is not readable');
    if (at.target?.type === 'directory') fail('source is a directory and must be a file');
    if (at.parent !== undefined && folder?.type !== 'directory')
      throw new KplayError('E_STATE', `unable to slurp file: [Errno 20] Not a directory: '${at.path}'`);
    if (bytes === undefined) fail(at.parent?.execute === false ? 'file is not readable' : 'file not found');
    return [];
  },
  act: () => [],
  result: (_given, { at, bytes = Buffer.alloc(0) }) => ({
    changed: false,
    content: bytes.toString('base64'),
    source: at.path,
    encoding: 'base64',
  }),
});
