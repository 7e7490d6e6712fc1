import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { System } from '../../../app/system.ts';
import type { Shell } from '../choices.ts';

/** `kplay completion`. The scripts know nothing of kplay and ask it each time, so a copy of one does not get old. */
export const printScript = (shell: Shell, { stdout }: System): number => {
  stdout.write(readFileSync(join(import.meta.dirname, `kplay.${shell}`)));
  return 0;
};
