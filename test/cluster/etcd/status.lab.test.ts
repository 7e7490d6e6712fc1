import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { kplay } from '../../cli/_kplay.ts';
import { crowd, found, healthy, INVENTORY, MEMBERS, on } from './_cluster.ts';

vi.setConfig({ testTimeout: 120_000 });
const [first, second, third] = MEMBERS;
beforeAll(async () => void (await found()));

/** What stands below the table, and how long it took. */
const remarks = async (inventory: string): Promise<{ readonly said: readonly string[]; readonly seconds: number }> => {
  const started = performance.now();
  const { code, stdout } = await kplay(dirname(inventory), ['status', '-i', inventory]);
  expect(code).toBe(0);
  const said = stdout.trimEnd().split('\n');
  return { said: said.slice(said.findLastIndex(line => / {2}-$/.test(line)) + 1), seconds: (performance.now() - started) / 1000 };
};

test('members that are well, one that is stopped, and one whose host hangs', async () => {
  expect((await remarks(INVENTORY)).said).toEqual(['No problems found.']);

  on(second, 'docker stop -t 1 etcd');
  onTestFinished(async () => {
    on(second, 'docker start etcd');
    await healthy(...MEMBERS);
  });
  const { said } = await remarks(INVENTORY);
  expect(said.filter(line => !line.startsWith(' '))).toEqual([
    'critical: etcd has 2 of 3 members up: one more failure loses quorum',
    `critical: ${second}: etcd is not running (exited)`,
  ]);

  // An address of the bridge that nobody has.
  const inventory = join(dirname(INVENTORY), 'silent');
  writeFileSync(
    inventory,
    readFileSync(INVENTORY, 'utf8')
      .replace(third, third.replace(/[0-9]+$/, '9'))
      .replace('[masters]', `[masters]\n${first.replace(/[0-9]+$/, '8')}`),
  );
  const silent = await remarks(inventory);
  expect(silent.said[0]).toBe('critical: no API server is ready');
  expect(silent.said.join('\n')).toContain('unreachable over SSH');
  expect(silent.seconds).toBeLessThan(15 * crowd());
});
