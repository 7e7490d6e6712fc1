import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as after } from 'node:timers/promises';
import { expect, onTestFinished } from 'vitest';
import { labFromEnv } from '../../../src/lab/lab.ts';
import { execute } from '../../tasks/_converge.ts';
import { labShell } from '../../tasks/_lab.ts';
import { folder, started } from '../../cli/_kplay.ts';

/** What is killed, on hosts of a lab. */
export interface Killed {
  readonly hosts: readonly string[];
  readonly cwd: string;
  /** Of `kplay run`. */
  readonly args: readonly string[];
  /** Makes the hosts as they were before the first run. */
  reset(): unknown;
  /** What each host has after a run. */
  state(): unknown;
}

/** Is on no disk at any time: it is in arguments, environments, scripts, inputs and outputs, and in a file that is to be in memory. */
const MARKER = `secret-${randomBytes(12).toString('hex')}`;

/** Prints the shells whose act goes on though nobody waits for it any more: all others end at once. */
const GOING_ON = `sleep 0.05; for act in /var/tmp/.kplay.*.act; do act=\${act#*.kplay.}; [ ! -e "/proc/\${act%%.*}" ] || echo "\${act%%.*}"; done`;
/** Ends them with all that they began, as a host ends that has no power. */
const END = `all() { echo "$1"; for child in $(cat "/proc/$1/task/$1/children"); do all "$child"; done; }
for act in $(${GOING_ON}); do echo "$act"; kill -KILL $(all "$act") || :; done 2>/dev/null`;
const SECRETS = `find / -xdev -type f -newer /run/kills-began -exec grep -lF ${MARKER} {} +; true`;
const LEFT = `find / /run /dev/shm /tmp -xdev \\( -path /proc -o -path /sys \\) -prune -o -name '*kplay*' -newer /run/kills-began -print | sort -u`;

const on = (hosts: readonly string[], script: string): readonly string[] =>
  hosts.map(host => {
    const { rc, stdout, stderr } = execute(labShell(host), script);
    if (rc !== 0) throw new Error(`${host}: ${script} exits ${rc}: ${stderr.toString()}`);
    return stdout.toString();
  });

/**
 * Kills runs, spread evenly over an undisturbed one's length and each second time with what they do on the hosts, until so many were in the midst of an act; each
 * time the next run has to put all in order. Says how many runs that took.
 */
export const killRuns = async ({ hosts, cwd, args, reset, state }: Killed, times: number): Promise<string> => {
  const begin = async (): Promise<void> => {
    await reset();
    on(hosts, 'touch /run/kills-began; sleep 0.02');
  };
  const whole = async (told: string): Promise<number> => {
    const began = performance.now();
    const { code, stdout, stderr } = await started(cwd, ['run', ...args]).ran;
    expect([told, code, stderr], stdout).toEqual([told, 0, '']);
    return performance.now() - began;
  };
  const nothing = hosts.map(() => '');
  await begin();
  // The first is slower: it compiles kplay.
  await whole('first');
  await begin();
  const tookMs = await whole('undisturbed');
  const undisturbed = await state();
  let [runs, hits, acts] = [0, 0, 0];
  for (; hits < times; runs++) {
    await begin();
    // Each time another place: the golden ratio spreads them evenly, however many there will be.
    const killedMs = tookMs * ((runs * 0.618_034 + 0.5) % 1);
    const told = `run ${runs + 1}, killed after ${Math.round(killedMs)} of ${Math.round(tookMs)} ms`;
    const { child, ran } = started(cwd, ['run', ...args]);
    await after(killedMs);
    child.kill('SIGKILL');
    await ran;
    const hit =
      on(hosts, runs % 2 === 0 ? GOING_ON : END)
        .join('')
        .split('\n').length - 1;
    hits += Number(hit > 0);
    acts += hit;
    expect([told, ...on(hosts, SECRETS)]).toEqual([told, ...nothing]);
    await whole(told);
    expect([told, await state()]).toEqual([told, undisturbed]);
    // A run does not wait until its hosts have let go of it.
    await expect.poll(() => on(hosts, LEFT), { message: told, timeout: 5000 }).toEqual(nothing);
  }
  on(hosts, 'rm /run/kills-began');
  return `${runs} runs of ${(tookMs / 1000).toFixed(1)} s were killed, ${hits} of them in the midst of ${acts} acts`;
};

/** A web server on the lab's network that takes its time, which is what it costs to hit who asks it. */
const serve = async (): Promise<string> => {
  const server = createServer((_, answer) => void after(500).then(() => answer.end('text')));
  server.listen(0, labFromEnv().gateway);
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const { address, port } = server.address() as AddressInfo;
  return `http://${address}:${port}/`;
};

