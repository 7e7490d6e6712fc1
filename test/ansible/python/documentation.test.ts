import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { documentedOptions } from '../../../src/ansible/python/documentation.ts';
import { ModuleFinder } from '../../../src/ansible/python/finder.ts';

test('a module documents its options, their aliases and values, and those that it shares', () => {
  const root = mkdtempSync(join(tmpdir(), 'kplay-documentation-'));
  for (const [name, text] of [
    [
      'modules/box.py',
      "DOCUMENTATION = r'''\noptions:\n  state:\n    choices: [open, shut]\n  size: {aliases: [width]}\nextends_documentation_fragment: [me.boxes.api.of_all]\n'''\n",
    ],
    ['doc_fragments/api.py', 'class ModuleDocFragment(object):\n    OF_ALL = """\noptions:\n  host: {}\n"""\n'],
  ] as const) {
    const file = join(root, 'ansible_collections/me/boxes/plugins', name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  const finder = new ModuleFinder([root], () => undefined);
  expect([...documentedOptions(finder.foreign('me.boxes.box')!, finder)]).toEqual([
    ['state', ['open', 'shut']],
    ['size', undefined],
    ['width', undefined],
    ['host', undefined],
  ]);
});
