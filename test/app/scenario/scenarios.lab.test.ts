import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { labFromEnv } from '../../../src/lab/lab.ts';
import { folder, kplay, started } from '../../cli/_kplay.ts';

/** Labs in a folder of their own, and what is left of them. */
const labs = () => {
  const dir = folder({});
  const env = { KPLAY_LAB_DIR: join(dir, 'lab'), KPLAY_CACHE: labFromEnv().cacheDir };
  onTestFinished(async () => void (await kplay(dir, ['test', '--down'], env)));
  const mounts = (): readonly string[] => readFileSync('/proc/self/mounts', 'utf8').split('\n');
  return { env, left: () => [...readdirSync(dir), ...mounts().filter(line => line.includes(dir))] };
};

test("the example passes beside a scenario that is not idempotent, whose project's real hosts are left alone", async () => {
  const { env, left } = labs();
  const project = folder({
    'ansible.cfg': '[defaults]\ninventory = real\ntransport = local\n[ssh_connection]\nssh_args = -o ProxyCommand=false',
    real: 'real1',
    'molecule/default/molecule.yml': 'platforms: [{name: instance}]',
    'molecule/default/converge.yml': `- hosts: all
  tasks:
    - {assert: {that: ansible_hostname == 'instance'}}
    - {name: again and again, command: 'true'}
    - {command: 'true', tags: molecule-idempotence-notest}
    - {ping: , delegate_to: real1, ignore_unreachable: true}`,
  });
  const example = ['test', resolve('demo/roles/web')];
  const [passed, failed] = await Promise.all([kplay(project, example, env), kplay(project, ['test'], env)]);
  expect(passed).toMatchObject({ code: 0, stderr: '', stdout: expect.stringMatching(/== default: verify[^]*\npassed {2}default/) });
  expect(failed.code).toBe(2);
  expect(failed.stdout).toContain('real1 at real1 port 22 is not a host of this scenario');
  expect(failed.stdout).toMatch(/idempotence reported changes\n +molecule\/default\/converge.yml:4: again and again \(instance\)\n$/);
  expect(left()).toEqual([]);
});

test('the next test removes what a killed one left, Ctrl-C leaves nothing, and what is kept stays', async () => {
  const { env, left } = labs();
  const [failing, slow] = [folder({ 'tasks/main.yml': '- fail:' }), folder({ 'tasks/main.yml': '- command: sleep 600' })];
  const stopped = async (signal: NodeJS.Signals) => {
    const { child, ran } = started(slow, ['test', '--keep'], env);
    for (let said = ''; !said.includes('command]');) said += String(await once(child.stdout!, 'data'));
    child.kill(signal);
    return await ran;
  };
  const { code, stdout } = await kplay(failing, ['test', '--keep-failed'], env);
  expect(code).toBe(2);
  const kept = left();
  await stopped('SIGKILL');
  expect(left()).not.toEqual(kept);
  expect(await stopped('SIGINT')).toMatchObject({ code: 130 });
  expect(left()).toEqual(kept);
  const [, dir = ''] = /KPLAY_LAB_DIR=(\S+) kplay lab ssh h1/.exec(stdout) ?? [];
  expect(await kplay(failing, ['lab', 'ssh', 'h1', 'hostname'], { KPLAY_LAB_DIR: dir })).toMatchObject({ stdout: 'h1\n' });
  await kplay(failing, ['test', '--down'], env);
  expect(left()).toEqual([]);
});
