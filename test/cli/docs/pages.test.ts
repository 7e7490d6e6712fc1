import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { withDrawing } from '../../../scripts/layers.ts';
import type { AnyModule } from '../../../src/model/catalog.ts';
import { runOnce } from '../../tasks/_converge.ts';

const HOME = join(import.meta.dirname, '../../..');
const read = (page: string): string => readFileSync(join(HOME, page), 'utf8');

test('docs/contributing/architecture.md has the drawing that `npm run docs` makes', () => {
  const page = read('docs/contributing/architecture.md');
  expect(page).toBe(withDrawing(page));
});

test('the steps of docs/contributing/architecture.md are there: each function in its file', () => {
  const steps = [...read('docs/contributing/architecture.md').matchAll(/^\| \d+ \| \[[^\]]+\]\(([^)]+)\) \|(.*)\|$/gm)];
  expect(steps.length).toBeGreaterThan(8);
  for (const [, file = '', text = ''] of steps) {
    const code = readFileSync(join(HOME, 'docs/contributing', file), 'utf8');
    const [, name = ''] = /`(\w+)`/.exec(text) ?? [];
    expect(code, `${file}: ${name}`).toMatch(new RegExp(`\\b${name}\\b`));
  }
});

test.for(['docs/contributing/architecture.md', 'CONTRIBUTING.md'])('every link of %s leads somewhere', page => {
  for (const [, to = ''] of read(page).matchAll(/\]\((?!https?:)([^)#]+)/g))
    expect(existsSync(join(HOME, dirname(page), to)), to).toBe(true);
});

test("CONTRIBUTING.md's module works as it is written, and changes nothing the second time", async () => {
  const [, code = ''] = /```ts\n([^]*?)```/.exec(read('CONTRIBUTING.md')) ?? [];
  const folder = mkdtempSync(join(tmpdir(), 'recipe-'));
  const file = join(folder, 'present.ts');
  const src = join(HOME, 'src');
  writeFileSync(
    file,
    code.replaceAll("'../../", `'${src}/`).replaceAll("'../", `'${src}/tasks/`).replace("'zod'", `'${HOME}/node_modules/zod'`),
  );
  const { present } = (await import(file)) as { readonly present: AnyModule };
  const path = join(folder, 'there');
  const first = await runOnce(present, { path });
  expect([first.changes.length, existsSync(path)]).toEqual([1, true]);
  expect((await runOnce(present, { path })).changes).toEqual([]);
});
