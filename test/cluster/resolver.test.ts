import { expect, test } from 'vitest';
import { resolverOf } from '../../src/cluster/resolver.ts';

const RESOLVED = '/run/systemd/resolve/resolv.conf';

test("the host's own file serves where pods can reach its DNS servers", () => {
  const lines = [
    '/etc/resolv.conf:nameserver 10.0.0.2',
    '/etc/resolv.conf:nameserver\t10.0.0.3 # spare',
    `${RESOLVED}:nameserver 10.9.9.9`,
  ];
  expect(resolverOf(lines)).toEqual({ path: '/etc/resolv.conf', nameservers: ['10.0.0.2', '10.0.0.3'] });
});

test('a stub resolver on the loopback is passed over, so that CoreDNS does not forward to itself', () => {
  const lines = ['/etc/resolv.conf:nameserver 127.0.0.53', `${RESOLVED}:nameserver fe80::1%eno1`, `${RESOLVED}:nameserver 10.0.0.2`];
  expect(resolverOf(lines)).toEqual({ path: RESOLVED, nameservers: ['10.0.0.2'] });
});

test.for([
  [[]],
  [['/etc/resolv.conf:nameserver 127.0.0.1', '/etc/resolv.conf:nameserver ::1', '/etc/resolv.conf:nameserver 0.0.0.0']],
  [['/etc/resolv.conf:# nameserver 10.0.0.2', '/etc/resolv.conf:nameserver dns.example {']],
])('%j names no server for pods', ([lines = []]) => {
  expect(resolverOf(lines)).toEqual({ path: '/etc/resolv.conf', nameservers: [] });
});
