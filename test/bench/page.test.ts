import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { atLeast, atMost, goalsIn, goalsLine } from '../../bench/goals.ts';
import { section, withMeasured, withPart } from '../../bench/page.ts';

const part = (name: string, text: string): string => `<!-- bench ${name} -->\n\n${text}\n\n<!-- /bench ${name} -->\n`;
const seconds = (value: number): string => `${value} s`;

test('what stands between the markers of a part is replaced, and nothing else', () => {
  const page = `Before.\n\n${part('facts', 'old')}\nBetween.\n\n${part('large', 'old, too')}`;
  const written = withPart(page, 'facts', 'new');
  expect(written).toBe(page.replace('old', 'new'));
  expect(withPart(written, 'facts', 'new')).toBe(written);
});

test('a page without both markers in their order is refused', () => {
  expect(() => withPart('<!-- bench facts -->\n', 'facts', 'new')).toThrow('lacks');
  expect(() => withPart('<!-- /bench facts --><!-- bench facts -->', 'facts', 'new')).toThrow('lacks');
});

test('goals are read from where they were told, and the page lists those of all its parts', () => {
  const [start, copy] = [atMost('start', 2, 1, seconds), atLeast('copy', 90, 80, String)];
  expect(goalsIn(goalsLine([start, copy]))).toEqual([start, copy]);
  const page = withMeasured(part('goals', '') + part('a', '') + part('b', goalsLine([copy])), 'a', `new\n${goalsLine([start])}`);
  expect(page).toContain('| start | ≤ 1 s | 2 s | missed |\n| copy | ≥ 80 | 90 |  |');
});

test('docs/reference/performance.md has a place for each part', () => {
  const parts = ['files', 'mixed', 'loops', 'facts', 'large', 'delay', 'scale', 'copy', 'site'];
  const page = readFileSync('docs/reference/performance.md', 'utf8');
  for (const name of parts) expect(withMeasured(page, name, 'new figures')).toContain('new figures');
});

test('a case is a heading, its plot, what its commands take, and its table', () => {
  const rows = [{ tool: 'kplay', seconds: [1], load: [1] }];
  const text = section({ name: 'mixed-first', title: 'mixed.yml, first', rows, commandsSeconds: 0.0123 });
  expect(text).toMatch(/^### mixed\.yml, first\n\n!\[mixed\.yml, first\]\(performance\/mixed-first\.svg\)\n\n.* 0\.012 s .*\n\n\| tool /);
});
