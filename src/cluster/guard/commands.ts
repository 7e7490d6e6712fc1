/** Words that may precede the actual program: shell keywords, wrappers, their options and numbers, and variable assignments. */
const WRAPPER = /^(?:[({!]+|if|then|else|do|while|exec|command|env|sudo|doas|nohup|setsid|nice|time|timeout|-.*|[\d.]+[smh]?|\w+=.*)$/;
const words = (text: string): ReadonlySet<string> => new Set(text.split(' '));
/** Commands that stop a host or all its services, as programs or as systemctl verbs. */
const HOST_ENDS = words('reboot soft-reboot poweroff halt shutdown kexec init telinit isolate rescue emergency');
const PACKAGES = words('apt apt-get aptitude yum dnf zypper');
const UPGRADES = words('upgrade dist-upgrade full-upgrade');
const SERVICES = words('systemctl service initctl docker docker-compose podman nerdctl crictl ctr');
const ENDS = words('restart try-restart reload-or-restart stop kill mask disable pause rm remove down install reinstall purge erase');
const KILLS = words('kill killall pkill');
/** Guarded components, their container runtimes, and expressions that match all containers. */
const PART = /etcd|docker|containerd|cri-?o\b|podman|kubelet|apiserver|haproxy|keepalived|\bps -\w*q/;

/** A member's data directory, or all of etcd's files. */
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
  // `update` only fetches the package lists with apt, but upgrades all packages with the others.
  if (PACKAGES.has(program) && rest.some(word => UPGRADES.has(word) || (word === 'update' && !program.startsWith('apt')))) return true;
  const isScript = path.includes('/init.d/');
  const canEnd = isScript || SERVICES.has(program) || PACKAGES.has(program);
  const ends = KILLS.has(program) || (canEnd && rest.some(word => ENDS.has(word)));
  return ends && PART.test((isScript ? all : rest).join(' '));
};

/**
 * Whether a command line appears to stop the host or a guarded component. A false positive only costs a permit. Scripts and renamed
 * programs cannot be recognized here.
 */
export const takesDown = (line: string): boolean => line.split(/[;&|\n'"`]+/).some(endsSomething);
