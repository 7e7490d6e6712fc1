import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, kplay } from '../../cli/_kplay.ts';

const HOSTS = 'a\nb\n[all:vars]\nansible_connection=local\n';

test('gathering, any_errors_fatal, ansible_managed and tags change a run', async () => {
  const dir = folder({
    'ansible.cfg':
      '[defaults]\ninventory=hosts\ngathering=explicit\nany_errors_fatal=true\nansible_managed=by {file} {{twice}}\n[tags]\nskip=never_here\n',
    hosts: HOSTS,
    't.j2': '{{ ansible_managed }}\n',
    'site.yml':
      '- hosts: all\n  tasks:\n    - debug: {msg: "{{ ansible_facts | length }} facts"}\n    - debug: {msg: skipped}\n      tags: never_here\n' +
      '    - template: {src: t.j2, dest: "{{ playbook_dir }}/{{ inventory_hostname }}"}\n    - fail: {}\n      when: inventory_hostname == "a"\n    - debug: {msg: not reached}\n',
  });
  const { code, stdout } = await kplay(dir, ['run', 'site.yml']);
  expect(code).toBe(2);
  expect(stdout).toContain('"msg": "0 facts"');
  expect(stdout).not.toMatch(/Gathering Facts|skipped"|not reached/);
  expect((await kplay(dir, ['exec', 'a', '-a', 'cat a'])).stdout).toContain('by t.j2 {twice}\n');
});

test('what has no effect is told once, before the first play', async () => {
  const dir = folder({
    'ansible.cfg': '[defaults]\ninventory=hosts\npoll_interval=3\nstrategy=company.own\n',
    hosts: HOSTS,
    'site.yml': '- hosts: all\n  gather_facts: false\n',
  });
  const { code, stdout, stderr } = await kplay(dir, ['run', 'site.yml']);
  expect(code).toBe(0);
  expect(
    `${stdout}${stderr}`.replaceAll('\n', ' ').match(/ignoring unsupported settings.*: strategy in .*, poll_interval in /g),
  ).toHaveLength(1);
});

test('a pattern that names nothing is what host_pattern_mismatch says', async () => {
  const dir = folder({ hosts: HOSTS, 'site.yml': '- hosts: none\n  gather_facts: false\n' });
  const run = async (mismatch: string): Promise<readonly [number, boolean]> => {
    const { code, stdout, stderr } = await kplay(dir, ['run', 'site.yml', '-i', 'hosts'], { ANSIBLE_HOST_PATTERN_MISMATCH: mismatch });
    return [code, `${stdout}${stderr}`.includes('Could not match supplied host pattern')];
  };
  expect([await run('warning'), await run('ignore'), await run('error')]).toEqual([
    [0, true],
    [0, false],
    [1, true],
  ]);
});

test('facts are kept where fact_caching_connection says, from ad-hoc commands too', async () => {
  const dir = folder({
    'ansible.cfg': '[defaults]\ninventory=hosts\ngathering=smart\nfact_caching=jsonfile\nfact_caching_connection=kept/facts\n',
    hosts: HOSTS,
    'site.yml': '- hosts: a\n  tasks: [{debug: {var: ansible_hostname}}]\n',
  });
  await kplay(dir, ['exec', 'a', '-m', 'gather_facts']);
  expect(readdirSync(join(dir, 'kept/facts'))).toEqual(['a']);
  const gathers = async (...args: readonly string[]): Promise<boolean> =>
    (await kplay(dir, ['run', 'site.yml', ...args])).stdout.includes('Gathering Facts');
  expect([await gathers(), await gathers('--flush-cache'), await gathers()]).toEqual([false, true, false]);
});

test('hosts that failed are written to a file for --limit, and all lines to a log', async () => {
  const dir = folder({
    'ansible.cfg': '[defaults]\ninventory=hosts\ngathering=explicit\nretry_files_enabled=yes\nretry_files_save_path=again\nlog_path=log\n',
    hosts: HOSTS,
    'site.yml': '- hosts: all\n  tasks: [{fail: {msg: no}, when: "inventory_hostname == \'b\'"}]\n',
  });
  const { stdout } = await kplay(dir, ['run', 'site.yml']);
  expect(stdout).toContain('\tto retry, use: --limit @./again/site.retry\n');
  expect(readFileSync(join(dir, 'again/site.retry'), 'utf8')).toBe('b\n');
  expect((await kplay(dir, ['run', 'site.yml', '--limit', '@again/site.retry'])).stdout).not.toContain('[a]');
  const log = readFileSync(join(dir, 'log'), 'utf8').split('\n').slice(0, -1);
  expect(log.filter(line => !/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3} p=\d+ u=\w+ n=ansible (INFO|WARNING|ERROR)\| .*\S/.test(line))).toEqual(
    [],
  );
  expect(log.filter(line => /ERROR\| fatal: \[b\]/.test(line))).toHaveLength(2);
});