/** Of everything that leaves something on the way: what the shell writes, what is streamed, scripts, programs, archives, other users, jobs, packages. */
const SITE = `- hosts: HOSTS
  gather_facts: false
  vars: { marker: ${MARKER} }
  tasks:
    - file: { path: /srv/kills/in, state: directory }
    - copy: { dest: /srv/kills/in/small, content: "{{ 'text ' * 100 }}" }
    - copy: { dest: /srv/kills/in/large, src: large }
    - command: { cmd: "sh -c 'cat; echo {{ marker }}; sleep 0.5; touch /srv/kills/fed'", stdin: '{{ marker }}' }
      environment: { TOKEN: '{{ marker }}' }
      no_log: true
    - script: { cmd: '{{ playbook_dir }}/tool.sh', creates: /srv/kills/tool }
      no_log: true
    - copy: { dest: /run/kills-secret, content: '{{ marker }}', mode: '0600' }
      no_log: true
    - shell: 'echo "$TOKEN"; sleep 0.5; id -un >/tmp/kills-user'
      become: true
      become_user: ops
      environment: { TOKEN: '{{ marker }}' }
    - shell: 'sleep 0.5; : {{ marker }}; touch /srv/kills/later'
      async: 60
      poll: 0
      register: job
      no_log: true
    - async_status: { jid: '{{ job.ansible_job_id }}' }
      register: job_state
      until: job_state.finished
      retries: 50
      delay: 0.1
    - async_status: { jid: '{{ job.ansible_job_id }}', mode: cleanup }
    - uri: { url: SERVER, url_username: ops, url_password: '{{ marker }}', force_basic_auth: true, method: POST, body: '{{ marker }}' }
      no_log: true
    - get_url: { url: SERVER, dest: /srv/kills/fetched, url_username: ops, url_password: '{{ marker }}', force_basic_auth: true }
    - unarchive: { src: tree.tar, dest: /srv/kills/in }
    - apt: { deb: /srv/kills/in/kills.deb, policy_rc_d: 101 }
    - lineinfile: { path: /srv/kills/in/small, line: last }
    - file: { path: /srv/kills/link, src: in/small, state: link }
    - blockinfile: { path: /srv/kills/in/block, create: true, block: "{{ 'line\\n' * 5000 }}" }
    - copy: { src: /srv/kills/in/, dest: /srv/kills/copied, remote_src: true }
`;
const TOOL = `#!/bin/sh\n# ${MARKER}\nsleep 0.5\necho ${MARKER}\ntouch /srv/kills/tool\n`;
const PACKAGE = {
  'package/DEBIAN/control': `Package: kills\nVersion: 1\nArchitecture: all\nMaintainer: kplay <k@example.org>\nDescription: test\n`,
  'package/DEBIAN/postinst': '#!/bin/sh\nsleep 0.5\n',
};
const RESET = 'dpkg --purge kills 2>/dev/null; rm -rf /srv/kills /run/kills-secret /tmp/kills-user ~/.ansible_async';
/** A policy that was left goes when it is asked, as by the next package. */
const STATE = `dpkg-query -W kills; [ ! -e /usr/sbin/policy-rc.d ] || /usr/sbin/policy-rc.d ssh start || echo refused; ls /usr/sbin/policy-rc.d*; cd /srv/kills && find . /tmp/kills-user -printf '%p %y %m %u %l\\n' | sort && find . -type f -exec sha256sum {} + | sort`;

/** A playbook of many kinds of tasks. */
export const mixed = async (hosts: readonly string[]): Promise<Killed> => {
  const site = SITE.replace('HOSTS', hosts.join(',')).replaceAll('SERVER', await serve());
  const cwd = folder({ 'site.yml': site, 'tool.sh': TOOL, ...PACKAGE });
  for (const program of ['tool.sh', 'package/DEBIAN/postinst']) chmodSync(join(cwd, program), 0o755);
  writeFileSync(join(cwd, 'large'), randomBytes(24 << 20));
  writeFileSync(join(cwd, 'packed'), randomBytes(4 << 20));
  execFileSync('dpkg-deb', ['--root-owner-group', '-b', 'package', 'kills.deb'], { cwd });
  execFileSync('tar', ['-cf', 'tree.tar', 'packed', 'kills.deb'], { cwd });
  return {
    hosts,
    cwd,
    args: ['site.yml', '-i', process.env['KPLAY_LAB'] ?? ''],
    reset: () => on(hosts, RESET),
    state: () => on(hosts, STATE),
  };
};

/** Acts that a chain joins: the new files of a folder, and edits of one file. */
const rowsIn = (path: string): readonly object[] => [
  { file: { path, state: 'directory' } },
  { copy: { dest: `${path}/{{ item }}`, content: '{{ item }}', owner: 'ops', mode: '0640' }, loop: [...'abcdef'] },
  { lineinfile: { path: `${path}/lines`, line: '{{ item }}', create: true }, loop: [...'xyz'] },
];

/** A chain ends by itself when its run is killed. So the host's shell is killed instead, each time further on. Says how often that left something of kplay's. */
export const killChains = async (host: string, times: number): Promise<number> => {
  const tasks = Array.from({ length: times + 20 }, (_, at) => rowsIn(`/srv/kills/${at}`)).flat();
  const cwd = folder({ 'site.yml': JSON.stringify([{ hosts: host, gather_facts: false, tasks }]) });
  const run = async (): Promise<unknown> => (await started(cwd, ['run', 'site.yml', '-i', process.env['KPLAY_LAB'] ?? '']).ran).code;
  const state = (): unknown => on([host], `cd /srv/kills && find . -printf '%p %y %m %u\\n' | sort && grep -r '' . | sort`);
  const begin = (): unknown => on([host], 'rm -rf /srv/kills; touch /run/kills-began; sleep 0.02');
  begin();
  expect(await run()).toBe(0);
  const undisturbed = state();
  let littered = 0;
  for (let at = 0; at < times; at++) {
    begin();
    const killed = run();
    on(
      [host],
      `timeout 60 sh -c 'until [ -d /srv/kills/${at} ]; do sleep 0.01; done'\nfor act in $(${GOING_ON}); do kill -KILL -$act; done`,
    );
    await killed;
    littered += Number(on([host], `find /srv/kills -name '.kplay*'`)[0] !== '');
    expect([at, await run(), state()]).toEqual([at, 0, undisturbed]);
    await expect.poll(() => on([host], LEFT), { timeout: 5000 }).toEqual(['']);
  }
  on([host], 'rm -r /run/kills-began /srv/kills');
  return littered;
};
