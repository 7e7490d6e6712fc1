import { test } from 'vitest';
import { killRuns, mixed } from './_kills.ts';

test('a run that is killed leaves no secret on a disk, and nothing at all after the next one', { timeout: 900_000 }, async () => {
  // Two that have no Docker.
  const killed = await mixed(['h4', 'h5']);
  await killRuns(killed, 3);
  killed.reset();
});
