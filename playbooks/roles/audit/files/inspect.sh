# shellcheck shell=sh
# Prints what src/cluster/audit/inspection.ts reads, one fact a line. $1 is kube_dir, and `own NAME` lists a component's processes.
# Paths in flags are read through /proc/PID/root, where the process sees them.
kube_dir=$1
[ "$(id -u)" = 0 ] || {
  echo 'only root can read the components. Add --become' >&2
  exit 1
}

encoded() { base64 | tr -d '\n'; }
# The last value of a flag, written as --name=value or --name value.
flag() {
  tr '\0' '\n' <"/proc/$pid/cmdline" | awk -v name="$1" '
    follows { value = $0; follows = 0; next }
    sub(/^--?/, "") { if ($0 == name) follows = 1; else if (index($0, name "=") == 1) value = substr($0, length(name) + 2) }
    END { print value }'
}
# The value of a key in the component's configuration file, in YAML or JSON.
configured() { sed -n "s/.*$1\"\{0,1\}: *[\"']\{0,1\}\([^\"', }]*\).*/\1/p" "$root$(flag config)" 2>/dev/null | head -n 1; }
# file KIND ROOT PATH
file() { [ -z "$3" ] || [ ! -e "$2$3" ] || echo "file $name $1 $(stat -L -c '%a %u %g' "$2$3") $3"; }
# content KIND PATH. Encryption keys must not leave the host: whatever is as long as one is blanked.
content() {
  [ -f "$root$2" ] || return 0
  redact=
  [ "$1" != encryption-provider-config ] || redact='s,[A-Za-z0-9+/=]\{24\,\},redacted,g'
  echo "content $name $1 $(sed "$redact" "$root$2" | encoded)"
}
below() { [ -z "$3" ] || find "$2$3/" ! -type l | while IFS= read -r path; do file "$1" "$2" "${path#"$2"}"; done; }

for name in etcd kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy; do
  pid=$(own "$name" | head -n 1)
  [ -n "$pid" ] || continue
  root=/proc/$pid/root
  echo "process $name $(awk '$1 == "Uid:" { print $2 }' "/proc/$pid/status") $(encoded <"/proc/$pid/cmdline")"
  file manifest '' "$kube_dir/manifests/$name.yaml"
  file manifest '' "$kube_dir/$name.checkpoint.yaml"
  file kubeconfig "$root" "$(flag kubeconfig)"
  case $name in
    etcd)
      settings=$(tr '\0' '\n' <"/proc/$pid/environ" | grep -E '^ETCD_([A-Z_]*_(FILE|AUTH|TLS)|DATA_DIR)=')
      echo "content etcd environment $(echo "$settings" | encoded)"
      content config-file "$(flag config-file)"
      data=$(flag data-dir)
      file data "$root" "${data:-$(echo "$settings" | sed -n 's/^ETCD_DATA_DIR=//p')}"
      ;;
    kube-apiserver)
      for kind in authentication-config authorization-config encryption-provider-config; do content $kind "$(flag $kind)"; done
      for admin in admin super-admin; do file admin '' "$kube_dir/$admin.conf"; done
      certificate=$(flag tls-cert-file)
      below pki "$root" "${certificate%/*}"
      ;;
    kubelet)
      content config "$(flag config)"
      drop_ins=$(flag config-dir)
      [ -z "$drop_ins" ] || find "$root$drop_ins/" -name '*.conf' | sort | while IFS= read -r path; do content config "${path#"$root"}"; done
      file config "$root" "$(flag config)"
      ca=$(flag client-ca-file)
      file ca "$root" "${ca:-$(configured clientCAFile)}"
      for unit in $(systemctl show -p FragmentPath -p DropInPaths kubelet 2>/dev/null | cut -d= -f2); do
        # Drop-ins of all services are the distribution's.
        case $unit in */kubelet.service*) file unit '' "$unit" ;; esac
      done
      for network in /etc/cni/net.d/*; do file cni '' "$network"; done
      ;;
    kube-proxy)
      content config "$(flag config)"
      file kubeconfig "$root" "$(configured kubeconfig)"
      ;;
  esac
done
exit 0
