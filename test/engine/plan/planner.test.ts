import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { encrypt } from '../../../src/ansible/vault/vault.ts';
import { sickCluster } from '../../cli/_sick.ts';
import { Site } from './_site.ts';

const put = (name: string, content = 'x', more: object = {}): object => ({ name, copy: { dest: `{{ root }}/${name}`, content }, ...more });
const line = (name: string, file: string, text: string): object => ({ name, lineinfile: { path: `{{ root }}/${file}`, line: text } });
const ask = { name: 'ask', command: 'echo 1', register: 'said', changed_when: false };

/** Plans, sees that nothing has changed, and runs the plan. */
const statesOf = async (site: Site, ...more: readonly string[]): Promise<Record<string, string>> => {
  const before = site.tree;
  expect(await site.plan(...more)).toMatchObject({ code: 0, stderr: '' });
  expect(site.tree).toEqual(before);
  expect(await site.apply()).toMatchObject({ code: 0, stderr: '' });
  return site.states();
};

describe('what is unknown', () => {
  test('whatever reads the result of a command, however far from it', async () => {
    const tasks = [
      ask,
      { name: 'fact', set_fact: { n: '{{ said.stdout }}' } },
      put('argument', '{{ derived }}'),
      put('condition', 'x', { when: 'said.rc is defined' }),
      put('loop', '{{ item }}', { loop: '{{ said.stdout_lines }}' }),
      put('others', '{{ hostvars.b.n | default(0) }}'),
      { name: 'template', template: { src: 't.j2', dest: '{{ root }}/t' } },
      { name: 'assert', assert: { that: 'n == "1"' } },
      put('apart'),
      { name: 'anew', set_fact: { n: 2 } },
      put('again', '{{ n }}'),
    ];
    const states = await statesOf(new Site(tasks, { play: { vars: { derived: '{{ n }}!' } }, files: { 't.j2': '{{ n }}' } }));
    const unknown = ['fact', 'argument', 'condition', 'loop', 'others', 'template', 'assert'].map(name => [name, 'until ask']);
    expect(states).toEqual({ ask: 'nothing', ...Object.fromEntries(unknown), apart: 'changes', anew: 'nothing', again: 'changes' });
  });

  test('what is looked at after a command that changes, but not the next command', async () => {
    const site = new Site([{ name: 'one', shell: 'echo x > {{ root }}/f' }, put('f', 'x\n'), { name: 'two', command: 'true' }]);
    expect(await statesOf(site)).toEqual({ one: 'changes', f: 'until one', two: 'changes' });
  });

  test('the edit of a file that is yet to be made; not a file in a folder that is', async () => {
    const tasks = [{ name: 'd', file: { path: '{{ root }}/d', state: 'directory' } }, put('d/f'), line('edit', 'd/f', 'y')];
    expect(await statesOf(new Site(tasks))).toEqual({ d: 'changes', 'd/f': 'changes', edit: 'until d/f' });
  });

  test('not edits of one file, each of which sees those before it', async () => {
    const site = new Site([line('one', 'f', '1'), line('two', 'f', '2'), line('same', 'f', '1')], { files: { 'h/a/f': '', 'h/b/f': '' } });
    expect(await statesOf(site)).toEqual({ one: 'changes', two: 'changes', same: 'nothing' });
  });

  test('handlers that only may be notified, and of a change all but that it is one', async () => {
    const handlers = ['sure', 'perhaps', 'never'].map(name => ({ name, debug: { msg: name } }));
    const tasks = [
      ask,
      put('f', 'x', { notify: 'sure', register: 'made' }),
      put('g', '{{ said.stdout }}', { notify: ['sure', 'perhaps'] }),
      put('since', 'x', { when: 'made is changed' }),
      put('size', '{{ made.size }}'),
    ];
    const states = await statesOf(new Site(tasks, { play: { handlers } }));
    expect(states).toEqual({
      ask: 'nothing',
      f: 'changes',
      g: 'until ask',
      since: 'changes',
      size: 'until f',
      sure: 'nothing',
      perhaps: 'until g',
    });
  });

  test.for([
    ['an include', { include_tasks: 'more.yml', when: 'said.rc == 0' }],
    ['variables', { include_vars: 'v{{ said.stdout }}.yml' }],
    ['a rescue', { block: [{ command: 'false' }], rescue: [{ include_tasks: 'more.yml' }] }],
  ] as const)('all after %s that the plan cannot see', async ([, task]) => {
    const files = { 'more.yml': '- set_fact: {late: 1}', 'v1.yml': 'late: 1' };
    const site = new Site([ask, task, put('f', '{{ late }}')], { files });
    expect((await statesOf(site))['f']).toMatch(/^until /);
    expect(readFileSync(site.at('h/a/f'), 'utf8')).toBe('1');
  });

  test.for(['999999 | random', 'now()', "lookup('password', root ~ '/pw')", 'ansible_date_time.epoch', 'ansible_facts.uptime_seconds'])(
    '%s, which differs each time',
    async value => {
      const site = new Site([put('f', `{{ ${value} }}`), put('g', '{{ ansible_facts.system }}')], { play: { gather_facts: true } });
      expect(await statesOf(site)).toMatchObject({ f: expect.stringMatching(/^until /), g: 'changes' });
    },
  );

  test('which of two names of one machine makes a file', async () => {
    const site = new Site([{ name: 'shared', copy: { dest: '{{ root }}/../f', content: 'x' } }]);
    expect([await statesOf(site), site.states('b')]).toEqual([{ shared: 'until shared' }, { shared: 'until shared' }]);
  });

  test('for all hosts what ran once', async () => {
    const site = new Site([{ ...ask, run_once: true }, put('f', '{{ said.stdout }}')]);
    await statesOf(site);
    expect(site.states('b')).toEqual({ ask: 'nothing', f: 'until ask' });
  });
});

