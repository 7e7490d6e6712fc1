import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { canRunSshd, startSshd } from '../../../hosts/transport/_sshd.ts';
import { kplay, started } from '../../../cli/_kplay.ts';
import { sshProject } from '../../daemon/_daemons.ts';

test.runIf(canRunSshd)('a run that the daemon ran for a process which was killed is resumed', async () => {
  const sshd = await startSshd();
  onTestFinished(() => sshd.stop());
  const site = `- {hosts: localhost, connection: local, gather_facts: false, tasks: [
    {shell: echo one >>log},
    {shell: 'touch begun; exec sleep 600'},
    {shell: echo two >>log}]}`;
  const dir = sshProject(sshd, { 'site.yml': site });
  const keep = ['-i', 'hosts', '--keep-connections', '60s'];
  await kplay(dir, ['exec', 'web1', '-m', 'ping', ...keep]);
  const { child } = started(dir, ['run', 'site.yml', ...keep]);
  await expect.poll(() => existsSync(join(dir, 'begun')), { timeout: 60_000 }).toBe(true);
  child.kill('SIGKILL');
  // The daemon outlives it, and stops in order.
  await expect.poll(async () => (await kplay(dir, ['runs'])).stdout, { timeout: 60_000 }).toContain('interrupted');
  expect((await kplay(dir, ['run', '--resume', ...keep])).stdout).toContain('its result is unknown');
  expect((await kplay(dir, ['run', '--resume', '--take-as-done', 'site.yml:3', ...keep])).code).toBe(0);
  expect(readFileSync(join(dir, 'log'), 'utf8')).toBe('one\ntwo\n');
});
