import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { LIMITS, limitError } from '../../model/limits/limits.ts';
import { globSync, lstatSync, readFileSync, realpathSync, statSync } from '../../model/files/reads.ts';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { KplayError } from '../../model/errors.ts';
import type { Clock } from '../../model/clock.ts';
import { evaluationError, messageOf } from '../value/errors.ts';
import { isVaulted } from '../vault/envelope.ts';
import { Vault } from '../vault/vault.ts';
import { fileVariables } from './file-variables.ts';
import type { FileKind, TemplateIo } from './io.ts';
import { webRequest } from './web-request.ts';

/** What templates need beside the controller's file system and processes. */
export type ControllerIoOptions = Pick<TemplateIo, 'parseYaml' | 'parseYamlAll' | 'hostNames'> & {
  readonly clock: Pick<Clock, 'now'>;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly vault?: Vault;
  /** Ansible's ansible_managed, with its `{file}`, `{host}`, `{uid}` and `%` of strftime. */
  readonly managed?: string | undefined;
};

const isMissing = (error: unknown): boolean =>
  error instanceof Error &&
  'code' in error &&
  (error.code === 'ENOENT' || error.code === 'ENOTDIR' || error.code === 'EACCES' || error.code === 'ELOOP');

const kind = (path: string, follow: boolean): FileKind | undefined => {
  try {
    const found = follow ? statSync(path) : lstatSync(path);
    if (found.isSymbolicLink()) return 'link';
    return found.isFile() ? 'file' : found.isDirectory() ? 'directory' : 'other';
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw error;
  }
};
/** Python's os.path.ismount: on another device than its parent, or the same directory as it. */
const isMount = (path: string): boolean => {
  if (kind(path, false) !== 'directory') return false;
  const [own, parent] = [statSync(path), statSync(join(realPath(path), '..'))];
  return own.dev !== parent.dev || own.ino === parent.ino;
};
const readFile = (path: string): Buffer => {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new KplayError('E_FILE', `cannot read ${path}: ${messageOf(error)}`, { cause: error });
  }
};
const realPath = (path: string): string => {
  try {
    return realpathSync(path);
  } catch (error) {
    if (isMissing(error)) return resolve(path);
    throw error;
  }
};
const pipe = (command: string, cwd: string, lookup: string): string => {
  const call = `lookup_plugin.${lookup}(${command})`;
  const done = spawnSync('/bin/sh', ['-c', command], {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    maxBuffer: LIMITS.output.max,
  });
  if ((done.error as NodeJS.ErrnoException | undefined)?.code === 'ENOBUFS')
    throw limitError('E_TEMPLATE', 'output', `the output of ${call}`);
  if (done.error) throw evaluationError(`${call} failed: ${done.error.message}`);
  if (done.status !== 0) throw evaluationError(`${call} returned ${done.status ?? done.signal}`);
  return done.stdout;
};

const RANDOM_STEPS = 2 ** 47;

/** The controller's own files, processes and clock, for templates. */
export const controllerIo = ({ clock, env, vault = new Vault(), managed, ...services }: ControllerIoOptions): TemplateIo => ({
  ...services,
  kind,
  realPath,
  isMount,
  pipe,
  readFile: path => vault.plain(readFile(path), path),
  isVaulted: path => isVaulted(readFile(path)),
  writeSecret(path, text) {
    makeDirectory(dirname(path), 0o700);
    writeFileSync(path, text, { mode: 0o600 });
  },
  aboutFile: fileVariables(managed),
  glob: pattern => globSync(pattern),
  env: name => env[name],
  fetch: request => webRequest(request, env),
  now: () => clock.now(),
  random: () => randomInt(RANDOM_STEPS) / RANDOM_STEPS,
});
