import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { createGunzip } from 'node:zlib';
import { KplayError } from '../../model/errors.ts';
import { readLimited } from './download.ts';

/** By the first bytes of a file. Node.js reads only gzip itself; for the others this machine's programs are used. */
const FORMATS = [
  ['gzip', /^1f8b/],
  ['bzip2', /^425a683[1-9]/],
  ['xz', /^fd377a585a00/],
] as const;

/** The tar file in a compressed archive; any other is returned as it is. Fails with E_GALAXY. `name` is for messages. */
export const decompress = async (archive: Uint8Array, name: string): Promise<Uint8Array> => {
  const start = Buffer.from(archive.subarray(0, 6)).toString('hex');
  const [format] = FORMATS.find(([, magic]) => magic.test(start)) ?? [];
  if (format === undefined) return archive;
  const unpacked = `${name}, unpacked,`;
  try {
    return await (format === 'gzip' ? readLimited(createGunzip().end(archive), unpacked) : byProgram(format, archive, unpacked));
  } catch (cause) {
    if (cause instanceof KplayError) throw cause;
    const { code, message } = cause as NodeJS.ErrnoException;
    if (code !== 'ENOENT') throw new KplayError('E_GALAXY', `cannot unpack ${name}: not a tar archive (${format}: ${message})`);
    throw new KplayError('E_GALAXY', `${name} is compressed with ${format}, which is not installed on this machine`, {
      hint: `install ${format}, or use a .tar.gz`,
    });
  }
};

const byProgram = async (program: string, input: Uint8Array, name: string): Promise<Buffer> => {
  const child = spawn(program, ['-dc']);
  // A program that stops reading has failed, which its status shows.
  child.stdin.on('error', () => undefined).end(input);
  try {
    const [output, stderr, [code]] = await Promise.all([readLimited(child.stdout, name), text(child.stderr), once(child, 'close')]);
    if (code !== 0) throw new Error(stderr.trim().split('\n')[0]);
    return output;
  } finally {
    child.kill();
  }
};
