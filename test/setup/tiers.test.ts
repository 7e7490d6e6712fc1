import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type FileReport, summaryOf } from './summary.ts';
import { caseCountsOf, E2E_ONLY, filesOf, type Tier, tierOf } from './tiers.ts';

const all = (tier: Tier): string[] => Object.values(filesOf(tier)).flat().toSorted();

test('the e2e tier runs every file once, with its full count of cases', () => {
  expect(all('e2e')).toEqual(globSync('test/**/*.test.ts').toSorted());
  expect(caseCountsOf(tierOf({}), {})).toEqual({});
});

test('npm test leaves out the drills and the listed files, and nothing else', () => {
  const [ci, drills] = [all('ci'), globSync('test/**/*.drill.test.ts')];
  expect(all('e2e').filter(file => !ci.includes(file))).toEqual([...E2E_ONLY, ...drills].toSorted());
  expect(ci).toEqual(expect.arrayContaining(all('quick')));
});

test('npm test keeps the tests of the guards, and a cluster', () => {
  const kept = [...globSync('test/cluster/guard/*.test.ts'), 'test/cluster/etcd/guard.lab.test.ts', 'test/cluster/cluster.lab.test.ts'];
  expect(all('ci')).toEqual(expect.arrayContaining(kept));
  expect(caseCountsOf('ci', {})).not.toHaveProperty('KPLAY_MODEL_RUNS');
});

test('the quick tier starts no program and no host', () => {
  expect(filesOf('quick')).toMatchObject({ programs: [], lab: [], drills: [] });
});

test("the user's count of cases wins, and an unknown tier is refused", () => {
  expect(caseCountsOf('quick', { KPLAY_SHARD_RUNS: '9' })).not.toHaveProperty('KPLAY_SHARD_RUNS');
  expect(() => tierOf({ KPLAY_TIER: 'fast' })).toThrow('quick, ci, e2e');
});

test('the summary has the slowest file first, and ends with the counts', () => {
  const file: FileReport = { file: 'a', project: 'unit', seconds: 1, passed: 3, failed: 0, skipped: 1, tests: [] };
  const files = [file, { ...file, file: 'b', seconds: 20, failed: 2 }];
  expect(summaryOf(files, 1).split('\n')).toEqual(['    20.0 s  b', '     1.0 s  a', '6 passed, 2 failed, 2 skipped']);
  expect(summaryOf([], 1)).toBe('0 passed, 1 failed, 0 skipped');
});
