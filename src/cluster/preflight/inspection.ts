import type { ProbeKind } from '../../model/probe.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { KERNEL_MODULES } from './report.ts';

/** A login without root privileges often lacks these, and `ip` may be there. */
export const SBIN_PATH = 'export PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin" LC_ALL=C';

const SYSTEM = String.raw`has() { command -v "$1" >/dev/null; }
echo "uid $(id -u)"
echo "hostname $(uname -n)"
echo "kernel $(uname -r)"
echo "machine $(uname -m)"
[ ! -r /etc/os-release ] || (. /etc/os-release; echo "os-name $PRETTY_NAME"; echo "os-version $VERSION_ID")
[ ! -d /run/systemd/system ] || echo systemd
for program in apt-get dnf ip; do ! has $program || echo "program $program"; done
[ ! -e /sys/fs/cgroup/cgroup.controllers ] || echo "cgroup2 $(cat /sys/fs/cgroup/cgroup.controllers)"
! has containerd || echo "containerd $(containerd --version)"
awk 'NR > 1 { print "swap " $1 }' /proc/swaps
df -Pk /var | awk 'END { print "free-kb " $4 }'
[ "$(cat /sys/fs/selinux/enforce)" != 1 ] || echo selinux-enforcing
! { has ufw && grep -qi '^ENABLED=yes' /etc/ufw/ufw.conf; } || echo 'firewall ufw'
! { has firewall-cmd && systemctl -q is-active firewalld; } || echo 'firewall firewalld'`;

/** A built-in module may be missing from /sys/module, and a host may have no /lib/modules: what the module provides counts too. */
const MODULES = sh`provided() {
  case $1 in
    overlay) grep -qw overlay /proc/filesystems ;;
    br_netfilter) [ -e /proc/sys/net/bridge/bridge-nf-call-iptables ] ;;
    vxlan) grep -qw vxlan_xmit /proc/kallsyms ;;
  esac
}
modules=/lib/modules/$(uname -r)
for module in ${KERNEL_MODULES}; do
  if [ -d "/sys/module/$module" ] || grep -qE "^[^:]*/$module\.ko" "$modules/modules.builtin" "$modules/modules.dep" || provided "$module"
  then
    echo "module $module"
  fi
done`;

/** State 0A is LISTEN (proc(5)). */
const NETWORK = String.raw`sed -n 's/^ *\([^ :|]*\):.*/interface \1/p' /proc/net/dev
ip -4 -o address show | sed 's/^/address /'
ip -4 -o route show | sed 's/^/route /'
ip -6 -o address show scope global | awk '{ sub("/.*", "", $4); print "ipv6 " $4 " " $2 }'
cat /proc/net/tcp /proc/net/tcp6 | awk '$4 == "0A" { n = split($2, part, ":"); if (!seen[part[n]]++) print "listening " part[n] }'`;

/** Of other programs' command lines only single flags are printed: the rest may hold secrets. */
const CLUSTER = String.raw`[ ! -d "$etcd_data/member" ] || echo etcd-data
[ ! -e /etc/kubernetes/kubelet.conf ] || echo kubelet-conf
[ ! -e /etc/kubernetes/kplay-defaults ] || echo "defaults $(cat /etc/kubernetes/kplay-defaults)"
[ ! -e /etc/kube-flannel/net-conf.json ] || echo pod-network flannel
[ ! -e /etc/kubernetes/cilium-pod-cidrs.json ] || echo pod-network cilium
grep -ho '"[0-9a-fA-F.:]*/[0-9]*"' /etc/kube-flannel/net-conf.json /etc/kubernetes/cilium-pod-cidrs.json | tr -d '"' | sed 's/^/pod-cidr /'
! grep -q '^failCgroupV1: *false' /var/lib/kubelet/config.yaml /etc/kubernetes/kubelet-config.yaml || echo kubelet-allows-cgroup1
flag() { tr '\0' '\n' <"$(dirname "$1")/cmdline" | tr = '\n' | awk -v flags="^($2)\$" 'found { print; exit } $0 ~ flags { found = 1 }'; }
for comm in $(grep -lx keepalived /proc/[0-9]*/comm); do echo "keepalived $(flag "$comm" '-f|--use-file')"; done
for comm in $(grep -lx etcd /proc/[0-9]*/comm); do echo "etcd-urls $(flag "$comm" '--?advertise-client-urls')"; done`;

/** Prints what `parseReport` reads. It changes nothing, and needs only a POSIX shell, the base utilities and `ip`. */
export const inspectionScript = (etcdDataDirectory: string): string => sh`(
${raw(SBIN_PATH)}
etcd_data=${etcdDataDirectory}
${raw([SYSTEM, MODULES, NETWORK, CLUSTER].join('\n'))}
echo end
) 2>/dev/null </dev/null`;

export const CLOCK_SCRIPT = 'date +%s';

/** Runs the script of each subject and returns its output. Never fetched ahead, as the answers depend on the time and on other hosts. */
const outputOf = (name: string, script: (subject: string) => string): ProbeKind<string> => ({
  name,
  looksAt: 'outside',
  script: subjects => subjects.map(subject => `${script(subject)}\nprintf '\\0'`).join('\n'),
  parse: (stdout, subjects) => stdout.toString().split('\0').slice(0, subjects.length),
});

/** The subject is etcd's data directory. */
export const inspection = outputOf('host inspection', inspectionScript);
export const hostClock = outputOf('clock', () => CLOCK_SCRIPT);
/** The subject is what `connectivityScript` made. */
export const connectivity = outputOf('connectivity', script => script);

/**
 * Seconds by which a host's clock is certainly ahead (or behind, if negative). The host read it at some moment between the request and the
 * response, and dropped the fraction, so a slow host or link never counts as an offset.
 */
export const clockOffset = (hostSeconds: number, requested: Date, answered: Date): number => {
  const [earliest = 0, latest = 0] = [requested, answered].map(date => Math.floor(date.getTime() / 1000));
  return hostSeconds - Math.min(Math.max(hostSeconds, earliest), latest);
};
