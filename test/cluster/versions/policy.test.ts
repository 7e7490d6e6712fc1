import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkSkew, checkUpgrade, refusalText } from '../../../src/cluster/versions/upgrade-policy.ts';
import { isBefore, versionIn } from '../../../src/cluster/versions/version.ts';

const may = (component: string, from: readonly string[], to: string): boolean => checkUpgrade(component, from, to) === undefined;

test.for([
  // The member that was promoted on 3.5.16 and did not start on 3.6.
  [['3.5.16', '3.5.16', '3.5.16'], '3.6.16', false],
  [['3.5.31', '3.5.32', '3.5.32'], '3.6.16', false],
  [['3.5.32', '3.5.32', '3.5.35'], '3.6.16', true],
  // An upgrade that was interrupted goes on, and back.
  [['3.5.35', '3.6.16', '3.6.16'], '3.6.16', true],
  [['3.5.35', '3.6.16', '3.6.16'], '3.5.35', true],
  [['3.5.16', '3.6.16', '3.6.16'], '3.6.16', false],
  [['3.5.16', '3.6.16', '3.6.16'], '3.5.35', true],
  [['3.6.16', '3.6.16', '3.6.16'], '3.5.35', false],
  [['3.4.23'], '3.5.35', true],
  [['3.4.23'], '3.6.16', false],
  [['3.6.10'], '3.7.1', false],
  [['3.6.11'], '3.7.1', true],
  [['3.7.1'], '4.0.0', false],
  // Releases that corrupt data: not begun with, but run on with, and gone back to.
  [[], '3.5.2', false],
  [['3.5.2', '3.5.2'], '3.5.2', true],
  [['3.5.2', '3.5.35'], '3.5.2', true],
  [['3.5.35'], '3.5.0-rc.1', false],
  [[], '3.5.35', true],
  // As they are written.
  [['v3.5.35'], 'v3.6.16', true],
  [['3.5.16-0'], '3.6.16-0', false],
  [['3.5.32-rc.0'], '3.6.16', false],
  [['3.5.35'], '3.6.0-rc.1-0', true],
  [['3.5.35'], 'latest', false],
  [['latest'], '3.5.35', false],
  [['3.5.35'], '3.6', false],
] as const)('etcd: %j → %s: %s', ([from, to, allowed]) => expect(may('etcd', from, to)).toBe(allowed));

test('etcd: any members, any version, as the upgrade guides have it', () => {
  // Patches from which the guides let a cluster leave a minor version.
  const leaves: Readonly<Record<number, number>> = { 5: 32, 6: 11 };
  const release = fc.tuple(fc.integer({ min: 3, max: 7 }), fc.constantFrom(0, 1, 2, 3, 10, 11, 31, 32, 35));
  const spelled = fc.constantFrom('', '-0', '+dfsg-1', '-amd64');
  const spell = ([minor, patch]: readonly [number, number], rest = ''): string => `3.${minor}.${patch}${rest}`;
  fc.assert(
    fc.property(fc.array(release, { minLength: 1, maxLength: 3 }), release, spelled, (members, to, rest) => {
      const stays = members.some(([minor]) => minor === to[0]) && members.every(([minor]) => minor >= to[0]);
      const behind = members.filter(([minor]) => minor < to[0]);
      const rises = behind.every(([minor, patch]) => minor === to[0] - 1 && patch >= (leaves[minor] ?? 0)) && behind.length > 0;
      const corrupts = to[0] === 5 && to[1] < 3 && !members.some(one => spell(one) === spell(to));
      expect(
        may(
          'etcd',
          members.map(one => spell(one, rest)),
          `v${spell(to, rest)}`,
        ),
      ).toBe((stays || rises) && !corrupts);
    }),
  );
});

test('API servers go up one minor version at a time, and back while one is there still', () => {
  const minors = fc.array(fc.integer({ min: 30, max: 34 }), { minLength: 1, maxLength: 3 });
  fc.assert(
    fc.property(minors, fc.integer({ min: 29, max: 36 }), (from, to) => {
      const steps = from.map(minor => to - minor);
      const allowed = Math.max(...steps) === 0 || Math.max(...steps) === 1;
      expect(
        may(
          'kube-apiserver',
          from.map(minor => `v1.${minor}.4+k3s1`),
          `1.${to}.0`,
        ),
      ).toBe(allowed);
    }),
  );
});

describe('what runs side by side', () => {
  const mayStand = (component: string, wanted: readonly string[], other: string, running: readonly string[]): boolean =>
    checkSkew(component, wanted, other, running) === undefined;

  test.for([
    ['kubelet', 3],
    ['kube-proxy', 3],
    ['kube-controller-manager', 1],
    ['kube-scheduler', 1],
  ] as const)('%s: never newer than any API server, nor more than %i minor versions older', ([component, most]) => {
    const minors = fc.array(fc.integer({ min: 28, max: 35 }), { minLength: 1, maxLength: 3 });
    fc.assert(
      fc.property(minors, minors, (parts, servers) => {
        const behind = parts.flatMap(part => servers.map(server => server - part));
        const allowed = behind.every(minor => minor >= 0 && minor <= most);
        const versions = (all: readonly number[]): string[] => all.map(minor => `v1.${minor}.3`);
        expect(mayStand(component, versions(parts), 'kube-apiserver', versions(servers))).toBe(allowed);
      }),
    );
  });

  test.for([
    ['kubelet', '1.24.17', 'kube-apiserver', '1.26.0', true],
    ['kubelet', '1.24.17', 'kube-apiserver', '1.27.0', false],
    ['kubelet', '1.25.0', 'kube-apiserver', '1.28.0', true],
    ['kube-apiserver', '1.33.13', 'etcd', '3.5.12', true],
    ['kube-apiserver', '1.34.4', 'etcd', '3.5.12', false],
    ['kube-apiserver', '1.34.4', 'etcd', '3.5.13-0', true],
    ['kube-apiserver', 'latest', 'etcd', '3.5.35', false],
  ] as const)('%s %s beside %s %s: %s', ([component, version, other, running, allowed]) =>
    expect(mayStand(component, [version], other, [running])).toBe(allowed),
  );
});

test('a refusal has the cause, the fix and the source', () => {
  expect(refusalText(checkUpgrade('etcd', ['3.5.16', '3.5.16'], 'registry:5000/root/etcd:v3.6.16-0@sha256:12')!)).toMatch(
    /too many learner members.*Fix: upgrade all members to 3\.5\.32 or a later 3\.5 first\. Nothing was changed\. See https:/,
  );
});

test.for([
  ['1.34.9', '1.34.10', true],
  ['3.6.0-rc.2', '3.6.0', true],
  ['3.6.0-beta.9', '3.6.0-rc.1', true],
  ['3.6.0-alpha.0', '3.6', false],
  ['v1.34.4+k3s1', '1.34.4', false],
  ['ufw 0.36', '0.36.2', true],
  ['5.4.0-216-generic', '5.10', true],
] as const)('%s is before %s: %s', ([version, bound, expected]) => expect(isBefore(version, bound)).toBe(expected));

test('the version in an image reference', () => {
  expect(['registry:5000/etcd', 'etcd@sha256:3.5.1', '3.5.1.2', '3.6.0-rc.12'].map(versionIn)).toEqual([
    undefined,
    undefined,
    undefined,
    '3.6.0-rc.12',
  ]);
});
