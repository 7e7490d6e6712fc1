import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { oracleBin } from '../../ansible/yaml/_oracle.ts';
import { Bench } from './_bench.ts';
import { project } from './_playbook.ts';

/** KPLAY_RANDOM_PLAYBOOKS=5000 looks for hours, KPLAY_SEED elsewhere. */
const RUNS = Number(process.env['KPLAY_RANDOM_PLAYBOOKS'] ?? 100);
const LIMIT_MS = Math.max(45_000, RUNS * 3_000);

test.runIf(oracleBin)('playbooks made at random do as with Ansible', { timeout: LIMIT_MS + 120_000 }, async () => {
  const bench = new Bench(oracleBin!);
  onTestFinished(() => bench.end());
  const same = fc.asyncProperty(project, async one => {
    expect(await bench.disagreements(one)).toEqual([]);
  });
  await fc.assert(same, { numRuns: RUNS, interruptAfterTimeLimit: LIMIT_MS });
});
