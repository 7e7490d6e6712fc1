import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const SCRIPT = join(import.meta.dirname, '../../playbooks/roles/pki/files/rotate-ca.sh');
const AUTHORITIES = ['ca', 'etcd/ca'];

/** A controller's folder with old authorities, and new ones beside them. */
const begun = () => {
  const dir = mkdtempSync(join(tmpdir(), 'kplay-rotate-ca-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, 'next/etcd'), { recursive: true });
  mkdirSync(join(dir, 'etcd'));
  for (const file of ['sa.key', 'sa.pub', ...AUTHORITIES.flatMap(name => [`${name}.crt`, `${name}.key`])]) {
    writeFileSync(join(dir, file), `old ${file}\n`);
    writeFileSync(join(dir, 'next', file), `new ${file}\n`);
  }
  const step = (name: string): string => execFileSync('sh', [SCRIPT, name, dir, ...AUTHORITIES], { encoding: 'utf8' });
  const text = (file: string): string => readFileSync(join(dir, file), 'utf8');
  return { dir, step, text };
};

test('both are trusted, the new ones sign, the old ones are forgotten; each step once', () => {
  const { dir, step, text } = begun();
  expect(step('trusted')).not.toBe('');
  expect([text('trusted/etcd/ca.crt'), text('ca.key')]).toEqual(['old etcd/ca.crt\nnew etcd/ca.crt\n', 'old ca.key\n']);
  expect(step('tokens')).not.toBe('');
  expect([text('sa.key'), text('trusted/sa.pub'), text('ca.key')]).toEqual(['new sa.key\n', 'old sa.pub\nnew sa.pub\n', 'old ca.key\n']);
  expect(step('sign')).not.toBe('');
  expect([text('ca.key'), text('etcd/ca.crt'), text('trusted/ca.crt')]).toEqual([
    'new ca.key\n',
    'new etcd/ca.crt\n',
    'old ca.crt\nnew ca.crt\n',
  ]);
  expect(step('forgotten')).not.toBe('');
  expect([text('trusted/ca.crt'), text('trusted/sa.pub')]).toEqual(['new ca.crt\n', 'new sa.pub\n']);
  expect(step('done')).not.toBe('');
  const [retired = ''] = execFileSync('sh', ['-c', `ls "$1" | grep retired`, 'sh', dir], { encoding: 'utf8' }).split('\n');
  expect(text(`${retired}/etcd/ca.key`)).toBe('old etcd/ca.key\n');
  for (const name of ['tokens', 'sign', 'forgotten', 'done']) expect(step(name)).toBe('');
});

test('a step that was cut off is ended by the next run, and loses no old key', () => {
  const { step, text, dir } = begun();
  step('trusted');
  // Killed between two files: one authority has moved, the other has not.
  mkdirSync(join(dir, 'half'));
  execFileSync('sh', [
    '-c',
    'cd "$1" && d=retired.$(date +%Y%m%d) && mkdir -p $d/etcd && cp ca.key ca.crt $d && mv next/ca.key ca.key',
    'sh',
    dir,
  ]);
  step('sign');
  const retired = execFileSync('sh', ['-c', 'cat "$1"/retired.*/ca.key', 'sh', dir], { encoding: 'utf8' });
  expect([retired, text('ca.key'), text('ca.crt'), text('etcd/ca.key')]).toEqual([
    'old ca.key\n',
    'new ca.key\n',
    'new ca.crt\n',
    'new etcd/ca.key\n',
  ]);
});
