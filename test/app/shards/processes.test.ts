import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import type { Io } from '../../../src/app/io.ts';
import { loadConfig } from '../../../src/app/settings/config.ts';
import { type RunSettings, runSettings } from '../../../src/app/settings/settings.ts';
import { runPlaybooks } from '../../../src/app/run/playbooks.ts';
import { coordinateOverStreams } from '../../../src/app/shards/controller.ts';
import type { System } from '../../../src/app/system.ts';
import { partitionHosts } from '../../../src/app/shards/partition.ts';
import { encrypt } from '../../../src/ansible/vault/vault.ts';
import { folder } from '../../cli/_kplay.ts';

const shard = (): Duplex => {
  const child = spawn(process.execPath, ['dist/cli/main.js', '__shard'], { env: {}, stdio: ['pipe', 'pipe', 'inherit'] });
  onTestFinished(() => void child.kill());
  return Duplex.from({ readable: child.stdout, writable: child.stdin });
};

/** With the program that pods run, but without pods. `meanwhile`: when the controller has read all, and the shards nothing. */
const inProcesses = async (tasks: readonly object[], meanwhile: (dir: string) => void = () => undefined) => {
  const dir = folder({
    hosts: 'a\nb ansible_connection=local\n',
    password: 'hush-vault',
    'host_vars/b.yml': encrypt(Buffer.from('word: hush'), { label: 'default', password: Buffer.from('hush-vault') }),
    'site.yml': JSON.stringify([{ hosts: 'all', gather_facts: false, tasks }]),
  });
  const system = { cwd: dir, home: process.cwd(), env: { GREETING: 'hello', NO_COLOR: '1' } } as Partial<System> as System;
  const flags = { inventory: [join(dir, 'hosts')], vaultPasswordFiles: [join(dir, 'password')], extraVars: ['big=1.0'] };
  const settings = await runSettings(['site.yml'], flags, await loadConfig(dir, {}), system);
  const told: string[] = [];
  const runElsewhere: RunSettings['runElsewhere'] = options => {
    meanwhile(dir);
    return coordinateOverStreams([shard(), shard()], partitionHosts(options, 2), settings, options, system);
  };
  const emit: Io['emit'] = event =>
    void (event.type === 'outcome' && told.push(settings.secrets.redact(`${event.outcome.host} ${event.outcome.result['msg']}`)));
  const io = { emit, signal: new AbortController().signal, terminal: {}, diagnose: () => undefined } as unknown as Io;
  return { exitCode: await runPlaybooks({ ...settings, runElsewhere }, io), told: told.toSorted() };
};

test('shards have the variables, the environment and the vault passwords of the controller, but are not the controller', async () => {
  const tasks = [
    { debug: { msg: "{{ lookup('env', 'GREETING') }} {{ big }} {{ word | default('-') }}" } },
    { ping: {}, when: 'word is defined' },
  ];
  expect(await inProcesses(tasks)).toEqual({
    exitCode: 2,
    told: ['a hello 1.0 -', 'a undefined', 'b a task on the controller is not supported with --shards', 'b hello 1.0 hush'],
  });
});

test("the controller's reports know the secrets that only a shard has met", async () => {
  const tasks = [{ set_fact: { made: 'made-on-{{ inventory_hostname }}' }, no_log: true }, { debug: { msg: '{{ made }}' } }];
  expect((await inProcesses(tasks)).told).toEqual(['a ********', 'a undefined', 'b ********', 'b undefined']);
});

test.for([
  ['hosts', 'a\nb\nc\n', 'E_INVENTORY'],
  ['site.yml', '- hosts: all\n  roles: [elsewhere]\n', 'E_FILE'],
] as const)('shards that find another %s than the controller run nothing', async ([file, text, code]) => {
  const ran = inProcesses([{ debug: {} }], dir => writeFileSync(join(dir, file), text));
  await expect(ran).rejects.toMatchObject({ code, hint: expect.stringContaining('--shard-with') });
});
