import { expect, test } from 'vitest';
import { digestOf } from '../../../src/app/operator/inventory.ts';
import { failureOf, type Plan, planFor, type Observed, withoutFinalizer } from '../../../src/app/operator/plan.ts';
import type { Machine } from '../../../src/app/operator/resources.ts';
import { cluster, LEAVING, machine, NOW, nodes } from './_fixtures.ts';

const MASTER = machine('h1', ['etcds', 'masters']);
const H2 = machine('h2');
const H3 = machine('h3');
const MINUTE = 60_000;

const plan = (seen: Partial<Observed> & { machines: readonly Machine[] }): Plan => {
  const declared = seen.cluster ?? cluster();
  const { status } = declared;
  const applied = status.applied ?? digestOf(declared, seen.machines);
  const appliedAt = status.appliedAt ?? new Date(NOW).toISOString();
  return planFor({ nodes: undefined, now: NOW, ...seen, cluster: { ...declared, status: { ...status, applied, appliedAt } } });
};
/** The runbook with its variables, or why there is none. */
const doing = (made: Plan): string => (made.run ? [made.run.runbook, ...Object.values(made.run.vars)].join(' ') : made.cluster.reason);

test.for<[string, Parameters<typeof plan>[0], string]>([
  ['nothing is there yet', { cluster: cluster({ status: { founded: false } }), machines: [MASTER, H2] }, 'site.yaml'],
  ['nobody carries etcd', { cluster: cluster({ status: { founded: false } }), machines: [machine('h1', ['masters'])] }, 'Incomplete'],
  [
    'more may come',
    { cluster: cluster({ status: { founded: false } }), machines: [MASTER, H2], now: Date.parse('2026-01-01T00:00:09Z') },
    'Settling',
  ],
  ['a cluster that was founded is never founded again', { machines: [MASTER, H2] }, 'Unreachable'],
  ['all is well', { machines: [MASTER, H2], nodes: nodes({ h1: {}, h2: {}, stranger: { version: '1.2.3' } }) }, 'AsDeclared'],
  ['new ones join together', { machines: [MASTER, H2, H3], nodes: nodes({ h1: {} }) }, 'scale-out.yaml h2,h3'],
  [
    'a Node has a name of its own',
    { machines: [machine('h1', ['nodes'], {}, { vars: { node_name: 'one' } })], nodes: nodes({ one: {} }) },
    'AsDeclared',
  ],
  ['one leaves', { machines: [MASTER, machine('h2', ['nodes'], LEAVING)], nodes: nodes({ h1: {}, h2: {} }) }, 'scale-in.yaml h2'],
  [
    'who leaves goes first',
    { machines: [MASTER, machine('h2', ['nodes'], LEAVING), H3], nodes: nodes({ h1: { version: '1.33.1' }, h2: {} }) },
    'scale-in.yaml h2',
  ],
  [
    'another version, and then new ones',
    { machines: [MASTER, H2, H3], nodes: nodes({ h1: { version: '1.33.1' }, h2: {} }) },
    'upgrade.yaml',
  ],
  [
    'a host that carries etcd alone has no Node',
    { machines: [MASTER, machine('e1', ['etcds'])], nodes: nodes({ h1: {} }) },
    'scale-out.yaml e1',
  ],
  [
    'once it has joined',
    { machines: [MASTER, machine('e1', ['etcds'], {}, {}, { groups: ['etcds'] })], nodes: nodes({ h1: {} }) },
    'AsDeclared',
  ],
  [
    'a host of another group is none of the cluster',
    { machines: [MASTER, machine('b1', ['backups'])], nodes: nodes({ h1: {} }) },
    'AsDeclared',
  ],
  [
    'a node becomes a master',
    { machines: [MASTER, machine('h2', ['nodes', 'masters'], {}, {}, { groups: ['nodes'] })], nodes: nodes({ h1: {}, h2: {} }) },
    'scale-out.yaml h2',
  ],
  [
    'a master that is declared to be none stays one',
    { machines: [MASTER, machine('h2', ['nodes'], {}, {}, { groups: ['nodes', 'masters'] })], nodes: nodes({ h1: {}, h2: {} }) },
    'MachinesNotReady',
  ],
  [
    'most are deleted at once',
    { machines: [MASTER, machine('h2', ['nodes'], LEAVING), machine('h3', ['nodes'], LEAVING)], nodes: nodes({ h1: {}, h2: {}, h3: {} }) },
    'MostLeave',
  ],
  [
    'and somebody consents',
    {
      cluster: cluster({ annotations: { 'kplay.dev/most-leave': 'yes' } }),
      machines: [MASTER, machine('h2', ['nodes'], LEAVING), machine('h3', ['nodes'], LEAVING)],
      nodes: nodes({ h1: {}, h2: {}, h3: {} }),
    },
    'scale-in.yaml h2,h3',
  ],
  ['a Node that says no version yet', { machines: [MASTER, H2], nodes: nodes({ h1: {}, h2: { version: '' } }) }, 'MachinesNotReady'],
  [
    'something else is declared',
    { cluster: cluster({ status: { applied: 'before' } }), machines: [MASTER, H2], nodes: nodes({ h1: {}, h2: {} }) },
    'site.yaml',
  ],
  ['a spare one does nothing', { machines: [MASTER, machine('h9', [])], nodes: nodes({ h1: {} }) }, 'AsDeclared'],
  [
    'a host has no roles of its own yet',
    { machines: [MASTER, machine('b1', ['backups'], {}, { roles: ['borg'] })], nodes: nodes({ h1: {} }) },
    'machine-roles.yaml b1',
  ],
  ['a spare one gets none', { machines: [MASTER, machine('h9', [], {}, { roles: ['borg'] })], nodes: nodes({ h1: {} }) }, 'AsDeclared'],
  [
    'nobody has looked for a day',
    { cluster: cluster({ status: { appliedAt: '2026-01-02T00:00:00Z' } }), machines: [MASTER], nodes: nodes({ h1: {} }) },
    'upkeep.yaml',
  ],
  [
    'and nobody wants it',
    {
      cluster: cluster({ spec: { upkeepHours: 0 }, status: { appliedAt: '2026-01-01T00:00:00Z' } }),
      machines: [MASTER],
      nodes: nodes({ h1: {} }),
    },
    'AsDeclared',
  ],
  [
    'a node that is ready has a problem',
    { machines: [MASTER, H2], nodes: nodes({ h1: {}, h2: { problem: 'ReadonlyFilesystem: sda1' } }) },
    'MachinesNotReady',
  ],
  [
    'a pause',
    { cluster: cluster({ annotations: { 'kplay.dev/paused': 'we look at it' } }), machines: [MASTER, H2], nodes: nodes({ h1: {} }) },
    'Paused',
  ],
])('%s', ([, seen, expected]) => {
  expect(doing(plan(seen))).toBe(expected);
});

