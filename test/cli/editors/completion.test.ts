import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { COMMANDS } from '../../../src/cli/command-tree/index.ts';
import type { CommandDefinition } from '../../../src/cli/command.ts';
import { printAnswer } from '../../../src/cli/editors/completion/answer.ts';
import { quotedAfter, splitWords } from '../../../src/cli/editors/completion/words.ts';
import { group } from '../../../src/app/settings/option.ts';
import * as type from '../../../src/app/settings/value-types.ts';
import type { System } from '../../../src/app/system.ts';
import { kplayHere } from '../_in-process.ts';
import { folder } from '../_kplay.ts';
import { around } from '../_system.ts';

/** The whole words that are offered where `^` stands, or at the end. Nobody can be asked anything, and there is no stderr to write to. */
const offered = async (cwd: string, line: string, commands = COMMANDS): Promise<readonly string[]> => {
  const stdout = new PassThrough({ encoding: 'utf8' });
  const env = { STAGE: 'stage', KPLAY_LAB_DIR: join(cwd, 'lab') };
  const system = { ...around, cwd, env, stdout, home: join(import.meta.dirname, '../../..') } as unknown as System;
  expect(await printAnswer(['fish', ...`kplay ${line}`.split('^')], commands, system)).toBe(0);
  return [...String(stdout.read() ?? '').matchAll(/^[^\t\n]+/gm)].map(([word]) => word);
};

const PROJECT = {
  'ansible.cfg': '[defaults]\ninventory = hosts\n',
  hosts: '[web]\nweb[1:2]\n[db]\ndb1\n',
  'stage/hosts.yml': 'new: {hosts: {s1: , "s\\e[2J": , "s\\nx": }}',
  'lab/inventory.ini': 'h1\n',
  'requirements.yml': '- src: some.role\n',
  'site.yml': `
- hosts: all
  tags: whole
  roles: [{role: base, tags: [base]}]
  tasks:
    - {name: Greet all, ping: , tags: ['{{ late }}', never]}
    - block: [{include_tasks: more.yml}]
      rescue: [{ping: , tags: rescued}]
    - include_role: {name: extra}
    - include_tasks: '{{ late }}.yml'`,
  'more.yml': '- {ping: , tags: more}\n- include_tasks: more.yml',
  'roles/base/tasks/main.yml': '- {community.general.ufw: , tags: wall}',
  'roles/extra/tasks/main.yml': '- {ping: , tags: extra}',
  'playbooks/ship.yaml': '- {hosts: web, tasks: [{ping: , tags: ship}]}',
};

test.for<readonly [line: string, words: string]>([
  ['conv', 'converge'],
  ['help va', 'vault'],
  ['vault enc', 'encrypt encrypt_string'],
  ['galaxy role i', 'install'],
  ['nonsense ', ''],
  ['--v', '--version'],
  ['run --vault-p', '--vault-password-file'],
  ['run --allow-missing', ''],
  ['run --sftp', ''],
  ['run --semantics ', '2.18 2.19'],
  ['run --forks ', ''],
  ['completion ', 'bash zsh fish'],
  ['run s', 'site.yml stage/ ship.yaml'],
  ['run requirements', ''],
  ['run -C site.yml playbooks/', 'playbooks/ship.yaml'],
  ['run k8', 'k8s.yaml'],
  ['run -- -', ''],
  ['run -l ', 'web1 web2 db1 all web db'],
  ['run -CDlweb1,w', '-CDlweb1,web2 -CDlweb1,web'],
  ['run --limit=web:!d', '--limit=web:!db1 --limit=web:!db'],
  ['run -l web,@ho', 'web,@hosts'],
  ['run -l loc', 'localhost'],
  ['run -i stage -l ', 's1 all new'],
  ['run -l s^ --inventory-file=$STAGE', 's1'],
  ['run -i stage -i sun, -i missing -f many -l s', 's1 sun'],
  ['exec d', 'db1 db'],
  ['exec all -m lineinf', 'lineinfile'],
  ['doc copy ansible.builtin.cop', 'ansible.builtin.copy'],
  ['facts w', 'web1 web2'],
  ['logs d', 'db1'],
  ['inventory --graph w', 'web'],
  ['inventory --playbook-dir s', 'stage/'],
  ['run --override etcd', 'etcd_quorum@'],
  ['run --override etcd_quorum@d', 'etcd_quorum@db1'],
  ['run --vault-id prod@ho', 'prod@hosts'],
  ['run -e ho', ''],
  ['vault edit hosts mo', 'more.yml'],
  ['lab ssh ', 'h1'],
  ['lab ssh h1 ls -', ''],
  ['run site -t ', 'base wall never more rescued extra whole'],
  ['run --skip-tags ship,w^ ship site.yml', 'ship,wall ship,whole'],
  ['run ship -t unt', 'untagged'],
  ['run -t ', ''],
  ['run site.yml --start-at-task G', 'Greet all'],
])('kplay %s', async ([line, words]) => {
  const sorted = (text: string): readonly string[] => text.split(' ').toSorted();
  expect(sorted((await offered(folder(PROJECT), line)).join(' '))).toEqual(sorted(words));
});

