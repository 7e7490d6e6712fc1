import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { needsFetch } from '../../../src/tasks/git/versions.ts';
import type { LocalRepository } from '../../../src/tasks/git/checkout.ts';
import { git } from '../../../src/tasks/git/git.ts';
import { reachRemote } from '../../../src/tasks/git/remote.ts';
import { busybox, converge, dash, execute, runOnce } from '../_converge.ts';

const fresh = (): string => mkdtempSync(join(tmpdir(), 'kplay-git-'));
const sh = (cwd: string, script: string): string => {
  const who = { NAME: 'a', EMAIL: 'a@example.org', DATE: '2020-01-01T00:00:00Z' };
  const identity = Object.entries(who).flatMap(([key, value]) => ['AUTHOR', 'COMMITTER'].map(role => [`GIT_${role}_${key}`, value]));
  return execFileSync('sh', ['-ec', script], { cwd, encoding: 'utf8', env: { ...process.env, ...Object.fromEntries(identity) } }).trim();
};
/** Three commits on main, each with a tag. */
const origin = (): string => {
  const repo = join(fresh(), 'it is an origin');
  mkdirSync(repo);
  sh(repo, 'git init -q -b main; for n in 1 2 3; do echo $n >file; git add .; git commit -qm $n; git tag v$n; done');
  return repo;
};
const withGit = (): string => {
  const folder = fresh();
  symlinkSync(execFileSync('which', ['git'], { encoding: 'utf8' }).trim(), join(folder, 'git'));
  return folder;
};
const shells = [dash, { ...busybox, path: `${busybox.path}:${withGit()}` }];

describe.for(shells)('git in $name', shell => {
  test('a checkout is made once, and follows its remote', async () => {
    const repo = origin();
    const dest = join(fresh(), 'a/work');
    const { first, second } = await converge(git, { repo, dest }, { shell });
    const three = sh(repo, 'git rev-parse HEAD');
    expect(first.result).toEqual({ changed: true, before: null, after: three });
    expect(second).toEqual({ changes: [], result: { changed: false, before: three, after: three, remote_url_changed: false } });
    sh(repo, 'echo 4 >file; git commit -qam 4');
    const check = await runOnce(git, { repo, dest }, { shell, mode: { check: true, diff: true } });
    expect([check.result['changed'], readFileSync(join(dest, 'file'), 'utf8')]).toEqual([true, '3\n']);
    const next = await converge(git, { repo, dest }, { shell });
    expect([next.first.result, next.second.changes]).toEqual([check.result, []]);
    expect(readFileSync(join(dest, 'file'), 'utf8')).toBe('4\n');
  });

  test('commits of others come along, and are no change', async () => {
    const [repo, dest] = [origin(), join(fresh(), 'work')];
    await runOnce(git, { repo, dest, version: 'main' }, { shell });
    sh(repo, 'git branch other HEAD~1');
    const { first, second } = await converge(git, { repo, dest, version: 'main' }, { shell });
    expect([first.result['changed'], first.changes.map(({ key }) => key), second.changes]).toEqual([false, ['fetch'], []]);
    expect(sh(dest, 'git rev-parse origin/other')).toBe(sh(repo, 'git rev-parse other'));
  });

  test('modified files stay, unless it is forced', async () => {
    const [repo, dest] = [origin(), join(fresh(), 'work')];
    await runOnce(git, { repo, dest }, { shell });
    writeFileSync(join(dest, 'file'), 'mine');
    await expect(runOnce(git, { repo, dest }, { shell })).rejects.toMatchObject({
      code: 'E_STATE',
      message: `Local modifications exist in the destination: ${dest} (force=no).`,
    });
    const check = await runOnce(git, { repo, dest, force: true }, { shell, mode: { check: true, diff: false } });
    expect([check.result['changed'], readFileSync(join(dest, 'file'), 'utf8')]).toEqual([true, 'mine']);
    const { first, second } = await converge(git, { repo, dest, force: true }, { shell });
    expect([first.result['changed'], second.changes, readFileSync(join(dest, 'file'), 'utf8')]).toEqual([true, [], '3\n']);
  });

  test('an archive is made once', async () => {
    const [repo, dest] = [origin(), join(fresh(), 'work')];
    const archive = `${dest}.tar.gz`;
    const { first, second } = await converge(git, { repo, dest, archive, archive_prefix: 'top/' }, { shell });
    expect([first.result['changed'], second.changes, sh(dest, `tar tzf '${archive}'`)]).toEqual([true, [], 'top/\ntop/file']);
  });
});

