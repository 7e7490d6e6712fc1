import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { ROOMS } from '../scripts/layers.ts';

const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter(file => file.endsWith('.ts'));
/** Code, not the data that ships with the playbooks. */
const imports = (file: string, text = readFileSync(join('src', file), 'utf8')): readonly string[] =>
  [...text.matchAll(/(?:from|import\()\s*'(\.[^']+)(?<!\.json)'/g)].map(([, to]) => join(dirname(file), to!));
/** Without `import type`, of which nothing is left when the code runs. */
const valueImports = (file: string): readonly string[] =>
  imports(file, readFileSync(join('src', file), 'utf8').replace(/^(?:import|export) type [^;]*;/gm, ''));

test.for(files)('%s imports only what its room allows', file => {
  const room = file.split('/')[0]!;
  for (const to of imports(file)) {
    const other = to.split('/')[0]!;
    if (other !== room) expect(ROOMS[room]?.imports, `${file} → ${relative('.', to)}`).toContain(other);
  }
});

/** The rooms of the engine, from a whole run down to one machine. What lies beside them is for all, and knows none of them. */
const ENGINE = ['run', 'host', 'task', 'remote'];
test('within the engine, imports lead from a whole run down to one machine', () => {
  const upward = files.flatMap(file =>
    imports(file)
      .filter(to => file.startsWith('engine/') && to.startsWith('engine/') && levelOf(to) < levelOf(file))
      .map(to => `${file} → ${to}`),
  );
  expect(upward).toEqual([]);
});
const levelOf = (file: string): number => {
  const [, room = ''] = file.split('/');
  return ENGINE.includes(room) ? ENGINE.indexOf(room) : ENGINE.length;
};

test('no folder has more than 25 files in a row', () => {
  const folders = Map.groupBy(files, file => dirname(file));
  expect([...folders].filter(([, inside]) => inside.length > 25).map(([folder]) => folder)).toEqual([]);
});

test('no files import each other in a circle', () => {
  const circles: string[] = [];
  const done = new Set<string>();
  const follow = (file: string, path: readonly string[]): void => {
    if (path.includes(file)) circles.push([...path.slice(path.indexOf(file)), file].join(' → '));
    if (path.includes(file) || done.has(file)) return;
    for (const to of valueImports(file)) follow(to, [...path, file]);
    done.add(file);
  };
  for (const file of files) follow(file, []);
  expect(circles).toEqual([]);
});

test('only transport knows ssh2, and only report and cli print', () => {
  for (const file of files) {
    const text = readFileSync(join('src', file), 'utf8');
    if (!file.startsWith('transport/')) expect(text, file).not.toMatch(/'ssh2'/);
    if (!/^(report|cli)\//.test(file)) expect(text, file).not.toMatch(/console\.|process\.std(out|err)\b/);
  }
});

test("nothing uses Node's recursive mkdir, which spins below /proc", () => {
  const users = files.filter(file => /mkdir(?:Sync)?\(.*recursive: true/.test(readFileSync(join('src', file), 'utf8')));
  // That script runs alone in a pod, in a directory of its own.
  expect(users).toEqual(['shards/doorman.ts']);
});

/** What they read is no input of a playbook: a cache, a destination, pipes, and the Python installation. */
const READS_UNRECORDED = [
  'python/installed-core.ts',
  'python/interpreter.ts',
  'python/process.ts',
  'tasks/files/fetch.ts',
  'vars/fact-cache.ts',
];
test('inputs of a playbook are read through model/files/reads.ts, so that plans record them', () => {
  const reads = /import (?!type)[^;]*(?:\* as|\b(?:read|open|glob|l?stat|exists|realpath|createReadStream))[^;]* from 'node:fs/;
  const ofPlaybooks = files.filter(file => /^(?:engine|inventory|playbook|python|tasks|template|vars|yaml)\//.test(file));
  expect(ofPlaybooks.filter(file => reads.test(readFileSync(join('src', file), 'utf8'))).toSorted()).toEqual(READS_UNRECORDED);
});

test('rooms are named for what they hold', () => {
  expect(files.filter(file => /(^|\/)(utils?|helpers?|common|misc|shared)(\/|\.ts$)/.test(file))).toEqual([]);
});