test('a new command and its options need nothing but their place in the table', async () => {
  const options = group({
    plan: { type: type.path, flag: '-o, --out <plan>' },
    again: { type: type.oneOf(['last', 'first']), flag: '--again [which]' },
    on: { type: type.text, flag: '--on <pattern>' },
  });
  const commands: readonly CommandDefinition[] = [{ usage: 'novel [playbook...]', summary: '', options: [options] }];
  const cwd = folder(PROJECT);
  const lines = ['no', 'novel si', 'novel -o ho', 'novel --again l', 'novel --again --ou', 'novel --on db1,d'];
  const all = await Promise.all(lines.map(line => offered(cwd, line, commands)));
  expect(all.flat()).toEqual(['novel', 'site.yml', 'hosts', 'last', '--out', 'db1,db']);
});

test("nothing of a folder's is run, and no pipe is waited for", async () => {
  const cwd = folder({
    'ansible.cfg': '[defaults]\ninventory = inventory\nvault_password_file = inventory/program\nask_vault_pass = yes\n',
    'kplay.config.yaml': 'ansible_python: inventory/program\n',
    'inventory/hosts': 'plain\n',
    'inventory/program': '#!/bin/sh\n>"${0%/*}/../ran"\n',
    'inventory/secret.yml': '$ANSIBLE_VAULT;1.1;AES256\n00\n',
    'inventory/cloud.yml': 'plugin: amazon.aws.aws_ec2\n',
    'inventory/made.yml': `plugin: constructed\ncompose: {a: "lookup('pipe', 'inventory/program')"}\n`,
    'filter_plugins/own.js': "require('node:fs').writeFileSync(`${__dirname}/../ran`, '')",
    'site.yml': `
- hosts: "{{ lookup('pipe', 'inventory/program') | own }}"
  vars_files: [inventory/secret.yml, inventory/pipe]
  roles: ["{{ lookup('pipe', 'inventory/program') }}"]
  tasks: [{import_tasks: inventory/pipe}, {some.such.module: , tags: seen}]`,
  });
  chmodSync(join(cwd, 'inventory/program'), 0o755);
  execFileSync('mkfifo', [join(cwd, 'inventory/pipe'), join(cwd, 'pipe.yml')]);
  expect(await offered(cwd, 'run -l ')).toEqual(['plain', 'all', 'ungrouped']);
  expect(await offered(cwd, 'run -i inventory/program -l ')).toEqual([]);
  expect(await offered(cwd, 'run site.yml -t ')).toEqual(['seen']);
  expect(await offered(cwd, 'run pi')).toEqual([]);
  expect(existsSync(join(cwd, 'ran'))).toBe(false);
});

describe('a broken project', () => {
  test.for(['kplay.config.yaml', 'ansible.cfg', 'hosts', 'site.yml'])('says nothing of %s', async name => {
    const cwd = folder({ ...PROJECT, [name]: '[: {\n\0' });
    const line = name === 'site.yml' ? 'kplay run site.yml -t ' : 'kplay run -l ';
    expect(await kplayHere(cwd, ['__complete', 'fish', line], {})).toEqual({ code: 0, stdout: '', stderr: '' });
    expect(await offered(cwd, 'run -i stage -l s')).toEqual(['s1']);
  });
});

test('whatever is typed, what is offered goes on from it', async () => {
  const cwd = folder(PROJECT);
  const pieces = [...'run exec lab -l -i -t -e -- - = , : ! @ / ~ $ \' " \\ w site.yml constructor'.split(' '), ' ', ' ', ' ', '\n'];
  const lines = fc.array(fc.constantFrom(...pieces), { maxLength: 8 }).map(parts => parts.join(''));
  await fc.assert(
    fc.asyncProperty(fc.constantFrom('', 'run ', 'run -l ', 'run site -t '), lines, async (start, rest) => {
      const word = splitWords(`kplay ${start}${rest}`).words.at(-1)!;
      for (const one of word.includes('\n') ? [] : await offered(cwd, start + rest)) expect(one.slice(0, word.length)).toBe(word);
    }),
  );
});

test('bash reads what is quoted for it as the text that it was, and so does kplay', () => {
  const texts = fc.sample(fc.string({ unit: fc.constantFrom(...'a $(`\'"\\!*~#;&{,}é'), minLength: 1 }), 200);
  const words = ['', "'", '"'].flatMap(open => texts.map(text => open + quotedAfter(open, text) + open));
  const read = execFileSync('bash', ['-c', `printf '%s\\n' ${words.join(' ')}`], { cwd: folder({}), encoding: 'utf8' });
  expect(read.split('\n').slice(0, -1)).toEqual([...texts, ...texts, ...texts]);
  expect(splitWords(words.join(' ')).words).toEqual([...texts, ...texts, ...texts]);
});
