import { expect, test } from 'vitest';
import { World } from '../_fake.ts';
import { runOn } from '../_run.ts';

test.for([
  ['a registered result', { debug: { msg: [1, 2] }, register: 'r' }],
  ['a registered loop', { debug: { msg: '{{ item }}' }, loop: [1, 2], register: 'r' }],
] as const)('%s of run_once is in memory once, however many hosts get it', async ([, task]) => {
  const count = "{{ ansible_play_hosts | map('extract', hostvars, 'r') | select('sameas', r) | list | length }} share it";
  const tasks = [
    { ...task, run_once: true },
    { debug: { msg: count }, run_once: true },
  ];
  const { outcomes } = await runOn(new World(1), [{ hosts: 'all', gather_facts: false, tasks }]);
  expect(outcomes.at(-2)).toContain('4 share it');
});
