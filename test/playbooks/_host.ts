import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { down, inventoryOf, labFromEnv, sshCommand } from '../../src/lab/index.ts';
import type { Lab } from '../../src/lab/lab.ts';
import { folder, kplay } from '../cli/_kplay.ts';

export const quiet = (): void => {};

interface Run {
  /** Entry points, between spaces: `ROLE` or `ROLE/TASKS`. */
  readonly role?: string;
  readonly vars?: Readonly<Record<string, unknown>>;
  /** Groups, in the INI format. */
  readonly groups?: string;
  /** A condition that must hold afterwards. */
  readonly that?: string;
  readonly flags?: readonly string[];
}
interface OneHost {
  readonly lab: Lab;
  /** Runs a script on the host, and returns all that it printed. */
  readonly h1: (script: string) => Promise<string>;
  /** Runs a role on the host. Returns how many tasks changed something, or the output if one failed. */
  readonly changed: (run?: Run) => Promise<number | string>;
}

/** A lab of the calling suite's own, removed after it. The suite brings up its one host, h1. */
export const oneHost = (): OneHost => {
  const scratch = mkdtempSync(join(tmpdir(), 'kplay-host-'));
  const network = (process.env['KPLAY_LAB_NETWORK'] ?? '10.89.0.0/24').replace(/0\/24$/, '128/25');
  const lab = labFromEnv({ ...process.env, KPLAY_LAB_DIR: join(scratch, 'lab'), KPLAY_LAB_NETWORK: network });
  afterAll(async () => {
    await down(quiet, lab);
    rmSync(scratch, { recursive: true });
  });
  return {
    lab,
    async h1(script) {
      const [file = '', ...args] = await sshCommand('h1', [script], lab);
      const { stdout, stderr } = spawnSync(file, args, { encoding: 'utf8' });
      return `${stdout}${stderr}`.trim();
    },
    async changed({ role = 'host', vars = {}, groups = '[nodes]\nh1', flags = [], that = 'true' } = {}) {
      const tasks = role.split(' ').map(entry => {
        const [name, tasks_from = 'main'] = entry.split('/');
        return { include_role: { name, tasks_from } };
      });
      const play = [{ hosts: 'h1', gather_facts: false, tasks: [...tasks, { assert: { that } }] }];
      const { code, stdout, stderr } = await kplay(
        folder({ 'play.yaml': JSON.stringify(play), groups }),
        ['run', '-i', inventoryOf(lab), '-i', 'groups', 'play.yaml', '-e', JSON.stringify(vars), ...flags],
        { ANSIBLE_ROLES_PATH: join(import.meta.dirname, '../../playbooks/roles') },
      );
      return code === 0 ? Number(/^h1 .*changed=(\d+)/m.exec(stdout)?.[1]) : `${stdout}${stderr}`;
    },
  };
};
