import { sh } from '../../hosts/shell/sh.ts';
import { DEBIAN_13, debian13 } from './debian.ts';
import type { Kind, HostAddress } from './kind.ts';
import { configured, server, withPackages } from './system.ts';

// apt takes minutes under emulation, so what a worker needs from the distribution is installed beforehand.
const PACKAGES = ['linux-image-amd64', 'initramfs-tools', 'udev', 'e2fsprogs', 'apparmor', 'curl', 'iptables', 'conntrack'];

const SMALL_INITRD = {
  '/etc/initramfs-tools/conf.d/kplay-lab': 'MODULES=list\n',
  '/usr/share/initramfs-tools/modules.d/kplay-lab': 'virtio_pci\nvirtio_blk\next4\n',
};

const FILES = {
  '/etc/fstab': '/dev/vda / ext4 defaults 0 1\n/dev/vdb none swap sw 0 0\n',
  '/etc/systemd/system.conf.d/emulation.conf': '[Manager]\nDefaultTimeoutStartSec=10min\nDefaultDeviceTimeoutSec=10min\n',
};

// The first boot would spend minutes on the AppArmor profiles of desktop programs, which confine nothing, and on caches that are current.
const SETUP = sh`systemctl --quiet disable kplay-lab.service
systemctl --quiet enable systemd-networkd.service
systemctl --quiet mask apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer e2scrub_all.timer e2scrub_reap.service fstrim.timer
grep -ls 'flags=(unconfined' /etc/apparmor.d/* | grep -v '/runc$' | xargs rm
/usr/lib/systemd/systemd-update-done`;

/** systemd.network(5) */
const network = ({ lab, host }: HostAddress): string => `[Match]
Driver=virtio_net
[Network]
Address=${host.address}/${lab.prefix}
Gateway=${lab.gateway}
LinkLocalAddressing=no
IPv6AcceptRA=no
`;

/** Debian 13 in QEMU, with its own kernel, cgroup v2, AppArmor and swap. */
export const vm: Kind = {
  system: async build =>
    configured(build, 'vm', await withPackages(build, DEBIAN_13, await server(build, DEBIAN_13), PACKAGES, SMALL_INITRD), FILES, SETUP),
  repository: debian13.repository,
  files: place => ({ ...debian13.files(place), '/etc/systemd/network/10-lab.network': network(place) }),
  managesNetwork: true,
};