describe('check mode', () => {
  const touch = { name: 'touch', shell: 'touch {{ root }}/f', check_mode: false };
  test('what says check_mode: false is not run, and ansible_check_mode is false as in the run', async () => {
    const tasks = [put('g', 'x', { check_mode: false, when: 'not ansible_check_mode' }), put('h', 'x', { check_mode: true }), touch];
    expect(await statesOf(new Site(tasks), '--run-read-only')).toEqual({ g: 'changes', h: 'nothing', touch: 'changes' });
  });

  test('with --run-read-only what also says changed_when: false is', async () => {
    const tasks = [{ ...ask, check_mode: false }, put('f', '{{ said.stdout }}')];
    expect(await statesOf(new Site(tasks))).toEqual({ ask: 'nothing', f: 'until ask' });
    expect(await statesOf(new Site(tasks), '--run-read-only')).toEqual({ ask: 'nothing', f: 'changes' });
  });

  test('nothing waits, and async leaves no folder', async () => {
    const tasks = [{ pause: { minutes: 60 } }, { command: 'false', retries: 99, delay: 600 }, { command: 'true', async: 9, poll: 1 }];
    const site = new Site(tasks, { play: { vars: { ansible_async_dir: '{{ root }}/jobs' } } });
    expect((await site.plan()).code).toBe(0);
    expect(existsSync(site.at('h/a/jobs'))).toBe(false);
  });

  test('what it passes over and a run would not is a failure', async () => {
    const site = new Site([put('nowhere/f')]);
    expect(await site.plan()).toMatchObject({
      code: 2,
      stdout: expect.stringContaining('./h/<host>/nowhere does not exist'),
    });
    expect(await site.apply()).toMatchObject({ code: 2, stdout: expect.not.stringContaining('not as planned') });
  });
});

test('what a guard would say; the plan goes on behind it', async () => {
  const hosts = `[etcds]\na\nb\nc\n[all:vars]\nansible_connection=local\nroot={{ playbook_dir }}/h/a\netcd_client_port=${await sickCluster()}`;
  const site = new Site([put('f', 'x', { guard: 'etcd_quorum' }), put('g')], { files: { hosts } });
  const { code, stdout } = await site.plan('-l', 'a');
  expect({ code, states: site.states() }).toEqual({ code: 6, states: { f: 'changes', g: 'changes' } });
  expect(stdout).toContain('guard refuses: etcd_quorum: stopping etcd on a would leave 0 of 3');
  expect((await site.plan('-l', 'a', '--override', 'etcd_quorum@a')).stdout).toContain('guard permits: etcd_quorum');
});

test('no secret is printed or kept, and the file is private', async () => {
  const password = { label: 'default', password: Buffer.from('open') };
  const tasks = [
    put('hidden', 'hunter2', { no_log: true }),
    put('file', 'key={{ token }} {{ given }}'),
    { name: 'as {{ token }}', command: 'echo {{ token | b64encode }} {{ given }}' },
    { file: { path: '{{ root }}/{{ token }}', state: 'directory' } },
    { command: 'echo hunter2', no_log: true },
  ];
  const site = new Site(tasks, { files: { 'group_vars/all.yml': encrypt(Buffer.from('token: swordfish'), password) } });
  writeFileSync(site.at('password'), 'open', { mode: 0o600 });
  const given = ['--vault-password-file', 'password', '-e', 'given=letmein'];
  const secrets = new RegExp(`hunter2|swordfish|letmein|${btoa('swordfish')}`);
  for (const more of [[], ['--json'], ['-v']])
    expect(await site.plan(...given, ...more)).toEqual({ code: 0, stdout: expect.not.stringMatching(secrets), stderr: '' });
  const { stdout } = await site.plan(...given, '--diff');
  expect(stdout).toContain('+key=******** letmein');
  expect(stdout).not.toMatch(/hunter2|swordfish/);
  expect(readFileSync(site.at('plan.json'), 'utf8')).not.toMatch(secrets);
  expect(statSync(site.at('plan.json')).mode & 0o777).toBe(0o600);
  expect(await site.apply(...given.slice(0, 2))).toMatchObject({
    code: 5,
    stderr: expect.stringContaining('pass the same -e options again'),
  });
  expect((await site.apply(...given)).code).toBe(0);
});