test('a machine that no cluster has goes at once, and others are kept until their hosts have left', () => {
  const [spare, known, fresh] = [
    machine('h9', [], LEAVING),
    machine('h2', ['nodes'], LEAVING),
    machine('h3', ['nodes'], { finalizers: ['other'] }),
  ];
  expect(plan({ machines: [spare, known, fresh], nodes: nodes({}) }).released).toEqual([spare]);
  expect(withoutFinalizer([spare, known, fresh])).toEqual([fresh]);
});

const lost = (minutes: number): { isReady: false; since: number } => ({ isReady: false, since: NOW - minutes * MINUTE });
const SPARE = machine('h9', []);

test('a spare one takes the place of one that stays away', () => {
  const seen = { machines: [MASTER, H2, SPARE], nodes: nodes({ h1: {}, h2: lost(11) }) };
  expect(plan(seen).replacement).toMatchObject({ lost: H2, by: SPARE, reason: 'h2 has been NotReady for 11 min: replacing it with h9' });
  const early = plan({ ...seen, nodes: nodes({ h1: {}, h2: lost(9) }) });
  expect(early.replacement).toBeUndefined();
  expect(early.cluster).toMatchObject({ reason: 'MachinesNotReady', message: 'not ready: h2' });
  expect(early.requeueAt).toBe(NOW + MINUTE);
  expect(plan({ ...seen, cluster: cluster({ spec: { lostAfterSeconds: 0 } }) }).replacement).toBeUndefined();
  // Somebody has switched it off to mend it.
  expect(plan({ ...seen, nodes: nodes({ h1: {}, h2: { ...lost(99), isCordoned: true } }) }).replacement).toBeUndefined();
});

