import { expect, test } from 'vitest';
import { hostPathsIn } from '../../../src/engine/remote/host-paths.ts';

const HOST = ['1 0 8:1 / / rw - ext4 /dev/sda1 rw', '2 1 8:17 / /mnt/fast\\040disk rw - xfs /dev/sdb1 rw'];
const CONTAINER = [
  '7 6 0:50 / / rw - overlay overlay rw',
  '8 7 8:1 /srv/tls /certs ro - ext4 /dev/sda1 rw',
  '9 7 8:17 /etcd /data rw - xfs x rw',
];

test('paths are found in flags, variables and configuration, and not in URLs', () => {
  const texts = ['--cert-file=/a/b.crt', '/c', 'ETCD_DATA_DIR=/d', '  key-file: "/e"', '--listen-client-urls=https://h1:2379/x'];
  expect(hostPathsIn(texts, HOST, HOST)).toEqual(['/a/b.crt', '/c', '/d', '/e']);
});

test("a container's paths lead through its mounts, also to another disk", () => {
  const texts = ['/usr/local/bin/etcd', '--cert-file=/certs/member.crt', '--data-dir=/data'];
  expect(hostPathsIn(texts, CONTAINER, HOST)).toEqual(['/srv/tls/member.crt', '/mnt/fast disk/etcd']);
});
