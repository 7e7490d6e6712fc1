import { createHash, randomUUID } from 'node:crypto';
import { chmod, readFile, realpath, rename, rm, stat as statFile, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { umask } from 'node:process';
import { basename, dirname, join, normalize, resolve } from 'node:path';
import type * as z from 'zod';
import { fsPath } from '../../model/text/bytes-as-text.ts';
import { checkLimit } from '../../model/limits/limits.ts';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { KplayError } from '../../model/errors.ts';
import type { ActionContext, Fields } from '../../model/module.ts';
import { largeContent } from '../../hosts/probes/content.ts';
import { sha256 } from '../../hosts/probes/digest.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { argsOf, bool, path, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({
  src: path.describe('File on the host.'),
  dest: str.describe(
    "Directory on the controller; the file is saved as DEST/HOST/SRC. With `flat`, the file's path, or its directory if it ends with a slash.",
  ),
  flat: bool.default(false).describe('Do not add the host name and the source path to `dest`.'),
  fail_on_missing: bool.default(true).describe('Fail if the file does not exist.'),
  validate_checksum: bool.default(true).describe('Verify the checksum of the fetched file.'),
}));
type Args = z.output<typeof args>;

/** Relative to the playbook, as Ansible's path_dwim. */
const absolute = (dest: string, context: ActionContext): string => {
  const home = dest.replace(/^~(?=\/|$)/, () => homedir());
  return resolve(String(context.variable('playbook_dir') ?? '.'), home);
};
const isDirectory = async (dest: string): Promise<boolean> =>
  statFile(fsPath(dest)).then(
    info => info.isDirectory(),
    () => false,
  );

const destination = async ({ dest, flat }: Args, source: string, context: ActionContext): Promise<string> => {
  const root = absolute(dest, context);
  if (!flat) return normalize(`${root}/${context.host}/${source}`);
  if (!dest.endsWith('/')) {
    if (await isDirectory(root))
      throw new KplayError('E_STATE', 'dest is an existing directory, use a trailing slash if you want to fetch src into that directory');
    return root;
  }
  const file = join(root, basename(source));
  if (await isDirectory(file))
    throw new KplayError(
      'E_STATE',
      `calculated dest '${file}' is an existing directory, use another path that does not point to an existing directory`,
    );
  return file;
};

/** The controller's present file; undefined if there is none. */
const readIfThere = async (dest: string): Promise<Buffer | undefined> => {
  try {
    return await readFile(fsPath(dest));
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new KplayError('E_FILE', `could not read ${dest}`, { cause });
  }
};
/** Writes a new file beside the old one and renames it, so that an interrupted run leaves no partial file. The old file's permissions stay. */
const replaceFile = async (dest: string, bytes: Buffer, bits: number): Promise<void> => {
  const fresh = fsPath(join(dirname(dest), `.${randomUUID()}`));
  try {
    makeDirectory(dirname(dest));
    const real = await realpath(fsPath(dest), 'buffer').catch(() => fsPath(dest));
    const old = await statFile(real).catch(() => undefined);
    await writeFile(fresh, bytes, { mode: 0o600 });
    await chmod(fresh, old ? old.mode & 0o7777 : bits & ~umask());
    await rename(fresh, real);
  } catch (cause) {
    await rm(fresh, { force: true });
    throw new KplayError('E_FILE', `Failed to fetch the file: ${String(cause)}`, { cause });
  }
};
const hex = (algorithm: string, bytes: Buffer): string => createHash(algorithm).update(bytes).digest('hex');

const missing = ({ fail_on_missing }: Args, file: string, failure: string, ignored: string): Fields => {
  if (fail_on_missing) throw new KplayError('E_STATE', failure);
  return { file, changed: false, msg: ignored };
};

/** ansible.builtin.fetch: files from hosts, kept on the controller. Nothing travels that is there already. */
export const fetch = defineAction({
  name: 'fetch',
  usesHost: true,
  missingMessage: 'src and dest are required',
  summary: 'Copy a file from the host to the controller.',
  args,
  async run(params, context) {
    if (context.check) return { skipped: true, msg: 'check mode not (yet) supported for this module' };
    const { at, digest } = await context.observe<{ at: Stat; digest: string | undefined }>({
      at: { kind: stat, subject: params.src },
      digest: { kind: sha256, subject: params.src },
    });
    const source = at.path;
    const GONE = 'the remote file does not exist, not transferring, ignored';
    const DIRECTORY = 'remote file is a directory, fetch cannot work on directories';
    if (at.target === undefined) return missing(params, source, GONE, GONE);
    if (at.target.type === 'directory') return missing(params, source, DIRECTORY, `${DIRECTORY}, not transferring, ignored`);
    if (digest === undefined) return missing(params, source, `file is not readable: ${source}`, `file is not readable: ${source}`);

    checkLimit('E_LIMIT', 'transfer', `the size of ${source}`, at.target.sizeBytes);

    const dest = await destination(params, source, context);
    const old = await readIfThere(dest);
    if (old && hex('sha256', old) === digest)
      return { changed: false, md5sum: hex('md5', old), file: source, dest, checksum: hex('sha1', old) };
    const bytes = (await context.observe<Buffer | undefined>({ kind: largeContent, subject: params.src })) ?? Buffer.alloc(0);
    if (params.validate_checksum && hex('sha256', bytes) !== digest)
      throw new KplayError('E_STATE', 'checksum mismatch', {
        detail: `${source} changed while it was fetched`,
        hint: 'run the task again',
      });
    // The permissions that sftp would create the file with.
    await replaceFile(dest, bytes, context.viaSftp() ? (at.target.bits & 0o777) | 0o200 : 0o666);
    const checksum = hex('sha1', bytes);
    return { changed: true, md5sum: hex('md5', bytes), dest, remote_md5sum: null, checksum, remote_checksum: checksum };
  },
});