test('junit and log_plays write their files', async () => {
  const dir = folder({
    'ansible.cfg':
      '[defaults]\ninventory=hosts\ngathering=explicit\ncallbacks_enabled=junit, community.general.log_plays\n[callback_log_plays]\nlog_folder=told\n',
    hosts: HOSTS,
    'site.yml': '- name: P\n  hosts: a\n  tasks: [{name: "<odd> & bad", fail: {msg: "\\e\\"no\\""}}]\n',
  });
  await kplay(dir, ['run', 'site.yml'], { JUNIT_OUTPUT_DIR: join(dir, 'junit') });
  const [report = ''] = readdirSync(join(dir, 'junit'));
  expect(report).toMatch(/^site-[\d.]+\.xml$/);
  const xml = readFileSync(join(dir, 'junit', report), 'utf8');
  expect(xml).toContain('failures="1"');
  expect(xml).toContain('name="[a] P: &lt;odd&gt; &amp; bad"');
  expect(xml).toContain('<failure message="\ufffd&quot;no&quot;" type="failure">');
  expect(readFileSync(join(dir, 'told/a'), 'utf8')).toMatch(
    /^\w{3} \d\d \d{4} [\d:]{8} - .*site\.yml - <odd> & bad - fail - FAILED - \{.*\}\n\n$/,
  );
});

test('a strategy for all plays, and what a key is that is there twice', async () => {
  const dir = folder({
    hosts: HOSTS,
    'site.yml': '- hosts: all\n  gather_facts: false\n  tasks:\n    - debug: {msg: x}\n      run_once: true\n      run_once: true\n',
  });
  const run = (settings: Record<string, string>): ReturnType<typeof kplay> => kplay(dir, ['run', 'site.yml', '-i', 'hosts'], settings);
  // Without lockstep there is no `run_once`.
  const free = await run({ ANSIBLE_STRATEGY: 'free' });
  expect([free.stdout.match(/ok: \[/g)?.length, free.stderr.includes('found a duplicate dict key')]).toEqual([2, true]);
  const linear = await run({ ANSIBLE_STRATEGY: 'mitogen_linear', ANSIBLE_DUPLICATE_YAML_DICT_KEY: 'ignore' });
  expect([linear.stdout.match(/ok: \[/g)?.length, linear.stderr]).toEqual([1, '']);
  expect((await run({ ANSIBLE_DUPLICATE_YAML_DICT_KEY: 'error' })).code).toBe(4);
});

test('a fact cache that cannot be had is told', async () => {
  const dir = folder({ hosts: HOSTS, 'site.yml': '- hosts: a\n  gather_facts: false\n' });
  const said = async (plugin: string): Promise<string> =>
    (await kplay(dir, ['run', 'site.yml', '-i', 'hosts'], { ANSIBLE_CACHE_PLUGIN: plugin })).stderr.replaceAll('\n', ' ');
  expect(await said('jsonfile')).toContain('the fact cache is disabled: fact_caching_connection is not set');
  expect(await said('redis')).toContain('the fact cache is disabled: fact_caching must be jsonfile or memory, not redis');
  expect(await said('memory')).toBe('');
});
