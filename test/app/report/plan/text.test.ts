import { expect, test } from 'vitest';
import type { Plan, Prediction } from '../../../../src/model/plan.ts';
import { planText } from '../../../../src/app/report/plan/text.ts';

const VIEW = { color: false, cwd: '/p', showsAll: false };
const at = (line: number) => ({ file: '/p/site.yml', line, col: 7 });
const planOf = (hosts: readonly string[], tasks: Record<string, readonly Prediction[]>): Plan => ({
  hosts,
  tasks: Object.entries(tasks).map(([name, prospects], i) => ({
    id: `1 ${i}`,
    play: 'web',
    name,
    handler: false,
    at: at(i + 1),
    written: '',
    prospects,
  })),
});
const fleet = Array.from({ length: 5000 }, (_, i) => `node-${String(i + 1).padStart(4, '0')}.example.org`);
const mode = (hosts: readonly string[], path: string, before = '0644'): Prediction => ({
  state: 'changes',
  hosts,
  changes: [{ path, key: 'mode', before, after: '0600' }],
});

test('5,000 hosts take a few lines', () => {
  const waits: Prediction = { state: 'unknown', until: { task: 'key', at: at(1) }, changes: [], hosts: fleet };
  const plan = planOf(fleet, {
    key: fleet.map(host => mode([host], `/etc/${host}.key`)),
    quiet: [{ state: 'nothing', changes: [], hosts: fleet }],
    odd: [mode(fleet.slice(10), '/etc/f'), ...fleet.slice(0, 10).map((host, i) => mode([host], '/etc/f', `060${i}`))],
    one: [waits],
    two: [waits],
  });
  expect(planText(plan, VIEW)).toMatchInlineSnapshot(`
    "PLAY web

    ~ key                                                                site.yml:1
        all 5,000 hosts
          /etc/<host>.key: mode 0644 -> 0600

    ~ odd                                                                site.yml:3
        4,990 hosts: node-0011.example.org, node-0012.example.org, ...
          /etc/f: mode 0644 -> 0600
        node-0001.example.org
          /etc/f: mode 0600 -> 0600
        node-0002.example.org
          /etc/f: mode 0601 -> 0600
        8 more hosts with 8 other results (use -v to show them)

    ? one                                                                site.yml:4
    ? two                                                                site.yml:5
        all 5,000 hosts
          unknown until "key" (site.yml:1) has run

    Plan of 5 tasks for 5,000 hosts:
      changes      2 tasks on 5,000 hosts
      unknown      2 tasks on 5,000 hosts
    "
  `);
  expect(planText(plan, { ...VIEW, showsAll: true })).toContain(fleet.at(-1));
});

test('nothing is wider than the terminal, or steers it', () => {
  const long = 'very/'.repeat(60);
  const plan = planOf(['a', 'b'], {
    [long]: [mode(['a'], `${long}\u001b[2J`), { state: 'fails', message: `${long}\n${long}`, changes: [], hosts: ['b'] }],
  });
  const text = planText(plan, { ...VIEW, columns: 80 });
  expect(text.split('\n').filter(({ length }) => length > 79)).toEqual([]);
  expect(text).not.toContain('\u001b');
});
