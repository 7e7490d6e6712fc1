import { execFile, execFileSync } from 'node:child_process';
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { environmentPrelude } from '../../../src/hosts/shell/environment.ts';
import type { Event } from '../../../src/model/event.ts';
import { command, shell } from '../../../src/tasks/commands/command.ts';
import { lines } from '../../oracle/_play.ts';
import { isE2e } from '../../setup/e2e.ts';
import { runOnce } from '../../tasks/_converge.ts';
import { tempFolder } from '../transport/_shells.ts';

const TOP = resolve(import.meta.dirname, '../../..');
const root = tempFolder();
const S = join(root, 'scratch');
const programs = (name: string, names: readonly string[], text: string): string => {
  mkdirSync(join(root, name));
  for (const program of names) writeFileSync(join(root, name, program), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  return join(root, name);
};
const broken = programs('broken', ['cat', 'stat', 'mv', 'sed', 'mktemp', 'grep', 'rm', 'curl'], 'exit 9');

/** Every lower-case name that is expanded in a script of kplay's. */
const scriptVariables = (): Record<string, string> => {
  const text = globSync('src/{hosts,tasks,engine/remote}/**/*.ts', { cwd: TOP }).map(file => readFileSync(join(TOP, file), 'utf8'));
  const names = [...text.join('\n').matchAll(/(?:\$|\\\$\{)([a-z_][a-z_0-9]*)/g)].map(([, name = '']) => name);
  return Object.fromEntries(
    names.filter(name => name.length > 0 && name !== '_' && !name.endsWith('_proxy')).map(name => [name, '/no/such']),
  );
};
const HOSTILE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'a PATH that was not expanded': { PATH: '/opt/app/bin:$PATH' },
  'broken tools on PATH': { PATH: `${broken}:/usr/bin:/bin` },
  'an empty PATH': { PATH: '' },
  locales: { LC_ALL: 'tr_TR.UTF-8', LANG: 'de_DE.UTF-8', LANGUAGE: 'de', LC_CTYPE: 'UTF-8' },
  'a missing TMPDIR': { TMPDIR: '/no/such' },
  'settings of the shell': { IFS: '/e0', CDPATH: '/usr', TMOUT: '1', PWD: '/no/such', OLDPWD: '/' },
  'settings of GNU tools': { POSIXLY_CORRECT: '1', QUOTING_STYLE: 'c', TIME_STYLE: '+x', BLOCK_SIZE: 'si', GREP_OPTIONS: '-v' },
  'a time zone': { TZ: 'Asia/Kathmandu' },
  "the names of kplay's variables": scriptVariables(),
};
const ENVIRONMENTS = [
  ['all at once', Object.assign({}, ...Object.values(HOSTILE).toReversed()) as Record<string, string>] as const,
  ...(isE2e ? Object.entries(HOSTILE) : []),
];

const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA';
const tasksFor = (url: string): readonly object[] => [
  { file: { path: `${S}/d/é e`, state: 'directory', mode: '0750' } },
  { copy: { dest: `${S}/d/a`, content: 'é\n', validate: '/bin/cat %s' } },
  { copy: { dest: `${S}/d/big`, src: `${root}/big` } },
  { copy: { dest: `${S}/tree`, src: `${S}/d`, remote_src: true } },
  { template: { dest: `${S}/t`, src: `${root}/script` } },
  { file: { path: `${S}/l`, src: `${S}/t`, state: 'link' } },
  { file: { path: `${S}/tree`, recurse: true, mode: 'o-rwx' } },
  { lineinfile: { path: `${S}/t`, line: 'b' } },
  { blockinfile: { path: `${S}/t`, block: 'c' } },
  { replace: { path: `${S}/t`, regexp: '^b', replace: 'B' } },
  { ini_file: { path: `${S}/ini`, section: 's', option: 'o', value: 'v' } },
  { assemble: { src: `${S}/d`, dest: `${S}/assembled`, regexp: 'a$' } },
  { stat: { path: `${S}/l`, follow: true } },
  { slurp: { src: `${S}/t` } },
  { find: { paths: `${S}/d`, recurse: true, contains: 'é' } },
  { fetch: { src: `${S}/t`, dest: `${S}/fetched`, flat: true } },
  { tempfile: {}, register: 'temporary' },
  { file: { path: '{{ temporary.path }}', state: 'absent' } },
  { archive: { path: `${S}/d`, dest: `${root}/d.tgz` } },
  { unarchive: { src: `${root}/d.tgz`, dest: `${S}/tree`, remote_src: true } },
  { file: { path: `${root}/d.tgz`, state: 'absent' } },
  { get_url: { url, dest: `${S}/downloaded` } },
  { uri: { url, return_content: true } },
  { wait_for: { path: `${S}/t`, search_regex: 'B' } },
  { git: { repo: `${root}/repository`, dest: `${S}/clone` } },
  { known_hosts: { path: `${S}/known`, name: 'h', key: `h ${KEY}` } },
  { authorized_key: { user: 'root', path: `${S}/keys`, manage_dir: false, key: KEY } },
  { cron: { name: 'n', job: 'true', user: 'root', cron_file: `${S}/cron` } },
  { cron: { name: 'n', job: 'true' }, check_mode: true },
  { sysctl: { name: 'vm.swappiness', value: '1', sysctl_file: `${S}/sysctl`, reload: false } },
  { mount: { path: `${S}/d`, src: 'none', fstype: 'tmpfs', fstab: `${S}/fstab`, state: 'present' } },
  { pam_limits: { domain: 'a', limit_type: 'soft', limit_item: 'nofile', value: '9', dest: `${S}/limits` } },
  { getent: { database: 'passwd', key: 'root' } },
  { user: { name: 'root', shell: '/bin/false' }, check_mode: true },
  { group: { name: 'root' }, check_mode: true },
  { apt: { name: 'dash' }, check_mode: true },
  { dpkg_selections: { name: 'dash', selection: 'hold' }, check_mode: true },
  { setup: { gather_subset: 'min', filter: ['ansible_distribution*', 'ansible_user_id', 'ansible_pkg_mgr', 'ansible_kernel'] } },
  { command: { cmd: '/bin/cat a -', chdir: `${S}/d`, stdin: 'in', creates: 'no*' } },
  { shell: 'echo a; echo b >&2' },
  { script: `${root}/script word` },
  { command: '/bin/echo late', async: 60, poll: 0, register: 'job' },
  { async_status: { jid: '{{ job.ansible_job_id }}' }, register: 'r', until: 'r.finished', retries: 200, delay: 0.1 },
  { file: { path: `${S}/clone/.git`, state: 'absent' } },
];
/** Fields that differ from run to run. */
const VOLATILE = /^(?:[acm]time|inode|start|end|delta|elapsed|date|ansible_job_id|results_file|attempts|invocation|version|src|size)$/;

describe.runIf(process.getuid?.() === 0)('modules', () => {
  const server = createServer((_request, response) => response.end('body'));
  let expected: unknown;
  const outcomeWith = async (environment: object): Promise<unknown> => {
    rmSync(S, { recursive: true, force: true });
    const tasks = tasksFor(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    const vars = { ansible_async_dir: join(root, 'async') };
    writeFileSync(join(root, 'play.yml'), JSON.stringify([{ hosts: 'localhost', gather_facts: false, vars, environment, tasks }]));
    const run = promisify(execFile)(process.execPath, [join(TOP, 'dist/cli/main.js'), 'run', '--json', 'play.yml'], { cwd: root });
    const { stdout, stderr } = await run.catch((error: { stdout: string; stderr: string }) => error);
    const outcomes = lines<Event>(stdout).flatMap(event => (event.type === 'outcome' ? [event.outcome] : []));
    expect([outcomes.filter(({ status }) => status === 'failed').map(({ result }) => result), outcomes.length], stderr).toEqual([
      [],
      tasks.length,
    ]);
    const results = JSON.stringify(
      outcomes.map(({ status, result }) => [status, result]),
      (key, value: unknown) => (VOLATILE.test(key) ? undefined : value),
    );
    const files = execFileSync('sh', ['-c', 'find . -printf "%p %m %y\\n" -type f -exec cksum {} + | sort'], { cwd: S, encoding: 'utf8' });
    return [JSON.parse(results.replaceAll(/ansible\.\w{8}\b/g, 'temporary')), files];
  };
  beforeAll(async () => {
    await new Promise<void>(done => server.listen(0, '127.0.0.1', done));
    writeFileSync(join(root, 'big'), 'line\n'.repeat(50_000));
    writeFileSync(join(root, 'script'), '#!/bin/sh\necho "$1"\n');
    const commit = 'git init -q repository && cd repository && echo a >a && git add a && git -c user.name=a -c user.email=a@b commit -qm a';
    execFileSync('sh', ['-c', commit], { cwd: root });
    expected = await outcomeWith({});
  }, 120_000);
  afterAll(() => void server.close());

  test.each(ENVIRONMENTS)('give the same results with %s', { timeout: 120_000 }, async (_name, environment) => {
    expect(await outcomeWith(environment)).toEqual(expected);
  });
});

const printedWith = (environment: Readonly<Record<string, string>>, script: string): string =>
  execFileSync('/bin/sh', ['-c', environmentPrelude(new Map(Object.entries(environment))) + script], { encoding: 'utf8' });
const stdoutOf = async (
  environment: Readonly<Record<string, string>>,
  module: typeof command | typeof shell,
  cmd: string,
): Promise<unknown> => {
  const prelude = environmentPrelude(new Map(Object.entries(environment)));
  const argv = ['/bin/sh', '-c', `SCRIPT=$2; ${prelude}eval "$SCRIPT"`, 'sh'];
  return (await runOnce(module as typeof command, { cmd }, { shell: { name: 'dash', argv, path: '/usr/bin:/bin' } })).result['stdout'];
};

test.each(Object.entries(HOSTILE))('a command gets %s exactly', async (_name, environment) => {
  const printed = String(await stdoutOf(environment, command, '/usr/bin/env')).split('\n');
  expect(printed).toEqual(expect.arrayContaining(Object.entries(environment).map(([name, value]) => `${name}=${value}`)));
});

test('a locale that the host lacks is passed on unchanged', async () => {
  expect(await stdoutOf({ LC_ALL: 'xx_XX' }, shell, 'echo $LC_ALL')).toBe('xx_XX');
});

test("arguments are expanded with the task's values", async () => {
  expect(await stdoutOf({ PATH: '/a', LANG: 'x', TMPDIR: '/no' }, command, '/bin/echo $PATH ${LANG} $TMPDIR')).toBe('/a x /no');
});

test("a module finds the task's own git, but not its basic tools", () => {
  const own = programs('own', ['git'], 'echo own');
  expect(printedWith({ PATH: `${broken}:${own}` }, 'git | cat')).toBe('own\n');
});
