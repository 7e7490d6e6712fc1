import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isInRange } from '../../../src/ansible/galaxy/version-range.ts';
import { askOracle, oracleBin } from '../yaml/_oracle.ts';

const ASK = `
import json, sys
from ansible.galaxy.dependency_resolution.versioning import meets_requirements
print(json.dumps([meets_requirements(version, wanted) for version, wanted in json.load(sys.stdin)]))
`;
const number = fc.integer({ min: 0, max: 3 });
const version = fc
  .tuple(number, number, number, fc.constantFrom('', '', '-a', '-a.1', '-rc.2', '+b'))
  .map(([a, b, c, rest]) => `${a}.${b}.${c}${rest}`);
const wanted = fc.oneof(
  version,
  fc.tuple(number, number).map(parts => parts.join('.')),
  number.map(String),
  fc.constant('*'),
);
const range = fc.array(fc.tuple(fc.constantFrom('', '=', '==', '!=', '>', '>=', '<', '<='), wanted), { minLength: 1, maxLength: 3 });

test.runIf(oracleBin)('ranges hold where ansible-galaxy says so', () => {
  const cases = fc.sample(
    fc.tuple(
      version,
      range.map(parts => parts.map(part => part.join('')).join(',')),
    ),
    2000,
  );
  expect(cases.map(([one, of]) => isInRange(one, of))).toEqual(askOracle(ASK, cases));
});
test('what is no range is refused', () => {
  for (const text of ['main', '~1.0.0', '>=', '1.0.0 2.0.0']) expect(() => isInRange('1.0.0', text)).toThrow('not a valid version range');
});
