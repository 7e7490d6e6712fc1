import { expect, test } from 'vitest';
import { changedInRecap } from '../../bench/ansible.ts';
import { TOOLS } from '../../bench/table.ts';
import { InvalidBenchmark, requireExpectedChanges, requireHosts } from '../../bench/validate.ts';

test('an inventory without hosts is refused, with the command that starts a lab', () => {
  expect(() => requireHosts([], 'hosts.ini', 'web')).toThrow(InvalidBenchmark);
  expect(() => requireHosts([], 'hosts.ini', 'web')).toThrow(/"web" in hosts\.ini.*kplay lab up/);
  expect(() => requireHosts(['h1'], 'hosts.ini', 'web')).not.toThrow();
});

test.for([TOOLS.kplay, TOOLS.persistent, TOOLS.ansible, TOOLS.pyinfra])('a first run by %s must change something', tool => {
  const run = { tool, playbook: 'files', kind: 'first' } as const;
  const changed = changedInRecap('PLAY [all] ***\nskipping: no hosts matched\n\nPLAY RECAP ***\n');
  expect(() => requireExpectedChanges({ ...run, changed })).toThrow(`The first run of files.yml by ${tool} changed nothing`);
  expect(() => requireExpectedChanges({ ...run, changed: 1 })).not.toThrow();
});

test('a converged run must change nothing with kplay, but may with pyinfra', () => {
  const run = { playbook: 'files', kind: 'converged' } as const;
  for (const tool of [TOOLS.kplay, TOOLS.persistent]) {
    expect(() => requireExpectedChanges({ ...run, tool, changed: 2 })).toThrow('changed=2');
    expect(() => requireExpectedChanges({ ...run, tool, changed: 0 })).not.toThrow();
  }
  expect(() => requireExpectedChanges({ ...run, tool: TOOLS.pyinfra, changed: 40 })).not.toThrow();
});
