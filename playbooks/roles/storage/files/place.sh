#!/bin/sh
# place.sh look|lock|remove PLACE: the folder that CephFS is mounted on. It is immutable, or what is written while the mount is away would go to
# this host's disk and be hidden later. Prints what is to be done.
set -eu
act=$1 place=$2
refuse() { echo "$place $1" >&2; exit 1; }
mounted=$(awk -v place="$place" '$2 == place { type = $3 } END { print type }' /proc/mounts)

if [ "$act" = remove ]; then
  [ "$mounted" != fuse.ceph-fuse ] || umount -l "$place"
  if lsattr -d "$place" 2>/dev/null | grep -q '^[^ ]*i'; then chattr -i "$place" && rmdir "$place" && echo remove; fi
  exit
fi

case $mounted in
  '') ;;
  fuse.ceph-fuse) [ -e /etc/systemd/system/cephfs.service ] || [ -e /run/kplay.cephfs ] && exit; refuse "is a CephFS mount that kplay does not manage: unmount it" ;;
  *) refuse "has a file system of type $mounted on it: unmount it" ;;
esac
if [ -e "$place" ]; then
  [ -z "$(ls -A "$place")" ] || refuse "contains local files, which the CephFS mount would hide: move them elsewhere"
  ! lsattr -d "$place" | grep -q '^[^ ]*i' || exit 0
fi
echo lock
[ "$act" = look ] || { mkdir -p "$place" && chattr +i "$place"; }
