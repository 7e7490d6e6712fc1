import { expect, test } from 'vitest';
import { type Contender, report, type Result } from '../../bench/upgrade/report.ts';

const OWN = { install: 100, upgrade: 200, requests: { count: 0, of: 1000 }, writes: { count: 1, of: 400 }, floor: 60 };
const bodyOf = (...results: readonly (readonly [Contender, Result])[]): readonly string[] => report(new Map(results)).slice(2);

test('the report compares this kplay with each other contender', () => {
  expect(
    bodyOf(['this kplay', OWN], ['other kplay', { install: 80, upgrade: 500 }], ['kubespray', { install: 900, upgrade: 700 }]),
  ).toEqual([
    '| this kplay | 100 | 200 | 0 of 1000 | 1 of 400 |',
    '| other kplay | 80 | 500 |  |  |',
    '| kubespray | 900 | 700 |  |  |',
    '',
    "- the install takes **1.25 ×** the other kplay's time",
    "- the upgrade takes **0.40 ×** the other kplay's time",
    "- the install is **9.00 ×** as fast as kubespray's",
    "- the upgrade is **3.50 ×** as fast as kubespray's",
    "- the components' own start times add up to 60 s",
  ]);
});

test('the report keeps what was measured before a failure', () => {
  expect(bodyOf(['this kplay', { install: 100 }], ['kubespray', { install: 900, upgrade: 700 }])).toEqual([
    '| this kplay | 100 |  |  |  |',
    '| kubespray | 900 | 700 |  |  |',
    '',
    "- the install is **9.00 ×** as fast as kubespray's",
  ]);
});
