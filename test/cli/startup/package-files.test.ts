import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, test } from 'vitest';

const HOME = join(import.meta.dirname, '../../..');
const SHIPPED = ['bin', 'docs', 'inventories', 'playbooks'];
/** What git must ignore, too. */
const SECRETS = [
  'playbooks/backups/etcd-20260101.db',
  'inventories/backups/prod.age',
  'inventories/pki/prod/ca.key',
  'inventories/prod/backups/etcd-20260101.db',
  'inventories/prod/pki/prod/ca.key',
  'inventories/eu/prod/pki/prod/admin.conf',
];
const OTHERS = [
  'inventories/cd-prod.lock.json',
  'inventories/prod/hosts.yaml',
  'inventories/staging',
  'inventories/group_vars/all.yml',
  'playbooks/hosts',
  'playbooks/hosts.yaml',
  'playbooks/hosts.lock.json',
  'playbooks/prod-kubeconfig.yaml',
  'playbooks/prod.conf',
  'playbooks/backups/manifest.yaml',
  'playbooks/group_vars/all.yml',
  'playbooks/pki/prod/ca.key',
  'playbooks/roles/pki/files/ca.key',
  'playbooks/roles/pki/files/admin.yaml',
  'playbooks/roles/etcd/backups/etcd.db',
];

const run = async (cwd: string, program: string, ...args: readonly string[]): Promise<string> =>
  (await promisify(execFile)(program, args, { cwd })).stdout;
const lines = (text: string): string[] => text.trim().split('\n');
const put = (root: string, path: string): void => {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), path, { mode: 0o600 });
};
const pack = async (cwd: string, ...args: readonly string[]): Promise<{ filename: string; files: { path: string }[] }> =>
  Object.values(JSON.parse(await run(cwd, 'npm', 'pack', '--ignore-scripts', '--json', ...args)))[0] as never;

let clone: string;
let tracked: readonly string[];
beforeAll(async () => {
  clone = mkdtempSync(join(tmpdir(), 'kplay-files-'));
  tracked = lines(await run(HOME, 'git', 'ls-files', ...SHIPPED)).filter(path => existsSync(join(HOME, path)));
  for (const path of [...tracked, 'package.json', '.gitignore']) cpSync(join(HOME, path), join(clone, path));
  for (const path of [...SECRETS, ...OTHERS]) put(clone, path);
});

test('"files" in package.json lists every tracked file that ships, and no file of the user', async () => {
  const { files } = await pack(clone, '--dry-run');
  expect(files.map(({ path }) => path).toSorted()).toEqual([...tracked, 'package.json'].toSorted());
});

test('git ignores keys and backups at any depth, and no file that ships', async () => {
  await run(clone, 'git', 'init', '--quiet');
  expect(lines(await run(clone, 'git', 'check-ignore', ...SECRETS, ...tracked))).toEqual(SECRETS);
});

test('an upgrade keeps the snapshots and keys that an earlier version stored in the installation', async () => {
  const prefix = mkdtempSync(join(tmpdir(), 'kplay-prefix-'));
  const source = join(prefix, 'source');
  const installed = join(prefix, 'lib/node_modules/kplay');
  for (const path of ['bin', 'inventories/lab', 'playbooks/site.yaml']) cpSync(join(HOME, path), join(source, path), { recursive: true });
  const { scripts } = JSON.parse(readFileSync(join(HOME, 'package.json'), 'utf8')) as { scripts: { postinstall: string } };
  const install = async (version: string): Promise<void> => {
    writeFileSync(join(source, 'package.json'), JSON.stringify({ name: 'kplay', version, scripts: { postinstall: scripts.postinstall } }));
    const { filename } = await pack(source, '--pack-destination', prefix);
    await run(prefix, 'npm', 'install', '--global', '--prefix', prefix, '--offline', '--no-audit', '--no-fund', join(prefix, filename));
  };

  await install('0.0.1');
  for (const path of SECRETS) put(installed, path);
  await install('0.0.2');

  expect(readFileSync(join(installed, 'package.json'), 'utf8')).toContain('0.0.2');
  expect(SECRETS.map(path => readFileSync(join(installed, path), 'utf8'))).toEqual(SECRETS);
  expect(SECRETS.map(path => statSync(join(installed, path)).mode & 0o777)).toEqual(SECRETS.map(() => 0o600));
});
