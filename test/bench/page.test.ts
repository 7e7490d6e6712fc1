import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { summaryRow, withCases, withSection } from '../../bench/page.ts';
import { type Case, TOOLS } from '../../bench/table.ts';

const DATE = '2030-01-02';
const section = (name: string, text: string): string => `<!-- bench ${name} -->\n\n${text}\n\n<!-- /bench ${name} -->\n`;
const caseOf = (title: string, commandsSeconds = 0): Case => ({
  title,
  commandsSeconds,
  rows: [
    { tool: TOOLS.kplay, seconds: [4, 2, 1], load: [] },
    { tool: TOOLS.ansible, seconds: [10], load: [] },
    { tool: TOOLS.pyinfra, seconds: [1], load: [] },
    { tool: TOOLS.baseline, seconds: [0.5], load: [] },
  ],
});

test('only the text between the markers of a section is replaced', () => {
  const page = `Before.\n\n${section('roles', 'old')}\nBetween.\n\n${section('playbooks', 'old, too')}`;
  const written = withSection(page, 'roles', 'new');
  expect(written).toBe(page.replace('old', 'new'));
  expect(withSection(written, 'roles', 'new')).toBe(written);
});

test('a page without both markers in order is refused', () => {
  expect(() => withSection('<!-- bench roles -->\n', 'roles', 'new')).toThrow('lacks');
  expect(() => withSection('<!-- /bench roles --><!-- bench roles -->', 'roles', 'new')).toThrow('lacks');
});

test("a row has each tool's median, and a speed-up that excludes the playbook's commands", () => {
  expect(summaryRow(caseOf('a'), DATE)).toBe(`| a | 2.00 |  | 10.00 |  | 1.00 | 5.0 × | 3 | ${DATE} |`);
  expect(summaryRow(caseOf('a', 1), DATE)).toBe(`| a | 2.00 |  | 10.00 |  | 1.00 | 9.0 × | 3 | ${DATE} |`);
});

test('a measured case replaces its row or is appended, and a case without Ansible changes nothing', () => {
  const head = ['| Case | kplay |', '| --- | --- |'];
  const page = section('playbooks', [...head, '| a | old |', '| b | old |'].join('\n'));
  const [a, c] = [caseOf('a'), caseOf('c')];
  const kplayOnly = { ...a, title: 'b', rows: a.rows.slice(0, 1) };
  const expected = [...head, summaryRow(a, DATE), '| b | old |', summaryRow(c, DATE)];
  expect(withCases(page, [c, kplayOnly, a], DATE)).toBe(section('playbooks', expected.join('\n')));
});

test.for(['files.yml, first run', 'files.yml, converged', 'gathering facts'])('docs/reference/performance.md has a row for %s', title => {
  const page = readFileSync('docs/reference/performance.md', 'utf8');
  const [before, after] = [page.split('\n'), withCases(page, [caseOf(title)], DATE).split('\n')];
  const changed = after.findIndex((line, at) => line !== before[at]);
  expect(after).toEqual(before.with(changed, summaryRow(caseOf(title), DATE)!));
  expect(after[changed]!.split('|')).toHaveLength(before[changed]!.split('|').length);
});
