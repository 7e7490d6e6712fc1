import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { onTerminal, started } from '../../../cli/_kplay.ts';
import { KILLS, logs, Site } from './_site.ts';

const says = (words: string, keywords: object = {}): object => ({ shell: logs(words), ...keywords });
const needs = (file: string): object => ({ shell: `${logs('tries')}; test -e ${file}` });
const CONFIGURE = { copy: { dest: 'conf', content: 'x' }, notify: 'restart' };
const HANDLERS = { handlers: [says('restart', { name: 'restart' })] };

test('a command that was cut off is asked about, no rescue catches that, and the answer is kept', async () => {
  const guarded = { block: [{ name: 'migrate', shell: `${logs('migrate')}; ${KILLS}` }], rescue: [says('rescue')] };
  const site = new Site([CONFIGURE, guarded, needs('fixed')], HANDLERS);
  await site.run();
  const asked = await site.resume();
  expect([asked.code, asked.stdout]).toEqual([
    6,
    expect.stringContaining('a: "migrate" (site.yml:3) was interrupted, and its result is unknown'),
  ]);
  expect((await site.resume('--take-as-done', 'site.yml:3@b', '--run-again', 'ite.yml:3')).code).toBe(6);
  expect((await site.resume('--take-as-done', 'site.yml:3')).code).toBe(2);
  site.write('fixed');
  expect((await site.kplay('run', '--resume', 'site.yml')).code).toBe(0);
  expect(await site.resume()).toMatchObject({ code: 0, stderr: expect.stringContaining('there is nothing to resume') });
  expect(site.log()).toEqual(['migrate', 'tries', 'tries', 'restart']);
});

test('on a terminal the user is asked', async () => {
  const site = new Site([{ shell: `${logs('one')}; ${KILLS}` }]);
  const { child, ran } = started(site.dir, ['run', 'site.yml']);
  site.write('pid', String(child.pid));
  await ran;
  const { code } = await onTerminal(site.dir, ['run', '--resume'], { question: 'or (s)top? ', answer: 'a' });
  expect([code, site.log()]).toEqual([0, ['one', 'one']]);
});

test('by `creates` the host proves that a command has done its work, and its handler runs', async () => {
  const site = new Site([{ shell: { cmd: `${logs('make')}; touch made; ${KILLS}`, creates: 'made' }, notify: 'restart' }], HANDLERS);
  await site.run();
  expect([(await site.resume()).code, site.log()]).toEqual([0, ['make', 'restart']]);
});

test('an act whose answer was not noted counts as changed, whatever is torn behind it', async () => {
  const site = new Site([CONFIGURE], HANDLERS);
  await site.run();
  site.cutBehind(/"type":"act"(?!.*"command")/, '{"type":"step","ho');
  rmSync(join(site.dir, 'a.log'));
  expect([(await site.resume()).code, site.log()]).toEqual([0, ['restart']]);
  expect((await site.kplay('runs', 'show')).stdout).toContain('changed=2');
});

test('after a failure only what failed is tried again: one item, one host, and no run_once', async () => {
  const each = { shell: `${logs('{{ item }}')}; [ {{ inventory_hostname }}{{ item }} != a2 -o -e fixed ]`, loop: [1, 2, 3] };
  const chance = { set_fact: { id: '{{ 999999999 | random }}' } };
  const site = new Site([chance, says('{{ id }}'), each, { shell: 'echo once >>b.log', run_once: true }, says('{{ id }}')], {}, ['a', 'b']);
  expect((await site.run()).code).toBe(2);
  site.write('fixed');
  expect((await site.resume()).code).toBe(0);
  const [[a], [b]] = [site.log('a'), site.log('b')];
  expect([site.log('a'), site.log('b')]).toEqual([
    [a, '1', '2', '3', '2', a],
    [b, '1', '2', '3', 'once', b],
  ]);
});

test('a killed run is finished as it was going, failures included', async () => {
  const site = new Site([{ ...needs('fixed'), when: "inventory_hostname == 'a'" }, says('on')], {}, ['a', 'b']);
  await site.run();
  site.cutBehind(/"type":"outcome"/);
  expect([(await site.resume()).code, site.log('a'), site.log('b')]).toEqual([2, ['tries'], ['on']]);
});

