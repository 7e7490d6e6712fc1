import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { digestOf, readTree } from '../../../src/ansible/galaxy/tree.ts';
import { kplayHere } from '../../cli/_in-process.ts';
import { oracleBin } from '../yaml/_oracle.ts';
import { type Files, ONLY_HERE, folderWith, galaxy, packed, published, repository, source } from './_sources.ts';

/** What both install of the same requirements: paths, kinds and content, without what only says when and by whom. */
const both = async (requirements: string, files: Files = {}, server = 'http://127.0.0.1:1'): Promise<readonly [unknown, unknown]> => {
  const [theirs, ours] = [
    folderWith({ 'requirements.yml': requirements, ...files }),
    folderWith({ 'requirements.yml': requirements, ...files }),
  ];
  const env = (dir: string): NodeJS.ProcessEnv => ({
    ...ONLY_HERE,
    PATH: process.env['PATH'],
    HOME: dir,
    ANSIBLE_HOME: join(dir, 'home'),
    ANSIBLE_ROLES_PATH: join(dir, 'roles'),
    ANSIBLE_COLLECTIONS_PATH: join(dir, 'collections'),
    ANSIBLE_GALAXY_SERVER: server,
  });
  const { promise, resolve } = Promise.withResolvers<string>();
  execFile(
    join(oracleBin!, 'ansible-galaxy'),
    ['install', '-r', 'requirements.yml'],
    { cwd: theirs, env: env(theirs) },
    (error, stdout, stderr) => resolve(error ? stdout + stderr : ''),
  );
  expect(await promise).toBe('');
  expect(await kplayHere(ours, ['galaxy', 'install', '-r', 'requirements.yml'], env(ours))).toMatchObject({ code: 0, stderr: '' });
  return [installedIn(theirs), installedIn(ours)];
};
const installedIn = (dir: string): unknown =>
  ['roles', 'collections'].map(kind => {
    try {
      const tree = readTree(join(dir, kind));
      const paths = [...tree].map(([path, { kind: what }]) => `${path} ${what}`);
      return {
        paths,
        digest: digestOf(new Map([...tree].filter(([path]) => !/galaxy_install_info$|(MANIFEST|FILES)\.json$|GALAXY\.yml$/.test(path)))),
      };
    } catch {
      return undefined;
    }
  });
const agree = async (...given: Parameters<typeof both>): Promise<void> => {
  const [theirs, ours] = await both(...given);
  expect(ours).toEqual(theirs);
  expect(JSON.stringify(ours)).toMatch(/"paths":\["/);
};

const role = (text: string, dependencies = '[]'): Files => ({
  'meta/main.yml': `dependencies: ${dependencies}\n`,
  'tasks/main.yml': `- debug: {msg: ${text}}\n`,
  'files/.keep': '',
});

describe.runIf(oracleBin)('kplay galaxy install installs what ansible-galaxy does', () => {
  test('roles of repositories, in the old and the new form', async () => {
    const other = repository({ v1: role('other') });
    const repo = repository({ v1: role('one'), v2: role('two', JSON.stringify([{ name: 'acme.other', src: `git+file://${other}` }])) });
    await agree(`- {src: "git+file://${repo}", version: v1, name: one}\n- {src: "file://${repo}", scm: git, name: two}\n`);
    await agree(`roles:\n- {src: "file://${repo}", scm: git, version: main, name: a/b}\n`);
  });
  test('roles of archives', async () => {
    const dir = folderWith(role('packed'));
    const server = await galaxy({ roles: { 'acme.web': { '1.9': packed(dir, 'web-1.9'), '1.10': packed(dir, 'web-1.10') } } });
    const requirements = `- {src: ${server.url}/roles/acme.web/1.9.tar.gz, name: web}\n- acme.web\n- acme.web,1.9,old\n`;
    await agree(requirements, {}, server.url);
  });
  test('collections of repositories and folders', async () => {
    const files = source(
      'acme.tools',
      '1.2.3',
      {},
      { '.gitignore': 'x\n', 'plugins/filter/f.py': 'x\n', 'tests/output/x': '1', 'a.retry': '' },
    );
    const repo = repository({ v1: files });
    const many = repository({
      v1: Object.fromEntries(
        ['x', 'y'].flatMap(name => Object.entries(source(`acme.${name}`, '0.1.0')).map(([path, text]) => [`${name}/${path}`, text])),
      ),
    });
    await agree(
      `collections:\n- {name: "file://${repo}", type: git, version: v1}\n- {source: "git+file://${many}", type: git}\n- {name: ${folderWith(source('acme.local', '3.0.0'))}, type: dir}\n`,
    );
  });
  test('collections of a server, with what they need', async () => {
    const server = await galaxy({
      collections: {
        'acme.app': {
          '1.0.0': source('acme.app', '1.0.0'),
          '1.1.0': source('acme.app', '1.1.0', { 'acme.base': '>=1.0.0,<2.0.0' }),
          '2.0.0-rc.1': source('acme.app', '2.0.0-rc.1'),
        },
        'acme.base': {
          '1.0.0': source('acme.base', '1.0.0'),
          '1.5.0': source('acme.base', '1.5.0'),
          '2.0.0': source('acme.base', '2.0.0'),
        },
      },
    });
    await agree('collections: [acme.app]\n', {}, server.url);
    await agree('collections: [{name: acme.base, version: "<1.5"}, acme.app]\n', {}, server.url);
    await agree('collections: [{name: acme.app, version: 2.0.0-rc.1}]\n', {}, server.url);
  });
  test('collections of archives', async () => {
    const dir = folderWith({});
    writeFileSync(join(dir, 'a.tar.gz'), published(source('acme.packed', '1.0.0')));
    await agree(`collections: ["${dir}/a.tar.gz"]\n`);
  });
});
