import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { KILLS, logs, Site } from './_site.ts';

const numRuns = Number(process.env['KPLAY_EDITED_KILLS'] ?? 40);

const put = (name: string, args: object = {}, keywords: object = {}): object => ({
  name: `put ${name}`,
  copy: { dest: name, content: 'new', ...args },
  notify: name,
  ...keywords,
});
const accounts = (loop: readonly string[], name = 'accounts'): object => ({ name, shell: logs('{{ item }}'), loop, no_log: true });
const byEnvironment = (loop: readonly string[]): object => ({
  name: 'grant',
  shell: logs('$WHO'),
  environment: { WHO: '{{ item }}' },
  loop,
});
const password = (content: string): object => ({ copy: { dest: 'password', content }, no_log: true });
const double = (args: object = {}): object => ({ name: 'double', replace: { path: 'counter', regexp: 'x', replace: 'xx', ...args } });

/** The versions of a part of the playbook: the first is killed, and any is resumed. */
const PARTS = {
  arguments: [[put('one')], [put('one', { backup: true })], [put('one', { force: false }, { name: 'renamed' })]],
  condition: [[put('two', {}, { when: "'two' is not exists" })]],
  removal: [[put('three')], [], [put('three', {}, { notify: [] })], [{ meta: 'flush_handlers' }, put('three')]],
  accounts: [[accounts(['bob', 'carol'])], [accounts(['alice', 'bob', 'carol'])], [accounts(['carol', 'dave', 'bob'], 'users')]],
  environment: [[byEnvironment(['erin', 'frank'])], [byEnvironment(['grace', 'erin', 'frank'])]],
  password: [[password('hush-old')], [password('hush-new')]],
  counter: [[double()], [double({ backup: true })]],
} satisfies Record<string, readonly (readonly object[])[]>;
type Part = keyof typeof PARTS;
const NAMES = Object.keys(PARTS) as Part[];
const NOTIFIED = ['one', 'two', 'three'];

const playOf = (isEdited: boolean): object => ({
  name: isEdited ? 'edited' : 'site',
  handlers: NOTIFIED.map(name => ({ name: isEdited ? `restart ${name}` : name, listen: name, shell: logs(`${name} $(cat ${name})`) })),
});

const cases = fc.record({
  order: fc.shuffledSubarray(NAMES, { minLength: NAMES.length }),
  versions: fc.array(fc.nat(), { minLength: NAMES.length, maxLength: NAMES.length }),
  /** How many parts come after the kill. */
  left: fc.constantFrom(0, 0, 0, 1, 2, 4),
  losesAnswer: fc.boolean(),
  renames: fc.boolean(),
});

test('whatever is edited between a kill and the resume, no step is repeated or skipped unasked, and no handler is lost', async () => {
  const property = fc.asyncProperty(cases, async ({ order, versions, left, losesAnswer, renames }) => {
    const first = order.map(part => PARTS[part][0]!).toSpliced(order.length - left, 0, [{ name: 'kill', shell: KILLS }] as never);
    const site = new Site(first.flat(), playOf(false), ['a'], { counter: 'x' });
    const read = (name: string): string => readFileSync(join(site.dir, name), 'utf8');
    expect((await site.run()).code).toBe(-1);
    if (losesAnswer) {
      // As if the kill had come before the answer to the act before it.
      const lines = readFileSync(site.journal, 'utf8').split('\n');
      const acts = lines.flatMap((line, index) => (line.includes('"type":"act"') ? index : []));
      writeFileSync(site.journal, `${lines.slice(0, acts.at(-2)! + 1).join('\n')}\n`);
    }
    const tasks = order.flatMap((part, index): readonly object[] => PARTS[part][versions[index]! % PARTS[part].length]!);
    site.edit(tasks, playOf(renames));

    const answers: string[] = [];
    let ran = await site.resume();
    for (; ran.code === 6 && answers.length < 10; ran = await site.resume(...answers)) {
      const [, name = '', place = ''] = /a: "(?:restart )?(\w+)" \((\S+)\)/.exec(ran.stdout) ?? [];
      // A handler is in question when an earlier resume ran it, then stopped at another question.
      const isDone = NOTIFIED.includes(name) || (name === 'double' && read('counter') === 'xx');
      answers.push(isDone ? '--take-as-done' : '--run-again', place);
    }
    expect(ran.code, ran.stdout + ran.stderr).toBe(0);

    const written = JSON.stringify(tasks);
    const items = tasks.flatMap(task => ('loop' in task ? (task.loop as string[]) : []));
    const handled = NOTIFIED.filter(name => existsSync(join(site.dir, name)));
    // A task that notifies nothing any more, and had not run before the kill, leaves no handler to run.
    const isSilent = written.includes('"notify":[]') && order.indexOf('removal') >= order.length - left;
    const expected = [...items, ...handled.filter(name => name !== 'three' || !isSilent).map(name => `${name} new`)];
    // The user has asked for the item whose answer was lost to run again.
    const last = order[order.length - left - 1];
    const again = losesAnswer && answers.length > 0 ? { accounts: ['carol'], environment: ['frank'] }[String(last)] : undefined;
    expect(site.log().toSorted()).toEqual([...expected, ...(again ?? [])].toSorted());
    expect([read('counter'), read('password')]).toEqual(['xx', /hush-\w+/.exec(written)![0]]);
    expect(readFileSync(site.journal, 'utf8')).not.toMatch(/hush|alice|carol/);
  });
  await fc.assert(property, { numRuns, endOnFailure: true });
}, 3_600_000);

