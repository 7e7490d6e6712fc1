import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Entry } from '../../../src/engine/journal/entry.ts';
import { sh } from '../../../src/hosts/shell/sh.ts';
import { journalOf } from '../journal/_journal.ts';
import { type Options, type Ran, runOn } from '../_run.ts';
import { type Habits, Machines } from './_machines.ts';

/* The proof for chains (docs/concepts/look-ahead.md), with kplay's own modules in real shells: a run with them tells and leaves what one in strict order does. */

type Data = Readonly<Record<string, unknown>>;
const TWO = { a: 'm1', b: 'm2' };
const ONE = { a: 'm1' };

interface Case {
  readonly tasks: readonly Data[];
  readonly play?: Data;
  readonly before?: readonly string[];
  readonly habits?: Habits;
  readonly options?: Options;
}
const INCLUDED = { '/other.yml': [{ shell: 'ls ../m1 >seen' }] };

const go = async ({ tasks, play, before, habits, options }: Case, more: Options = {}, machines = new Machines(before, habits)) => {
  const handlers = [{ name: 'handler', shell: 'echo ran >>handled' }];
  const plays = [{ hosts: 'all', gather_facts: false, vars: { left: '{{ ansible_play_hosts }}' }, handlers, tasks, ...play }];
  const ran = await runOn(machines, plays, { isReal: true, hosts: TWO, ...options, ...more }, INCLUDED).catch((error: Error): Ran => ({
    exitCode: 1,
    events: [{ type: 'warning', message: error.message, time: '' }],
    outcomes: [],
  }));
  return { ...ran, machines };
};
const VARYING: ReadonlySet<string> = new Set('durationMs start end delta atime mtime ctime inode dev'.split(' '));
const observed = ({ exitCode, events, machines }: Awaited<ReturnType<typeof go>>): unknown => {
  const kept = (key: string, value: unknown): unknown => (VARYING.has(key) ? undefined : value);
  const same = (text: string): string =>
    text.replaceAll(machines.folder, '').replaceAll(/\.kplay\.[\w.]+|\.\d+\.[\d-]+@[\d:]+~/g, '.kplay');
  const told = events.map(event => same(JSON.stringify(event, kept)));
  return { exitCode, told, tree: machines.tree().map(same) };
};
/** Gives the run with chains. */
const sameAsStrict = async (made: Case): Promise<Machines> => {
  const [chained, strict] = await Promise.all([go(made), go(made, { window: 1 })]);
  expect(observed(chained)).toEqual(observed(strict));
  expect(strict.machines.chains).toEqual([]);
  return chained.machines;
};

const write = (dest: string, more: Data = {}, content = `${dest}\n`): Data => ({ copy: { dest, content }, ...more });
const folder = (path: string, more: Data = {}): Data => ({ file: { path, state: 'directory' }, ...more });
const CONNECT = { ping: {} };
const ON_B = { when: "inventory_hostname == 'b'" };
/** Its act fails on b, which has a file there. */
const BREAKS = folder('blocked/below');
const BLOCKED = ['', 'touch blocked'];

test('folders, files in them and edits of these take one request', async () => {
  const machines = await sameAsStrict({
    options: { hosts: ONE },
    tasks: [
      folder('etc/app'),
      write('etc/app/conf', { notify: 'handler' }),
      { lineinfile: { path: 'etc/app/conf', line: '{{ item }}' }, loop: ['one', 'two', 'one'] },
      write('skipped', { when: false }),
      { block: [{ file: { path: 'etc/app/conf', mode: '0600', owner: 'root' } }] },
      { file: { path: 'etc/link', src: 'app', state: 'link' } },
      { file: { path: 'etc/app', state: 'absent' } },
      folder('etc/app'),
    ],
  });
  expect(machines.chains).toEqual([9]);
});

test('between two links the host is not asked what a file holds that the act just before has written, but is after any other', async () => {
  const add = (line: string): Data => ({ lineinfile: { path: 'x', line } });
  const sums = async (...tasks: readonly Data[]): Promise<number> => {
    const { requests } = await sameAsStrict({ options: { hosts: ONE }, tasks });
    return requests.find(script => script.includes('kplay_link'))!.split(/^\[ -f x \] && .*sha256sum.* \|\| exit 0$/m).length - 1;
  };
  expect([await sums(write('x'), add('a'), add('b')), await sums(write('x'), write('y'), add('a'))]).toEqual([0, 1]);
});

