#!/bin/sh
# inspect.sh DATA CONF...: what this host has of Ceph, as YAML. Each daemon has a folder in DATA: mon, mgr, mds, osd-ID.
data=$1
shift
list() { echo "$1: [$(sort -u | tr '\n' ,)]"; }
whether() { if [ -e "$2" ]; then echo "$1: true"; else echo "$1: false"; fi; }
daemons() { sed -nE "s#^(--[a-z]+-data=)?$data/(mon|mgr|mds|osd-[0-9]+)\$#\\2#p"; }

cat "$data/mon/ceph_fsid" "$data"/osd-*/ceph_fsid "$@" 2>/dev/null | sed -nE 's/^(fsid = )?([0-9a-f-]{36})$/\2/p' | list fsids
printf '%s\n' "$data"/* | daemons | list made
for pid in $(pidof ceph-mon ceph-mgr ceph-mds ceph-osd); do tr '\0' '\n' <"/proc/$pid/cmdline"; done | daemons | list running
# Releases are named by the alphabet: pacific is 16.
cat "$data/mon/min_mon_release" 2>/dev/null | awk 'NF { number = index("abcdefghijklmnopqrstuvwxyz", substr($1, 1, 1)) } END { print "release:", number + 0 }'
whether has_key "$data/admin.keyring"
whether is_leaving "$data/leaving"
whether has_another "$(ls -d /var/lib/ceph/mon/*/store.db /var/lib/ceph/*/mon.* 2>/dev/null | head -n 1)"
awk '/^MemTotal:/ { print "memory_kib:", $2 }' /proc/meminfo
