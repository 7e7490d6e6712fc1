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
  expect((await remarks(INVENTORY)).said).toEqual(['nothing out of the ordinary']);

  on(second, 'docker stop -t 1 etcd');
  onTestFinished(async () => {
    on(second, 'docker start etcd');
    await healthy(...MEMBERS);
  });
  const { said } = await remarks(INVENTORY);
  expect(said.filter(line => !line.startsWith(' '))).toEqual([
    'etcd has 2 of 3 members left: with one more it loses its quorum',
    `etcd on ${second} does not run (exited)`,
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
  expect(silent.said[0]).toBe('no API server takes requests');
  expect(silent.said.join('\n')).toContain('cannot log in to');
  expect(silent.seconds).toBeLessThan(15 * crowd());
});
