import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { nextSteps } from '../../../../src/app/report/terminal/next-steps.ts';
import { type PhasesOptions, PhasesReport } from '../../../../src/app/report/terminal/phases-report.ts';
import type { Event, TaskInfo, Untimed } from '../../../../src/model/event.ts';
import { ended, fleet, item, play, runStart, started, task } from '../_events.ts';
import { FakeTerminal } from './_terminal.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] }));
afterEach(() => void vi.useRealTimers());

type Events = readonly Untimed<Event>[];

const open = (
  { columns = 80, rows = 24, ...options }: Partial<PhasesOptions> & { readonly rows?: number } = {},
  start: Parameters<typeof runStart>[0] = {},
) => {
  const terminal = new FakeTerminal(columns, rows);
  const report = new PhasesReport(terminal.stream, { color: false, diff: false, inventory: ['inventories/prod'], columns, ...options });
  const emit = (events: Events): void => events.forEach(event => report.handle({ time: new Date().toISOString(), ...event } as Event));
  /** Waits until the report has no more to write. */
  const settle = async (): Promise<void> => {
    await vi.dynamicImportSettled();
    await setImmediate();
  };
  emit([runStart({ playbooks: ['/kplay/playbooks/site.yaml'], plays: [3], ...start })]);
  return {
    terminal,
    report,
    /** The screen, some seconds after the events. */
    async after(events: Events, seconds = 1): Promise<string> {
      emit(events);
      await settle();
      vi.advanceTimersByTime(seconds * 1000);
      await settle();
      return terminal.text;
    },
    async end(exitCode: number, events: Events = []): Promise<string> {
      emit([...events, { type: 'run-end', exitCode, durationMs: 0 }]);
      await report.close();
      return terminal.text;
    },
  };
};
const running = (info: TaskInfo, ...hosts: string[]): Events => [
  started(info, ...hosts),
  ...hosts.map(host => ({ type: 'host-start', task: info, host }) as const),
];
const all = (info: TaskInfo, hosts: readonly string[], status: 'ok' | 'changed' | 'skipped'): Events => [
  started(info, ...hosts),
  ...hosts.map(host => ended(info, host, status)),
];
const waits = (info: TaskInfo, host: string, reason: string): Untimed<Event> => ({ type: 'host-wait', task: info, host, reason });

const HOSTS = ['h1', 'h2', 'h3'];
const [check, unit, restart] = ['Check the kernel', 'Install the unit', 'Restart etcd'].map((name, id) =>
  task(id, { name, role: 'etcd' }),
) as [TaskInfo, TaskInfo, TaskInfo];

