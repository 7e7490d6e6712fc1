import { spawnSync } from 'node:child_process';
import { dirname, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder } from '../../cli/_kplay.ts';

const CODE = 'ansible_collections.acme.tools.plugins.module_utils';

/** What is imported once when a module's turn comes, of files in the module's archive and in a folder of libraries. */
const importedOnce = (
  libraries: Readonly<Record<string, string>>,
  imports: Readonly<Record<string, readonly string[]>>,
): readonly string[] => {
  const files: Record<string, string> = {
    'kept/common/imports.json': '{}',
    'kept/common/ansible_collections/__init__.py': '',
    'kept/module/imports.json': JSON.stringify(imports),
  };
  for (const [name, text] of Object.entries(libraries)) files[`site/${name}`] = text;
  for (const [name, used] of Object.entries(imports)) {
    const path = name.replaceAll('.', '/');
    for (let around = dirname(path); around !== '.'; around = dirname(around)) files[`kept/module/${around}/__init__.py`] = '';
    files[`kept/module/${path}.py`] = used.map(each => `try:\n    import ${each}\nexcept ImportError:\n    pass\n`).join('');
  }
  const home = folder(files);
  const program = `
import sys
sys.path[:0] = ['kept/common', ${JSON.stringify(resolve('src/ansible/python'))}]
import ansible_collections
from kplay_libraries import Libraries
libraries = Libraries('kept', 'kept/common')
before = set(sys.modules)
libraries.prepare('kept/module', 'module')
print(*sorted(name for name in set(sys.modules) - before if name.startswith(('${CODE}.', 'yaml', 'settings'))))`;
  const { stdout, stderr } = spawnSync('python3', ['-c', program], { cwd: home, env: { ...process.env, PYTHONPATH: join(home, 'site') } });
  expect(stderr.toString()).toBe('');
  return stdout.toString().trim().split(' ');
};

test('what may read settings when it is imported is left to each module, and so is what imports it', () => {
  const libraries = { 'yaml.py': '', 'settings/__init__.py': '', 'settings/inner.py': '' };
  const imports = {
    module: [`${CODE}.plain`, `${CODE}.around`, `${CODE}.reading`, 'settings.inner'],
    [`${CODE}.plain`]: ['json', 'yaml'],
    [`${CODE}.around`]: [`${CODE}.reading`],
    [`${CODE}.reading`]: ['settings.inner', `${CODE}.below`],
    [`${CODE}.below`]: ['missing'],
  };
  expect(importedOnce(libraries, imports)).toEqual([`${CODE}.below`, `${CODE}.plain`, 'yaml']);
});
