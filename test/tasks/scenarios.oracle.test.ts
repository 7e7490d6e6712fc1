import { describe, expect, test } from 'vitest';
import { isE2e } from '../setup/e2e.ts';
import { canCompare, disagreementsIn, runWithAnsible, runWithKplay } from './_scenario.ts';
import { scenarios } from './_scenarios.ts';

describe.runIf(canCompare)('modules that change the system', () => {
  test.for(scenarios.filter(({ isSlow }) => isE2e || isSlow !== true))('give the results of Ansible: $name', async scenario => {
    expect(disagreementsIn(scenario, await runWithKplay(scenario), await runWithAnsible(scenario))).toEqual([]);
  });
});
