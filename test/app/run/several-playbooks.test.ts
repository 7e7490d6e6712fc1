import { expect, test } from 'vitest';
import { folder, kplay } from '../../cli/_kplay.ts';

const play = (task: string): string => `- hosts: all\n  connection: local\n  gather_facts: false\n  tasks:\n    - ${task}\n`;
const FILES = {
  'one.yml': play('debug: { msg: one }'),
  'fails.yml': play("fail:\n      when: inventory_hostname == 'a'"),
  'rescued.yml': play('block: [{ fail: }]\n      rescue: [{ debug: { msg: saved } }]'),
};

test.for([
  [['rescued.yml', 'one.yml'], 2, 0],
  [['fails.yml', 'one.yml'], 1, 2],
  [['one.yml', 'fails.yml', 'one.yml'], 2, 2],
] as const)('%j: %i of them are run, each with its recap', async ([playbooks, ran, code]) => {
  const done = await kplay(folder(FILES), ['run', '-i', 'a,b,', ...playbooks]);
  expect([done.code, done.stdout.match(/^PLAY \[all\]/gm)?.length, done.stdout.match(/^PLAY RECAP/gm)?.length]).toEqual([code, ran, ran]);
});
