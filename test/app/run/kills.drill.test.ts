import { afterAll, beforeAll, expect, test } from 'vitest';
import { down, images, list, up } from '../../../src/lab/index.ts';
import { everywhere, found, get, healthy, INVENTORY, MEMBERS, NEW, put } from '../../cluster/etcd/_cluster.ts';
import { killChains, type Killed, killRuns, mixed } from './_kills.ts';
import { folder } from '../../cli/_kplay.ts';

const say = (line: string): void => console.log(`lab: ${line}`);
let wasUp: boolean;

beforeAll(async () => {
  wasUp = (await list()).length > 0;
  await up({ count: 3, docker: true }, say);
  await images(say);
});
afterAll(async () => {
  if (!wasUp) await down(say);
});

const upgrade = (): Killed => {
  const cwd = folder({});
  return {
    hosts: ['h1', 'h2', 'h3'],
    cwd,
    args: ['upgrade.yaml', '-i', INVENTORY, '--limit', 'etcds', '-e', `etcd_version=${NEW}`, '-e', `etcd_backup_to=${cwd}/backups`],
    async reset() {
      await found();
      await put(MEMBERS[0], 'before', 'kept');
    },
    async state() {
      await healthy(...MEMBERS);
      return [
        ...everywhere(
          `docker ps -a --format '{{.Names}} {{.Image}} {{.State}}'; docker inspect --format '{{.Args}}' etcd; ls -a /var/etcd`,
        ),
        await get(MEMBERS[0], 'before'),
      ];
    },
  };
};

test.for([
  ['a playbook of many kinds of tasks', () => mixed(['h1', 'h2']), 50],
  ['an upgrade of etcd', upgrade, 10],
] as const)(
  '%s that is killed leaves no secret on a disk, and nothing at all after the next run',
  { timeout: 3_600_000 },
  async ([, what, times]) => say(await killRuns(await what(), times)),
);

test('joined acts that are killed halfway are put in order by the next run', { timeout: 3_600_000 }, async () => {
  const littered = await killChains('h1', 20);
  say(`${littered} of 20 kills left files of kplay's own`);
  expect(littered).toBeGreaterThan(0);
});
