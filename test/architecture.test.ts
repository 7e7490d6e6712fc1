import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { directoriesOf, importedLayers, layerOf, LAYERS } from '../scripts/layers.ts';

type Edge = readonly [from: string, to: string];

const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter(file => file.endsWith('.ts'));
const sources = new Map(files.map(file => [file, readFileSync(join('src', file), 'utf8')]));
const filesMatching = (pattern: RegExp): readonly string[] => files.filter(file => pattern.test(sources.get(file) ?? '')).toSorted();

/** Static, dynamic and type imports, and re-exports. */
const imports: readonly Edge[] = [...sources].flatMap(([file, text]) =>
  [...text.matchAll(/(?:from|import\(?)\s*'(\.[^']+\.(?:ts|json))'/g)].map(([, to = '']): Edge => [file, join(dirname(file), to)]),
);

const cyclesIn = (edges: readonly Edge[]): readonly string[] => {
  const outgoing = Map.groupBy(edges, ([from]) => from);
  const cycles = new Set<string>();
  const done = new Set<string>();
  const visit = (node: string, path: readonly string[]): void => {
    if (path.includes(node)) cycles.add([...path.slice(path.indexOf(node)), node].join(' → '));
    if (path.includes(node) || done.has(node)) return;
    for (const [, to] of outgoing.get(node) ?? []) visit(to, [...path, node]);
    done.add(node);
  };
  for (const node of outgoing.keys()) visit(node, []);
  return [...cycles];
};

test('the search for cycles finds them', () => {
  const edges = ['ab', 'bc', 'ca', 'cd', 'ed'].map(([from = '', to = '']): Edge => [from, to]);
  expect(cyclesIn(edges)).toEqual(['a → b → c → a']);
});

test('the layers import each other one way', () => {
  expect(cyclesIn(Object.keys(LAYERS).flatMap(from => importedLayers(from).map((to): Edge => [from, to])))).toEqual([]);
});

test('each file is in a layer, and imports only what that layer may', () => {
  expect(files.filter(file => layerOf(file) === undefined)).toEqual([]);
  const forbidden = imports.filter(([from, to]) => {
    const layer = layerOf(from) ?? '';
    return ![...directoriesOf(layer), ...(LAYERS[layer]?.imports ?? [])].some(directory => to.startsWith(`${directory}/`));
  });
  expect(forbidden.map(edge => edge.join(' → '))).toEqual([]);
});

test('no files import each other in a cycle, even as types', () => {
  expect(cyclesIn(imports)).toEqual([]);
});

test('at every depth, imports between sibling directories go one way', () => {
  const betweenSiblings = imports.flatMap(([from, to]): Edge[] => {
    const [source, target] = [dirname(from).split('/'), dirname(to).split('/')];
    const depth = source.findIndex((name, at) => name !== target[at]);
    // The top level has the table of layers.
    if (depth < 1 || depth >= target.length) return [];
    return [[join(...source.slice(0, depth + 1)), join(...target.slice(0, depth + 1))]];
  });
  expect(cyclesIn(betweenSiblings)).toEqual([]);
});

test('no directory has more than 25 files', () => {
  const directories = Map.groupBy(files, file => dirname(file));
  expect([...directories].filter(([, inside]) => inside.length > 25).map(([directory]) => directory)).toEqual([]);
});

test('only the SSH transport imports ssh2, and only its public interface', () => {
  expect(filesMatching(/['"]ssh2['"]/).filter(file => !file.startsWith('hosts/transport/ssh/'))).toEqual([]);
  expect(filesMatching(/['"]ssh2\//)).toEqual([]);
});

test('only the command line writes to the streams of the process', () => {
  expect(filesMatching(/console\.|process\.std(out|err)\b/).filter(file => !file.startsWith('cli/'))).toEqual([]);
});

test("nothing uses Node's recursive mkdir, which never returns below /proc", () => {
  // That script runs alone in a pod, in a directory of its own.
  expect(filesMatching(/mkdir(?:Sync)?\(.*recursive: true/)).toEqual(['app/shards/pod-bootstrap.ts']);
});

/** What they read is no input of a playbook: a cache, a destination, pipes, and the Python installation. */
const READS_UNRECORDED = [
  'ansible/python/installed-core.ts',
  'ansible/python/interpreter.ts',
  'ansible/python/process.ts',
  'ansible/vars/fact-cache.ts',
  'tasks/files/fetch.ts',
];
test('inputs of a playbook are read through model/files/reads.ts, so that plans record them', () => {
  const reads = /import (?!type)[^;]*(?:\* as|\b(?:read|open|glob|l?stat|exists|realpath|createReadStream))[^;]* from 'node:fs/;
  const runsPlaybooks = /^(?:engine\/(?!journal|plan)|ansible\/(?!galaxy)|inventory\/|tasks\/)/;
  expect(filesMatching(reads).filter(file => runsPlaybooks.test(file))).toEqual(READS_UNRECORDED);
});

test('files and directories are named for what they hold', () => {
  expect(files.filter(file => /(^|\/)(utils?|helpers?|common|misc|shared)(\/|\.ts$)/.test(file))).toEqual([]);
});
