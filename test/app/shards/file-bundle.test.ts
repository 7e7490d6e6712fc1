import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readFileSync, statSync, symlinkSync, truncateSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join, relative } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { POD_BOOTSTRAP, PORT, bootstrapPayload } from '../../../src/app/shards/pod-bootstrap.ts';
import { bundleFiles } from '../../../src/app/shards/file-bundle.ts';
import { folder, kplay } from '../../cli/_kplay.ts';
import { freePort } from '../../hosts/transport/_keys.ts';

test('has each file once, with what links lead to, and of a file that is named none of its neighbours', () => {
  const dir = folder({ 'p/site.yml': '', 'p/.git/config': '', 'p/roles/r/main.yml': '', 'keys/mine': '', 'keys/other': '', 'far/x': '' });
  symlinkSync('../far', join(dir, 'p/linked'));
  symlinkSync('.', join(dir, 'p/roles/circle'));
  symlinkSync('nowhere', join(dir, 'p/broken'));
  const { roots, files } = bundleFiles(['p', 'p/roles', 'keys/mine'].map(path => join(dir, path)));
  expect(roots.map(root => relative(dir, root))).toEqual(['p', 'keys']);
  expect(files.map(({ path }) => relative(dir, path)).toSorted()).toEqual(['keys/mine', 'p/linked/x', 'p/roles/r/main.yml', 'p/site.yml']);
});

test('refuses what is missing, too large, or in a folder of the image', () => {
  const dir = folder({ large: '' });
  truncateSync(join(dir, 'large'), 200 << 20);
  expect(() => bundleFiles([join(dir, 'none')])).toThrow(expect.objectContaining({ code: 'E_FILE' }));
  expect(() => bundleFiles([dir])).toThrow(/exceed 128 MiB/);
  expect(() => bundleFiles(['/etc/passwd'])).toThrow(/would hide/);
});

test('the bootstrap script writes it, starts the program on the same connection, lets nobody else in, and ends with the connection', async () => {
  const odd = `it's "$(a)"\n\u2028name`;
  const [from, to, port] = [
    folder({ [odd]: 'ü\0', 'bin/echo.js': 'console.log("here"); process.stdin.pipe(process.stdout)' }),
    folder({}),
    await freePort(),
  ];
  chmodSync(join(from, odd), 0o751);
  const bootstrap = spawn(process.execPath, ['-e', POD_BOOTSTRAP.replace(String(PORT), String(port))], { stdio: 'inherit' });
  onTestFinished(() => void bootstrap.kill('SIGKILL'));
  const knock = async (): Promise<Socket> => {
    const socket = connect(port, '127.0.0.1');
    await once(socket, 'data');
    return socket;
  };
  const socket = await vi.waitFor(knock, { timeout: 60_000 });
  socket.write(bootstrapPayload(bundleFiles([from]), [join(to, 'bin/echo.js')], () => to));
  expect(String(await once(socket, 'data'))).toBe('here\n');
  expect([readFileSync(join(to, odd), 'utf8'), statSync(join(to, odd)).mode & 0o777]).toEqual(['ü\0', 0o751]);
  await expect(knock()).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  socket.write('again');
  expect(String(await once(socket, 'data'))).toBe('again');
  socket.destroy();
  expect(await once(bootstrap, 'exit')).toEqual([0, null]);
});

test.for([
  [['--shards', '2'], 5, '--shards requires --shard-image'],
  [['--shard-image', 'node'], 5, 'require --shards'],
  [['--shards', '0'], 2, '--shards'],
  [['--shards', '2', '--resume'], 2, 'cannot be used with'],
  [['--shards', '2', '--shard-image', 'node'], 5, 'your whole home directory'],
] as const)('kplay run %j is refused before any cluster is asked', async ([args, code, why]) => {
  const dir = folder({ 'site.yml': '- hosts: all\n  tasks: []\n' });
  expect(await kplay(dir, ['run', 'site.yml', '-i', 'a,b', ...args])).toMatchObject({ code, stderr: expect.stringContaining(why) });
});
