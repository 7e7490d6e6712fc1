import { execFileSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder } from '../cli/_kplay.ts';

const PROGRAMS = { ctr: '#!/bin/sh\necho one RUNNING\n', docker: '#!/bin/sh\n', systemctl: '#!/bin/sh\n' };
const logOf = (secondsAgo: number): string => `${new Date(Date.now() - secondsAgo * 1000).toISOString()} stderr F starting\n`;

test.for([
  ['a moment', 50, 4],
  ['the longest that a kubelet waits', 320, 4],
  ['a day', 86_400, 1],
] as const)('restarts of a pod that status counts, when the start before the last was %s earlier', ([, secondsAgo, counted]) => {
  const pod = 'kube-system_flannel-x_1/flannel';
  const dir = folder({ ...PROGRAMS, [`${pod}/3.log`]: logOf(secondsAgo), [`${pod}/4.log`]: logOf(10) });
  for (const name of Object.keys(PROGRAMS)) chmodSync(join(dir, name), 0o755);
  execFileSync('touch', ['-d', '-20 seconds', join(dir, pod, '3.log')]);
  const script = readFileSync('playbooks/roles/status/files/probe.sh', 'utf8').replace('/var/log/pods', dir);
  const env = { PATH: `${dir}:${process.env['PATH']}` };
  const said = execFileSync('sh', ['-c', script, 'look', '-', '-', '-', dir, dir, 'flannel'], { env, encoding: 'utf8' });
  expect(said).toContain(`component flannel pod running ${counted} `);
});
