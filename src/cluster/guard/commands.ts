/** Before the program that is meant: shells' own words, programs that run another one, their options and numbers, variables. */
const WRAPPER = /^(?:[({!]+|if|then|else|do|while|exec|command|env|sudo|doas|nohup|setsid|nice|time|timeout|-.*|[\d.]+[smh]?|\w+=.*)$/;
const words = (text: string): ReadonlySet<string> => new Set(text.split(' '));
/** They end a host or all that runs there, whether called by name or told to systemctl. */
const HOST_ENDS = words('reboot soft-reboot poweroff halt shutdown kexec init telinit isolate rescue emergency');
const PACKAGES = words('apt apt-get aptitude yum dnf zypper');
const UPGRADES = words('upgrade dist-upgrade full-upgrade');
const SERVICES = words('systemctl service initctl docker docker-compose podman nerdctl crictl ctr');
const ENDS = words('restart try-restart reload-or-restart stop kill mask disable pause rm remove down install reinstall purge erase');
const KILLS = words('kill killall pkill');
/** What runs a part that a guard keeps, or is one; or all containers there are. */
const PART = /etcd|docker|containerd|cri-?o\b|podman|kubelet|apiserver|haproxy|keepalived|\bps -\w*q/;

/** A member's data, or all that etcd has on a host. */
const DATA = /^\/var\/(lib\/)?etcd(\/data)?(\/member\b.*|\/\*|\/)?$/;
const REMOVES = words('rm mv shred truncate');

const endsSomething = (command: string): boolean => {
  const all = command.trim().split(/\s+/);
  const start = all.findIndex(word => !WRAPPER.test(word));
  const path = all[start] ?? '';
  const program = path.slice(path.lastIndexOf('/') + 1);
  const rest = all.slice(start + 1);
  if (HOST_ENDS.has(program) || (program === 'systemctl' && rest.some(word => HOST_ENDS.has(word)))) return true;
  if (command.includes('/proc/sysrq-trigger') || (program === 'kubeadm' && rest[0] === 'reset')) return true;
  if (REMOVES.has(program) && rest.some(word => DATA.test(word))) return true;
  // `update` fetches lists for apt, and upgrades all packages for the others.
  if (PACKAGES.has(program) && rest.some(word => UPGRADES.has(word) || (word === 'update' && !program.startsWith('apt')))) return true;
  const isScript = path.includes('/init.d/');
  const canEnd = isScript || SERVICES.has(program) || PACKAGES.has(program);
  const ends = KILLS.has(program) || (canEnd && rest.some(word => ENDS.has(word)));
  return ends && PART.test((isScript ? all : rest).join(' '));
};

/**
 * Does a command line say that it takes down the host, or a part that a guard keeps? To ask for a permit once too often costs a turn. What a script does, or a
 * program of another name, nobody can tell from here.
 */
export const takesDown = (line: string): boolean => line.split(/[;&|\n'"`]+/).some(endsSomething);
