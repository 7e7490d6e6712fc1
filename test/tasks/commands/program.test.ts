import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { environmentPrelude } from '../../../src/hosts/shell/environment.ts';
import { sh } from '../../../src/hosts/shell/sh.ts';
import type { Output } from '../../../src/model/module.ts';
import { programStep, parseProgramOutput } from '../../../src/tasks/program.ts';
import { canUnshare, connectBy, tempFolder, shells } from '../../hosts/transport/_shells.ts';

describe.each(shells)("users' programs on $name", ({ argv }) => {
  test('run with a PATH of their own that has none of our programs', async () => {
    const dir = tempFolder();
    const connection = await connectBy(argv);
    const prelude = environmentPrelude(new Map(Object.entries({ PATH: '/nowhere', TMPDIR: dir })));
    const { rc, stdout, stderr } = await connection.run({ script: `${prelude}\n${programStep('set -- /bin/echo hello').script}` });
    expect([rc, stdout.toString(), stderr.toString()]).toEqual([0, 'ran\nhello\n', '']);
    expect(readdirSync(dir)).toEqual([]);
    await connection.close();
  });

  test('may remove what they print to', async () => {
    const dir = tempFolder();
    const connection = await connectBy(argv);
    const program = programStep(sh`TMPDIR=${dir}; set -- /bin/sh -c ${sh`echo said; rm -rf ${dir}`}`);
    expect((await connection.run({ script: program.script })).stdout.toString()).toBe('ran\nsaid\n');
    await connection.close();
  });

  test('leave nothing that has a name, were they killed', async () => {
    const dir = tempFolder();
    const connection = await connectBy(argv);
    const program = programStep(sh`TMPDIR=${dir}; set -- /bin/sh -c ${'ls -A "$0" /dev/shm; readlink /proc/self/fd/1'} ${dir}`);
    const said = (await connection.run({ script: program.script })).stdout.toString();
    const [name = ''] = /\.kplay\.[\w.]*(?=\.out \(deleted\))/.exec(said) ?? [];
    expect([name.length > 30, said.split(name).length]).toEqual([true, 2]);
    await connection.close();
  });

  test.runIf(canUnshare).each([
    ['/dev/shm', 'mount -t tmpfs -o size=1m full /dev/shm'],
    ['/run', 'mount -t tmpfs -o ro none /dev/shm; mount -t tmpfs -o size=1m full /run'],
  ])('fail where %s has no room for what they print', async (place, mounts) => {
    const connection = await connectBy(command => ['unshare', '-m', '/bin/sh', '-c', `${mounts}; exec "$@"`, 'sh', ...argv(command)]);
    const run = async (bytes: number): Promise<Output> => {
      const line = `head -c ${bytes} /dev/zero 2>/dev/null; true`;
      const { script } = programStep(sh`set -- /bin/sh -c ${line}`);
      return { ...(await connection.run({ script })), startedAt: new Date(), endedAt: new Date() };
    };
    const whole = await run(900_000);
    expect(parseProgramOutput(whole).stdout).toHaveLength(900_000);
    const cut = await run(2_700_000);
    expect(cut.rc).toBe(0);
    expect(() => parseProgramOutput(cut)).toThrow(`${place} on the host is full: the command's output is incomplete`);
    await connection.close();
  });
});
