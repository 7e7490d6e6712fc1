import { execFileSync, spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { COMMANDS, nameOf } from '../../../src/cli/command-tree/index.ts';
import type { CommandDefinition } from '../../../src/cli/command.ts';
import { manualPage } from '../../../src/cli/docs/manual-page.ts';
import { kplayHere } from '../_in-process.ts';
import { folder, kplay, onTerminal } from '../_kplay.ts';

const ABOUT = { version: '1.2.3', env: { SOURCE_DATE_EPOCH: '86400' } };
const page = manualPage(COMMANDS, ABOUT);
const shown = (input: string): string =>
  execFileSync('mandoc', ['-T', 'utf8', '-O', 'width=1000'], { input, encoding: 'utf8' }).replaceAll(new RegExp(`.${'\b'}`, 'g'), '');

test.for([
  ['mandoc', '-T', 'lint', '-W', 'warning'],
  ['groff', '-man', '-T', 'utf8', '-ww', '-z'],
])('%s finds nothing wrong', ([program, ...args]) => {
  expect(spawnSync(program!, args, { input: page, encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '', stderr: '' });
});

const pathsOf = (commands: readonly CommandDefinition[]): readonly string[] =>
  commands.flatMap(one => [...(one.run ? [nameOf(one)] : []), ...pathsOf(one.commands ?? []).map(path => `${nameOf(one)} ${path}`)]);

test('each command has its part, with the options of its --help', async () => {
  const parts = shown(page).split(/^(?= {3}kplay |\S)/m);
  for (const path of pathsOf(COMMANDS)) {
    const { stdout } = await kplayHere('/', [...path.split(' '), '--help'], {});
    const options = stdout.match(/(?<=^ {2}(?:-\w, )?)--[\w-]+/gm)!.filter(option => option !== '--help');
    const part = parts.find(one => new RegExp(`^ {3}kplay ${path}\\s`).test(one));
    expect(part?.split(/[\s,.]+/), path).toEqual(expect.arrayContaining(options));
  }
});

test('what roff would take for its own stays text', () => {
  const summary = String.raw`.so 'a' "b" \fB ~/c ^d --e é…`;
  const text = shown(manualPage([{ usage: 'odd', summary, run: async () => 0 }], ABOUT));
  expect(text).toContain(`${summary}.`);
  expect(text).toMatch(/kplay 1\.2\.3 +1970-01-02/);
});

test('kplay man gives its source to a program, and the page to a terminal', async () => {
  const cwd = folder({});
  expect((await kplay(cwd, ['man'], ABOUT.env)).stdout).toContain('.TH KPLAY 1 1970-01-02');
  expect(await onTerminal(cwd, ['man'], { question: 'SYNOPSIS', answer: 'q' })).toMatchObject({
    code: 0,
    screen: expect.stringContaining('KPLAY(1)'),
  });
});
