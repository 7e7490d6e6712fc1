import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { kplayHere } from '../../cli/_in-process.ts';
import type { Ran } from '../../cli/_kplay.ts';
import { serve } from '../../hosts/http/_server.ts';
import { type Files, ONLY_HERE, commit, folderWith, galaxy, packed, published, repository, source, write } from './_sources.ts';

const install = (dir: string, args: readonly string[], env: Files = {}): Promise<Ran> =>
  kplayHere(dir, ['galaxy', 'install', ...args], {
    ...ONLY_HERE,
    PATH: process.env['PATH'],
    ANSIBLE_ROLES_PATH: join(dir, 'roles'),
    ANSIBLE_COLLECTIONS_PATH: join(dir, 'collections'),
    ANSIBLE_GALAXY_SERVER: 'http://127.0.0.1:1',
    ANSIBLE_GALAXY_TOKEN_PATH: join(dir, 'token'),
    ...env,
  });
const FILE = ['-r', 'requirements.yml'];
const role = (text: string): Files => ({ 'meta/main.yml': 'dependencies: []\n', 'tasks/main.yml': `# ${text}\n` });
const told = (dir: string, path: string): string => readFileSync(join(dir, path), 'utf8');

describe('a role that is there', () => {
  const start = async (): Promise<{ readonly dir: string; readonly repo: string }> => {
    const repo = repository({ v1: role('one'), v2: role('two') });
    const dir = folderWith({ 'requirements.yml': `[{src: "git+file://${repo}", name: web, version: v1}]\n` });
    expect(await install(dir, FILE)).toMatchObject({ code: 0, stderr: '' });
    return { dir, repo };
  };
  test('is left alone in the wanted version, changed or not, and replaced by --force', async () => {
    const { dir } = await start();
    appendFileSync(join(dir, 'roles/web/tasks/main.yml'), '# mine\n');
    expect(await install(dir, FILE)).toMatchObject({
      code: 0,
      stdout: 'role web v1 is already installed\n',
      stderr: expect.stringContaining('--force'),
    });
    expect(told(dir, 'roles/web/tasks/main.yml')).toBe('# one\n# mine\n');
    expect(await install(dir, [...FILE, '--force'])).toMatchObject({ code: 0, stderr: '' });
    expect(told(dir, 'roles/web/tasks/main.yml')).toBe('# one\n');
  });
  test('goes to another version, unless it was modified', async () => {
    const { dir, repo } = await start();
    write(dir, { 'requirements.yml': `[{src: "git+file://${repo}", name: web, version: v2}]\n` });
    appendFileSync(join(dir, 'roles/web/tasks/main.yml'), '# mine\n');
    expect(await install(dir, FILE)).toMatchObject({ code: 1, stderr: expect.stringMatching(/was modified[^]*--force/) });
    writeFileSync(join(dir, 'roles/web/tasks/main.yml'), '# one\n');
    expect(await install(dir, FILE)).toMatchObject({ code: 0 });
    expect(told(dir, 'roles/web/tasks/main.yml')).toBe('# two\n');
  });
  test('is never replaced where nobody installed it', async () => {
    const { dir } = await start();
    rmSync(join(dir, 'roles/web/meta/.galaxy_install_info'));
    rmSync(join(dir, 'requirements.lock.json'));
    expect(await install(dir, FILE)).toMatchObject({ code: 1, stderr: expect.stringContaining('was not installed') });
  });
  test('stays as it was when another one cannot be had', async () => {
    const { dir, repo } = await start();
    write(dir, {
      'requirements.yml': `[{src: "git+file://${repo}", name: web, version: v2}, {src: "git+file://${repo}", name: x, version: v9}]\n`,
    });
    expect(await install(dir, FILE)).toMatchObject({ code: 1, stderr: expect.stringContaining('v9') });
    expect([told(dir, 'roles/web/tasks/main.yml'), existsSync(join(dir, 'roles/x'))]).toEqual(['# one\n', false]);
  });
});

