import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, kplay } from '../../cli/_kplay.ts';

const PLAY = `- hosts: all
  gather_facts: false
  tasks:
    - file: { path: etc, state: directory }
    - copy: { dest: 'etc/{{ item }}', content: one, mode: '0755' }
      loop: [a, b, c]
    - lineinfile: { path: etc/a, line: '{{ item }}' }
      loop: [two, three]
`;
const PROGRAMS = ['cat', 'chmod', 'cp', 'mkdir', 'mv', 'sha256sum', 'stat'];

/** The programs that ran on the host, with their arguments. */
const programsOf = async (...options: readonly string[]): Promise<string> => {
  const wrappers = PROGRAMS.map(name => [`bin/${name}`, `#!/bin/sh\necho "${name} $*" >>"\${0%/*}/log"\nexec /usr/bin/${name} "$@"\n`]);
  const dir = folder({ 'play.yml': PLAY, ...Object.fromEntries(wrappers) });
  for (const name of PROGRAMS) chmodSync(join(dir, 'bin', name), 0o755);
  const { code } = await kplay(dir, ['run', 'play.yml', '-i', 'localhost,', '-c', 'local', ...options], {
    PATH: `${dir}/bin:/usr/bin:/bin`,
  });
  expect([code, existsSync(join(dir, 'etc/c'))]).toEqual([0, true]);
  return readFileSync(join(dir, 'bin/log'), 'utf8').replaceAll(/\.kplay\S*/g, 'TEMP');
};

test('verbosity and reports do not change which programs run on a host', async () => {
  const quiet = await programsOf();
  expect(quiet).toContain('mv -f -- etc/TEMP etc/a');
  for (const options of [['-v'], ['-vvvv'], ['--json'], ['--report', 'run.html', '--junit', 'run.xml', '--profile']])
    expect(await programsOf(...options), options.join(' ')).toBe(quiet);
});