test('a host that acted before all were connected goes on in a chain', async () => {
  const machines = await sameAsStrict({ tasks: [folder('d'), write('d/x'), write('d/y'), write('d/z')] });
  expect(machines.chains).toEqual([4, 3]);
});

test.for<[string, Case]>([
  ['a symlink makes two paths one', { before: ['mkdir d; ln -s d l'], tasks: [write('d/x'), write('l/x'), write('y')] }],
  [
    'a hard link does',
    {
      before: ['touch x; ln x y'],
      tasks: ['x', 'y']
        .map(path => ({ file: { path, state: 'file', mode: '0600' } }))
        .concat({ file: { path: 'x', state: 'file', mode: '0640' } }),
    },
  ],
  [
    'a folder hands its group down',
    { before: ['mkdir d; chgrp 7 d; chmod g+s d'], tasks: [write('d/x'), { file: { path: 'd/x', group: '0' } }, write('y')] },
  ],
  ['an act fails', { before: ['touch blocked'], tasks: [write('x'), BREAKS, write('y')] }],
  ['an item fails', { before: ['touch blocked'], tasks: [folder('{{ item }}', { loop: ['d', 'blocked/below', 'e', 'f'] }), write('y')] }],
])('the host ends a chain where %s', async ([, made]) => {
  const { chains } = await sameAsStrict({ ...made, options: { hosts: ONE } });
  expect(chains).not.toEqual([]);
});

describe('no host acts ahead of', () => {
  const around = (...between: readonly Data[]): readonly Data[] => [CONNECT, write('x'), ...between, write('y')];
  test.for<[string, Case]>([
    ['a failure that is fatal for all', { before: BLOCKED, tasks: around({ ...BREAKS, any_errors_fatal: true }) }],
    ['too many failures', { before: BLOCKED, play: { max_fail_percentage: 10 }, tasks: around(BREAKS) }],
    ["another host's rescue", { before: BLOCKED, tasks: around({ block: [BREAKS], rescue: [{ shell: 'ls ../m1 >seen' }] }) }],
    ["another host's command", { tasks: around({ shell: 'ls ../m1 >seen', ...ON_B }) }],
    ["another host's include", { tasks: around({ include_tasks: '/other.yml', ...ON_B }) }],
    ['what another host delegates to it', { tasks: around(write('y', { delegate_to: 'a', ...ON_B }, 'theirs')) }],
    ['a list of hosts that may shrink', { before: BLOCKED, tasks: around(BREAKS, write('z', {}, '{{ left }}')) }],
    ['a result that is read', { tasks: around(write('w', { register: 'r' }), write('z', {}, '{{ hostvars.b.r is defined }}')) }],
    ['a condition that fails a task', { tasks: around(write('w', { failed_when: true })) }],
    ['a label that fails an item', { tasks: [CONNECT, write('x', { loop: [1], loop_control: { label: '{{ nothing }}' } }), write('y')] }],
    ['a handler that is not there', { tasks: around(write('w', { notify: '{{ "nobody" }}' })) }],
    ['a check', { tasks: around(write('w', { check_mode: true })) }],
    ['another environment', { tasks: around(write('$E', { environment: { E: 'w' } })) }],
    ['another name of its machine', { options: { hosts: { a: 'm1', d: 'm1.alias' } }, tasks: around(write('x', {}, 'later')) }],
  ])('%s', async ([, made]) => void (await sameAsStrict(made)));

  test('the controller, whose files playbooks read', async () => {
    const { chains } = await sameAsStrict({ options: { hosts: { a: 'here', b: 'm2' } }, tasks: around() });
    expect(chains).toEqual([]);
  });
  test('an act that needs a permit', async () => {
    const guarded = write('w', { guard: 'etcd_quorum' });
    const { chains } = await go({ options: { hosts: ONE }, tasks: [write('x'), guarded, write('y')] }).then(({ machines }) => machines);
    expect(chains).toEqual([]);
  });
});