test.for(['bzip2', 'xz'])('a role may be compressed with %s', async program => {
  const archive = execFileSync('tar', ['-c', `--${program}`, '-f', '-', '-C', folderWith(role('one')), '.']);
  const dir = folderWith({ 'requirements.yml': '[{src: web.tar, name: web}]\n' });
  writeFileSync(join(dir, 'web.tar'), archive.subarray(0, -9));
  expect(await install(dir, FILE)).toMatchObject({ code: 1, stderr: expect.stringContaining(program) });
  writeFileSync(join(dir, 'web.tar'), archive);
  expect(await install(dir, [...FILE, '-p', 'mine'])).toMatchObject({ code: 0 });
  expect(told(dir, 'mine/web/tasks/main.yml')).toBe('# one\n');
  const listed = await kplayHere(dir, ['galaxy', 'role', 'list', '-p', 'mine'], { ANSIBLE_ROLES_PATH: join(dir, 'roles') });
  expect(listed.stdout).toBe(`# ${dir}/mine\n- web, (unknown version)\n`);
});

test('a server that stalls, or lists pages without end, is given up', async () => {
  const server = await serve(({ url = '' }, response) => {
    if (url === '/body.tar.gz') response.writeHead(200).write('some');
    if (url === '/loop/') response.end('{"available_versions": {"v3": "v3/"}}');
    if (url.startsWith('/loop/v3/')) response.end(JSON.stringify({ data: [], links: { next: url } }));
  }, false);
  onTestFinished(() => void server.stop());
  const url = `http://127.0.0.1:${server.port}`;
  const stalls = [[`${url}/body.tar.gz`], [`${url}/head.tar.gz`], ['-s', url, 'acme.web']];
  for (const ran of await Promise.all(stalls.map(args => install(folderWith({}), ['--timeout', '1', ...args]))))
    expect(ran).toMatchObject({ code: 1, stderr: expect.stringContaining('no data for 1 s') });
  expect((await install(folderWith({}), ['-s', `${url}/loop/`, 'acme.a:>=1.0.0'])).stderr).toContain('limit of 1,000 pages');
});

