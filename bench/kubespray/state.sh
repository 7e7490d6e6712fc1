# Prints the state of a host: files with mode and owner, checksums (except of keys, certificates and dated files), units and containers.
set -eu
cd /
changing='-path etc/kubernetes/tmp -o -path var/lib/apt -o -path var/lib/dpkg -o -path var/lib/etcd/member -o -path var/lib/systemd -o -path var/lib/cni/*/* -o -path var/lib/kubelet/?*/* -o -path var/cache'
changing="$changing -o -name *.backup.* -o -name *~ -o -name __pycache__"
secret='-path etc/ssl/* -o -path etc/ssh/* -o -path etc/kubernetes/ssl/* -o -path etc/kubernetes/*.conf -o -name *.old -o -name *.crt -o -name ld.so.cache -o -name machine-id'
set -f
find etc usr/local opt var/lib -xdev \( $changing \) -prune -o -printf '%p %M %u %g %l\n' | sort
find etc usr/local opt -xdev \( $changing -o $secret \) -prune -o -type f -exec sha256sum {} + | sort -k 2
{
  systemctl list-unit-files --no-legend
  systemctl list-units --no-legend --plain --type service,timer | awk '{ print $1, $3, $4 }'
} | grep -v '^user\|^session\|^packagekit' | sort
command -v crictl >/dev/null || exit 0
crictl ps --output json | sed -n 's/^ *"io.kubernetes.container.name": //p' | sort