describe('in a row of edits or new files', () => {
  const options = { hosts: ONE };
  const add = (line: string, more: Data = {}): Data => ({ lineinfile: { path: 'x', line, ...more } });
  const files = (...names: readonly string[]): Data => write('d/{{ item }}', { loop: names });
  const chainsOf = async (before: string, ...tasks: readonly Data[]): Promise<readonly number[]> =>
    (await sameAsStrict({ options, before: [before], tasks: [write('first'), ...tasks] })).chains;

  test('each is a link of its own', async () => {
    expect(await chainsOf('mkdir d; echo b >x', add('a'), add('b'), add('c'), files('x', 'y', 'z'))).toEqual([7]);
  });
  test.for<[string, readonly Data[]]>([
    ['edits that keep backups', [add('a', { backup: true }), add('c', { backup: true }), { shell: 'ls x.* | wc -l >count; rm x.*' }]],
    ['edits that change more than text', [add('a', { mode: '0600' }), add('c', { mode: '0600' })]],
  ])('so are %s', async ([, tasks]) => {
    expect(await chainsOf('mkdir d; echo b >x', ...tasks)).toEqual([3]);
  });
  test('a rescue still reads all of the items before one that has failed', async () => {
    const rescue = [write('told', {}, "{{ ansible_failed_result.results[:4] | map(attribute='mode') | join(' ') }}")];
    const tasks = [write('first'), { block: [files('v', 'w', 'x', 'y', 'no/z')], rescue }];
    const machines = await sameAsStrict({ options, before: ['mkdir d'], tasks });
    expect(machines.on('m1', 'cat told')).toBe('0644 0644 0644 0644');
  });
  test('edits of a path that the host expands lose no line', async () => {
    const tasks = [write('first'), ...['a', 'b', 'c'].map(line => add(line, { path: '$E' }))];
    await sameAsStrict({ options, before: ['touch x'], play: { environment: { E: 'x' } }, tasks });
  });
  test('two names of one new file are written in turn', async () => {
    await sameAsStrict({ options, before: ['mkdir d'], play: { environment: { E: 'x' } }, tasks: [files('w', 'x', 'y', '$E')] });
  });
  test.runIf(process.getuid?.() === 0).for(['size=4k', 'size=12k', 'size=20k', 'nr_inodes=4', 'nr_inodes=6', 'nr_inodes=7'])(
    'a disk with %s fills up at the same task',
    async (limit, { onTestFinished }) => {
      const disk = `kplay-${randomUUID()}`;
      onTestFinished(() => void execFileSync('sh', ['-c', sh`findmnt -rno TARGET -S ${disk} | xargs umount -l`]));
      const before = [sh`mkdir d; mount -t tmpfs -o ${limit} ${disk} d; echo b >d/x`];
      const edits = ['a', 'c', 'e'].map(line => add(line, { path: 'd/x' }));
      const tasks = [write('first'), ...edits, ...[...'pqrst'].map(name => write(`d/${name}`))];
      expect((await sameAsStrict({ options, before, tasks })).chains[0]).toBe(9);
    },
  );
  test('a file that cannot be put in place fails its own task, and those behind it are not there', async () => {
    const mv = String.raw`for one do shift; case $one in */bad) failed=1 ;; *) set -- "$@" "$one" ;; esac; done
[ $# -lt 4 ] || /bin/mv "$@"; [ -z "$failed" ] || { echo "mv: no space" >&2; exit 1; }`;
    const before = [sh`mkdir d bin; printf '%s\n' '#!/bin/sh' ${mv} >bin/mv; chmod +x bin/mv`];
    const tasks = ['v', 'w', 'x', 'bad', 'y'].map(name => write(`d/${name}`));
    const machines = await sameAsStrict({ options, before, tasks });
    expect([machines.chains[0], machines.on('m1', 'ls -A d')]).toEqual([5, 'v\nw\nx\n']);
  });
});

test('what has changed between the look and the chain is seen by the host', async () => {
  const machines = new Machines(['echo old >y']);
  machines.onRequest = script => void (script.includes('kplay_link') && machines.on('m1', 'echo new >y'));
  await go({ tasks: [write('x'), { lineinfile: { path: 'y', line: 'mine' } }] }, { hosts: ONE }, machines);
  expect([machines.chains, machines.on('m1', 'cat y')]).toEqual([[2], 'new\nmine\n']);
});

test('where a host that skips everything is never connected, looks do not grow with each act', async () => {
  const tasks = Array.from({ length: 40 }, (_, at) => write(`file${at}`, { when: "inventory_hostname == 'a'" }));
  const { machines } = await go({ tasks });
  expect(machines.requests.filter(script => script.includes('file39')).length).toBeLessThan(8);
});

test('what a task behind a chain needs is not looked at before the chain, whose acts would void it', async () => {
  const tasks = [write('first'), { command: 'true' }, ...[...'abcdefghij'].map(name => write(name)), { slurp: { src: 'behind' } }];
  const { machines } = await go({ tasks, before: ['echo text >behind'] }, { hosts: ONE });
  const order = machines.requests.flatMap(script => /kplay_link|behind/.exec(script) ?? []);
  expect(order.slice(order.indexOf('behind') - 1)).toEqual(['kplay_link', 'behind']);
});

