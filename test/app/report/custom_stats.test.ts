import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';

const MAIN = resolve(import.meta.dirname, '../../../dist/cli/main.js');
const oracle = process.env['KPLAY_ORACLE'];
const PLAYBOOK = `
- hosts: all
  gather_facts: false
  tasks:
  - set_stats: {data: {sum: 1, text: "{{ inventory_hostname }}", list: [1], map: {a: {b: 1}, é: "{{ omitted | default('x') }}"}}}
    run_once: true
  - set_stats: {data: {sum: 2, text: b, list: [2], map: {a: {c: 2}}}}
    run_once: true
  - set_stats: {data: {sum: text, last: "{{ item }}"}, aggregate: false}
    loop: [1, 2]
    run_once: true
  - set_stats: {data: {sum: 3, own: "{{ inventory_hostname }}"}, per_host: true}
  - set_stats: {data: {sum: 4}, per_host: yes}
`;

test.runIf(oracle)('what set_stats said follows the recap as with ansible-playbook, where it is asked for', () => {
  const dir = mkdtempSync(join(tmpdir(), 'kplay-stats-'));
  writeFileSync(join(dir, 'site.yml'), PLAYBOOK);
  writeFileSync(join(dir, 'hosts'), 'h2 ansible_connection=local\nh1 ansible_connection=local\n');
  const said = (program: string, args: readonly string[], shown: string): string => {
    const env = { ...process.env, ANSIBLE_SHOW_CUSTOM_STATS: shown, HOME: dir, LC_ALL: 'C.UTF-8' };
    const text = execFileSync(program, [...args, '-i', 'hosts', 'site.yml'], { cwd: dir, env, encoding: 'utf8' });
    return text.slice(text.indexOf('PLAY RECAP'));
  };
  const ours = (shown: string): string => said(process.execPath, [MAIN, 'run'], shown);
  expect(ours('true')).toBe(said(`${oracle}/ansible-playbook`, [], 'true'));
  expect(ours('false')).not.toContain('CUSTOM');
});
