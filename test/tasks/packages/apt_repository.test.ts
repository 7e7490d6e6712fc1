import { existsSync, mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { aptRepository } from '../../../src/tasks/packages/apt_repository.ts';
import { fileNameFor } from '../../../src/tasks/packages/source-lists.ts';
import { dashRoot, replaceProgram } from '../system/_accounts.ts';
import { runOnce } from '../_converge.ts';

describe.runIf(process.getuid?.() === 0)("apt's repositories in one line", () => {
  const shell = dashRoot();
  const at = (name: string): string => join(shell.root, 'etc/apt', name);
  const text = (name: string): string | undefined => (existsSync(at(name)) ? readFileSync(at(name), 'utf8') : undefined);
  const write = (name: string, content: string): void => writeFileSync(at(name), content);
  mkdirSync(at('sources.list.d'), { recursive: true });
  writeFileSync(join(shell.root, 'dev/null'), '');
  replaceProgram(shell, 'apt-get', 'echo "$*" >>/said; [ ! -e /offline ] || { echo "E: no network"; exit 100; }');
  const run = async (args: object, check = false) => runOnce(aptRepository, args, { shell, mode: { check, diff: false } });
  const repo = 'deb [arch=amd64 signed-by=/k.asc] https://user:word@example.org/debian   bookworm main # mine';
  const line = 'deb [arch=amd64 signed-by=/k.asc] https://user:word@example.org/debian bookworm main\n';
  const file = 'sources.list.d/example_org_debian.list';

  test('are added to a file of their own, once, and the lists fetched', async () => {
    expect((await run({ repo }, true)).result).toMatchObject({ sources_added: [`/etc/apt/${file}`] });
    expect(text(file)).toBe(undefined);
    expect((await run({ repo })).result).toEqual({ repo, state: 'present', sources_added: [`/etc/apt/${file}`], sources_removed: [] });
    expect([text(file), statSync(at(file)).mode & 0o777, readFileSync(join(shell.root, 'said'), 'utf8')]).toEqual([
      line,
      0o644,
      '-q -o APT::Update::Error-Mode=any update\n',
    ]);
    expect((await run({ repo, filename: 'another', mode: '0600' })).changes).toEqual([]);
  });

  test('are added to a file that is named, and enabled where they are disabled', async () => {
    const source = 'deb-src http://a.example/ ./';
    write('sources.list', `# comments stay\n#deb-src  http://a.example/   ./ # why\n`);
    write('sources.list.d/own.list', 'deb http://b.example/ x y');
    symlinkSync('../own.list', at('sources.list.d/link.list'));
    write('own.list', '# deb http://c.example/ x y\n');
    await run({ repo: source, filename: 'own' });
    expect([text('sources.list'), text('sources.list.d/own.list')]).toEqual([
      `# comments stay\n${source} # why\n`,
      'deb http://b.example/ x y',
    ]);
    expect((await run({ repo: 'deb http://d.example x y', filename: 'own', mode: 'u=rw,go=' })).result).toMatchObject({
      sources_added: [],
    });
    expect([text('sources.list.d/own.list'), statSync(at('sources.list.d/own.list')).mode & 0o777]).toEqual([
      'deb http://b.example/ x y\ndeb http://d.example x y\n',
      0o600,
    ]);
    await run({ repo: 'deb http://c.example/ x y' });
    expect(text('own.list')).toBe('deb http://c.example/ x y\n');
  });

  test('are removed wherever they are, and a file that is empty then', async () => {
    write('sources.list', `${line}deb http://a.example x y\n${line}`);
    expect((await run({ repo, state: 'absent' })).result).toMatchObject({ sources_removed: [`/etc/apt/${file}`] });
    expect([text('sources.list'), text(file)]).toEqual(['deb http://a.example x y\n', undefined]);
    expect((await run({ repo, state: 'absent' })).changes).toEqual([]);
  });

  test('stay as they were where the lists cannot be fetched', async () => {
    writeFileSync(join(shell.root, 'offline'), '');
    const lenient = { update_cache_retries: 1 };
    await expect(run({ repo, ...lenient })).rejects.toThrow('Failed to update apt cache after 1 retries: E: no network');
    expect(text(file)).toBe(undefined);
    const before = [text('sources.list'), text('own.list')];
    await expect(run({ repo: 'deb http://a.example x y', state: 'absent', ...lenient })).rejects.toThrow(/^Failed to update/);
    await expect(run({ repo: 'deb http://c.example/ x y', state: 'absent', ...lenient })).rejects.toThrow(/^Failed to update/);
    expect([text('sources.list'), text('own.list')]).toEqual(before);
    expect((await run({ repo, update_cache: false })).changes).toHaveLength(1);
  });

  test.for(['', 'rpm http://a', '# deb http://a b c'])('%j is refused', async refused => {
    await expect(run({ repo: refused })).rejects.toMatchObject({ code: 'E_ARGS' });
  });
});

test.for([
  ['deb http://archive.canonical.com/ubuntu hardy partner', 'archive_canonical_com_ubuntu'],
  ['deb-src [ arch=amd64 ] https://a:b@x.example:80/y-z/ ./', 'x_example_80_y_z'],
  ['deb file:/srv/x ./', 'file_srv_x'],
] as const)('%s is in %s.list', ([source, name]) => {
  expect(fileNameFor(source)).toBe(name);
});