test('an interrupted run names every act that was sent and not told of', async () => {
  const [machines, stop] = [new Machines(), new AbortController()];
  machines.onRequest = script => void (script.includes('kplay_link') && setImmediate(() => stop.abort()));
  const tasks = ['x', 'y', 'z'].map(name => write(name, { name }));
  const { exitCode, events } = await go({ tasks }, { hosts: ONE, signal: stop.signal }, machines);
  expect(exitCode).toBe(130);
  expect(events.flatMap(event => (event.type === 'unknown-outcome' ? [event.task.name] : []))).toEqual(['x', 'y', 'z']);
});

test('a run that is killed with a chain under way is resumed with the handlers of all its acts', async () => {
  const [machines, entries] = [new Machines(), [] as Entry[]];
  let atKill: readonly Entry[] = [];
  machines.onRequest = script => void (script.includes('kplay_link') && (atKill = [...entries]));
  const made = { tasks: [write('x'), write('y'), write('z', { notify: 'handler' })], options: { hosts: ONE } };
  await go(made, { journal: journalOf(entries) }, machines);
  machines.on('m1', 'rm handled');
  await go(made, { journal: journalOf([], atKill) }, machines);
  expect([machines.chains, machines.on('m1', 'cat handled')]).toEqual([[3], 'ran\n']);
});

const path = fc.constantFrom('x', 'x', 'y', 'd', 'd/x', 'd/x', 'd/e', 'd/e/z', 'l/x', "{{ item | default('w') }}", "it's $(a) name");
const text = fc.constantFrom('one\n', 'two', '', '{{ inventory_hostname }}', '{{ left }}', "{{ r.changed | default('none') }}");
const attributes = fc.record(
  { mode: fc.constantFrom('0600', '0755', 'g+w', '2770'), owner: fc.constantFrom('root', 'daemon'), group: fc.constant('7') },
  { requiredKeys: [] },
);
const someAttributes = fc.option(attributes, { nil: {}, freq: 2 });
const of = (module: string, args: fc.Arbitrary<Data>, more: fc.Arbitrary<Data> = someAttributes): fc.Arbitrary<Data> =>
  fc.tuple(args, more).map(([given, added]) => ({ [module]: { ...given, ...added } }));
const module = fc.oneof(
  { weight: 8, arbitrary: of('copy', fc.record({ dest: path, content: text, force: fc.constantFrom(true, true, false) })) },
  { weight: 8, arbitrary: of('file', fc.record({ path, state: fc.constantFrom('directory', 'directory', 'absent', 'file') })) },
  { weight: 2, arbitrary: of('file', fc.record({ path, src: path, state: fc.constantFrom('link', 'link', 'hard') })) },
  { weight: 5, arbitrary: of('lineinfile', fc.record({ path, line: text, create: fc.constantFrom(true, true, false) })) },
  { weight: 1, arbitrary: of('blockinfile', fc.record({ path, block: text, create: fc.constant(true) })) },
  { weight: 1, arbitrary: of('replace', fc.record({ path, regexp: fc.constant('o'), replace: text })) },
  { weight: 1, arbitrary: of('ini_file', fc.record({ path, section: fc.constant('s'), option: fc.constant('o'), value: text })) },
  { weight: 1, arbitrary: fc.constant({ shell: 'seen=$(ls -R ../m1 ../m2); echo "$seen" | cksum >seen', changed_when: false }) },
);
const spice = fc.constantFrom<Data>(
  ON_B, { loop: ['x', 'y', 'x'] }, { loop: ['d', 'd/e'] }, { notify: 'handler' }, { register: 'r' }, { ignore_errors: false }, { delegate_to: 'a' },
  { run_once: true }, { any_errors_fatal: true, ignore_errors: false }, { check_mode: true }, { diff: true },
); // prettier-ignore
const task = fc
  .tuple(module, fc.oneof({ weight: 2, arbitrary: fc.constant({}) }, spice))
  .map(([base, more]): Data => ({ ...base, ...more }));
