import { chmod, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { cached, keyOf } from './cache.ts';
import type { Lab } from '../lab.ts';
import { requirePrerequisites } from '../prerequisites.ts';
import type { Variables } from '../run.ts';
import { run } from '../run.ts';
import { goCompiler } from './toolchain.ts';

/** Programs that are compiled from published Go modules. */
export interface GoPrograms {
  readonly module: string;
  readonly version: string;
  /** Modules of the same repository that are published under the same version. */
  readonly siblings?: readonly string[];
  /** Version under which the modules of Kubernetes' `staging` directory are published. */
  readonly stagingVersion?: string;
  /** Further lines of the go.mod. */
  readonly directives?: readonly string[];
  /** Package of each program, by the program's name; `.` is `main`. */
  readonly packages: Readonly<Record<string, string>>;
  /** Packages whose tests are compiled into a program, by the program's name. */
  readonly tests?: Readonly<Record<string, string>>;
  /** Replacements in the module's source, for what the lab's kernel lacks. */
  readonly patches?: readonly Patch[];
  /** Texts of the module that go beside the programs, by the name of the file that has them one after another. */
  readonly texts?: Readonly<Record<string, readonly string[]>>;
  /** Files and directories of the module that go beside the programs, by their name there. */
  readonly copies?: Readonly<Record<string, string>>;
  /** Source file in the module of each program that is written in C, by the program's name. */
  readonly cSources?: Readonly<Record<string, string>>;
  /** Text of a main package of our own. */
  readonly main?: string;
  /** Values of string variables, by import path and name. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Build tags, by which some programs leave out what takes long to compile. */
  readonly tags?: readonly string[];
  /** Parts of it are written in C. */
  readonly cgo?: boolean;
  /** C libraries that it links, by their names in pkg-config. */
  readonly libraries?: readonly string[];
}

export interface Patch {
  readonly path: string;
  /** Every occurrence is replaced. */
  readonly from: string;
  readonly to: string;
}

/** What `go mod edit -json` tells of a module's go.mod, as far as it matters here. */
export interface GoMod {
  readonly Go: string;
  readonly Replace?: readonly { readonly Old: { readonly Path: string }; readonly New: { readonly Path: string } }[] | null;
}

/** The directory with the programs, all of them static; compiles them if the cache has none. */
export const goPrograms = (lab: Lab, programs: GoPrograms, progress: (line: string) => void): Promise<string> => {
  const cache = join(lab.cacheDir, 'go');
  return cached(join(cache, `programs-${keyOf(programs)}`), async (directory, scratch) => {
    const { module, version, packages, tests = {}, patches, texts = {}, cSources, main, cgo } = programs;
    if (cgo || cSources) await requirePrerequisites(['gcc']);
    for (const library of programs.libraries ?? []) await requireLibrary(library);
    const compiler = await goCompiler(lab);
    progress(`compiling ${Object.keys({ ...packages, ...tests }).join(', ')} from ${module} ${version} (once, some minutes)`);
    const variables = { ...variablesIn(cache), CGO_ENABLED: cgo ? '1' : '0' };
    const go = (...args: readonly string[]): Promise<string> => run(compiler, args, scratch, variables);
    const source = JSON.parse(await go('mod', 'download', '-json', `${module}@${version}`)) as { GoMod: string; Dir: string };
    const published = JSON.parse(await go('mod', 'edit', '-json', source.GoMod)) as GoMod;
    await writeFile(join(scratch, 'go.mod'), goModOf(programs, published));
    if (patches) await go('mod', 'edit', `-replace=${module}=${await patchedCopy(source.Dir, join(scratch, 'patched'), patches)}`);
    if (main !== undefined) await writeFile(join(scratch, 'main.go'), main);
    for (const [name, path] of Object.entries(packages)) await go('build', ...flagsOf(programs), '-o', join(directory, name), path);
    for (const [name, path] of Object.entries(tests))
      await go('test', '-c', '-vet=off', ...flagsOf(programs), '-o', join(directory, name), path);
    for (const [name, path] of Object.entries(cSources ?? {}))
      await run('gcc', ['-Os', '-static', '-s', '-o', join(directory, name), join(source.Dir, path)]);
    for (const [name, path] of Object.entries(programs.copies ?? {})) await copyFromModule(join(source.Dir, path), join(directory, name));
    for (const [name, paths] of Object.entries(texts)) {
      const parts = await Promise.all(paths.map(path => readFile(join(source.Dir, path), 'utf8')));
      await writeFile(join(directory, name), parts.join('---\n'));
    }
  });
};

/** A module's files are read-only, and its scripts are not executable. */
const copyFromModule = async (source: string, copy: string): Promise<void> => {
  await run('cp', ['--recursive', '--no-preserve=mode', source, copy]);
  if (source.endsWith('.sh')) await chmod(copy, 0o755);
};

/** Go refuses to overlay files in its module cache. */
const patchedCopy = async (source: string, copy: string, patches: readonly Patch[]): Promise<string> => {
  await copyFromModule(source, copy);
  for (const { path, from, to } of patches) {
    const text = await readFile(join(copy, path), 'utf8');
    if (!text.includes(from)) throw new KplayError('E_LAB', `cannot patch ${join(source, path)}: it does not contain ${from}`);
    await writeFile(join(copy, path), text.replaceAll(from, to));
  }
  return copy;
};

const requireLibrary = async (name: string): Promise<void> => {
  await requirePrerequisites(['pkg-config']);
  await run('pkg-config', ['--exists', name]).catch((cause: unknown) => {
    throw new KplayError('E_LAB', `${name}-dev is not installed on this machine`, { hint: `apt-get install ${name}-dev`, cause });
  });
};

/** The go.mod of a module that only requires others: what those replace in their own go.mod is not replaced for it (Go Modules Reference). */
export const goModOf = (
  { module, version, siblings = [], stagingVersion, directives = [] }: GoPrograms,
  { Go, Replace }: GoMod,
): string => {
  const staged = stagingVersion === undefined ? [] : (Replace ?? []).filter(({ New }) => New.Path.startsWith('./staging/'));
  return [
    'module programs',
    `go ${Go}`,
    ...[module, ...siblings].map(path => `require ${path} ${version}`),
    ...staged.map(({ Old }) => `replace ${Old.Path} => ${Old.Path} ${stagingVersion}`),
    ...directives,
    '',
  ].join('\n');
};

const flagsOf = ({ variables = {}, tags = [], cgo }: GoPrograms): readonly string[] => {
  const values = Object.entries(variables).map(([name, value]) => `-X ${name}=${value}`);
  const linker = ['-s -w', ...values, ...(cgo ? ['-extldflags -static'] : [])].join(' ');
  // The linker drops debug information, so the compiler need not spend time on it.
  return [
    '-trimpath',
    '-gcflags=all=-dwarf=false',
    `-ldflags=${linker}`,
    `-tags=${[...tags, ...(cgo ? ['netgo', 'osusergo'] : [])].join(',')}`,
  ];
};

// Where modules come from is the machine's affair (GOPROXY, GOSUMDB and their like); where they are kept, and that no other compiler is
// fetched, is the lab's.
const variablesIn = (cache: string): Variables => ({
  GOPATH: cache,
  GOMODCACHE: join(cache, 'mod'),
  GOCACHE: join(cache, 'build'),
  GOFLAGS: '-mod=mod',
  GOTOOLCHAIN: 'local',
  GOWORK: 'off',
  // The compiler collects garbage less often: more memory, less time.
  GOGC: '400',
});
