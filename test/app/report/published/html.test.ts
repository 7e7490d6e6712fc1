import { expect, test } from 'vitest';
import type { Event, Outcome, Untimed } from '../../../../src/model/event.ts';
import { htmlReport } from '../../../../src/app/report/published/html.ts';
import { counts, ended, feed, fleet, item, play, runStart, started, task } from '../_events.ts';
import { eventfulRun } from '../_run.ts';

const pagesOf = async (events: readonly Untimed<Event>[]): Promise<string[]> => {
  const pages: string[] = [];
  const report = htmlReport(text => pages.push(text));
  feed(report, events);
  await report.close();
  return pages;
};
const pageOf = async (events: readonly Untimed<Event>[]): Promise<string> => (await pagesOf(events))[0] ?? '';
const run: Untimed<Event> = {
  type: 'run-start',
  run: 'r',
  playbooks: ['/x/<i>site</i>.yml'],
  plays: [1],
  check: true,
  diff: false,
  version: '0',
};
const end = (exitCode: number): Untimed<Event> => ({ type: 'run-end', exitCode, durationMs: 61_000 });

test('nothing that hosts or files say becomes markup', async () => {
  const evil = '"><script>alert(1)</script>';
  const info = task(1, { name: evil, role: evil, at: { file: evil, line: 1, col: 1 } });
  const page = await pageOf([
    run,
    play(evil, [evil]),
    { type: 'warning', message: evil },
    started(info, evil),
    {
      type: 'item',
      outcome: {
        task: info,
        host: evil,
        status: 'failed',
        result: { [evil]: evil, stderr: evil },
        changes: [{ key: 'content', before: evil, after: '' }],
        durationMs: 0,
      },
      item: evil,
    },
    ended(info, evil, 'failed', { message: evil, hint: evil, delegate: evil, result: { msg: evil, results: [] } }),
    ended(task(2, { tags: [evil], action: 'setup' }), evil, 'ok', { result: { stdout: evil, ansible_facts: { ansible_kernel: evil } } }),
    { type: 'recap', hosts: { [evil]: counts() } },
    { type: 'stopped', message: evil, detail: evil, hint: evil },
    end(2),
  ]);
  expect(page).not.toMatch(/<script|<i>/);
  expect(page.split('&lt;script&gt;').length).toBeGreaterThan(10);
});