describe('the lock file', () => {
  const withLogins = async (): Promise<{ readonly dir: string; readonly args: readonly string[] }> => {
    const roles = { 'acme.web': { '1.0.0': packed(folderWith(role('one'))) } };
    const { url } = await galaxy({ roles, collections: { 'acme.a': { '1.0.0': source('acme.a', '1.0.0') } } });
    const login = url.replace('//', '//ci:p@SECRET@');
    const byUrl = { name: 'byurl', src: `${login}/roles/acme.web/1.0.0.tar.gz?private_token=SECRET` };
    const requirements = { roles: [{ name: 'acme.web' }, byUrl], collections: [{ name: 'acme.a', source: login }] };
    return { dir: folderWith({ 'requirements.yml': JSON.stringify(requirements) }), args: [...FILE, '-s', url] };
  };
  test('is read again whatever the sources are, and holds no password or token', async () => {
    const { dir, args } = await withLogins();
    expect(await install(dir, args)).toMatchObject({ code: 0 });
    const lock = told(dir, 'requirements.lock.json');
    expect(lock).not.toContain('SECRET');
    for (const more of [[], ['--force']]) expect(await install(dir, [...args, ...more])).toMatchObject({ code: 0, stderr: '' });
    expect(told(dir, 'requirements.lock.json')).toBe(lock);
  });
  test('of an earlier version, with `url` and credentials, still locks, and loses the credentials', async () => {
    const { dir, args } = await withLogins();
    await install(dir, args);
    const lock = told(dir, 'requirements.lock.json');
    const earlier = lock
      .replaceAll('private_token=', '$&SECRET')
      .replaceAll(/"source": "http:\/\/(.*\/roles\/.*)",/g, '$& "url": "http://ci:SECRET@$1",');
    write(dir, { 'requirements.lock.json': earlier.replace(/("byurl"[^}]*"digest": ")[^"]*/, '$1other') });
    expect((await install(dir, [...args, '--force'])).stderr).toContain('does not match the lock file');
    write(dir, { 'requirements.lock.json': earlier });
    expect(await install(dir, [...args, '--force'])).toMatchObject({ code: 0 });
    expect(told(dir, 'requirements.lock.json')).toBe(lock);
  });
  test('gives a second machine the same commit, until --upgrade', async () => {
    const repo = repository({ v1: role('one') });
    const requirements = `[{src: "git+file://${repo}", name: web, version: main}]\n`;
    const first = folderWith({ 'requirements.yml': requirements });
    await install(first, FILE);
    commit(repo, role('two'));
    const lock = told(first, 'requirements.lock.json');
    const second = folderWith({ 'requirements.yml': requirements, 'requirements.lock.json': lock });
    expect(await install(second, FILE)).toMatchObject({ code: 0 });
    expect([told(second, 'roles/web/tasks/main.yml'), told(second, 'requirements.lock.json')]).toEqual(['# one\n', lock]);
    expect(await install(second, [...FILE, '--upgrade'])).toMatchObject({ code: 0 });
    expect(told(second, 'roles/web/tasks/main.yml')).toBe('# two\n');
    // The first machine gets what the second one has locked since.
    write(first, { 'requirements.lock.json': told(second, 'requirements.lock.json') });
    expect(await install(first, FILE)).toMatchObject({ code: 0 });
    expect(told(first, 'roles/web/tasks/main.yml')).toBe('# two\n');
  });
  test('says what a repository holds, so that it need not be there', async () => {
    const repo = repository({ v1: source('acme.a', '1.0.0') });
    const dir = folderWith({ 'requirements.yml': `collections: [{name: "file://${repo}", type: git}]\n` });
    await install(dir, FILE);
    rmSync(repo, { recursive: true });
    expect(await install(dir, FILE)).toEqual({ code: 0, stdout: 'collection acme.a 1.0.0 is already installed\n', stderr: '' });
    expect(await install(dir, [...FILE, '--force'])).toMatchObject({ code: 1, stderr: expect.stringContaining(repo) });
    expect(told(dir, 'collections/ansible_collections/acme/a/README.md')).toBe('acme.a 1.0.0\n');
  });
  test('refuses an archive that is not the one that was locked', async () => {
    const dir = folderWith({ 'requirements.yml': 'collections: [./a.tar.gz]\n' });
    writeFileSync(join(dir, 'a.tar.gz'), published(source('acme.a', '1.0.0')));
    expect(await install(dir, FILE)).toMatchObject({ code: 0 });
    rmSync(join(dir, 'collections'), { recursive: true });
    writeFileSync(join(dir, 'a.tar.gz'), published(source('acme.a', '1.0.0', {}, { 'plugins/x.py': 'other' })));
    expect(await install(dir, FILE)).toMatchObject({ code: 1, stderr: expect.stringContaining('does not match the lock file') });
    expect(existsSync(join(dir, 'collections/ansible_collections/acme/a'))).toBe(false);
  });
  test('holds the versions of a server, of dependencies too', async () => {
    const base = { '1.0.0': source('acme.base', '1.0.0') };
    const app = { 'acme.app': { '1.0.0': source('acme.app', '1.0.0', { 'acme.base': '>=1.0.0' }) } };
    const before = await galaxy({ collections: { ...app, 'acme.base': base } });
    const dir = folderWith({ 'requirements.yml': 'collections: [acme.app]\n' });
    expect(await install(dir, [...FILE, '-s', before.url])).toMatchObject({ code: 0 });
    rmSync(join(dir, 'collections'), { recursive: true });
    const after = await galaxy({ collections: { ...app, 'acme.base': { ...base, '1.1.0': source('acme.base', '1.1.0') } } });
    expect(await install(dir, [...FILE, '-s', after.url])).toMatchObject({ code: 0 });
    expect(told(dir, 'collections/ansible_collections/acme/base/README.md')).toBe('acme.base 1.0.0\n');
  });
});

describe('a collection that is there', () => {
  test('needs no server, keeps what was changed, and makes way for a version that is wanted', async () => {
    const versions = Object.fromEntries(['1.0.0', '1.1.0', '2.0.0'].map(version => [version, source('acme.a', version)]));
    const server = await galaxy({ collections: { 'acme.a': versions } });
    const dir = folderWith({});
    expect(await install(dir, ['acme.a:<1.1', '-s', server.url])).toMatchObject({ code: 0 });
    const file = 'collections/ansible_collections/acme/a/README.md';
    appendFileSync(join(dir, file), 'mine\n');
    expect(await install(dir, ['acme.a:>=1.0.0'])).toMatchObject({ code: 0, stdout: 'collection acme.a 1.0.0 is already installed\n' });
    expect(told(dir, file)).toBe('acme.a 1.0.0\nmine\n');
    expect(await install(dir, ['acme.a:>1,!=2.0.0', '-s', server.url])).toMatchObject({ code: 0 });
    expect(told(dir, file)).toBe('acme.a 1.1.0\n');
    expect(await install(dir, ['acme.a', '--upgrade', '-s', server.url])).toMatchObject({ code: 0 });
    expect(told(dir, file)).toBe('acme.a 2.0.0\n');
  });
  test('is chosen again when something else needs a later one', async () => {
    const server = await galaxy({
      collections: {
        'acme.a': { '1.0.0': source('acme.a', '1.0.0', { 'acme.b': '>=2.0.0' }) },
        'acme.b': { '1.0.0': source('acme.b', '1.0.0'), '2.0.0': source('acme.b', '2.0.0') },
      },
    });
    const dir = folderWith({});
    await install(dir, ['acme.b:1.0.0', '-s', server.url]);
    expect(await install(dir, ['acme.b:*', 'acme.a:*', '-s', server.url])).toMatchObject({ code: 0 });
    expect(told(dir, 'collections/ansible_collections/acme/b/README.md')).toBe('acme.b 2.0.0\n');
  });
  test('versions that nothing satisfies are told with who needs them', async () => {
    const server = await galaxy({
      collections: {
        'acme.a': { '1.0.0': source('acme.a', '1.0.0', { 'acme.b': '<2' }) },
        'acme.b': { '2.0.0': source('acme.b', '2.0.0') },
      },
    });
    const { code, stderr } = await install(folderWith({}), ['acme.a:*', '-s', server.url]);
    expect([code, stderr]).toEqual([1, expect.stringMatching(/acme\.b[^]*acme\.a 1\.0\.0 requires <2[^]*2\.0\.0/)]);
  });
});

