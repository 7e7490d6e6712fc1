import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { KplayError } from '../../model/errors.ts';
import type { System } from '../system.ts';

/** Starts the user's browser, detached. Throws E_FILE if it cannot be started. */
export const openInBrowser = async (page: string, { env }: System): Promise<void> => {
  const program = env['BROWSER'] || (process.platform === 'darwin' ? 'open' : 'xdg-open');
  const browser = spawn(program, [page], { env, detached: true, stdio: 'ignore' });
  browser.unref();
  await once(browser, 'spawn').catch((cause: unknown) => {
    throw new KplayError('E_FILE', `${program} cannot be started`, {
      cause,
      hint: `set BROWSER to your browser, or open ${page} manually`,
    });
  });
};
