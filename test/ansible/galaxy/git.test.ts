import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { realClock } from '../../../src/app/clock.ts';
import type { FetchContext } from '../../../src/ansible/galaxy/download.ts';
import { checkOut } from '../../../src/ansible/galaxy/git.ts';
import { serve } from '../../hosts/http/_server.ts';
import { folderWith, git, repository } from './_sources.ts';

const around = (signal = new AbortController().signal): FetchContext => ({ cwd: '/', signal, clock: realClock, stallSeconds: 60 });

/** A repository over HTTP, as plain files, for those who log in as me:s3cret%. */
const served = async (dir: string): Promise<string> => {
  const bare = folderWith({});
  git(dir, 'clone', '--quiet', '--bare', dir, join(bare, 'web.git'));
  git(join(bare, 'web.git'), 'update-server-info');
  const server = await serve(({ url = '', headers }, response) => {
    const file = join(bare, url.replace(/\?.*/, ''));
    const isKnown = headers.authorization === `Basic ${Buffer.from('me:s3cret%').toString('base64')}`;
    if (!isKnown) response.writeHead(401, { 'www-authenticate': 'Basic realm="x"' }).end();
    else if (existsSync(file) && statSync(file).isFile()) response.end(readFileSync(file));
    else response.writeHead(404).end();
  }, false);
  onTestFinished(() => void server.stop());
  return `127.0.0.1:${server.port}/web.git`;
};

test('a login in an address is given to git, and is neither shown nor kept', async () => {
  const address = await served(repository({ v1: { x: '1' }, v2: { x: '2' } }));
  using checkout = await checkOut(`http://me:s3cret%25@${address}`, 'v1', around());
  expect(readFileSync(join(checkout.folder, 'x'), 'utf8')).toBe('1');
  expect(readFileSync(join(checkout.folder, '.git/config'), 'utf8')).toContain(`http://${address}`);
  expect(readFileSync(join(checkout.folder, '.git/config'), 'utf8')).not.toContain('s3cret');
  const wrong = await checkOut(`http://me:oth3r@${address}`, 'v1', around()).catch((error: unknown) => error);
  expect(wrong).toMatchObject({ code: 'E_GALAXY', message: expect.stringContaining(address) });
  expect(JSON.stringify([String(wrong), (wrong as { detail: string }).detail])).not.toContain('oth3r');
});

test('a branch, a tag, a commit or none; what looks like an option is refused', async () => {
  const dir = repository({ v1: { x: '1' }, v2: { x: '2' } });
  git(dir, 'branch', 'old/one', 'v1');
  const commits = ['v1', 'v2'].map(tag => git(dir, 'rev-parse', tag));
  const versions = ['v1', 'old/one', commits[0], commits[0]!.slice(0, 9), 'main', undefined];
  const found = versions.map(async version => {
    using checkout = await checkOut(`file://${dir}`, version, around());
    return commits.indexOf(checkout.commit);
  });
  expect(await Promise.all(found)).toEqual([0, 0, 0, 0, 1, 1]);
  for (const version of ['v3', '--orphan', 'x'])
    await expect(checkOut(dir, version, around())).rejects.toMatchObject({ code: 'E_GALAXY', message: expect.stringContaining(version) });
});

test('whoever stops it need not wait', async () => {
  const server = await serve(() => undefined, false);
  onTestFinished(() => void server.stop());
  const stop = new AbortController();
  const clone = checkOut(`http://127.0.0.1:${server.port}/x.git`, undefined, around(stop.signal));
  stop.abort(new Error('stopped'));
  await expect(clone).rejects.toThrow('stopped');
});
