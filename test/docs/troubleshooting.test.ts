import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { troubleshootingDocs } from '../../scripts/troubleshooting-docs.ts';

const ROOT = join(import.meta.dirname, '../..');
const index = readFileSync(join(ROOT, 'docs/guides/troubleshooting.md'), 'utf8');

/** Source files without comment lines, and with wrapped lines joined. */
const sourcesIn = (directory: string): readonly string[] =>
  readdirSync(join(ROOT, directory), { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => readFileSync(join(entry.parentPath, entry.name), 'utf8'))
    .map(text => text.replaceAll(/^ *(?:#|\/\/|\/?\*).*$/gm, '').replaceAll(/\n\s*/g, ' '));

test('docs/guides/troubleshooting.md is what `npm run docs` generates', () => {
  expect(index).toBe(troubleshootingDocs());
});

test('every message in the troubleshooting index occurs in src/ or playbooks/', () => {
  const sources = ['src', 'playbooks'].flatMap(sourcesIn);
  const firstCells = index.slice(index.indexOf('\n## ')).match(/^\|[^|]*/gm) ?? [];
  const messages = firstCells.flatMap(cell => [...cell.matchAll(/`([^`]+)`/g)].map(([, message = '']) => message));
  const occurs = (message: string): boolean => {
    const fragments = message.split('…').map(fragment => fragment.trim());
    return sources.some(source => fragments.every(fragment => source.includes(fragment)));
  };

  expect(messages.length).toBeGreaterThan(100);
  expect(messages.filter(message => !occurs(message))).toEqual([]);
});