const block = fc.record({
  block: fc.array(task, { minLength: 1, maxLength: 4 }),
  rescue: fc.array(task, { maxLength: 1 }),
  always: fc.array(task, { maxLength: 1 }),
});
/** Tasks of one kind at one place, as people write them. */
const row = fc.tuple(fc.constantFrom('', 'd/', 'l/'), someAttributes).chain(([at, alike]) => {
  const name = fc.constantFrom(...'xyvwabcefg', '-n', "it's $(a) name").map(one => at + one);
  const path = fc.constant(`${at}x`);
  const more = fc.oneof({ weight: 5, arbitrary: fc.constant(alike) }, attributes);
  const one = (module: string, args: fc.Arbitrary<Data>): fc.Arbitrary<Data> => of(module, args, more);
  const line = fc.constantFrom('one', 'two', 'three', 'four');
  const edit = fc.oneof(
    { weight: 5, arbitrary: one('lineinfile', fc.record({ path, line, create: fc.constant(true) })) },
    one('lineinfile', fc.record({ path, line, state: fc.constant('absent') })),
    one('replace', fc.record({ path, regexp: fc.constant('o'), replace: line })),
    one('ini_file', fc.record({ path, section: fc.constant('s'), option: line, value: line })),
  );
  return fc.oneof(
    ...[one('copy', fc.record({ dest: name, content: text })), edit].map(kind => fc.array(kind, { minLength: 4, maxLength: 6 })),
  );
});
const before = fc
  .subarray([
    'mkdir d',
    'ln -s d l',
    'echo one >x',
    'ln x y',
    'ln -s x y',
    'chmod g+s d; chgrp 7 d',
    'setfacl -d -m o::--- d',
    'chmod 555 d',
    'touch d/x',
  ])
  .map(lines => lines.join('\n'));
const made: fc.Arbitrary<Case> = fc.record({
  tasks: fc.array(fc.oneof({ weight: 9, arbitrary: task }, block), { minLength: 4, maxLength: 14, size: 'max' }),
  play: fc.record({ ignore_errors: fc.constantFrom(true, true, true, false) }),
  before: fc.tuple(before, before),
  habits: fc.record({ shell: fc.nat(2), umask: fc.constantFrom('022', '077'), isUnprivileged: fc.constantFrom(false, false, false, true) }),
  options: fc.record({ hosts: fc.constantFrom<Record<string, string>>(TWO, TWO, TWO, ONE, { ...TWO, d: 'm1.alias' }), diff: fc.boolean() }),
});

test('a run with chains equals one in strict order', { timeout: 3_600_000 }, async () => {
  const numRuns = Number(process.env['KPLAY_CHAIN_RUNS'] ?? 60);
  let chains = 0;
  await fc.assert(
    fc.asyncProperty(made, async one => void (chains += (await sameAsStrict(one)).chains.length)),
    { numRuns },
  );
  expect(chains).toBeGreaterThan(numRuns / 2);
});

/** Temporary names and separators are random. */
const comparable = (scripts: readonly string[], { folder }: Machines): readonly string[] =>
  scripts.map(script => script.replaceAll(folder, '').replaceAll(/[\da-f]{24}\b|[\da-f]{8}-[\da-f-]{27}/g, 'RANDOM'));
const scriptsOf = (machines: Machines): readonly string[] => comparable(machines.requests, machines);
const actsOf = (machines: Machines): readonly string[] => comparable(machines.acts, machines);

test('verbosity and reports change no script, and --diff changes no act', { timeout: 3_600_000 }, async () => {
  const numRuns = Math.ceil(Number(process.env['KPLAY_CHAIN_RUNS'] ?? 60) / 2);
  let chains = 0;
  await fc.assert(
    fc.asyncProperty(made, fc.array(row, { minLength: 1, maxLength: 3 }), fc.nat(4), async (one, rows, verbosity) => {
      const tasks = [CONNECT, ...rows.flatMap((some, at) => [one.tasks[at]!, ...some])];
      const places = one.before!.map(more => `mkdir -m 777 d; ln -s d l; echo one >d/x; chmod 666 d/x\n${more}`);
      const run = (options: Options) => go({ ...one, tasks, before: places, options: { hosts: ONE, ...options } });
      const [quiet, verbose, diff, strict] = await Promise.all([
        run({ resultsUnread: true }),
        run({ verbosity, profile: true }),
        run({ diff: true }),
        run({ window: 1 }),
      ]);
      expect(scriptsOf(verbose.machines)).toEqual(scriptsOf(quiet.machines));
      expect(actsOf(diff.machines)).toEqual(actsOf(quiet.machines));
      expect(observed(quiet)).toEqual(observed(strict));
      chains += quiet.machines.chains.length;
    }),
    { numRuns, endOnFailure: true },
  );
  expect(chains).toBeGreaterThan(numRuns / 2);
});
