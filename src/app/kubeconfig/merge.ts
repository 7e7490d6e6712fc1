import { chmodSync, lstatSync, readFileSync, readlinkSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { type ClusterAccess, type Kubeconfig, mergedKubeconfig, parseKubeconfig, refuseCollision } from '../../cluster/kubeconfig.ts';
import { KplayError } from '../../model/errors.ts';
import { fileAt } from '../../model/files/file-at.ts';
import { PRIVATE, replaceFile } from '../../model/files/replace-file.ts';
import type { System } from '../system.ts';

const MAX_LINKS = 40;

/** Adds or updates the cluster in the user's kubeconfig, and returns that file and the current context that was set before, if any. */
export const mergeKubeconfig = (
  access: ClusterAccess,
  { env, cwd }: Pick<System, 'env' | 'cwd'>,
): { readonly file: string; readonly current: string | undefined } => {
  const listed = (env['KUBECONFIG'] ?? '').split(':').filter(path => path !== '');
  const files = listed.length > 0 ? listed.map(path => resolve(cwd, path)) : [join(env['HOME'] || homedir(), '.kube/config')];
  // As kubectl chooses where to write (client-go, PathOptions.GetDefaultFilename).
  const file = files.find(path => fileAt(path)) ?? files.at(-1)!;
  using _lock = lock(file);
  // kubectl reads all files as one, so the new entries must not hide those of a later file either.
  const configs = files.map(read);
  for (const config of configs) refuseCollision(config, access, path => textOf(resolve(dirname(config.file), path)));
  const current = configs.map(({ config }) => config['current-context']).find(Boolean) ?? undefined;
  const text = mergedKubeconfig(configs[files.indexOf(file)]!, access, current === undefined);
  const target = writing(file, () => {
    const path = linkTarget(file);
    // Before the key is written. The new file inherits this mode and the owner.
    if (fileAt(path)) chmodSync(path, PRIVATE);
    return path;
  });
  replaceFile(target, text, 'old');
  return { file, current };
};

const read = (file: string): Kubeconfig => parseKubeconfig(textOf(file), file);

/** Empty if there is no such file. */
const textOf = (file: string): string => {
  if (fileAt(file)?.isFile() === false) throw new KplayError('E_FILE', `${file} is not a regular file`, { hint: 'check KUBECONFIG' });
  try {
    return readFileSync(file, 'utf8');
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return '';
    throw new KplayError('E_FILE', `${file} cannot be read`, { cause });
  }
};

/** Also resolves a link whose target does not exist yet. */
const linkTarget = (path: string, depth = 0): string =>
  depth < MAX_LINKS && lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()
    ? linkTarget(resolve(realpathSync(dirname(path)), readlinkSync(path)), depth + 1)
    : path;

/** The lock that kubectl takes before it writes. */
const lock = (file: string): Disposable => {
  const path = `${file}.lock`;
  writing(file, () => makeDirectory(dirname(file), 0o700));
  try {
    writeFileSync(path, '', { flag: 'wx' });
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'EEXIST') throw new KplayError('E_FILE', `${file} cannot be written`, { cause });
    throw new KplayError('E_BUSY', `another program is writing ${file}`, { hint: `try again. If none is, remove ${path}` });
  }
  return { [Symbol.dispose]: () => rmSync(path, { force: true }) };
};

const writing = <T>(file: string, work: () => T): T => {
  try {
    return work();
  } catch (cause) {
    throw new KplayError('E_FILE', `${file} cannot be written`, { cause });
  }
};