test('a run shows its phases, what each host does and waits for, and at the end the next commands', async () => {
  const { after, end, terminal } = open();
  await after([play('Run the preflight checks', HOSTS), ...all(check, HOSTS, 'ok')], 2);
  const screen = await after(
    [
      { type: 'warning', message: 'Could not match supplied host pattern, ignoring: registries' },
      { type: 'no-hosts', play: 2, name: 'Install the registry', why: 'no match' },
      play('Install etcd', HOSTS, 3),
      ...all(unit, HOSTS, 'changed'),
      ...running(restart, ...HOSTS),
      ended(restart, 'h1', 'ok'),
      waits(restart, 'h3', 'waiting for the etcd_quorum permit'),
    ],
    12,
  );
  expect(screen).toBe(`Install etcd
  changed  Install the unit  h[1:3]

✔ Run the preflight checks                      3 hosts, 2.0 s
❯ Install etcd (3/3)                            3 hosts, 3 changed, 12.0 s
    h1  2 tasks  idle
    h2  1 task   Restart etcd  12.0 s
    h3  1 task   Restart etcd  12.0 s  waiting for the etcd_quorum permit`);
  expect(await end(0, [ended(restart, 'h2', 'ok'), ended(restart, 'h3', 'ok')])).toBe(`Install etcd
  changed  Install the unit  h[1:3]

✔ Run the preflight checks                      3 hosts, 2.0 s
✔ Install etcd                                  3 hosts, 3 changed, 12.0 s

site.yaml completed in 14.0 s: 3 hosts, 3 changes

Get a kubeconfig:
  kplay kubeconfig -i inventories/prod
Check the cluster's health:
  kplay status -i inventories/prod`);
  expect(terminal.isCursorVisible).toBe(true);
  // oxlint-disable-next-line no-control-regex
  expect(terminal.raw).not.toMatch(/\u001b\[[\d;]*m/);
});

test('hosts that fail alike share an entry, expected failures are not shown, and the summary repeats the cause', async () => {
  const fails = (host: string) => ended(restart, host, 'failed', { message: `etcd on ${host} is unhealthy`, hint: 'read its log' });
  const screen = await open().end(2, [
    play('Install etcd', HOSTS),
    started(check, ...HOSTS),
    item('x', check, 'h1', 'failed', { message: 'expected' }),
    ended(check, 'h1', 'ignored'),
    ended(check, 'h2', 'rescued', { message: 'expected' }),
    started(restart, ...HOSTS),
    ...['h1', 'h2'].map(fails),
    { type: 'stopped', message: 'the first batch failed', detail: 'untouched: h3', hint: '' },
  ]);
  expect(screen).toBe(`Install etcd
  failed   Restart etcd  h1, h2
    h1: etcd on h1 is unhealthy
    at: site.yml:12:5
    hint: read its log

✖ Install etcd                                  3 hosts, 0.0 s

site.yaml failed after 0.0 s: 3 hosts, no changes
  h1, h2: Restart etcd
    etcd on h1 is unhealthy

Stopped: the first batch failed
  untouched: h3`);
});

test('300 hosts in batches: the busy ones get the rows, and the others are counted', async () => {
  const hosts = fleet(300);
  const [first, second] = [hosts.slice(0, 100), hosts.slice(100, 200)];
  const screen = await open().after([
    play('Upgrade the nodes', hosts),
    ...all(unit, first, 'changed'),
    ...running(restart, ...second),
    waits(restart, second.at(-1)!, 'default/web-5d8f7c9b6d-x2x4q: its disruption budget allows no eviction'),
  ]);
  expect(screen).toContain('  changed  Install the unit  worker-[0001:0100].fra1.example.net\n');
  expect(screen).toContain('100/300 hosts done');
  expect(screen).toMatch(/worker-0200 +0 tasks {2}Restart etcd {2}1\.0 s\n +default\/web/);
  expect(screen).toMatch(/… 290 more hosts: 90 running, 100 pending, 100 done$/);
});

test.each([
  [30, 6],
  [80, 10],
])('more phases than rows on %i x %i leave no remains, and all are listed at the end', async (columns, rows) => {
  const { after, end } = open({ columns, rows }, { plays: [15] });
  const names = Array.from({ length: 15 }, (_, index) => `Phase ${index + 1}`);
  for (const [index, name] of names.entries()) {
    const info = task(index, { name: 'A task with a name that is longer than a narrow terminal' });
    const screen = await after([play(name, fleet(20), index + 1), ...running(info, ...fleet(20))]);
    expect(screen.split('\n').length).toBeLessThan(rows);
    expect(screen).toContain(`❯ ${name} `);
    await after(
      fleet(20).map(host => ended(info, host, 'ok')),
      0,
    );
  }
  expect([...(await end(0)).matchAll(/^. (Phase \d+) /gm)].map(([, name]) => name)).toEqual(names);
});

test('Ctrl-C prints held changes at once, and the run ends as interrupted', async () => {
  const { after, end } = open();
  await after([play('Install etcd', HOSTS), ...running(unit, ...HOSTS), item('a', unit, 'h2', 'changed')]);
  expect(await after([ended(unit, 'h1', 'changed'), { type: 'warning', message: 'SIGINT: stopping' }], 0)).toMatch(
    /^Install etcd\n {2}changed {2}Install the unit {2}h1\n\[WARNING\]: SIGINT: stopping\n\n❯/,
  );
  const screen = await end(130, [{ type: 'unknown-outcome', task: unit, host: 'h2' }]);
  expect(screen).toMatch(/changed {2}Install the unit {2}h2\n {4}item=a\n {2}unknown {2}Install the unit {2}h2\n/);
  expect(screen).toMatch(/✖ Install etcd .*interrupted\n\nsite.yaml was interrupted after 1.0 s: 3 hosts, 1 change$/);
});

test('an error that ends the run is not summarized as a success', async () => {
  const { after, report, terminal } = open();
  await after([play('Install etcd', HOSTS), ...all(check, HOSTS, 'ok'), { type: 'run-end', exitCode: 0, durationMs: 0 }], 0);
  report.failed();
  await report.close();
  expect(terminal.text).toMatch(/✖ Install etcd .*\n\nsite.yaml failed after 0.0 s: 3 hosts, no changes$/);
});

test('a prompt has the terminal to itself', async () => {
  const { after, report, terminal } = open();
  await after([play('Confirm the teardown', HOSTS), ...running(check, 'h1')]);
  const during = await report.aside(async () => {
    terminal.stream.write('Continue? yes\n');
    vi.advanceTimersByTime(5000);
    await setImmediate();
    return terminal.text;
  });
  expect(during).toBe('Continue? yes');
  expect(terminal.text).toMatch(/^Continue\? yes\n\n❯ Confirm the teardown/);
});

test('--check --diff shows what would change', async () => {
  const changes = [{ key: 'content', path: '/etc/unit', before: 'old\n', after: 'new\n' }];
  const screen = await open({ diff: true }, { check: true }).end(0, [
    play('Install etcd', HOSTS),
    ...HOSTS.map(host => ended(unit, host, 'changed', { changes })),
    ended(restart, 'h1', 'changed', { changes: [{ ...changes[0]!, after: 'private\n' }], diff: false }),
  ]);
  expect(screen).toMatch(/would change {2}Install the unit {2}h\[1:3\]\n {4}--- before: \/etc\/unit\n[^]* {4}-old\n {4}\+new\n/);
  expect(screen).not.toContain('private');
  expect(screen).toMatch(/site.yaml \(check mode\) completed .* 4 pending changes\n\nTo apply the changes, .* without --check.$/);
});

test('debug messages are shown; other results, censored messages and replayed changes are not', async () => {
  const debug = task(7, { name: 'Show the snapshot', action: 'debug' });
  const screen = await open().end(0, [
    play('Save a snapshot', HOSTS),
    ended(check, 'h1', 'ok', { result: { stdout: 'private' } }),
    ended(unit, 'h1', 'changed', { replayed: true }),
    ended(debug, 'h1', 'ok', { result: { msg: ['first', 'second'] } }),
    ended(debug, 'h2', 'ok', { result: { censored: 'hidden by no_log', changed: false } }),
  ]);
  expect(screen.split('\n\n')[0]).toBe(`Save a snapshot
  info     Show the snapshot  h1
    first
    second
  info     Show the snapshot  h2
    hidden by no_log`);
});

test('control characters from a host never reach the terminal', async () => {
  const evil = 'a\u001b[2J\u001b]0;title\u0007\u009b1Ab';
  const { after, end, terminal } = open({ color: true });
  const named = task(1, { name: evil });
  await after([play(evil, [evil]), ...running(named, evil), waits(named, evil, evil)]);
  const screen = await end(2, [ended(named, evil, 'failed', { message: evil, result: { stderr: evil } })]);
  expect(screen).toContain('stderr: a\\u001b[2J');
  for (const control of ['\u001b[2J', '\u001b]', '\u0007', '\u009b']) expect(terminal.raw).not.toContain(control);
});

test('phases without selected tasks are left out, and a run without tasks suggests no next command', async () => {
  expect(await open().end(0, [play('Install etcd', HOSTS)])).toBe('site.yaml ran no task. Check the inventory (-i), --limit and --tags.');
  const screen = await open().end(0, [play('Untagged', HOSTS), play('Install CoreDNS', HOSTS, 2), ...all(unit, HOSTS, 'skipped')]);
  expect(screen).toMatch(/^– Install CoreDNS +3 hosts, skipped\n\n/);
});

describe('the next steps', () => {
  const steps = (runbook: string, extraVars: readonly string[] = []): readonly string[] =>
    nextSteps({ runbook, inventory: ['my hosts'], hosts: ['n1', 'n2'], extraVars }).map(({ purpose, command }) => command ?? purpose);
  test.each([
    ['upgrade-nodes.yaml', ["kplay status -i 'my hosts'"]],
    ['deploy.yaml', ["kplay status -i 'my hosts' --apps"]],
    ['drain.yaml', ["kplay run uncordon.yaml -i 'my hosts' -e node=n1,n2"]],
    ['teardown.yaml', []],
  ])('after %s', (runbook, expected) => expect(steps(runbook)).toEqual(expected));

  test('after an upgrade with -e include recording the version', () =>
    expect(steps('upgrade.yaml', ['kube_version'])[0]).toMatch(/^Set kube_version in the inventory/));
});
