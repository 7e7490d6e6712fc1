import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { forTerminal, painter } from '../../../src/app/report/paint.ts';
import { folder, kplay, onTerminal } from '../../cli/_kplay.ts';

const CONTROLS = /(?![\t\n]|\r\n)[\p{Cc}\u202e]/gu;
const PIECES = ['\u001b', '[', '0', ';', '31', 'm', '\u001b[0;32m', '\u001b[0m', '\r', '\n', '\u009b', '\u0007', '\u007f', '\u202e', 'a'];

test('painted text has no controls but its colour', () => {
  fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...PIECES) }), text => {
      const shown = forTerminal(painter(true)('failed', text), true);
      expect(shown.replaceAll('\u001b[0;31m', '').replaceAll('\u001b[0m', '').match(CONTROLS)).toBeNull();
      expect(shown.split('\u001b[0m').length).toBe(shown.split('\u001b[0;31m').length);
      expect(JSON.parse(forTerminal(JSON.stringify(text), false))).toBe(text);
    }),
  );
});

const OUTPUT = 'oops\u001b[2J\u001b]0;title\u0007\u009b1A\rover\b\u202e \u001b[31mred\u001b[0m';
const TASKS = [
  { command: 'cat output', register: 'host' },
  { name: 'named {{ host.stdout }}', debug: { msg: '{{ item }}' }, loop: ['{{ host.stdout }}'] },
  { copy: { dest: '{{ playbook_dir }}/output', content: 'new' }, check_mode: true },
  { shell: 'cat output >&2; false' },
];
const project = (): string => folder({ output: OUTPUT, 'site.yml': JSON.stringify([{ hosts: 'all', gather_facts: false, tasks: TASKS }]) });
const HERE = ['-i', 'a,', '-c', 'local'];

test.for([
  ['run', 'site.yml', '-vD'],
  ['run', 'site.yml', '--json'],
  ['exec', 'all', '-a', 'cat output'],
])("a host's output cannot steer the terminal: %j", async args => {
  const { stdout, stderr } = await kplay(project(), [...args, ...HERE]);
  expect(stdout).toContain(String.raw`oops\u001b[2J`);
  expect((stdout + stderr).match(CONTROLS)).toBeNull();
});

test('nor in the live view', async () => {
  const { screen } = await onTerminal(project(), ['run', 'site.yml', '-D', ...HERE]);
  expect(screen).toContain(String.raw`stderr: oops\u001b[2J\u001b]0;title\u0007\u009b1A\u000dover`);
  expect(screen).not.toMatch(/[\b\u202e]/);
});

test('logs have no controls, and the page no colour codes', async () => {
  const dir = project();
  await kplay(dir, ['run', 'site.yml', '-D', '--report', 'page', '--junit', 'xml', ...HERE], { ANSIBLE_LOG_PATH: 'log' });
  const [log, page, xml] = ['log', 'page', 'xml'].map(name => readFileSync(join(dir, name), 'utf8'));
  for (const text of [log, page, xml]) expect([text?.includes('oops'), text?.match(CONTROLS)]).toEqual([true, null]);
  expect(page).not.toContain('[31m');
});
