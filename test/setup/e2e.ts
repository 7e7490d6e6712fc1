import { tierOf } from './tiers.ts';

/** For one slow test in a file that `npm test` runs: `if (isE2e) test(…)`. Unlike `test.runIf`, this does not count as a skipped test. */
export const isE2e = tierOf(process.env) === 'e2e';
