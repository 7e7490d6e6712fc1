import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import {
  changedBy,
  changedCounts,
  converge,
  everywhere,
  get,
  healthy,
  INVENTORY,
  kplay,
  type Member,
  MEMBERS,
  NOTHING,
  OLD,
  on,
  put,
  REGISTRY,
  statusOf,
  told,
  wipe,
} from './_cluster.ts';

vi.setConfig({ testTimeout: 240_000 });
const [first, second, third] = MEMBERS;

beforeEach(wipe);
afterAll(wipe);

/** Founds a cluster in which these hosts' Docker starts nothing, and is killed as soon as the other members have data. */
const foundWithout = async (...late: readonly Member[]): Promise<void> => {
  for (const member of late)
    on(
      member,
      `printf '#!/bin/sh\\n[ "$1" != run ] || exec sleep 100\\nexec /usr/bin/docker "$@"\\n' >/usr/local/bin/docker; chmod 755 /usr/local/bin/docker`,
    );
  const line = ['run', '--limit=etcds', '-i', INVENTORY, 'k8s.yaml', '--tags', 'etcd'];
  const run = spawn('bin/kplay', line, { stdio: 'ignore', detached: true });
  const ended = once(run, 'close');
  for (const member of MEMBERS.filter(one => !late.includes(one))) on(member, 'until [ -d /var/etcd/data/member/wal ]; do sleep 0.1; done');
  process.kill(-run.pid!, 'SIGKILL');
  await ended;
  for (const member of late) on(member, 'rm /usr/local/bin/docker');
};
const clusters = async (): Promise<readonly string[]> => [
  ...new Set((await Promise.all(MEMBERS.map(statusOf))).map(({ header }) => header.cluster_id)),
];
const recorded = (): string => readFileSync(join(dirname(INVENTORY), 'pki/lab/etcd.cluster_id'), 'utf8').trim();

test.for([
  ['one member ran', [second, third]],
  ['a quorum ran, and somebody wrote', [third]],
] as const)('a founding that was cut off when %s goes on', async ([, late]) => {
  await foundWithout(...late);
  expect(everywhere('ls -d /var/etcd/data/member 2>/dev/null | wc -l')).toEqual(
    MEMBERS.map(member => (late.some(one => one === member) ? '0' : '1')),
  );
  if (late.length === 1) await put(first, 'early', 'kept');
  const run = await converge();
  expect(run.rc, told(run)).toBe(0);
  const [id, ...others] = await clusters();
  expect([BigInt(id!).toString(16), others]).toEqual([recorded(), []]);
  if (late.length === 1) expect(await get(third, 'early')).toBe('kept');
  expect(everywhere(`docker inspect --format '{{join .Args " "}}' etcd | grep -c 'state existing$'`)).toEqual(['1', '1', '1']);
  const again = await converge();
  expect(changedCounts(again), told(again)).toEqual(NOTHING);
});

test('a disk that was lost is none, whoever else is down', async () => {
  expect(told(await converge())).toBe('');
  on(third, 'docker rm -f etcd; rm -rf /var/etcd/data');
  const lost = await converge();
  expect([lost.rc, changedBy(lost)], told(lost)).toEqual([2, []]);
  expect(told(lost)).toContain(`kplay run etcd-replace.yaml -e member=${third}`);

  on(second, 'docker stop etcd');
  const silent = await converge();
  expect([silent.rc, changedBy(silent)], told(silent)).toEqual([2, []]);
  expect(told(silent)).toContain(`etcd on ${second} does not respond, so a lost disk cannot be ruled out. Start etcd there`);

  on(second, 'docker rm -f etcd; rm -rf /var/etcd/data');
  const quorum = await converge();
  expect([quorum.rc, changedBy(quorum)], told(quorum)).toEqual([2, []]);
  expect(told(quorum)).toContain('Too many are lost for a quorum');

  on(first, 'docker stop etcd; rm -rf /var/etcd/data');
  const all = await converge();
  expect([all.rc, changedBy(all)], told(all)).toEqual([2, []]);
  expect(told(all)).toContain('No etcd member has data in /var/etcd/data, but a cluster existed');
  const anew = await converge('-e', 'etcd_anew=true');
  expect(anew.rc, told(anew)).toBe(0);
});

test('killed while its containers are made anew, the next run makes them', async () => {
  expect(told(await converge())).toBe('');
  for (const member of [first, second]) on(member, 'docker rm -f etcd');
  const run = await converge();
  expect(run.rc, told(run)).toBe(0);
  await healthy(...MEMBERS);
  expect(await clusters()).toHaveLength(1);
});

test('members that keep their data in their containers are left alone, and moved to the disk one by one', async () => {
  // The case study's own line, which names no data folder.
  for (const member of MEMBERS)
    on(
      member,
      `docker run --restart=always -d -v /var/etcd/data:/var/etcd/data -p 2380:2380 -p 2379:2379 --name etcd ${REGISTRY}/root/etcd:${OLD} /usr/local/bin/etcd \\
-name ${member} -advertise-client-urls http://${member}:2379 -listen-client-urls http://0.0.0.0:2379 -initial-advertise-peer-urls http://${member}:2380 \\
-listen-peer-urls http://0.0.0.0:2380 -initial-cluster ${MEMBERS.map(one => `${one}=http://${one}:2380`).join()} -initial-cluster-state new`,
    );
  await healthy(...MEMBERS);
  await put(first, 'old', 'kept');
  const before = everywhere('docker inspect --format "{{.State.Pid}}" etcd; ls -A /var/etcd/data');
  const refused = await converge();
  expect([refused.rc, changedBy(refused)], told(refused)).toEqual([2, []]);
  expect(told(refused)).toContain(`has its data in /${first}.etcd`);
  expect(everywhere('docker inspect --format "{{.State.Pid}}" etcd; ls -A /var/etcd/data')).toEqual(before);

  on(second, 'docker update --restart=no etcd; docker kill etcd');
  expect(told(await converge())).toContain(`has its data in /${second}.etcd`);
  on(second, 'docker start etcd');
  await healthy(second);
  for (const member of MEMBERS) {
    const moved = await kplay('-i', INVENTORY, 'etcd-replace.yaml', '-e', `member=${member}`, '-e', 'force=true');
    expect(moved.rc, told(moved)).toBe(0);
  }
  const run = await converge();
  expect(changedCounts(run), told(run)).toEqual(NOTHING);
  expect(await get(first, 'old')).toBe('kept');
});
