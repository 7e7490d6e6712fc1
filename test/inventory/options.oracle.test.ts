import { spawnSync } from 'node:child_process';
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { toPlain } from '../../src/ansible/value/plain.ts';
import { parseYaml } from '../../src/ansible/yaml/parse.ts';
import { isFields } from '../../src/model/json.ts';
import { oracleBin } from '../ansible/yaml/_oracle.ts';
import { CONSTRUCTED } from '../cli/_inventories.ts';
import { folder, kplay } from '../cli/_kplay.ts';
import { uncovered } from '../oracle/arguments/_coverage.ts';
import { specsOf } from '../oracle/arguments/_specs.ts';

const BUILT_IN = ['host_list', 'advanced_host_list', 'script', 'auto', 'constructed', 'yaml', 'ini'];

/** Options that are set outside the source, with their variables. */
const SETTINGS = {
  always_show_stderr: ['ANSIBLE_INVENTORY_PLUGIN_SCRIPT_STDERR', 'no'],
  yaml_extensions: ['ANSIBLE_INVENTORY_PLUGIN_EXTS', '.inv'],
  use_extra_vars: ['ANSIBLE_INVENTORY_USE_EXTRA_VARS', 'yes'],
} as const;
const FILES = {
  'inv/1': '#!/bin/sh\necho complaint >&2\necho \'{"web": ["a"], "_meta": {"hostvars": {}}}\'\n',
  'inv/2.yml': 'plugin: constructed\nkeyed_groups: [{key: extra}]\n',
  'hosts.inv': 'db:\n  hosts:\n    b:\n',
};

describe.runIf(oracleBin)('built-in inventory plugins', () => {
  test('every documented option is compared with Ansible', async () => {
    // test/cli/inventory.oracle.test.ts compares these.
    const configurations = Object.values(CONSTRUCTED)
      .flatMap(({ files }) => Object.entries(files))
      .filter(([, text]) => text.startsWith('plugin:'))
      .map(([name, text]) => toPlain(parseYaml(text, name).value))
      .filter(isFields);
    const compared = [...configurations, Object.fromEntries(Object.keys(SETTINGS).map(name => [name, true]))];
    const specs = specsOf(
      'inventory',
      BUILT_IN.map(name => `ansible.builtin.${name}`),
    );
    expect(specs.size).toBe(BUILT_IN.length);
    for (const [name, { options }] of specs) expect.soft(await uncovered(options, { compared, declines: () => false }), name).toEqual([]);
  });

  test.for([
    ['by default', {}, []],
    ['with all settings', Object.fromEntries(Object.values(SETTINGS)), ['-i', 'hosts.inv']],
  ] as const)('read the same inventory %s', async ([, settings, more]) => {
    const cwd = folder(FILES);
    chmodSync(join(cwd, 'inv/1'), 0o755);
    const line = ['-i', 'inv', ...more, '-e', 'extra=given', '--graph'];
    const env = { PATH: process.env['PATH']!, HOME: cwd, LC_ALL: 'C.UTF-8', ...settings };
    const theirs = spawnSync(join(oracleBin!, 'ansible-inventory'), line, { cwd, env, encoding: 'utf8' });
    const ours = await kplay(cwd, ['inventory', ...line], env);
    expect([ours.stdout, ours.stderr.includes('complaint')]).toEqual([theirs.stdout, theirs.stderr.includes('complaint')]);
  });
});
