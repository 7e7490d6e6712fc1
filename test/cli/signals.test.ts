import { spawn, spawnSync } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { listenForInterruption } from '../../src/app/signals.ts';
import { isAlive } from '../hosts/transport/_shells.ts';
import { folder, started } from './_kplay.ts';

const fake = () => {
  const exits: number[] = [];
  return Object.assign(new EventEmitter(), { exits, exit: (code: number) => void exits.push(code) });
};

test('the first signal aborts, the second ends kplay', () => {
  const signals = fake();
  const said: string[] = [];
  const { signal } = listenForInterruption(signals, text => said.push(text), new EventEmitter() as never);
  signals.emit('SIGINT', 'SIGINT');
  expect(signal.reason).toMatchObject({ code: 'E_INTERRUPTED' });
  expect([said.length, signals.exits]).toEqual([1, []]);
  signals.emit('SIGTERM', 'SIGTERM');
  expect(signals.exits).toEqual([130]);
});

test('afterwards signals mean what they did', () => {
  const signals = fake();
  listenForInterruption(signals, () => undefined, new EventEmitter() as never).dispose();
  expect(signals.eventNames()).toEqual([]);
});

/** Two hosts: one is done, and said so when the other's command goes on. */
const SITE = {
  hosts: 'a ansible_connection=local\nb ansible_connection=local\n',
  'site.yml': `- hosts: all
  gather_facts: false
  strategy: free
  tasks:
    - shell: 'echo $$ >{{ playbook_dir }}/pid; exec sleep 100'
      when: inventory_hostname == 'b'
    - debug: { msg: waits }
      until: query('fileglob', playbook_dir ~ '/pid') | length > 0
      retries: 30
      delay: 1
    - debug: { msg: '{{ "much to say " * 1000 }}' }
    - debug: { msg: and more }
      until: query('fileglob', playbook_dir ~ '/unread') | length > 0
      retries: 30
      delay: 1
`,
};
const RUN = ['run', 'site.yml', '-i', 'hosts', '--json'];
const MAIN = join(import.meta.dirname, '../../dist/cli/main.js');

/** kplay's exit code where its output goes `to` somewhere. */
const runInto = async (dir: string, to: string): Promise<string> => {
  const line = `{ "$0" "$@"; echo $? >code; } ${to}`;
  await once(spawn('/bin/sh', ['-c', line, process.execPath, MAIN, ...RUN], { cwd: dir, stdio: 'ignore' }), 'exit');
  return readFileSync(join(dir, 'code'), 'utf8');
};

test('output that nobody reads any more ends what runs on hosts, and the run', async () => {
  const dir = folder(SITE);
  expect(await runInto(dir, '| { head -c 9000; exec <&-; : >unread; }')).toBe('130\n');
  expect(isAlive(Number(readFileSync(join(dir, 'pid'), 'utf8')))).toBe(false);
});

test('a full disk for output ends the run', async () => {
  expect(await runInto(folder(SITE), '>/dev/full')).toBe('130\n');
});

test('a terminal that is closed ends what runs on hosts', async () => {
  const dir = folder(SITE);
  const terminal = spawn('script', ['-qefc', [process.execPath, MAIN, ...RUN].join(' '), '/dev/null'], {
    cwd: dir,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  await vi.waitFor(() => expect(readFileSync(join(dir, 'pid'), 'utf8')).toMatch(/\n/), { timeout: 30_000 });
  const pid = Number(readFileSync(join(dir, 'pid'), 'utf8'));
  terminal.kill('SIGKILL');
  await vi.waitFor(() => expect(isAlive(pid)).toBe(false), { timeout: 30_000 });
});

test('a command that could not say what it had to has failed', async () => {
  const dir = folder(SITE);
  const list = (to: string): unknown => {
    const { status, stderr } = spawnSync(
      '/bin/sh',
      ['-c', `"$0" "$@" ${to}`, process.execPath, MAIN, 'inventory', '--list', '-i', 'hosts'],
      { cwd: dir },
    );
    return [status, stderr.toString()];
  };
  expect(list('>/dev/full')).toEqual([1, expect.stringContaining('the output cannot be written: ENOSPC')]);
});

test('Ctrl-C is heard in the midst of a long loop', async () => {
  const dir = folder({
    'site.yml': `- hosts: localhost
  gather_facts: false
  tasks:
    - debug: { msg: '{{ item }}' }
      loop: '{{ range(300000) }}'
`,
  });
  const { child, ran } = started(dir, ['run', 'site.yml', '-i', 'localhost,']);
  for await (const chunk of child.stdout!.iterator({ destroyOnReturn: false })) if (String(chunk).includes('ok: ')) break;
  const at = performance.now();
  child.kill('SIGINT');
  expect([(await ran).code, performance.now() - at < 3000]).toEqual([130, true]);
});