test('what an assertion failed on is looked at again', async () => {
  const site = new Site([
    says('one'),
    { stat: { path: 'fixed' }, register: 'seen' },
    { assert: { that: 'seen.stat.exists' } },
    says('two'),
  ]);
  await site.run();
  site.write('fixed');
  expect([(await site.resume()).code, site.log()]).toEqual([0, ['one', 'two']]);
});

test('a block that its `always` or a rollback may have undone is done again', async () => {
  const make = { file: { path: 'work', state: 'directory' } };
  const remove = { file: { path: 'work', state: 'absent' } };
  const use = { shell: 'test -d work -a -e fixed' };
  for (const site of [new Site([{ block: [make, use], always: [remove] }]), new Site([make, use], { rolling: { rollback: [remove] } })]) {
    expect((await site.run()).code).toBe(2);
    site.write('fixed');
    expect((await site.resume()).code).toBe(0);
  }
});

test('the playbook may be put right: a new task runs and notifies anew, a changed command that has run is asked about', async () => {
  const handlers = { handlers: [{ name: 'restart', file: { path: 'restarted', state: 'touch' } }] };
  const flush = { meta: 'flush_handlers' };
  const site = new Site([CONFIGURE, flush, says('one'), { name: 'last', shell: 'exit 1' }], handlers);
  await site.run();
  rmSync(join(site.dir, 'restarted'));
  const added = { copy: { dest: 'other', content: 'y' }, notify: 'restart' };
  site.edit([added, CONFIGURE, flush, says('ONE'), says('two', { name: 'last' }), says('three')], handlers);
  expect((await site.resume()).stdout).toContain('(site.yml:5) already ran with different arguments');
  expect((await site.resume('--take-as-done', 'site.yml:5')).code).toBe(0);
  expect([site.log(), existsSync(join(site.dir, 'restarted'))]).toEqual([['one', 'two', 'three'], true]);
});

test('`until` goes on with the attempts that are left', async () => {
  const site = new Site([{ ...says('try'), register: 'tried', until: false, retries: 2, delay: 0 }]);
  await site.run();
  site.cutBehind(/"type":"retry"/);
  rmSync(join(site.dir, 'a.log'));
  expect([(await site.resume()).code, site.log()]).toEqual([2, ['try']]);
});

test('a job that was left to itself is found again', async () => {
  const job = { shell: `${logs('job')}; echo printed`, async: 60, poll: 0, register: 'job' };
  const status = {
    async_status: { jid: '{{ job.ansible_job_id }}' },
    register: 'ended',
    until: 'ended.finished',
    retries: 200,
    delay: 0.05,
  };
  const site = new Site([job, { shell: 'test -e fixed' }, status, says('{{ ended.stdout }}')]);
  await site.run();
  site.write('fixed');
  expect([(await site.resume()).code, site.log()]).toEqual([0, ['job', 'printed']]);
});

test('a run that is at work is not resumed', async () => {
  const site = new Site([{ shell: 'touch begun; until [ -e go ]; do sleep 0.05; done' }]);
  const first = site.run();
  await expect.poll(() => existsSync(join(site.dir, 'begun')), { timeout: 60_000 }).toBe(true);
  const [second, listed] = await Promise.all([site.resume(), site.kplay('runs')]);
  site.write('go');
  expect([second.code, second.stderr, listed.stdout]).toEqual([
    6,
    expect.stringContaining('is still running'),
    expect.stringContaining('running'),
  ]);
  expect((await first).code).toBe(0);
});

test('a journal that is damaged, or of a later format, is refused', async () => {
  const site = new Site([says('one'), needs('fixed')]);
  await site.run();
  const text = readFileSync(site.journal, 'utf8');
  writeFileSync(site.journal, text.replace('{"type":"act"', '\0'));
  expect(await site.resume()).toMatchObject({ code: 1, stderr: expect.stringContaining('is corrupt') });
  writeFileSync(site.journal, text.replace('"format":1', '"format":2'));
  expect(await site.resume()).toMatchObject({ code: 1, stderr: expect.stringContaining('has the newer format 2') });
  expect(site.log()).toEqual(['one', 'tries']);
});
