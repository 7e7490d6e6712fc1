import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as after } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { isE2e } from '../../setup/e2e.ts';
import { everywhere, found, gateway, INVENTORY, MEMBERS, wipe } from './_cluster.ts';
import { Sampler } from './_sampler.ts';

vi.setConfig({ testTimeout: 3_600_000 });

/** KPLAY_GUARD_PAIRS=10 tries each more often. */
const PAIRS = Number(process.env['KPLAY_GUARD_PAIRS'] ?? 1);
const [first] = MEMBERS;
/** Neither serial nor limited: all members at once, were it not for the guard. */
const RESTART = `- hosts: etcds
  gather_facts: false
  tasks: [{guard: etcd_quorum, command: docker restart --time 1 etcd}]
`;
const folders = [1, 2].map(() => mkdtempSync(join(tmpdir(), 'kplay-controller-')));
for (const folder of folders) writeFileSync(join(folder, 'restart.yml'), RESTART);

const SSHD = '/etc/ssh/sshd_config.d/kplay-test.conf';
beforeAll(async () => void (await found()));
afterAll(() => {
  wipe();
  everywhere(`rm -f ${SSHD}; systemctl reload ssh`);
  for (const folder of folders) rmSync(folder, { recursive: true });
});

/** A run from a folder of its own; nothing tells it of others. */
const restart = async (cwd: string, delayMs: number): Promise<string> => {
  await after(delayMs);
  return new Promise(done =>
    execFile(resolve('bin/kplay'), ['run', 'restart.yml', '-i', INVENTORY], { cwd }, (error, stdout) => done(error ? stdout : '')),
  );
};

/** Each stays for those that follow. */
const STATES: readonly [state: string, bring: () => unknown][] = [
  ['as they are', () => undefined],
  ['with their store said to be full', () => gateway(first, 'maintenance/alarm', { action: 'ACTIVATE', memberID: '0', alarm: 'NOSPACE' })],
  [
    'with a learner that never started',
    // Members that came back just now count as unhealthy for some seconds.
    () => vi.waitFor(() => gateway(first, 'cluster/member/add', { peerURLs: ['http://127.0.0.1:9'], isLearner: true }), 20_000),
  ],
  ['behind an sshd that forwards nothing', () => everywhere(`echo 'AllowTcpForwarding no' >${SSHD}; systemctl reload ssh`)],
  [
    'with users',
    async () => {
      await gateway(first, 'auth/user/add', { name: 'root', password: 'a password' });
      await gateway(first, 'auth/role/add', { name: 'root' });
      await gateway(first, 'auth/user/grant', { user: 'root', role: 'root' });
      await gateway(first, 'auth/enable');
    },
  ],
];
test.each(isE2e ? STATES : STATES.slice(0, 2))(
  'two runs that restart all members at once leave a quorum of them, %s',
  async (state, bring) => {
    await bring();
    for (let pair = 0; pair < PAIRS; pair++) {
      const sampler = new Sampler();
      const said = await Promise.all(folders.map(folder => restart(folder, Math.random() * 4_000)));
      const { fewest, leaderless, samples } = await sampler.end();
      console.log(`${state}: at least ${fewest} members in ${samples} samples, ${leaderless} without a leader${said.join('')}`);
      expect([fewest, ...said]).toEqual([2, '', '']);
    }
  },
);