test('names on the command line: a role of the server, one in a version, and a folder', async () => {
  const archives = (text: string): Buffer => packed(folderWith(role(text)));
  const server = await galaxy({ roles: { 'acme.web': { '1.0': archives('old'), '2.0': archives('new') } } });
  const dir = folderWith({ 'mine/meta/main.yml': '{}\n' });
  expect(await install(dir, ['acme.web', 'acme.web,1.0,old', './mine', '-p', 'here', '-s', server.url])).toMatchObject({
    code: 0,
    stderr: '',
  });
  expect(['acme.web', 'old'].map(name => told(dir, `here/${name}/tasks/main.yml`))).toEqual(['# new\n', '# old\n']);
});

test('a server may want a token, which is never on the command line', async () => {
  const server = await galaxy({ collections: { 'acme.a': { '1.0.0': source('acme.a', '1.0.0') } }, authorization: 'Token secret' });
  const cfg = `[galaxy]\nserver_list = hub\n[galaxy_server.hub]\nurl = ${server.url}/api/\n`;
  const dir = folderWith({ 'ansible.cfg': cfg, 'requirements.yml': 'collections: [{name: acme.a, source: hub}]\n' });
  expect(await install(dir, FILE)).toMatchObject({ code: 1, stderr: expect.stringContaining('401') });
  expect(await install(dir, FILE, { ANSIBLE_GALAXY_SERVER_HUB_TOKEN: 'secret' })).toMatchObject({ code: 0 });
  expect(await install(dir, [...FILE, '--token', 'secret'])).toMatchObject({
    code: 5,
    stderr: expect.stringContaining('ANSIBLE_GALAXY_TOKEN'),
  });
});

test('what is there is listed with its version', async () => {
  const dir = folderWith({
    'roles/acme.web/meta/main.yml': '',
    'roles/acme.web/meta/.galaxy_install_info': 'version: "1.10"\n',
    'roles/mine/meta/main.yml': '',
    'roles/notes/readme': '',
    'collections/ansible_collections/acme/tools/galaxy.yml': 'namespace: acme\nname: tools\nversion: 2.0.1\n',
    'collections/ansible_collections/acme/new/plugins/x': '',
  });
  const list = (...args: readonly string[]): Promise<Ran> =>
    kplayHere(dir, ['galaxy', ...args], { ANSIBLE_ROLES_PATH: join(dir, 'roles'), ANSIBLE_COLLECTIONS_PATH: join(dir, 'collections') });
  const roles = `# ${dir}/roles\n- acme.web, 1.10\n- mine, (unknown version)\n`;
  const collections = `# ${dir}/collections/ansible_collections\n- acme.new, (unknown version)\n- acme.tools, 2.0.1\n`;
  expect(await list('list')).toEqual({ code: 0, stdout: roles + collections, stderr: '' });
  expect(await list('role', 'list')).toMatchObject({ stdout: roles });
  expect(await list('collection', 'list', 'acme.tools')).toMatchObject({ stdout: expect.stringMatching(/^.*\n- acme.tools, 2.0.1\n$/) });
  expect(await list('list', 'acme.none')).toMatchObject({ code: 1, stderr: expect.stringContaining('acme.none is not installed in') });
});