test('needs nothing from elsewhere', async () => {
  const page = await pageOf(eventfulRun());
  expect(page).not.toMatch(/(src|href)="(?!#)|url\(|@import|<script|<link/);
  const ids = new Set([...page.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id));
  for (const [, target] of page.matchAll(/href="#([^"]+)"/g)) expect(ids).toContain(target);
});

test('failures come before hosts and tasks, with stderr and what to do', async () => {
  const page = await pageOf(eventfulRun());
  const order = [
    'worker04 did not answer',
    'received unexpected HTTP status: 503',
    '<h2>Hosts and tasks</h2>',
    '<h2>Changes',
    '<h2>Recap</h2>',
  ].map(text => page.indexOf(text));
  expect(order).toEqual(order.toSorted((a, b) => a - b));
  expect(order[0]).toBeGreaterThan(0);
  expect(page).toContain('the registry 10.89.0.1:10500 answers 503; is it up?');
});

test('failures that were rescued or ignored stand apart, with their reasons', async () => {
  const t1 = task(1);
  const page = await pageOf([
    run,
    play('p', ['a', 'b']),
    started(t1, 'a', 'b'),
    ended(t1, 'a', 'rescued', { message: 'no space' }),
    ended(t1, 'b', 'ignored', { message: 'non-zero return code', result: { rc: 3, stderr: 'no server' } }),
    end(0),
  ]);
  expect(page).not.toContain('<h2>Failures');
  expect(page).toMatch(/<h2>Ignored and rescued[^]*no space[^]*non-zero return code \(rc 3\)[^]*no server/);
  expect(page).toContain('title="a: rescued, 1.2 s"');
});

test('what an interruption left unknown is marked', async () => {
  const t1 = task(1);
  const page = await pageOf([run, play('p', ['a']), started(t1, 'a'), { type: 'unknown-outcome', task: t1, host: 'a' }, end(130)]);
  expect(page).toContain('<td class="unknown" title="a: unknown">');
  expect(page).toMatch(/<h2>Failures[^]*its result is unknown/);
});

test('the same difference on several hosts is shown once', async () => {
  const t1 = task(1);
  const changes = [{ key: 'content', before: 'x\n', after: 'y\n' }];
  const page = await pageOf([
    run,
    play('p', ['a', 'b']),
    started(t1, 'a', 'b'),
    ended(t1, 'a', 'changed', { changes }),
    ended(t1, 'b', 'changed', { changes }),
    end(0),
  ]);
  expect(page.split('class="diff"').length - 1).toBe(1);
  expect(page).toContain('<span class="hosts">a, b</span>');
});

test.each([
  [[end(0)], 'Checked'],
  [[end(2)], 'Failed'],
  [[end(4)], 'Unreachable hosts'],
  [[end(130)], 'Interrupted'],
  [[], 'Unfinished'],
] as const)('verdict %#', async (events, verdict) => expect(await pageOf([run, ...events])).toContain(`>${verdict}</span>`));

test('a run that never started leaves no page', async () => expect(await pagesOf([{ type: 'warning', message: 'x' }])).toEqual([]));

test('it has what ara records: who and how, tasks, results with times and output, and facts', async () => {
  const origin = { controller: 'bastion', user: 'ann', node: '24.1.0', arguments: { limit: 'web', extraVars: ['version'] } };
  const [facts, ask] = [task(1, { action: 'setup' }), task(2, { tags: ['db'], handler: true })];
  const page = await pageOf([
    runStart({ origin }),
    play('p', ['a']),
    started(facts, 'a'),
    ended(facts, 'a', 'ok', { result: { ansible_facts: { ansible_distribution: 'Debian', ansible_memtotal_mb: 512 } } }),
    started(ask, 'a'),
    ended(ask, 'a', 'changed', { delegate: 'b', durationMs: 100, result: { stdout: 'said this', rc: 0 } }),
    { type: 'recap', hosts: { a: counts({ ok: 2 }) } },
    end(0),
  ]);
  const parts = [
    'ann on bastion',
    '<dt>limit</dt><dd>web',
    '24.1.0',
    '#db',
    'site.yml:12:5',
    '>command<',
    'handler',
    'said this',
    'Debian',
    '512',
  ];
  for (const part of [...parts, '<td>a -&gt; b<td>00:00:00.400<td>00:00:00.500<td>0.1 s']) expect(page).toContain(part);
});

test('batches share a row, and a host that comes to a task again gets another', async () => {
  const turn = (id: number, host: string): Untimed<Event>[] => [started(task(1, { id }), host), ended(task(1, { id }), host, 'ok')];
  const page = await pageOf([run, play('p', ['a', 'b']), ...turn(1, 'a'), ...turn(2, 'a'), ...turn(3, 'b'), end(0)]);
  expect(page.match(/<tr><th scope="row" title.*/g)?.map(row => row.match(/class="ok"/g)?.length)).toEqual([2, 1]);
});

test.each<[string, Partial<Outcome>]>([
  ['set_fact', { result: { ansible_facts: { made: 'SESAME' } } }],
  ['setup', { result: { ansible_facts: { ansible_env: { A: 'SESAME' }, ansible_local: { a: 'SESAME' } } } }],
  ['slurp', { result: { content: 'SESAME' } }],
  ['command', { result: { cmd: ['login', 'SESAME'], invocation: { module_args: { a: 'SESAME' } } } }],
  ['uri', { result: { json: { auth: [{ client_token: 'SESAME' }] }, url: 'https://ann:SESAME@example.net/' } }],
  ['k8s', { result: { result: { kind: 'Secret', data: { a: 'SESAME' } } } }],
  ['shell', { result: { stdout: '-----BEGIN EC PRIVATE KEY-----\nSESAME\n-----END EC PRIVATE KEY-----' } }],
  ['user', { result: { ansible_loop_var: 'one', one: { hash: 'SESAME' } } }],
  ['copy', { diff: false, changes: [{ key: 'content', before: '', after: 'SESAME' }] }],
])('no secret of %s is on it', async (action, more) => {
  const info = task(1, { action });
  const told = [item('label', info, 'b', 'changed', more), ended(info, 'b', 'changed', { result: { results: [more.result ?? {}] } })];
  const page = await pageOf([
    run,
    play('p', ['a', 'b']),
    ended(info, 'a', 'changed', more),
    ...told,
    { type: 'recap', hosts: { a: counts() } },
  ]);
  expect(page).toContain('item=label');
  expect(page).not.toContain('SESAME');
});

test('5,000 hosts that all say much make a page of some megabytes, on which a late failure has its last words', async () => {
  const [hosts, tasks] = [fleet(5000), [1, 2, 3, 4, 5, 6, 7, 8].map(id => task(id))];
  const chatter = tasks.flatMap(info =>
    hosts
      .slice(0, info.id === 1 ? 5000 : 60)
      .map(host => ended(info, host, 'ok', { result: { stdout: host.repeat(info.id === 1 ? 9 : 9000) } })),
  );
  const failure = ended(task(9), hosts[7]!, 'failed', { result: { stderr: `${'x'.repeat(5_000_000)}last words` } });
  const page = await pageOf([run, play('p', hosts), ...chatter, failure, end(2)]);
  expect(page.length).toBeLessThan(5_000_000);
  for (const part of ['last words', 'characters omitted', 'title="ok on 5000 hosts"', 'Output omitted'])
    expect(page.includes(part), part).toBe(true);
});
