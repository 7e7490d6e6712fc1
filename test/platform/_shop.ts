import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { LAB, SCRATCH } from '../cluster/_cluster.ts';
import { REGISTRY } from './_objects.ts';

export const SOURCE = join(SCRATCH, 'source');

/** What an inventory says to build pages that busybox serves, and to have them pushed. */
export const DELIVERY = {
  app_stacks: {
    pages: { image: `${REGISTRY}/root/busybox:1`, build: 'cp page index.html', test: '! grep bug index.html', command: ['sh', 'serve'] },
  },
  delivery_dir: join(SCRATCH, 'git'),
  delivery_authorized_keys: join(SCRATCH, 'authorized_keys'),
  delivery_command: [resolve('bin/kplay'), 'run', '-e', `pki_dir=${join(LAB, 'pki')}`],
};

/** BUSY keeps a processor busy. */
const SERVE = `trap exit TERM
[ -z "$BROKEN" ] || exit 1
[ -z "$BUSY" ] || while sleep 0.05; do :; done &
printf %s "$GREETING$TOKEN" >settings
grep -q bad page || touch checkout
ln -s /data data
echo "the shop opens with $(cat page)"
httpd -f -p 8080 & wait
`;

export const writeFiles = (folder: string, files: Readonly<Record<string, string>>): void => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
};

const git = async (...args: readonly string[]): Promise<string> => {
  const { stdout, stderr } = await promisify(execFile)('git', [
    '-C',
    SOURCE,
    '-c',
    'user.name=Ann',
    '-c',
    'user.email=ann@apps.test',
    ...args,
  ]);
  return (stdout + stderr).trim();
};

/** Gives its version. A page with a `bug` fails the tests; a `bad` one passes them, and has no /checkout. */
export const commit = async (page: string): Promise<string> => {
  writeFiles(SOURCE, { page, serve: SERVE });
  await git('init', '--initial-branch=main');
  await git('add', '.');
  await git('commit', '--allow-empty', '--message', page);
  return git('rev-parse', '--short=12', 'HEAD');
};

/** What the hook says. */
export const push = (): Promise<string> => git('push', join(DELIVERY.delivery_dir, 'shop.git'), 'main');
