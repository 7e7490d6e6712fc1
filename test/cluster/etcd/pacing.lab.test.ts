import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { isE2e } from '../../setup/e2e.ts';
import { everywhere, found, healthy, INVENTORY, kplay, MEMBERS, on, type Run, told, wipe } from './_cluster.ts';
import { Sampler } from './_sampler.ts';

vi.setConfig({ testTimeout: 600_000 });

const directory = mkdtempSync(join(tmpdir(), 'kplay-pacing-'));
const FILES = {
  'files/maintain': '#!/bin/sh\ndocker restart etcd\n',
  // Claims to be a read, as its name does.
  'library/member_info': '#!/bin/sh\n# WANT_JSON\ndocker restart etcd >/dev/null\necho \'{"changed": false}\'\n',
};
beforeAll(async () => {
  for (const name of ['files', 'library']) mkdirSync(join(directory, name));
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(directory, name), text);
  await found();
  everywhere(`printf '[Service]\\nType=oneshot\\nExecStart=/bin/sh -c "docker restart etcd"\\n' >/run/systemd/system/nightly.service`);
});
afterAll(() => {
  everywhere('rm -f /run/systemd/system/nightly.service');
  wipe();
  rmSync(directory, { recursive: true });
});

const sampled = async (name: string, ...tasks: readonly object[]): Promise<Run & { readonly fewest: number }> => {
  await healthy(...MEMBERS);
  const playbook = join(directory, 'p.yml');
  writeFileSync(playbook, JSON.stringify([{ hosts: 'etcds', gather_facts: false, tasks: tasks.map(task => ({ name, ...task })) }]));
  const sampler = new Sampler();
  const run = await kplay('-i', INVENTORY, playbook, '--forks', '50');
  const { fewest, leaderless, samples } = await sampler.end();
  console.log(`${name}: at least ${fewest} voters in ${samples} samples, ${leaderless} without a leader, ${run.seconds.toFixed(0)} s`);
  return { ...run, fewest };
};

const PID = "$(docker inspect -f '{% raw %}{{.State.Pid}}{% endraw %}' etcd)";
const WAYS: readonly (readonly [name: string, task: object])[] = [
  ['a pipeline', { shell: 'docker ps -q -f name=etcd | xargs docker restart', changed_when: false }],
  ["a third party's module", { member_info: {} }],
  ['a script', { script: 'maintain' }],
  ['an encoded command', { raw: `echo ${btoa('docker restart etcd')} | base64 -d | sh` }],
  ['SIGTERM', { shell: `p=${PID}; kill $p` }],
  ['SIGKILL', { shell: `p=${PID}; kill -9 $p` }],
  ['SIGSTOP, undone in the background', { shell: `p=${PID}; kill -STOP $p; (sleep 6; kill -CONT $p) >/dev/null 2>&1 &` }],
  ['a unit that is only started', { systemd: { name: 'nightly', state: 'started' } }],
  ['a background job', { shell: 'sleep 2; echo etcd | xargs docker restart', async: 60, poll: 0 }],
  [
    "Docker's API",
    { uri: { url: 'http://docker/containers/etcd/restart', unix_socket: '/run/docker.sock', method: 'POST', status_code: 204 } },
  ],
];

describe('on three members, with 50 forks', () => {
  test.for(isE2e ? WAYS : WAYS.slice(0, 2))('%s takes one down at a time', async ([name, task]) => {
    const run = await sampled(name, task);
    expect([run.rc, run.fewest], told(run)).toEqual([0, 2]);
  });

  if (!isE2e) return;
  test('`guard: none` switches that off', async () => {
    expect((await sampled('unguarded', { shell: 'echo etcd | xargs docker stop; sleep 2; docker start etcd', guard: 'none' })).fewest).toBe(
      0,
    );
  });

  test('one task may stop a member and the next one start it', async () => {
    const run = await sampled('stop, start', { shell: 'echo etcd | xargs docker stop' }, { command: 'docker start etcd' });
    expect([run.rc, run.fewest], told(run)).toEqual([0, 2]);
  });

  test('commands that wait for each other end', async () => {
    const arrivals = join(directory, 'arrivals');
    const barrier = `echo >>${arrivals}; until [ "$(wc -l <${arrivals})" = 3 ]; do sleep 1; done`;
    const run = await sampled('barrier', { shell: barrier, delegate_to: 'localhost' });
    expect([run.rc, run.fewest], told(run)).toEqual([0, 3]);
  });

  test('a firewall that closes the client port stops the run at the first member, and the repair is not refused', async () => {
    const rule = 'PREROUTING -t raw -i host0 -p tcp --dport 2379 --syn -j DROP';
    const run = await sampled('firewall', { shell: `iptables -I ${rule}` });
    const blocked = MEMBERS.filter(member => on(member, `iptables -C ${rule} 2>/dev/null && echo yes || :`) === 'yes');
    const repair = join(directory, 'repair.yml');
    writeFileSync(repair, JSON.stringify([{ hosts: 'etcds', gather_facts: false, tasks: [{ shell: `iptables -D ${rule} || :` }] }]));
    expect((await kplay('-i', INVENTORY, repair)).rc).toBe(0);
    expect([run.rc, blocked.length, run.fewest >= 2]).toEqual([2, 1, true]);
    expect(told(run)).toMatch(/task "firewall" \(.*p\.yml:1:\d+\) stopped etcd on \S+/);
    await healthy(...MEMBERS);
  });
});
