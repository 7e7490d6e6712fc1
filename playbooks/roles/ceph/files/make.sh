# Makes the folder of a daemon, in Ceph's image. It gets its name when all of it is on the disk, so a run that is cut off leaves none that is half made.
#   found NAME ADDRESS | mon NAME | mgr NAME | mds NAME | osd FOLDER
umask 077
begin() { rm -rf "$1.new" && mkdir "$1.new"; }
finish() { sync -f "$1" && mv -T "$1" "$2"; }

found() {
  [ ! -e mon ]
  fsid=$(cat /proc/sys/kernel/random/uuid)
  ceph-authtool --create-keyring admin.keyring --gen-key --name client.admin --cap mon 'allow *' --cap mgr 'allow *' --cap osd 'allow *' --cap mds 'allow *'
  ceph-authtool --create-keyring /tmp/keyring --gen-key --name mon. --cap mon 'allow *'
  cat admin.keyring >>/tmp/keyring
  monmaptool --create --fsid "$fsid" --addv "$1" "[v2:$2:3300,v1:$2:6789]" /tmp/monmap
  store "$1"
}

mon() {
  fsid=$(ceph-conf --lookup fsid)
  ceph auth get mon. -o /tmp/keyring
  ceph mon getmap -o /tmp/monmap
  store "$1"
}

store() {
  begin mon
  ceph-mon --conf /dev/null --mkfs --id "$1" --fsid "$fsid" --mon-data "$PWD/mon.new" --monmap /tmp/monmap --keyring /tmp/keyring --log-to-file=false
  echo "$fsid" >mon.new/ceph_fsid
  finish mon.new mon
}

mgr() {
  begin mgr
  ceph auth get-or-create "mgr.$1" mon 'profile mgr' osd 'allow *' mds 'allow *' -o mgr.new/keyring
  finish mgr.new mgr
}

mds() {
  begin mds
  ceph auth get-or-create "mds.$1" mon 'profile mds' mgr 'profile mds' osd 'allow rw tag cephfs *=*' mds allow -o mds.new/keyring
  finish mds.new mds
}

osd() {
  if [ ! -s "$1/fsid" ]; then
    # The disk has outlived its host's system, or has another name now.
    ceph-bluestore-tool prime-osd-dir --dev "$1/block" --path "$1" --no-mon-config
  elif [ ! -s "$1/ready" ]; then
    format "$1"
  fi
  id=$(cat "$1/whoami")
  ceph osd info "osd.$id" | grep -qF "$(cat "$1/fsid")" || { echo "$(readlink "$1/block") has osd.$id on it, which is no longer in this Ceph cluster: wipe the disk" >&2; rm -r "$1"; exit 1; }
  ceph auth get "osd.$id" -o "$1/keyring"
  if grep -qsxF "$(cat "$1/fsid")" "osd-$id/fsid"; then mv -T "$1/block" "osd-$id/block" && rm -r "$1"; else finish "$1" "osd-$id"; fi
}

# With the same uuid and key Ceph gives the same id again.
format() {
  [ -s "$1/key" ] || ceph-authtool --gen-print-key >"$1/key"
  id=$(sed 's/.*/{"cephx_secret": "&"}/' "$1/key" | ceph osd new "$(cat "$1/fsid")" -i -)
  ceph-osd --mkfs --no-mon-config --id "$id" --osd-data "$1" --osd-uuid "$(cat "$1/fsid")" --keyfile "$1/key"
}

"$@" </dev/null
