import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { System } from '../../../app/system.ts';
import type { Shell } from '../choices.ts';

/** `kplay completion`. The scripts call kplay for every completion, so an installed copy never gets out of date. */
export const printScript = (shell: Shell, { stdout }: System): number => {
  stdout.write(readFileSync(join(import.meta.dirname, `kplay.${shell}`)));
  return 0;
};
