import fc from 'fast-check';
import { expect, test } from 'vitest';
import { qemuCommand, tapOf } from '../../src/lab/guest.ts';
import { specOf, upstreamVersion } from '../../src/lab/kinds/rpm.ts';
import { hostOf, labFromEnv } from '../../src/lab/lab.ts';
import { secondAddressOf } from '../../src/lab/second-network.ts';

const labIn = (network: string, dir = '/nowhere/lab') => labFromEnv({ KPLAY_LAB_DIR: dir, KPLAY_LAB_NETWORK: network });
const lab = labIn('10.89.0.128/25');

test.each([
  ['1:2.3.3-1', '2.3.3'],
  ['26.1.5+dfsg1-9+deb13u1+b1', '26.1.5'],
  ['1.7.24~ds1-6', '1.7.24'],
  ['20250419', '20250419'],
])('the RPM of Debian version %s has version %s', (debian, rpm) => expect(upstreamVersion(debian)).toBe(rpm));

test('an RPM keeps configuration files that were edited, and names what it requires', () => {
  const spec = specOf({ name: 'a', requires: ['b'] }, '1.2', '/tree', ['/etc/a.conf', '/usr/bin/a b']).split('\n');
  expect(spec).toContain('Requires: b');
  expect(spec.slice(spec.indexOf('%files'))).toEqual(['%files', '%config(noreplace) "/etc/a.conf"', '"/usr/bin/a b"', '']);
});

test("a host has the same offset in a second network as in the lab's", () => {
  expect(secondAddressOf(lab, hostOf(lab, 2), '192.168.7.0/24')).toBe('192.168.7.12/24');
  expect(secondAddressOf(lab, hostOf(lab, 4), '10.89.0.112/28')).toBe('10.89.0.126/28');
});

test.each([
  ['10.89.0.0/24', 1, /overlaps the lab's network 10.89.0.128\/25/],
  ['10.89.0.192/26', 1, /overlaps/],
  ['192.168.7.0/28', 5, /has no address for h5/],
  ['192.168.7.1', 1, /--second-network is not a valid CIDR/],
])('the second network %s is refused for host %i', (cidr, number, message) => {
  expect(() => secondAddressOf(lab, hostOf(lab, number), cidr)).toThrow(message);
});

test('guests of any labs have valid and distinct interface names and MAC addresses', () => {
  const guest = fc.tuple(fc.nat(255), fc.integer({ min: 1, max: 244 })).map(([net, number]) => hostOf(labIn(`10.89.${net}.0/24`), number));
  fc.assert(
    fc.property(guest, guest, (one, other) => {
      const [mac, otherMac] = [one, other].map(host => /mac=([^,]*)/.exec(qemuCommand(host, false).join(' '))?.[1]);
      expect(mac).toMatch(/^52:54(:[\da-f]{2}){4}$/);
      expect(tapOf(one).length).toBeLessThanOrEqual(15);
      expect([mac === otherMac, tapOf(one) === tapOf(other)]).toEqual([one.address === other.address, one.address === other.address]);
    }),
  );
});

test("a comma in the lab's directory does not end an option of QEMU", () => {
  const command = qemuCommand(hostOf(labIn('10.89.0.0/24', '/nowhere/a,b'), 1), false);
  expect(command).toContain('file=/nowhere/a,,b/hosts/h1/disk,format=raw,if=virtio,cache=unsafe');
  expect(command).toContain('/nowhere/a,b/hosts/h1/root/vmlinuz');
});
