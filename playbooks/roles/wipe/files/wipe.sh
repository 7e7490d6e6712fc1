#!/bin/sh
# wipe.sh look|wipe ETCD_DATA COMPONENT...: what a cluster left on this host, a line a thing; `wipe` removes it as well. The kubelet is named early: it
# would start its pods again. Docker, containerd and the network plugins stay, and so do snapshots of etcd and data that was moved aside.
act=$1 data=$2
shift 2
PATH=/usr/local/bin:$PATH
wiping() { [ "$act" = wipe ]; }

# Units first, since they start their containers again; keepalived must end by itself, to give its address back.
for name; do
  unit=/etc/systemd/system/$name.service
  grep -qs -e '^# Written by kplay' -e '^Description=etcd member' "$unit" || continue
  echo "unit $name"
  wiping || continue
  systemctl disable --now "$name" >/dev/null 2>&1
  rm -f "$unit" "/run/kplay.$name"
  systemctl daemon-reload
done

# Registries and what balances over several clusters (role traffic) are no part of this one, and Ceph keeps its data.
containers=$(! command -v docker >/dev/null || docker ps -a --format '{{.Names}} {{.Label "kplay.config"}}' | awk '/-traffic|-registry|^ceph-/ { next } NF > 1 || /^etcd( |$)|^etcd[.]kplay-old/ { print $1 }')
for name in $containers; do echo "container $name"; done
if wiping && [ -n "$containers" ]; then
  docker stop -t 5 $containers >/dev/null
  docker rm -f $containers >/dev/null
fi

# Pods are containerd's; who stops them when no kubelet does? Those that end on TERM within three seconds may.
pods() { ctr -n k8s.io "$1" ls -q; }
if [ -n "$(pods containers)" ]; then
  echo "pods $(pods containers | wc -l | tr -d ' ') containers"
  if wiping; then
    for id in $(pods tasks); do ctr -n k8s.io tasks kill -s TERM "$id" 2>/dev/null; done
    for _ in 1 2 3; do
      ctr -n k8s.io tasks ls | grep -q RUNNING || break
      sleep 1
    done
    for id in $(pods tasks); do ctr -n k8s.io tasks rm -f "$id" >/dev/null 2>&1; done
    for id in $(pods containers); do ctr -n k8s.io containers rm "$id"; done
    rm -rf /var/lib/containerd/io.containerd.grpc.v1.cri/* /run/containerd/io.containerd.grpc.v1.cri/*
    for space in /run/netns/cni-*; do ip netns del "${space##*/}" 2>/dev/null; done
    # Its CRI part remembers what was there.
    systemctl restart containerd
  fi
fi

# Volumes, the deepest first. What cannot be unmounted is somebody's data: nothing below it is removed.
volumes=$(awk '$2 ~ "^(/var/lib/kubelet|/run/cilium)(/|$)" { print $2 }' /proc/mounts | sort -r)
for place in $volumes; do
  echo "mount $place"
  if wiping && ! umount "$place"; then
    echo "$place cannot be unmounted: nothing was removed below /var/lib/kubelet and /run/cilium" >&2
    exit 1
  fi
done

# Before Linux 6.6 Cilium's programs are tc filters. One that outlives its pinned maps drops the packets of its interface, so without tc
# the maps stay until the next boot.
if [ -n "$(ls -d /sys/fs/bpf/cilium /sys/fs/bpf/tc/globals/cilium_* 2>/dev/null)" ] && command -v tc >/dev/null; then
  for device in /sys/class/net/*; do
    for hook in ingress egress; do
      for priority in $(tc filter show dev "${device##*/}" "$hook" 2>/dev/null | sed -n 's/.* pref \([0-9]*\) .* cil_.*/\1/p'); do
        echo "filter ${device##*/} $hook"
        if wiping; then tc filter del dev "${device##*/}" "$hook" pref "$priority"; fi
      done
    done
  done
  echo 'path /sys/fs/bpf/cilium'
  if wiping; then rm -rf /sys/fs/bpf/cilium /sys/fs/bpf/tc/globals/cilium_*; fi
fi

for place in /etc/kubernetes /etc/kube-flannel /etc/cni/net.d/10-flannel.conflist /run/flannel /var/lib/cni /var/lib/kubelet \
  /etc/cni/net.d/05-cilium.conflist /run/cilium /etc/sysctl.d/99-zzz-override_cilium.conf \
  /var/log/containers /var/log/pods /etc/kplay-cephfs /etc/kplay-metrics /opt/kplay-metrics /var/lib/kplay-metrics /usr/local/sbin/kplay-check; do
  [ -e "$place" ] || continue
  echo "path $place"
  if wiping; then rm -rf "$place"; fi
done

# The container runtime's programs stay.
programs=$(ls -d /opt/kplay/* 2>/dev/null | grep -vE '/(containerd|runc|crictl|cni-plugins)-[0-9][^/]*$')
if [ -n "$programs" ]; then
  echo 'path /opt/kplay'
  if wiping; then
    case $(readlink /usr/local/bin/kubectl) in /opt/kplay/*) rm /usr/local/bin/kubectl ;; esac
    rm -rf $programs
    [ -n "$(ls -A /opt/kplay)" ] || rmdir /opt/kplay
  fi
fi

# The data directory may be a mount point, and have other things in it.
if [ -d "$data/member" ]; then
  echo "path $data"
  if wiping; then
    rm -rf "$data/member"
    [ -L "$data" ] || mountpoint -q "$data" || [ -n "$(ls -A "$data")" ] || rmdir "$data"
  fi
fi

for name in cni0 flannel.1 flannel-v6.1 cilium_host cilium_vxlan cilium_geneve cilium_wg0 lxc_health; do
  [ -e "/sys/class/net/$name" ] || continue
  echo "interface $name"
  if wiping; then ip link del "$name"; fi
done

if nft list table inet kube-network-policies >/dev/null 2>&1; then
  echo 'rules nftables'
  if wiping; then nft delete table inet kube-network-policies; fi
fi

ours='KUBE-|FLANNEL-|CNI-|flanneld |CILIUM_'
for tables in iptables ip6tables; do
  "$tables-save" 2>/dev/null | grep -qE "$ours" || continue
  echo "rules $tables"
  if wiping; then "$tables-save" | grep -vE "$ours" | "$tables-restore"; fi
done
exit 0
