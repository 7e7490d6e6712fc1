import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';

const HOME = join(import.meta.dirname, '../../..');
const exec = promisify(execFile);
let root: string;
let packed: readonly string[];
let env: Record<string, string>;

/** The installed program, outside the clone, on the oldest Node.js that kplay supports. */
const kplay = async (...args: readonly string[]): Promise<string> =>
  (await exec(join(root, 'prefix/bin/kplay'), args, { cwd: join(root, 'work'), env })).stdout;

// What was built is packed; `npm test` builds before it tests.
beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'kplay-package-'));
  const options = { cwd: HOME, timeout: 100_000 };
  const { stdout } = await exec('npm', ['pack', '--ignore-scripts', '--json', '--pack-destination', root], options);
  const [{ filename, files }] = Object.values(JSON.parse(stdout)) as [{ filename: string; files: { path: string }[] }];
  packed = files.map(({ path }) => path);
  // Everything that kplay needs is in the package, so that no registry has to be reached.
  const quiet = ['--no-audit', '--no-fund', '--loglevel=error', '--offline'];
  await exec('npm', ['install', '--global', '--prefix', join(root, 'prefix'), ...quiet, join(root, filename)], options);

  for (const name of ['work', 'path']) mkdirSync(join(root, name));
  const site =
    '- hosts: localhost\n  connection: local\n  gather_facts: false\n  tasks:\n    - copy: {content: done, dest: "{{ playbook_dir }}/mark"}\n';
  writeFileSync(join(root, 'work/site.yml'), site);
  symlinkSync(process.execPath, join(root, 'path/node'));
  const oldestNode = (await exec('bash', ['test/setup/oldest-node.sh'], options)).stdout.trim();
  env = { PATH: `${join(root, 'path')}:/usr/bin:/bin`, HOME: join(root, 'work'), KPLAY_NODE: oldestNode };
}, 120_000);
afterAll(() => rmSync(root, { recursive: true, force: true }));

test('holds what runs, what ships and what explains it, and nothing else', () => {
  const folders = new Set(packed.map(path => path.replace(/\/.*/, '')));
  folders.delete('LICENSE');
  expect([...folders].toSorted()).toEqual([
    'CHANGELOG.md',
    'README.md',
    'SECURITY.md',
    'bin',
    'dist',
    'docs',
    'inventories',
    'node_modules',
    'package.json',
    'playbooks',
  ]);
  for (const path of [
    'bin/kplay',
    'dist/cli/main.js',
    'dist/THIRD-PARTY-NOTICES.txt',
    'dist/cli/help/run.txt',
    'playbooks/k8s.yaml',
    'docs/reference/modules.md',
    'dist/cli/coredns.go',
  ])
    expect(packed).toContain(path);
});

test('brings the one library that is not in dist, and no Node.js', () => {
  const installed = readdirSync(join(root, 'prefix/lib/node_modules/kplay/node_modules')).filter(name => !name.startsWith('.'));
  expect(installed.toSorted()).toEqual(['@noble', '@scure', 'age-encryption']);
});

test('runs outside the clone', async () => {
  const { version } = JSON.parse(readFileSync(join(HOME, 'package.json'), 'utf8')) as { version: string };
  expect(await kplay('--version')).toBe(`kplay ${version}\n`);
  expect(await kplay('run', '--help')).toContain('--check');
});

test('man and editors find their files', async () => {
  const found = await exec('man', ['-w', 'kplay'], { env: { PATH: `${join(root, 'prefix/bin')}:/usr/bin:/bin` } });
  expect(readFileSync(found.stdout.trim(), 'utf8')).toMatch(/^\.TH KPLAY 1 /);
  const schemas = Object.keys((JSON.parse(await kplay('schema', '--settings')) as { 'yaml.schemas': object })['yaml.schemas']);
  expect(readFileSync(schemas[0]!, 'utf8')).toBe(await kplay('schema', 'playbook'));
  expect(schemas.filter(file => file.startsWith(root) && existsSync(file))).toHaveLength(5);
  expect(await kplay('completion', 'zsh')).toMatch(/^#compdef kplay\n/);
});

test('runs a playbook', async () => {
  expect(await kplay('run', 'site.yml')).toMatch(/^localhost +: ok=1 +changed=1 /m);
  expect(existsSync(join(root, 'work/mark'))).toBe(true);
  expect(await kplay('run', 'site')).toMatch(/^localhost +: ok=1 +changed=0 /m);
});

test('finds the playbooks that come with it', async () => {
  writeFileSync(join(root, 'work/hosts'), '[etcds]\ne1\ne2\ne3\n[masters]\n[nodes]\n');
  const listed = await kplay('run', 'k8s.yaml', '-i', 'hosts', '--tags', 'etcd', '--list-hosts', '--list-tasks');
  expect(listed).toMatch(/hosts \(3\):\n\s+e1\n\s+e2\n\s+e3\n/);
  expect(listed).toContain('etcd : ');
});
