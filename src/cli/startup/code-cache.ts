import type { Stats } from 'node:fs';
import type { Script } from 'node:vm';
import { makeDirectory } from '../../model/files/make-directory.ts';

// Not imported, for the reason given in main.ts.
const builtin = process.getBuiltinModule;
const fs = builtin('node:fs');

/** Making the code to compare it with what is cached takes some hundredths of a second, so that is done only this often, */
const COMPARE_EVERY_MS = 10 * 60_000;
/** or when V8's heap space for code has grown by this factor: then this process did something that earlier ones did not. */
const GROWTH_TO_COMPARE = 1.25;
/** The cached code is replaced when there is more of it by this factor. */
const GROWTH_TO_REPLACE = 1.05;
/** An entry that was not compared for so long belongs to a version that nobody runs any more. */
const STALE_MS = 30 * 86_400_000;

interface CacheEntry {
  readonly sizeBytes: number;
  /** V8's heap space for code in the process that wrote the entry. */
  readonly codeSpaceBytes: number;
  readonly comparedAtMs: number;
}

/**
 * Loads a CommonJS file of ASCII text with the code that V8 compiled of it in earlier processes.
 *
 * V8 compiles a function when it is first called. Node.js' own compile cache is written before any was, and lacks most of what a run calls. This one is written
 * when the process ends, of what was called so far (https://nodejs.org/api/vm.html#scriptcreatecacheddata).
 *
 * It stays because it pays: a converged run of bench/playbooks/files.yml on ten hosts takes about 20 % less time than with `module.enableCompileCache`.
 *
 * `directories` lead from one that exists down to the one for entries, which is made if it is missing; without them nothing is cached. As cached code is run, all of
 * them have to belong to this user alone.
 */
export const loadWithCodeCache = (file: string, directories: readonly string[]): unknown => {
  const { basename, dirname } = builtin('node:path');
  const vm = builtin('node:vm');
  const key = cacheKeyOf(file);
  const entryFile = `${directories.at(-1)}/${basename(file)}-${key}`;
  const [data, entry] = undefinedOnError(() => (areOwnDirectories(directories) ? readEntry(entryFile) : undefined)) ?? [];
  const source = `(function (exports, require, module, __filename, __dirname) {${fs.readFileSync(file, 'latin1')}\n})`;
  const script = new vm.Script(source, { filename: file, ...(data && { cachedData: data }) });
  const accepted = script.cachedDataRejected === false ? entry : undefined;
  process.once('exit', () => undefinedOnError(() => saveCode(script, accepted, directories, entryFile)));
  const module = { exports: {} };
  const run = script.runInThisContext() as (...named: readonly unknown[]) => void;
  run(module.exports, builtin('node:module').createRequire(file), module, file, dirname(file));
  return module.exports;
};

/** V8 itself only checks that the text is as long, and that its own version and options are the same. */
const cacheKeyOf = (file: string): string => {
  const tag = builtin('node:v8').cachedDataVersionTag().toString(36);
  const changed = Math.floor(fs.statSync(file).mtimeMs).toString(36);
  return [process.version, process.arch, tag, changed].join('-');
};

/** Where the home cannot be written to, the disk is full or another process removes a file, everything is compiled as it is the first time. */
const undefinedOnError = <T>(work: () => T): T | undefined => {
  try {
    return work();
  } catch {
    return undefined;
  }
};

/** The first directory, a home, may be a link; below it links are refused. */
const areOwnDirectories = ([base, ...below]: readonly string[]): boolean => {
  if (base === undefined) return false;
  const stats = [fs.statSync(base), ...below.map(directory => fs.lstatSync(directory, { throwIfNoEntry: false }))];
  return stats.every(stat => stat === undefined || (stat.isDirectory() && isOwn(stat)));
};
/** It is this user's, and nobody else may write to it. */
const isOwn = ({ uid, mode }: Stats): boolean => uid === process.geteuid?.() && (mode & 0o022) === 0;

/** Where things are in an entry: first comes a checksum of all the rest, as one wrong bit in V8's data would crash the process. */
const OFFSETS = { codeSpace: 4, data: 12 };
const checksum = (bytes: Buffer): number => builtin('node:zlib').crc32(bytes.subarray(OFFSETS.codeSpace));

const readEntry = (path: string): readonly [data: Buffer, entry: CacheEntry] | undefined => {
  const { O_RDONLY, O_NOFOLLOW, O_NONBLOCK } = fs.constants;
  const file = fs.openSync(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
  try {
    const stat = fs.fstatSync(file);
    if (!stat.isFile() || !isOwn(stat)) return undefined;
    const bytes = fs.readFileSync(file);
    if (bytes.length < OFFSETS.data || bytes.readUInt32LE() !== checksum(bytes)) return undefined;
    const data = bytes.subarray(OFFSETS.data);
    return [data, { sizeBytes: data.length, codeSpaceBytes: bytes.readDoubleLE(OFFSETS.codeSpace), comparedAtMs: stat.mtimeMs }];
  } finally {
    fs.closeSync(file);
  }
};

const saveCode = (script: Script, cached: CacheEntry | undefined, directories: readonly string[], entryFile: string): void => {
  const now = new Date();
  const heapSpaces = builtin('node:v8').getHeapSpaceStatistics();
  const codeSpaceBytes = heapSpaces.find(space => space.space_name === 'trusted_space')?.space_used_size ?? 0;
  const isRecent = cached && Math.abs(now.getTime() - cached.comparedAtMs) < COMPARE_EVERY_MS;
  if (isRecent && codeSpaceBytes < cached.codeSpaceBytes * GROWTH_TO_COMPARE) return;
  if (!areOwnDirectories(directories)) return;
  const data = script.createCachedData();
  if (cached && data.length <= cached.sizeBytes * GROWTH_TO_REPLACE) return fs.lutimesSync(entryFile, now, now);
  const directory = directories.at(-1)!;
  makeDirectory(directory, 0o700);
  writeEntry(entryFile, codeSpaceBytes, data);
  for (const name of fs.readdirSync(directory)) undefinedOnError(() => removeStale(`${directory}/${name}`, now.getTime()));
};

const writeEntry = (entryFile: string, codeSpaceBytes: number, data: Buffer): void => {
  const bytes = Buffer.concat([Buffer.alloc(OFFSETS.data), data]);
  bytes.writeDoubleLE(codeSpaceBytes, OFFSETS.codeSpace);
  bytes.writeUInt32LE(checksum(bytes));
  const temporaryFile = `${entryFile}.${process.pid}`;
  try {
    fs.writeFileSync(temporaryFile, bytes, { mode: 0o600, flag: 'wx' });
    fs.renameSync(temporaryFile, entryFile);
  } finally {
    fs.rmSync(temporaryFile, { force: true });
  }
};

const removeStale = (file: string, nowMs: number): void => {
  if (nowMs - fs.lstatSync(file).mtimeMs > STALE_MS) fs.unlinkSync(file);
};
