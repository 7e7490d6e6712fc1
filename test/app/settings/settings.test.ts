import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { Command } from 'commander';
import { expect, test } from 'vitest';
import { COMMANDS } from '../../../src/cli/command-tree/index.ts';
import { addOptions } from '../../../src/cli/command-line.ts';
import type { Config } from '../../../src/app/settings/config.ts';
import { type RunSettings, runSettings } from '../../../src/app/settings/settings.ts';
import type { System } from '../../../src/app/system.ts';
import { hostKeyPolicy } from '../../../src/app/connections/connector.ts';
import { around } from '../../cli/_system.ts';

const cwd = mkdtempSync(join(tmpdir(), 'kplay-settings-'));
writeFileSync(join(cwd, 'site.yml'), '');
writeFileSync(join(cwd, 'pass'), 'secret\n');
const system = (env: Record<string, string> = {}, isTTY = false): System => {
  const stdout = Object.assign(new PassThrough(), { isTTY }) as unknown as NodeJS.WriteStream;
  return { env, cwd, stdout, stderr: stdout, home: '/nowhere', version: '1', ...around };
};
/** What `kplay run site.yml` makes of these options. */
const resolved = (line = '', config: Partial<Config> = {}, where: System = system()): Promise<RunSettings> => {
  const command = addOptions(new Command(), cwd, COMMANDS[0]!.options!).parse(line.split(' ').filter(Boolean), { from: 'user' });
  return runSettings(['site.yml'], command.opts(), { warnings: [], ...config }, where);
};

test('paths become absolute, host lists stay', async () => {
  const line = '-i inv --inventory-file a,b -l @retry -e k=v -e @vars.yml --report r.html --private-key key';
  expect(await resolved(line)).toMatchObject({
    playbooks: [join(cwd, 'site.yml')],
    inventory: [join(cwd, 'inv'), 'a,b'],
    limit: `@${join(cwd, 'retry')}`,
    extraVars: ['k=v', `@${join(cwd, 'vars.yml')}`],
    report: join(cwd, 'r.html'),
    privateKeyFile: join(cwd, 'key'),
  });
});

test('the command line wins over the config, and seconds become milliseconds', async () => {
  const config = { forks: 5, user: 'cfg', timeoutMs: 1, become: true, inventory: ['/i'] };
  expect(await resolved('-f 9 -T 3', config)).toMatchObject({
    forks: 9,
    user: 'cfg',
    timeoutMs: 3000,
    become: true,
    inventory: ['/i'],
  });
});

test.each([
  [false, true, 'strict'],
  [true, true, 'accept-new'],
  [true, false, 'off'],
] as const)('host keys with acceptNew %j and hostKeyChecking %j: %s', (acceptNew, hostKeyChecking, policy) =>
  expect(hostKeyPolicy({ acceptNew, hostKeyChecking })).toBe(policy),
);

test('passwords are read only for a run', async () => {
  expect(await resolved('--become-password-file pass --connection-password-file pass')).toMatchObject({
    becomePassword: 'secret',
    password: 'secret',
  });
  expect(await resolved('--become-password-file missing --list-tasks')).not.toHaveProperty('becomePassword');
});

test('colours: only on a terminal, never against NO_COLOR or --no-color', async () => {
  const color = async (...args: Parameters<typeof resolved>): Promise<boolean> => (await resolved(...args)).color;
  expect(await color('', {}, system({}, true))).toBe(true);
  expect(await color('', {}, system({}, false))).toBe(false);
  expect(await color('', {}, system({ TERM: 'dumb' }, true))).toBe(false);
  expect(await color('', {}, system({ NO_COLOR: '1' }, true))).toBe(false);
  expect(await color('--no-color', {}, system({}, true))).toBe(false);
  expect(await color('', { forceColor: true }, system({}, false))).toBe(true);
});
