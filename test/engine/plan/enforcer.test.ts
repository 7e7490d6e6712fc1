import { appendFileSync, chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { playbook, Site } from './_site.ts';

const TASKS = [
  { name: 'first', copy: { dest: '{{ root }}/first', content: 'x' } },
  { name: 'config', template: { src: 't.j2', dest: '{{ root }}/config' } },
  { name: 'ask', command: 'echo 1', register: 'said', changed_when: false },
  { name: 'late', template: { src: 'late.j2', dest: '{{ root }}/late' } },
];
const FILES = { 't.j2': '{{ n }}', 'late.j2': '{{ said.stdout }} {{ m }}', 'group_vars/all': 'n: 1\nm: 1', 'h/b/config': 'old' };
const planned = async (): Promise<Site> => {
  const site = new Site(TASKS, { files: FILES });
  expect((await site.plan()).code).toBe(0);
  return site;
};

describe('before anything is changed', () => {
  test('a host that has drifted is named with the task, what was planned and what is there', async () => {
    const site = await planned();
    writeFileSync(site.at('h/b/config'), '1');
    expect(await site.apply()).toEqual({
      code: 6,
      stdout: '',
      stderr: `ERROR! the plan ./plan.json is out of date; nothing was changed
  b: "config" (site.yml:14)
    planned: ./h/b/config: content
    now:     nothing
  hint: create a new plan with kplay plan; use --limit to exclude hosts
`,
    });
    writeFileSync(site.at('h/b/config'), 'old');
    expect((await site.apply()).code).toBe(0);
  });

  test.for<readonly [string, string, string, string]>([
    ['the content of a file', 'h/b/config', 'other', 'the host has changed since the plan was made'],
    ['the file of an unknown task', 'h/b/late', 'other', 'the host has changed since the plan was made'],
    ['a template', 't.j2', '{{ n }}!', 'desired state has changed'],
    ['the template of an unknown task', 'late.j2', '{{ said.stdout }}!', 'desired state has changed'],
    ['a variable', 'group_vars/all', 'n: 2\nm: 1', 'desired state has changed'],
    ['a variable of an unknown task', 'group_vars/all', 'n: 1\nm: 2', 'desired state has changed'],
    ['a task', 'site.yml', playbook(TASKS).replace('echo 1', 'echo 2'), 'definition has changed'],
    ['one task more', 'site.yml', playbook([...TASKS, { command: 'true' }]), 'planned: no such task'],
    ['one task less', 'site.yml', playbook(TASKS.slice(0, -1)), 'now:     no such task'],
  ])('%s', async ([, name, text, said]) => {
    const site = await planned();
    writeFileSync(site.at(name), text);
    const before = site.tree;
    expect(await site.apply()).toMatchObject({ code: 6, stderr: expect.stringContaining(said) });
    expect(site.tree).toEqual(before);
  });

  test('what the task would leave as it is', async () => {
    const site = await planned();
    chmodSync(site.at('h/b/config'), 0o666);
    expect((await site.apply()).code).toBe(6);
  });

  test.for([
    ['one host more', '[all]\nc\n', 'c: "first"'],
    ['a host that does not answer', '[all]\nb ansible_connection=ssh ansible_host=127.0.0.1 ansible_port=1\n', 'now:     unreachable'],
  ] as const)('%s', async ([, more, said]) => {
    const site = await planned();
    appendFileSync(site.at('hosts'), more);
    expect(await site.apply()).toMatchObject({ code: 6, stderr: expect.stringContaining(said) });
    expect(existsSync(site.at('h/a/first'))).toBe(false);
  });

  test('a plan is run once', async () => {
    const site = new Site([{ shell: 'echo x >> {{ root }}/log' }]);
    await site.plan();
    expect((await site.apply()).code).toBe(0);
    expect(await site.apply()).toMatchObject({ code: 6, stderr: expect.stringContaining('was already applied') });
    expect(readFileSync(site.at('h/a/log'), 'utf8')).toBe('x\n');
  });
});

describe('while it runs', () => {
  const meddle = { shell: 'echo other > {{ root }}/f', changed_when: false, when: 'inventory_hostname == "b"' };
  const put = (name: string): object => ({ name, copy: { dest: `{{ root }}/${name}`, content: 'x' } });

  test.for([
    ['a task', put('f')],
    ['a task whose errors are ignored', { ...put('f'), ignore_errors: true, failed_when: false }],
    ['an item', { name: 'f', copy: { dest: '{{ root }}/{{ item }}', content: 'x' }, loop: ['f', 'g'] }],
    ['a task with a rescue', { block: [put('f')], rescue: [put('f')] }],
  ] as const)('a host stops before %s that would not do what is planned, and the others go on', async ([, task]) => {
    const site = new Site([meddle, task, put('g')]);
    await site.plan();
    expect(await site.apply()).toMatchObject({ code: 2, stdout: expect.stringContaining('not as planned: b: ') });
    expect(site.tree.filter(one => one.includes('/')).map(one => one.replace(/ \d+/, ''))).toEqual(['a/f x', 'a/g x', 'b/f other\n']);
  });

  test('where nothing was planned, nothing is done', async () => {
    const site = new Site([meddle, put('f')], { files: { 'h/b/f': 'x' } });
    await site.plan();
    expect((await site.apply()).code).toBe(2);
    expect(readFileSync(site.at('h/b/f'), 'utf8')).toBe('other\n');
  });

  test('a failure that nobody could foresee is rescued', async () => {
    const invalid = { copy: { dest: '{{ root }}/f', content: 'x', validate: 'false %s' } };
    const site = new Site([{ block: [invalid], rescue: [put('g')] }]);
    await site.plan();
    expect((await site.apply()).code).toBe(0);
    expect(existsSync(site.at('h/a/g'))).toBe(true);
  });

  test('the gates of a rolling play run', async () => {
    const site = new Site([put('f')], { play: { rolling: { batch: 1, gate: [{ shell: 'touch {{ root }}/gated' }] } } });
    await site.plan();
    expect((await site.apply()).code).toBe(0);
    expect(existsSync(site.at('h/b/gated'))).toBe(true);
  });
});

describe('the file', () => {
  test.for<readonly [string, (text: string) => string, string]>([
    ['cut off', text => text.slice(0, -50), 'is truncated'],
    ['empty', () => '', 'is truncated'],
    ['foreign', () => '{"format_version": "1.2"}', 'is not a kplay plan'],
    ['null', () => 'null', 'is not a kplay plan'],
    ['of a later version', text => text.replace('"version":1', '"version":2'), 'has plan format version 2'],
    ['damaged', text => text.replace('"state":"changes"', '"state":1'), 'is corrupt at tasks.0.prospects.0.state'],
  ])('%s', async ([, spoil, said]) => {
    const site = await planned();
    writeFileSync(site.at('plan.json'), spoil(readFileSync(site.at('plan.json'), 'utf8')));
    expect(await site.apply()).toMatchObject({ code: 1, stderr: expect.stringContaining(said) });
  });

  test('replaces nothing but a plan', async () => {
    const site = await planned();
    expect(await site.plan('-o', 'site.yml')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('already exists and is not a kplay plan'),
    });
    expect(await site.plan('-o', 'no/plan.json')).toMatchObject({ code: 1, stdout: '' });
  });

  test('keeps what was asked for, and is for its own playbook', async () => {
    const site = new Site([{ ...TASKS[0], tags: 'one' }, TASKS[1]!], { files: { 'other.yml': '[]' } });
    await site.plan('-l', 'b', '-t', 'one');
    expect((await site.apply('other.yml')).code).toBe(5);
    expect((await site.apply('--check')).code).toBe(2);
    expect((await site.apply('site.yml')).code).toBe(0);
    expect(site.tree.map(one => one.split(' ')[0])).toEqual(['a', 'b', 'b/first']);
  });
});
