import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ScriptCache } from '../../../src/hosts/shell/script-cache.ts';
import {
  trackTempDirectory,
  REGISTER_SHELL,
  TEMP_FILE_CLEANUP,
  TEMP_PREFIX,
  makeTempDirectory,
} from '../../../src/hosts/shell/temp-files.ts';
import { requestFrame, remoteShellCommand } from '../../../src/hosts/shell/remote-shell.ts';
import { quote, sh } from '../../../src/hosts/shell/sh.ts';
import { tempFolder, shells } from '../transport/_shells.ts';

const PLACES = ['/var/tmp', '/tmp', '/dev/shm', '/run'];
const notesOf = (pid: number): readonly string[] =>
  PLACES.flatMap(place => readdirSync(place).filter(name => name.startsWith(`.kplay.${pid}.`)));

describe.each(shells)('what a shell leaves on $name', ({ argv }) => {
  const start = (through: readonly string[] = []): ChildProcess => {
    const [file = '', ...args] = [...through, ...argv(remoteShellCommand('m'))];
    return spawn(file, args, { stdio: ['pipe', 'pipe', 'ignore'] });
  };
  const requestOf = (script: string, input: number | 'quiet' = 0): Buffer => requestFrame('n', 1, new ScriptCache().cut(script), input);
  /** Sends a script and waits until it prints something; returns the shell's process number. */
  const begin = async (shell: ChildProcess, script: string, input?: 'quiet'): Promise<number> => {
    shell.stdin!.write(requestOf(script, input));
    let said = '';
    for await (const chunk of shell.stdout!.iterator({ destroyOnReturn: false })) if (/B 1 \d+\n./.test((said += String(chunk)))) break;
    return Number(/ready (\d+)/.exec(said)?.[1]);
  };
  /** Starts another shell, which runs a script and ends. */
  const next = (script = ':'): string => {
    const [file = '', ...args] = argv(remoteShellCommand('m'));
    return spawnSync(file, args, { input: requestOf(script), encoding: 'utf8' }).stdout;
  };
  const leaveIn = (folder: string): string => `${trackTempDirectory(folder)}\n>${quote(folder)}/${TEMP_PREFIX.text}x\necho left`;

  test('is gone when it ends', async () => {
    const folder = join(tempFolder(), 'a folder');
    mkdirSync(folder);
    const shell = start();
    const pid = await begin(shell, leaveIn(folder));
    expect([readdirSync(folder).length, notesOf(pid).length]).toEqual([1, 2]);
    shell.stdin!.end();
    await once(shell, 'exit');
    expect([readdirSync(folder), notesOf(pid)]).toEqual([[], []]);
  });

  test('is gone from hundreds of folders, whatever they are called', async () => {
    const top = tempFolder();
    const folders = Array.from({ length: 250 }, (_, at) => join(top, `${at} *[a]`));
    for (const folder of folders) mkdirSync(folder);
    const shell = start();
    const pid = await begin(shell, `{\n${folders.map(leaveIn).join('\n')}\n} >/dev/null; echo left`);
    expect(notesOf(pid).length).toBe(251);
    shell.stdin!.end();
    await once(shell, 'exit');
    expect([folders.flatMap(folder => readdirSync(folder)), notesOf(pid)]).toEqual([[], []]);
  });

  test('is removed by the next one where it was killed, and not before', async () => {
    const folder = tempFolder();
    const shell = start();
    const pid = await begin(shell, leaveIn(folder));
    next();
    expect([readdirSync(folder).length, notesOf(pid).length]).toEqual([1, 2]);
    process.kill(pid, 'SIGKILL');
    await once(shell, 'exit');
    expect([readdirSync(folder).length, notesOf(pid).length]).toEqual([1, 2]);
    next();
    expect([readdirSync(folder), notesOf(pid)]).toEqual([[], []]);
  });

  test('is removed also where it only looked', async () => {
    const shell = start();
    const pid = await begin(shell, `${makeTempDirectory('d', 'small')}\necho left`, 'quiet');
    process.kill(pid, 'SIGKILL');
    await once(shell, 'exit');
    expect(notesOf(pid).length).toBe(1);
    next();
    expect(notesOf(pid)).toEqual([]);
  });

  test('is done with before the next one looks, where an act outlives its run', async () => {
    const folder = tempFolder();
    const link = start(['timeout', '60']);
    const pid = await begin(link, sh`echo begun; sleep 1; echo ended >${join(folder, 'end')}`);
    expect(next(sh`ls ${folder}`)).not.toContain('end');
    link.kill('SIGKILL');
    link.stdin!.destroy();
    link.stdout!.destroy();
    await once(link, 'exit');
    expect(next(sh`cat ${join(folder, 'end')}`)).toContain('ended');
    expect(notesOf(pid)).toEqual([]);
  });
});

describe('acts that outlive their runs', () => {
  const noteOf = (pid: number): string => {
    const start = readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/.*\) /, '').split(' ')[19];
    return `.kplay.${pid}.${start}.act`;
  };
  /** How often a shell sleeps that knows no other folder than this one. */
  const sleepsIn = (folder: string, script = ''): number => {
    const cleanup = TEMP_FILE_CLEANUP.join(' ').replaceAll(/\/var\/tmp|\/tmp|\/dev\/shm|\/run/g, quote(folder));
    return spawnSync('sh', ['-c', `sleep() { printf .; }; ${cleanup} ${script}`]).stdout.length;
  };

  test('are waited for together', () => {
    const folder = tempFolder();
    for (const pid of [process.pid, process.ppid]) writeFileSync(join(folder, noteOf(pid)), 'gone\n');
    expect([sleepsIn(folder), readdirSync(folder)]).toEqual([100, []]);
  });

  test('are left alone by a shell that ends: two whose link has gone would wait for each other', () => {
    const [folder, note] = [tempFolder(), noteOf(process.pid)];
    const sleeps = sleepsIn(folder, `${REGISTER_SHELL}; echo gone >${quote(join(folder, note))}`);
    expect([sleeps, readdirSync(folder)]).toEqual([0, [note]]);
  });
});
