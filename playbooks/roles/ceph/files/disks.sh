#!/bin/sh
# disks.sh look DATA FSID PATH...     what is on each device or file, a line of YAML each: an OSD of this host, something that forbids one, or neither
# disks.sh claim DATA FSID PATH [SIZE]  looks once more, and prints the folder in which its OSD is to be made
# disks.sh erase FOLDER...            empties the disks of these OSDs, where they are theirs still
set -eu
EDGE_MIB=16

# BlueStore's label: a line that says so, a line with the OSD's uuid, and further on the fsid of its Ceph.
label() { if [ -b "$1" ] || [ -f "$1" ]; then head -c 4096 "$1" | tr -c 'a-z0-9_ \n-' .; fi; }
uuid_on() { label "$1" | sed -n '1{/^bluestore block device$/!q;};2p'; }
belongs() { [ -s "$2/fsid" ] && [ "$(uuid_on "$1")" = "$(cat "$2/fsid")" ]; }
claim_of() { echo "$data/new$(echo "$1" | tr / +)"; }
edges() { echo 0 $(($(blockdev --getsize64 "$1") - (EDGE_MIB << 20))); }

# Prints why a device is not to be formatted. One that cannot be read is not empty.
objection_to_device() {
  [ -b "$1" ] || { echo 'is not a block device'; return; }
  signatures=$(wipefs --noheadings --output TYPE "$1") || { echo 'cannot be read'; return; }
  [ -z "$signatures" ] || { echo has $signatures on it; return; }
  [ "$(lsblk --noheadings --raw --output NAME,MOUNTPOINT "$1" | wc -w)" -le 1 ] || { echo 'is in use'; return; }
  [ "$(blockdev --getsize64 "$1")" -ge $((1 << 30)) ] || { echo 'is smaller than 1G'; return; }
  for offset in $(edges "$1"); do
    cmp -s -n $((EDGE_MIB << 20)) "$1" /dev/zero "$offset" || { echo 'has data on it'; return; }
  done
}

objection() {
  if [ -n "$(uuid_on "$1")" ]; then
    belongs "$1" "$(claim_of "$1")" || label "$1" | grep -qF "ceph_fsid....$fsid" || echo 'has an OSD of another Ceph on it'
  elif [ "${1#/dev/}" != "$1" ]; then
    objection_to_device "$1"
  elif [ -e "$1" ] || [ -L "$1" ]; then
    # A run that was cut off leaves a file without a block.
    [ -d "$(claim_of "$1")" ] && [ -f "$1" ] && [ "$(stat -L -c %b "$1")" = 0 ] || echo 'already exists'
  elif [ ! -d "$(dirname "$1")" ]; then
    echo 'has no parent directory'
  fi
}

look() {
  seen=' '
  for path; do
    real=$(readlink -f "$path" || echo "$path")
    case $seen in *" $real "*) why='is listed twice' ;; *) why=$(objection "$path") ;; esac
    seen="$seen$real "
    osd=
    for folder in "$data"/osd-*; do
      if [ "$(readlink "$folder/block")" = "$path" ] && belongs "$path" "$folder"; then osd=${folder##*/}; fi
    done
    echo "{path: '$path'${osd:+, osd: $osd}${why:+, objection: '$path $why'}}"
  done
}

claim() {
  why=$(objection "$1")
  [ -z "$why" ] || { echo "$1 $why" >&2; exit 1; }
  umask 077
  folder=$(claim_of "$1")
  # An earlier claim may have been for another disk of this name.
  [ -z "$(uuid_on "$1")" ] || belongs "$1" "$folder" || rm -rf "$folder"
  mkdir -p "$folder"
  ln -sfn "$1" "$folder/block"
  # An OSD that is on the disk has a uuid. Only who has a new one is formatted.
  [ -s "$folder/fsid" ] || [ -n "$(uuid_on "$1")" ] || cat /proc/sys/kernel/random/uuid >"$folder/fsid"
  [ -b "$1" ] || [ -s "$1" ] || truncate -s "$2" "$1"
  sync -f "$folder"
  echo "$folder"
}

erase() {
  for folder; do
    path=$(readlink "$folder/block") && belongs "$path" "$folder" || continue
    echo "$path"
    [ -b "$path" ] || { rm "$path"; continue; }
    # The label last: by it the next run knows the disk.
    for offset in $(edges "$path" | awk '{ print $2, $1 }'); do
      dd if=/dev/zero of="$path" bs=1M count=$EDGE_MIB seek="$offset" oflag=seek_bytes conv=fsync status=none
    done
  done
}

act=$1
shift
[ "$act" = erase ] || { data=$1 fsid=$2; shift 2; }
"$act" "$@"