const FAILS = { shell: 'test -e fixed' };

test('a guess cannot be tried against a journal: without the key, the same secret has another digest', async () => {
  const site = new Site([{ shell: 'true hunter2', no_log: true }, { shell: 'true {{ pin }}' }]);
  const keysWith = async (state: string): Promise<readonly string[]> => {
    await site.start(['run', 'site.yml', '-e', 'pin=1234'], { XDG_STATE_HOME: join(site.dir, state) }).ran;
    const journals = join(site.dir, state, 'kplay/runs');
    const text = readFileSync(join(journals, readdirSync(journals)[0]!), 'utf8');
    const key = join(journals, '../journal.key');
    expect([statSync(key).mode & 0o777, text.includes(readFileSync(key, 'utf8'))]).toEqual([0o600, false]);
    return text.match(/(?<="type":"step".*"key":")[^"]+/g) ?? [];
  };
  expect(new Set((await Promise.all(['here', 'there'].map(keysWith))).flat()).size).toBe(4);
});

test('a handler that was notified again after a flush runs again, also when the first notification is edited away', async () => {
  const handlers = { handlers: [{ name: 'conf', shell: logs('restart') }] };
  const second = put('other', {}, { notify: 'conf' });
  const site = new Site([put('conf'), { meta: 'flush_handlers' }, second, FAILS], handlers);
  await site.run();
  site.edit([second], handlers);
  expect([(await site.resume()).code, site.log()]).toEqual([0, ['restart', 'restart']]);
});

test('a second resume does not ask about a handler that the first ran ahead of its notification', async () => {
  const handlers = { handlers: [{ name: 'conf', shell: logs('restart') }] };
  const site = new Site([put('conf'), FAILS], handlers);
  await site.run();
  site.edit([{ meta: 'flush_handlers' }, put('conf'), FAILS], handlers);
  expect([(await site.resume()).code, site.log()]).toEqual([2, ['restart']]);
  site.write('fixed');
  expect([(await site.resume()).code, site.log()]).toEqual([0, ['restart']]);
});

test('the handler that a loop item has notified is pending after a later item fails', async () => {
  const handlers = { handlers: ['x', 'y'].map(name => ({ name, shell: logs(name) })) };
  const site = new Site([{ shell: '[ {{ item }} = x ]', loop: ['x', 'y'], notify: '{{ item }}' }], handlers);
  await site.run();
  site.edit([{ ping: {} }], handlers);
  expect([(await site.resume()).code, site.log()]).toEqual([0, expect.arrayContaining(['x'])]);
});

test('a notified handler that is no longer in the playbook is reported', async () => {
  const site = new Site([put('conf'), FAILS], { handlers: [{ name: 'conf', shell: logs('restart') }] });
  await site.run();
  site.edit([{ ping: {} }]);
  expect(await site.resume()).toMatchObject({ code: 0, stderr: expect.stringContaining('the handler "conf" was notified on a') });
});

test('a command that turned out to change nothing leaves no handler to run', async () => {
  const check = { shell: 'echo same', register: 'said', changed_when: 'said.stdout != "same"', notify: 'conf' };
  const site = new Site([check, FAILS], { handlers: [{ name: 'conf', shell: logs('restart') }] });
  await site.run();
  site.write('fixed');
  expect([await site.resume(), site.log()]).toMatchObject([{ code: 0, stderr: expect.not.stringContaining('handler') }, []]);
});

test('a new command does not hide that another one already ran with different arguments', async () => {
  const site = new Site([{ shell: logs('one') }, { ...FAILS, name: 'fails' }]);
  await site.run();
  site.edit([{ shell: logs('new') }, { shell: `${logs('one')}; true` }]);
  expect((await site.resume('--run-again', 'site.yml:2')).stdout).toContain('(site.yml:3) already ran with different arguments');
  expect(site.log()).toEqual(['one', 'new']);
});
