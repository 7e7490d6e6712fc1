import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { encrypt } from '../../../../src/ansible/vault/vault.ts';
import { logs, Site } from './_site.ts';

const vaulted = (text: string): string => encrypt(Buffer.from(text), { label: 'default', password: Buffer.from('hush-vault') });

test('no secret is in a journal, and a resumed run has them all again', async () => {
  const all = '{{ of_file }} {{ inline }} {{ given }} {{ pin }} {{ ansible_become_password }}';
  const site = new Site(
    [
      { shell: `${logs('first')}; echo ${all} {{ of_file | b64encode }}`, register: 'printed' },
      { copy: { dest: 'conf', content: 'a {{ of_file | reverse }}' }, register: 'copied' },
      { slurp: { src: 'key' }, register: 'key', no_log: true },
      { name: 'for {{ inline }}', debug: { msg: ['{{ printed }}', '{{ key.content | b64decode }}', '{{ item }}'] }, loop: ['{{ pin }}'] },
      { shell: `echo ${all} >&2; test -e fixed` },
      { shell: logs('{{ printed.stdout }} {{ key.content | b64decode }}') },
    ],
    { gather_facts: true, vars: { ansible_become_password: '{{ of_file }}' } },
    ['a'],
    {
      password: 'hush-vault',
      key: 'hush-key',
      'group_vars/all.yml': vaulted('of_file: hush-file\npin: 987654321\n'),
      'host_vars/a.yml': `inline: !vault |\n${vaulted('hush-inline').replaceAll(/^/gm, '  ')}`,
    },
  );
  const env = { DEPLOY_TOKEN: 'hush-token' };
  expect((await site.start(['run', 'site.yml', '-vD', '--vault-password-file', 'password', '-e', 'given=hush-given'], env).ran).code).toBe(
    2,
  );
  site.write('fixed');
  expect(await site.resume()).toMatchObject({ code: 5, stderr: expect.stringContaining('set given with -e') });
  expect((await site.start(['run', '--resume', '-e', 'given=hush-given'], env).ran).code).toBe(0);
  expect(site.log()).toEqual(['first', 'hush-file hush-inline hush-given 987654321 hush-file aHVzaC1maWxl hush-key']);
  expect(readFileSync(site.journal, 'utf8').match(/.{0,60}(hush|hsuh|aHVzaC|987654321)/g)).toBeNull();
  expect([site.journals, site.journal].map(path => statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
});

test('a command whose registered result no_log hides is asked about; one that nobody reads is not', async () => {
  const hidden = [
    { shell: logs('unread'), no_log: true },
    { shell: `${logs('read')}; cat key`, no_log: true, register: 'key' },
  ];
  const site = new Site([...hidden, { shell: `test -e fixed && ${logs('{{ key.stdout }}')}` }], {}, ['a'], { key: 'hush-key' });
  await site.run();
  site.write('fixed');
  expect((await site.resume()).stdout).toContain('(site.yml:3) already ran, but its result is needed');
  expect((await site.resume('--run-again', 'site.yml:3')).code).toBe(0);
  expect([site.log(), readFileSync(site.journal, 'utf8').includes('hush')]).toEqual([['unread', 'read', 'read', 'hush-key'], false]);
});

test('a run goes on where its journal cannot be begun', async () => {
  const site = new Site([{ shell: logs('one') }], {}, ['a'], { state: 'no folder' });
  expect([await site.run(), site.log()]).toMatchObject([{ code: 0, stderr: expect.stringContaining('cannot create a journal') }, ['one']]);
});

test('a run goes on where its journal cannot be continued, and is never resumed', async () => {
  const site = new Site([{ shell: logs('{{ item }}'), loop: '{{ range(9) }}' }, { fail: {} }]);
  const env = { PATH: process.env['PATH'], HOME: site.dir, XDG_STATE_HOME: join(site.dir, 'state'), NODE_DISABLE_COMPILE_CACHE: '1' };
  const line = ['-c', 'ulimit -f 4; exec "$0" run site.yml', join(import.meta.dirname, '../../../../bin/kplay')];
  const { status, stderr } = spawnSync('sh', line, { cwd: site.dir, env, encoding: 'utf8' });
  expect([status, stderr, site.log().length]).toEqual([2, expect.stringMatching(/stopped writing the journal/), 9]);
  expect(await site.resume()).toMatchObject({ code: 5, stderr: expect.stringContaining('has an incomplete journal') });
});

test('runs are listed, searched, shown, and kept by the rule', async () => {
  const tasks = [
    { name: 'Greet', copy: { dest: 'conf', content: 'x' } },
    { fail: { msg: 'no room' }, when: 'fails is defined' },
  ];
  const site = new Site(tasks, {}, ['a', 'b'], { 'kplay.config.yaml': 'inventory: hosts\nkeep_runs: 3\n' });
  await site.run('--check');
  await site.kplay('converge', 'site.yml', '--max-changed-hosts', '2');
  const failed = await site.run('-l', 'b', '-e', 'fails=1');
  await site.run();
  const found = async (...args: readonly string[]): Promise<readonly { run: string; command: string; state: string }[]> =>
    (await site.kplay('runs', '--json', ...args)).stdout.split('\n').flatMap(line => (line ? [JSON.parse(line)] : []));
  const all = await found();
  expect(all.map(({ command, state }) => `${command} ${state}`)).toEqual(['run ok', 'run failed', 'converge ok']);
  const searches = [['--failed'], ['No Room', 'site'], ['greet', '--changed'], ['--host', 'a'], ['nothing']];
  expect(await Promise.all(searches.map(args => found(...args)))).toEqual([[all[1]], [all[1]], [all[2]], [all[0], all[2]], []]);
  const id = all[1]!.run.slice(0, 8);
  expect((await site.kplay('runs', 'show', id)).stdout.replace(/.*: failed\n/, '')).toBe(failed.stdout);
  expect((await site.start(['runs', 'show', id, '--open'], { BROWSER: 'true' }).ran).code).toBe(0);
  const page = readdirSync(site.journals).find(name => name.endsWith('.html'))!;
  expect(readFileSync(join(site.journals, page), 'utf8')).toContain('no room');
});

test('`keep_runs: 0` writes none', async () => {
  const site = new Site([{ ping: {} }], {}, ['a'], { 'kplay.config.yaml': 'inventory: hosts\nkeep_runs: 0\n' });
  expect([(await site.run()).code, existsSync(site.journals)]).toEqual([0, false]);
});
