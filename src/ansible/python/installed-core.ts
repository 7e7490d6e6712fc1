import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { isExecutable } from '../../model/program.ts';
import { ansibleVersion } from './finder.ts';
import { headOf, shebangInterpreter } from './interpreter.ts';

/** The ansible-core behind the program `ansible` on PATH, read from its files: no Python is started. Undefined where none is found so. */
export const installedCore = (
  env: Readonly<Record<string, string | undefined>>,
): { readonly version: string; readonly file: string } | undefined => {
  const program = (env['PATH'] ?? '')
    .split(delimiter)
    .map(directory => join(directory, 'ansible'))
    .find(isExecutable);
  if (program === undefined) return undefined;
  const python = shebangInterpreter(headOf(program));
  for (const prefix of [realpathSync(program), ...(python === undefined ? [] : [python])].map(file => dirname(dirname(file)))) {
    const packages = packagesIn(join(prefix, 'lib')).find(directory =>
      existsSync(join(directory, 'ansible/module_utils/ansible_release.py')),
    );
    if (packages !== undefined) return { version: ansibleVersion(packages), file: program };
  }
  return undefined;
};

const packagesIn = (lib: string): readonly string[] =>
  existsSync(lib)
    ? readdirSync(lib)
        .filter(name => name.startsWith('python3'))
        .flatMap(name => ['site-packages', 'dist-packages'].map(kind => join(lib, name, kind)))
    : [];
