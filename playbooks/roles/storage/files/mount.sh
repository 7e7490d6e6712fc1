#!/bin/sh
# mount.sh PLACE OPTION...: keeps CephFS mounted, and ends when the mount is of no use any more, to be started again. It sees the host's processes.
place=$1
shift
# Fields of mountinfo, proc(5): 3 is the device, 4 the folder of the file system that is mounted, 5 where.
device_now() { awk -v place="$place" '$5 == place && / - fuse.ceph-fuse / { print $3 }' /proc/self/mountinfo; }

# A mount dies with its client, also where containers have folders of it. Those are ended, to be started again with the new one.
let_go() {
  [ -n "$device" ] || return 0
  ours="^[0-9]* [0-9]* $device .* - fuse.ceph-fuse "
  for at in $(grep "$ours" /proc/self/mountinfo | awk -v place="$place" '$5 == place || $5 ~ "^/var/lib/kubelet/" { print $5 }'); do umount -l "$at"; done
  # What somebody has bound on the host itself every process sees, and so do some the whole of it: they are no users.
  common=$(echo /; grep "$ours" /proc/1/mountinfo | cut -d ' ' -f 4)
  for file in $(grep -ls "$ours" /proc/[0-9]*/mountinfo); do
    if grep -s "$ours" "$file" | cut -d ' ' -f 4 | grep -qvxF "$common"; then kill -KILL "$(echo "$file" | cut -d / -f 3)"; fi
  done
}

# A client whose mount is gone takes leave of Ceph. One that is ended before that keeps its files from all others for a minute.
stop() {
  [ -z "$watcher" ] || kill "$watcher"
  let_go
  { sleep 15; kill $client; } >/dev/null 2>&1 &
  wait $client
  exit 0
}

device=$(device_now)
let_go
device= watcher=
ceph-fuse -f "$@" "$place" &
client=$!
trap stop TERM
until device=$(device_now) && [ -n "$device" ]; do
  # No haste where Ceph does not let this host in.
  kill -0 $client 2>/dev/null || { sleep 5; exit 1; }
  sleep 1
done

# While Ceph is away this waits. It fails when Ceph has shut the client out, which is for good.
(
  while [ "$(device_now)" = "$device" ] && stat "$place" >/dev/null; do sleep 5; done
  kill -KILL $client
) &
watcher=$!
wait $client
let_go
exit 1
