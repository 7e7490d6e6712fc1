import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, kplay } from '../../cli/_kplay.ts';
import { oracleBin } from '../yaml/_oracle.ts';

const project = join(import.meta.dirname, 'objects');
const LINE = ['-i', 'hosts', '-i', 'late.yml', '-e', 'extra=given', 'site.yml'];

/** Members that exist, but are None (docs/reference/ansible-differences.md). */
const UNSET: readonly string[] = [
  'action play.gather_facts',
  'action play.get_ds',
  'action context.connection_lockfd',
  'lookup templar.cur_context',
];

/** The last record of each member; see probe.py. */
const recordsIn = (file: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    readFileSync(file, 'utf8')
      .trim()
      .split('\n')
      .flatMap(line => Object.entries(JSON.parse(line) as Record<string, string>)),
  );

test.runIf(oracleBin)('plugins find every public member of the objects that they are handed', async () => {
  const home = folder({});
  const env = (tool: string): Record<string, string> => ({
    PATH: `${oracleBin}:${process.env['PATH']}`,
    HOME: home,
    LC_ALL: 'C.UTF-8',
    PYTHONPATH: project,
    PYTHONDONTWRITEBYTECODE: '1',
    PROBE_FILE: join(home, tool),
  });
  execFileSync(join(oracleBin!, 'ansible-playbook'), LINE, { cwd: project, env: env('ansible'), stdio: 'pipe' });
  const { stdout, stderr } = await kplay(project, ['run', ...LINE], env('kplay'));
  const [theirs, ours] = [recordsIn(join(home, 'ansible')), recordsIn(join(home, 'kplay'))];
  expect(new Set(Object.keys(theirs).map(name => name.split(' ')[0]))).toEqual(
    new Set(['inventory', 'vars', 'callback', 'action', 'lookup', 'filter', 'test']),
  );
  const isAsGood = (name: string, expected: string): boolean =>
    ours[name] === expected ||
    (['none', 'method'].includes(expected) && ours[name] === 'value') ||
    (expected === 'value' && ours[name] === 'none' && UNSET.includes(name));
  const differences = Object.entries(theirs).filter(([name, expected]) => !expected.startsWith('error') && !isAsGood(name, expected));
  expect(differences.map(([name, expected]) => `${name}: ${ours[name]}, not ${expected}`).join('\n'), stdout + stderr).toBe('');
});
