import { execFile } from 'node:child_process';
import { chmodSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { chainScript } from '../../../src/engine/remote/chain-script.ts';
import { STALE_STATUS } from '../../../src/hosts/shell/startup-files.ts';
import type { Become, Connection, Request } from '../../../src/model/session.ts';
import { isE2e } from '../../setup/e2e.ts';
import { canUnshare, connectBy, outputOf, shells, tempFolder } from './_shells.ts';
import { addressOf, canRunSshd, connectorTo, knownHostsOf, type Sshd, startSshd, writeKnownHosts } from './_sshd.ts';
import { withUsers } from './_users.ts';

const APP: Become = { method: 'sudo', user: 'app' };
const ROOT: Become = { method: 'sudo', user: 'root' };
/** The process of the shell that runs a new task. */
const shellOf = async (connection: Connection, more: Pick<Request, 'become' | 'task' | 'aside' | 'lock'> = {}): Promise<string> =>
  (await connection.run({ script: 'echo $$', task: {}, ...more })).stdout.toString();

describe.each(shells)('the login shell on $name', ({ argv }) => {
  test('is replaced when its .bashrc has changed, and not otherwise', async () => {
    const home = tempFolder();
    const connection = await connectBy(command => ['env', `HOME=${home}`, ...argv(command)]);
    const first = await shellOf(connection);
    writeFileSync(join(home, 'other'), '');
    expect(await shellOf(connection)).toBe(first);
    writeFileSync(join(home, '.bashrc'), '');
    const { stdout } = await connection.run({ script: 'echo $$; cat', stdin: Buffer.from('input'), task: {} });
    expect(stdout.toString().split('\n')).toEqual([expect.not.stringMatching(`^${first.trim()}$`), 'input']);
    await connection.close();
  });
});

describe.runIf(canRunSshd && canUnshare)('a become shell', () => {
  let sshd: Sshd;
  let connection: Connection;
  beforeAll(async () => {
    // One session for the login user, and one each for two other users.
    sshd = await startSshd({ under: withUsers(), config: ['MaxSessions 3'] });
    chmodSync(sshd.dir, 0o755);
  });
  afterAll(() => sshd.stop());
  const connect = async (): Promise<AsyncDisposable> => {
    connection = await connectorTo([sshd]).connect(addressOf(sshd, { user: 'free' }));
    await shellOf(connection, { become: ROOT });
    return { [Symbol.asyncDispose]: () => connection.close() };
  };
  const change = async (script = 'echo >>/etc/environment'): Promise<void> =>
    expect(await connection.run({ script, become: ROOT, task: {} })).toMatchObject({ rc: 0 });

  test('stays while nothing that it depends on changes', async () => {
    await using _open = await connect();
    const first = await shellOf(connection, { become: APP });
    await change('true');
    expect(await shellOf(connection, { become: APP })).toBe(first);
  });

  test('stays until its task ends', async () => {
    await using _open = await connect();
    const task = {};
    const first = await shellOf(connection, { become: APP, task });
    await change();
    expect(await shellOf(connection, { become: APP, task })).toBe(first);
    expect(await shellOf(connection, { become: APP })).not.toBe(first);
  });

  test('stays while it holds the lock of a guard', async () => {
    await using _open = await connect();
    const first = await shellOf(connection, { become: APP, lock: { name: 'etcd', isHeld: true } });
    await change();
    expect(await shellOf(connection, { become: APP, lock: { name: 'etcd', isHeld: false } })).toBe(first);
    expect(await shellOf(connection, { become: APP })).not.toBe(first);
  });

  test('is not replaced for look-ahead, and does not answer it', async () => {
    await using _open = await connect();
    const first = await shellOf(connection, { become: APP });
    await change();
    expect(await connection.run({ script: 'echo ran', become: APP, speculative: true })).toMatchObject({
      rc: STALE_STATUS,
      stdout: Buffer.alloc(0),
    });
    expect((await connection.run({ script: 'echo $$', become: APP })).stdout.toString()).toBe(first);
  });

  test('ends a chain after the change that made it stale', async () => {
    await using _open = await connect();
    const { script, read } = chainScript(
      ['echo 1', 'echo 2 | tee /etc/security/limits.d/unused', 'echo 3'].map(act => ({ confirmations: [], act })),
    );
    const response = await connection.run({ script, become: ROOT, task: {} });
    const answered = read({ ...response, startedAt: new Date(), endedAt: new Date() });
    expect(answered.map(({ output }) => output.stdout.toString())).toEqual(['1\n', '2\n']);
  });

  test('is replaced also if it runs beside the others', async () => {
    await using _open = await connect();
    const first = await shellOf(connection, { become: APP, aside: true });
    expect(await shellOf(connection, { become: APP, aside: true })).toBe(first);
    await change();
    expect(await shellOf(connection, { become: APP, aside: true })).not.toBe(first);
  });

  test('misses a file that is overwritten in place with an old date', async () => {
    await using _open = await connect();
    const first = await shellOf(connection, { become: APP });
    await change('echo >>/etc/environment; touch -d 2001-01-01 /etc/environment');
    expect(await shellOf(connection, { become: APP })).toBe(first);
    expect(await outputOf(connection, 'stat -c %y /etc/environment')).toMatch(/^2001/);
  });
});

type Task = Readonly<Record<string, unknown>>;
const AS_APP = { become: true, become_user: 'app' };
const AS_ROOT = { become: true };
const sudoers = (line: string): Task => ({ copy: { dest: '/etc/sudoers.d/test', content: `${line}\n`, mode: '0440' } });
/** As whom a command runs, the command, the change that root makes, and the command's output after it. */
const CHANGES: readonly (readonly [Task, string, Task, string])[] = [
  [AS_APP, 'ulimit -n', { shell: 'echo "app - nofile 777" >/etc/security/limits.d/test.conf' }, '777'],
  [AS_APP, 'ulimit -n', { shell: 'echo "app - nofile 778" >/etc/security/limits.d/test.conf' }, '778'],
  [AS_APP, 'id -Gn', { lineinfile: { path: '/etc/group', line: 'late:x:4200:app' } }, 'app late'],
  [AS_APP, 'echo $SHELL', { replace: { path: '/etc/passwd', regexp: '^(app:.*)bash$', replace: '\\1dash' } }, '/bin/dash'],
  [AS_ROOT, 'umask', sudoers('Defaults umask=0027'), '0027'],
  [AS_ROOT, 'echo $PATH', sudoers('Defaults secure_path=/opt:/usr/bin:/bin'), '/opt:/usr/bin:/bin'],
  [{ ...AS_APP, become_method: 'su', become_exe: 'sudo su' }, 'echo $A', { shell: 'echo A=1 >>/etc/environment' }, '1'],
  [{ ...AS_APP, become_flags: '-i' }, 'echo $B', { shell: `echo 'export B=$(cat ~/value)' >~app/.profile; echo 1 >~app/value` }, '1'],
  [{ ...AS_APP, become_flags: '-i' }, 'echo $B', { shell: 'echo 2 >~app/value' }, '2'],
  [{}, 'echo $C', { shell: 'echo export C=1 >~free/.bashrc' }, '1'],
  [AS_APP, 'umask', { shell: 'chmod 750 /etc/sudoers.d; echo Defaults umask=0023 >/etc/sudoers.d/test' }, '0023'],
  [AS_APP, 'umask', { shell: 'echo Defaults umask=0026 >/etc/sudoers.d/test' }, '0026'],
];
const expects = (that: string): Task => ({ assert: { that, fail_msg: 'Got {{ r }}' } });
const TASKS: readonly Task[] = [
  ...CHANGES.flatMap(([as, shell, change, output]) => [
    { shell, ...as },
    { ...change, ...AS_ROOT },
    { shell, ...as, register: 'r' },
    expects(`r.stdout == '${output}'`),
  ]),
  // These are probed ahead.
  { file: { path: '/etc/before', state: 'directory' }, ...AS_ROOT },
  { ...sudoers('Defaults umask=0077'), ...AS_ROOT },
  { copy: { dest: '/etc/before/after', content: 'x' }, ...AS_ROOT },
  { stat: { path: '/etc/before/after' }, ...AS_ROOT, register: 'r' },
  expects("r.stat.mode == '0600'"),
  { raw: 'echo "$0 [$D]"', environment: { D: 'set' }, register: 'r' },
  expects("r.stdout.strip() is search('bash \\\\[\\\\]$')"),
  { shell: 'echo ${BASH_VERSION:+bash}', vars: { ansible_shell_executable: '/bin/bash' }, register: 'r' },
  expects("r.stdout == 'bash'"),
  {
    command: 'id -un',
    become: true,
    vars: { ansible_become_user: 'root', ansible_sudo_user: 'app', ansible_su_exe: '/no' },
    register: 'r',
  },
  expects("r.stdout == 'app'"),
  { ...sudoers('free ALL=(ALL) PASSWD: ALL'), ...AS_ROOT },
  { stat: { path: '/etc' }, ...AS_ROOT, register: 'r', ignore_errors: true },
  expects("r is failed and 'password' in r.msg"),
];

const KPLAY = [process.execPath, resolve(import.meta.dirname, '../../../dist/cli/main.js'), 'run'];
const ORACLE = process.env['KPLAY_ORACLE'];
const RUNNERS: readonly (readonly [string, readonly string[]])[] = [
  ['kplay', KPLAY],
  ...(isE2e ? [['kplay over OpenSSH', [...KPLAY, '-c', 'openssh']] as const] : []),
  ...(isE2e && ORACLE ? [['Ansible', [join(ORACLE, 'ansible-playbook')]] as const] : []),
];

test.runIf(canRunSshd && canUnshare).each(RUNNERS)(
  'each task sees what a new session would: %s',
  { timeout: 300_000 },
  async (_name, argv) => {
    const sshd = await startSshd({ under: withUsers() });
    try {
      chmodSync(sshd.dir, 0o755);
      const vars = {
        ansible_port: sshd.port,
        ansible_user: 'free',
        ansible_ssh_private_key_file: sshd.userKey,
        ansible_ssh_common_args: `-o UserKnownHostsFile=${writeKnownHosts(sshd.dir, knownHostsOf(sshd))}`,
        ansible_python_interpreter: '/usr/bin/python3',
      };
      writeFileSync(join(sshd.dir, 'play.yml'), JSON.stringify([{ hosts: 'all', gather_facts: false, vars, tasks: TASKS }]));
      const env = { ...process.env, ANSIBLE_PIPELINING: 'true', ANSIBLE_SSH_TRANSFER_METHOD: 'piped', ANSIBLE_HOME: sshd.dir };
      const [file = '', ...args] = argv;
      const run = promisify(execFile)(file, [...args, '-i', '127.0.0.1,', 'play.yml'], { cwd: sshd.dir, env });
      const { stdout, stderr } = await run.catch((error: { stdout: string; stderr: string }) => error);
      expect(stdout.slice(-1500) + stderr).toMatch(/unreachable=0 +failed=0 .*ignored=1/);
    } finally {
      await sshd.stop();
    }
  },
);
