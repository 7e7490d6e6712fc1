import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { sh } from '../../src/hosts/shell/sh.ts';
import { folder, kplay } from '../cli/_kplay.ts';

const HOME = join(import.meta.dirname, '../..');
const CEPH = join(HOME, 'playbooks/roles/ceph');
const [OURS, THEIRS, OSD] = ['1', '2', '3'].map(digit => `${digit.repeat(8)}-0000-0000-0000-000000000000`) as [string, string, string];

const render = async (template: string, vars: object): Promise<readonly string[]> => {
  const inventory = { cephs: { hosts: { a: {}, b: {}, c: {} } } };
  const dir = folder({ 'hosts.yml': JSON.stringify(inventory) });
  const known = [`@${CEPH}/defaults/main.yml`, `@${CEPH}/vars/main.yml`, JSON.stringify({ ceph_devices: ['/dev/x'], ...vars })];
  const args = ['render', join(CEPH, 'templates', template), '-i', 'hosts.yml', '--host', 'a', ...known.flatMap(one => ['-e', one])];
  const { stdout, stderr } = await kplay(dir, args);
  expect(stderr).toBe('');
  return stdout.match(/\S.*/g) ?? [];
};

test('where storage is off no host is asked', async () => {
  const dir = folder({ hosts: '[masters]\nm ansible_host=m.invalid\n' });
  const { code, stderr } = await kplay(dir, ['run', '-i', 'hosts', 'platform-storage.yaml']);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
});

test('Ceph is told what differs, and nothing is deleted', async () => {
  const has = {
    map: { pools: ['cephfs-data', 'cephfs-metadata', 'theirs'].map(name => ({ pool_name: name, size: 3 })), osds: [] },
    versions: {},
    filesystems: [{ name: 'cephfs' }],
  };
  const existing = ['same', 'other', 'theirs'].map(name => ({ entity: `client.${name}`, caps: { mon: 'allow r' } }));
  const users = { same: { mon: 'allow r' }, other: { mon: 'allow *' }, new: { osd: 'allow r; $(x)' } };
  const wanted = {
    ceph_pools: { photos: { application: 'rgw', copies: 2 } },
    ceph_users: users,
    ceph_storage_pools: {},
    ceph_storage_users: {},
  };
  expect(await render('pending-commands.j2', { ceph_current: has, ceph_current_users: existing, ...wanted })).toEqual([
    'ceph osd pool create photos',
    'ceph osd pool set photos size 2',
    'ceph osd pool application enable photos rgw',
    "ceph auth caps client.other mon 'allow *'",
    "ceph auth add client.new osd 'allow r; $(x)'",
  ]);
});

const labelOf = (fsid: string): string => `bluestore block device\n${OSD}\n\u0002\0ceph_fsid$\0\0\0${fsid}`;
describe.for([['dash'], ['busybox', 'sh']])('in %s', ([shell = '', ...words]) => {
  const run = (script: string, args: readonly string[], path = '') =>
    spawnSync(shell, [...words, '-e', join(CEPH, 'files', script), ...args], {
      encoding: 'utf8',
      env: { PATH: path + process.env['PATH'] },
    });

  test('only what is new, or an OSD of this Ceph, is taken', () => {
    const dir = folder({ full: 'precious', empty: '', theirs: labelOf(THEIRS), ours: labelOf(OURS), 'osd-7/fsid': OSD });
    symlinkSync(join(dir, 'ours'), join(dir, 'osd-7/block'));
    const paths = ['new', 'full', 'empty', 'theirs', 'ours', 'osd-7/block', 'no/where'].map(name => join(dir, name));
    const lines = run('disks.sh', ['look', dir, OURS, ...paths])
      .stdout.replaceAll(`${dir}/`, '')
      .trim()
      .split('\n');
    expect(lines.map(line => parse(line) as Record<string, string>).map(({ objection, osd }) => objection ?? osd)).toEqual([
      undefined,
      'full already exists',
      'empty already exists',
      'theirs has an OSD of another Ceph on it',
      'osd-7',
      'osd-7/block is listed twice',
      'no/where has no parent directory',
    ]);
    expect(run('disks.sh', ['claim', dir, OURS, join(dir, 'full'), '1G']).status).toBe(1);
    expect(readFileSync(join(dir, 'full'), 'utf8')).toBe('precious');
  });

  test('a claim that was cut off is taken up, with the same uuid', () => {
    const dir = folder({});
    const claim = (): string =>
      readFileSync(join(run('disks.sh', ['claim', dir, OURS, join(dir, 'disk'), '1G']).stdout.trim(), 'fsid'), 'utf8');
    expect(claim()).toBe(claim());
    expect(statSync(join(dir, 'disk')).size).toBe(2 ** 30);
    writeFileSync(join(dir, 'disk'), labelOf(OURS));
    expect(claim, 'no uuid to format an OSD with that has taken its place').toThrow(/ENOENT.*new.*fsid/);
  });

  test("a disk that is no longer its OSD's is not erased", () => {
    const dir = folder({ 0: labelOf(OURS), 1: 'precious', 'osd-0/fsid': OSD, 'osd-1/fsid': OSD });
    for (const id of '01') symlinkSync(join(dir, id), join(dir, `osd-${id}/block`));
    expect(run('disks.sh', ['erase', join(dir, 'osd-0'), join(dir, 'osd-1')]).status).toBe(0);
    expect(['0', '1'].map(id => existsSync(join(dir, id)))).toEqual([false, true]);
  });

  test.for<[string, string, string, number, number]>([
    ['all is well', 'active+clean', 'active', 0, 0],
    ['data are only moved', 'active+remapped+backfilling', 'active', 0, 0],
    ['Ceph objects', 'active+clean', 'active', 16, 1],
    ['copies are missing', 'active+undersized+degraded', 'active', 0, 1],
    ['copies are missing, and it is the one that is ill', 'active+undersized+degraded', 'booting', 0, 0],
  ])('may an OSD stop: %s', ([, groups, state, objects, status]) => {
    const dir = folder({
      ceph: sh`#!/bin/sh
case $* in
  'health detail') echo HEALTH_OK ;;
  'pg stat') echo 8 pgs: 8 ${groups} ;;
  '--admin-daemon osd-4/socket status') echo ${`"state": "${state}"`} ;;
  'osd ok-to-stop 4') exit ${objects} ;;
  *) exit 22 ;;
esac`,
    });
    chmodSync(join(dir, 'ceph'), 0o755);
    expect(run('await.sh', ['0', 'a', 'spare', 'osd-4'], `${dir}:`).status).toBe(status);
  });
});