test('what cannot be had fails with git’s reason, and leaves nothing', async () => {
  const dest = join(fresh(), 'work');
  await expect(runOnce(git, { repo: '/no/such', dest })).rejects.toMatchObject({
    message: "cannot read file:///no/such: fatal: '/no/such' does not appear to be a git repository",
    fields: { rc: 128 },
  });
  await expect(runOnce(git, { repo: '/no/such', dest, executable: '/no/git' })).rejects.toThrow('git is not installed on the host');
  expect(existsSync(dest)).toBe(false);
});

test('a password in a URL is not told', async () => {
  const refused = runOnce(git, { repo: 'nothing://me:secret@host/x', dest: join(fresh(), 'work') });
  await expect(refused).rejects.toSatisfy(error => !JSON.stringify([error, (error as Error).message]).includes('secret'));
});

test.for([
  [{}, 'ssh  -o BatchMode=yes'],
  [{ accept_newhostkey: true }, 'ssh  -o StrictHostKeyChecking=accept-new -o BatchMode=yes'],
  [{ ssh_opts: '-p 22', key_file: "/it's/a key" }, `ssh  -p 22 -o BatchMode=yes -o IdentitiesOnly=yes -i '/it'\\''s/a key'`],
] as const)('ssh gets %o', ([options, command]) => {
  const remote = { repo: 'x', accept_hostkey: false, accept_newhostkey: false, ...options };
  const { stdout } = execute(dash, `unset GIT_SSH GIT_SSH_COMMAND\n${reachRemote(remote)}\nprintf %s "$GIT_SSH_COMMAND"`);
  expect(stdout.toString().replace(/ +/g, ' ')).toBe(command.replace(/ +/g, ' '));
});

test.for([
  [['+refs/heads/*:refs/remotes/up/*'], { 'refs/remotes/up/main': '1' }, false],
  [['+refs/heads/*:refs/remotes/up/*'], { 'refs/remotes/up/main': '0' }, true],
  [['refs/heads/main:copy'], { 'refs/heads/copy': '1' }, false],
  [['main'], { 'refs/remotes/up/main': '0' }, true],
  [['refs/heads/other:refs/heads/other'], {}, false],
  [['refs/heads/main:'], {}, false],
] as const)('a fetch of %j into %j: brings something %s', ([refspecs, refs, brings]) => {
  const remote = new Map([['refs/heads/main', '1'], ['HEAD', '1'], ['refs/tags/a^{}', '1']]); // prettier-ignore
  expect(needsFetch(refspecs, 'up', { refs: new Map(Object.entries(refs)) } as unknown as LocalRepository, remote)).toBe(brings);
});

test.for([
  { repo: 'x' },
  { dest: 'x' },
  { repo: 'x', dest: 'x', bare: true, separate_git_dir: 'x' },
  { repo: 'x', dest: 'x', accept_hostkey: true, accept_newhostkey: true },
  { repo: 'x', dest: 'x', archive_prefix: 'x' },
  { repo: 'x', dest: 'x', archive: 'x.rar' },
  { repo: 'x', dest: 'x', umask: 22 },
])('git refuses %o', raw => {
  expect(git.args.safeParse(raw).success).toBe(false);
});
