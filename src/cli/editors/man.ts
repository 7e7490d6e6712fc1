import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import type { CommandDefinition } from '../command.ts';
import { manualPage } from '../docs/manual-page.ts';
import { KplayError } from '../../model/errors.ts';
import { EXIT } from '../../app/exit-codes.ts';
import type { System } from '../../app/system.ts';

/** `kplay man`: opens the page in man(1) on a terminal, and otherwise prints its source. */
export const showManual = (commands: readonly CommandDefinition[], system: System): number => {
  const { stdout, home, env } = system;
  if (!stdout.isTTY) {
    stdout.write(manualPage(commands, system));
    return 0;
  }
  const { error, status } = spawnSync('man', [join(home, 'dist/man/kplay.1')], { stdio: 'inherit', env });
  if (error) throw new KplayError('E_FILE', 'man cannot be started', { cause: error, hint: 'install man, or use `kplay COMMAND --help`' });
  return status === 0 ? 0 : EXIT.error;
};