test('several that are away at once are left to people', () => {
  const made = plan({ machines: [MASTER, H2, H3, SPARE], nodes: nodes({ h1: {}, h2: lost(11), h3: lost(1) }) });
  expect([doing(made), made.replacement]).toEqual(['SeveralAway', undefined]);
});

test('a replacement that was cut off goes on with the same spare one', () => {
  const chosen = machine('h9', ['nodes'], { annotations: { 'kplay.dev/replaces': 'h2' } });
  const half = { machines: [MASTER, H2, machine('h8', []), chosen], nodes: nodes({ h1: {}, h2: lost(11) }) };
  expect(plan(half).replacement).toMatchObject({ lost: H2, by: chosen });
  const broken = machine('h2', [], { annotations: { 'kplay.dev/broken': 'away' } });
  const whole = { machines: [MASTER, broken, chosen], nodes: nodes({ h1: {}, h2: lost(11) }) };
  expect(doing(plan(whole))).toBe('replace.yaml h2 h9');
  const joined = plan({ ...whole, nodes: nodes({ h1: {}, h9: {} }) });
  expect([doing(joined), joined.settled]).toEqual(['AsDeclared', [chosen]]);
});

test('a run that failed is repeated later and later, an upgrade only when something else is declared', () => {
  const after = (runbook: Plan['run'], minutes: number, generation = 1, tries = 1): ReturnType<typeof cluster> => {
    const failure = { ...failureOf(cluster(), runbook!, 'no', new Date(NOW - minutes * MINUTE)), tries };
    return cluster({ generation, status: { failure } });
  };
  const joining = { machines: [MASTER, H2], nodes: nodes({ h1: {} }) };
  const { run: join } = plan(joining);
  expect(doing(plan({ ...joining, cluster: after(join, 0.5) }))).toBe('RunFailed');
  expect(plan({ ...joining, cluster: after(join, 0.5) }).requeueAt).toBe(NOW + MINUTE / 2);
  expect(doing(plan({ ...joining, cluster: after(join, 1) }))).toBe('scale-out.yaml h2');
  expect(doing(plan({ ...joining, cluster: after(join, 3, 1, 3) }))).toBe('RunFailed');
  expect(doing(plan({ ...joining, cluster: after(join, 60, 1, 30) }))).toBe('scale-out.yaml h2');
  const upgrading = { machines: [MASTER, H2], nodes: nodes({ h1: { version: '1.33.1' }, h2: { version: '1.33.1' } }) };
  const { run: upgrade } = plan(upgrading);
  const rolledBack = plan({ ...upgrading, nodes: nodes({ h1: {}, h2: { version: '1.33.1' } }), cluster: after(upgrade, 600) });
  expect([doing(rolledBack), rolledBack.requeueAt]).toEqual(['RunFailed', undefined]);
  expect(doing(plan({ ...upgrading, cluster: after(upgrade, 600, 2) }))).toBe('upgrade.yaml');
});

test('what is declared for the whole cluster: its variables and its masters, but no node, and no version', () => {
  const of = (machines: readonly Machine[], spec = {}): string => digestOf(cluster({ spec }), machines);
  const whole = of([MASTER, H2]);
  expect(of([MASTER, H3, SPARE], { version: '1.35.0' })).toBe(whole);
  expect(of([MASTER, H2], { vars: { kube_flags: {} } })).not.toBe(whole);
  expect(of([MASTER, machine('h2', ['nodes', 'masters'])])).not.toBe(whole);
});
