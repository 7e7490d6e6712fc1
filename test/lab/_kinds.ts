import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll } from 'vitest';
import { down, labFromEnv, sshCommand } from '../../src/lab/index.ts';

export const quiet = (): void => {};

/** A lab for one test file, removed after it; KPLAY_LAB_NETWORK overrides its network. `ssh` fails where the command does. */
export const ownLab = (network: string) => {
  const scratch = mkdtempSync(join(tmpdir(), 'kplay-lab-'));
  const lab = labFromEnv({ KPLAY_LAB_NETWORK: network, ...process.env, KPLAY_LAB_DIR: join(scratch, 'lab') });
  afterAll(async () => {
    await down(quiet, lab);
    rmSync(scratch, { recursive: true });
  });
  const ssh = async (host: string, command: string, user = 'root'): Promise<string> => {
    const [file = '', ...args] = await sshCommand(host, [command], lab);
    const asUser = args.map(arg => arg.replace(/^root@/, `${user}@`));
    return (await promisify(execFile)(file, asUser)).stdout.trim();
  };
  return { lab, ssh };
};
