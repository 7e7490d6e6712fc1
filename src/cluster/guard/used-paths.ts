import { posix } from 'node:path';
import type { Process } from './guard.ts';

/** What every component depends on: kernel interfaces, programs and libraries, the init system, the runtime and name resolution. */
const SHARED =
  `/proc /sys /dev /run /var/run /bin /sbin /lib /lib64 /usr/bin /usr/sbin /usr/lib /usr/local/bin /usr/local/sbin /opt/kplay /etc/systemd
/etc/kubernetes /etc/docker /etc/containerd /var/lib/kubelet /var/lib/docker /var/lib/containerd /etc/hosts /etc/resolv.conf`.split(/\s/);

export const isWithin = (path: string, directory: string): boolean => `${path}/`.startsWith(directory.replace(/\/?$/, '/'));

/** Whether a write to this path could affect these processes. An unresolved path (`~/x`, `$DIR/x`, `x`) could be any path. */
export const mayAffect = (path: string, processes: readonly Process[]): boolean => {
  if (!path.startsWith('/') || path.includes('$')) return true;
  const written = posix.normalize(path);
  const used = [...SHARED, ...processes.flatMap(({ hostPaths = [] }) => hostPaths)];
  return used.some(each => isWithin(written, each) || isWithin(each, written));
};
