#!/bin/sh
# leave.sh look|remove [MIRROR]: what this host has of a registry, or of one of its mirrors, a line a thing; `remove` removes it as well.
# The store stays.
set -e
act=$1 mirror=$2 dir=/etc/kplay-registry state=/var/lib/kplay-registry
[ -d $dir ] || exit 0
found() { echo "$*" && [ "$act" = remove ]; }

# keepalived first, so that another host takes the address; and last what tells the next run that something is left.
if [ -n "$mirror" ]; then
  names=$mirror
  places="$state/$mirror $state/sockets/$mirror $dir/$mirror.yml"
else
  names="keepalived-registry haproxy-registry kplay-registry redis-registry $(ls $dir | sed -n 's/^\(mirror-.*\)[.]yml$/\1/p')"
  places="/opt/kplay-registry $state $dir"
fi

for name in $names; do
  unit=/etc/systemd/system/$name.service
  if [ -e "$unit" ] && found unit "$name"; then
    systemctl --quiet disable --now "$name"
    if systemctl --quiet is-failed "$name"; then systemctl reset-failed "$name"; fi
    rm -f "$unit" "/run/kplay.$name"
    systemctl daemon-reload
  fi
  containers=$(docker ps --all --quiet --filter "name=^$name([.]kplay-old)?\$")
  if [ -n "$containers" ] && found container "$name"; then
    docker stop $containers >/dev/null
    docker rm --force --volumes $containers >/dev/null
  fi
done

for place in $places; do
  if [ -e "$place" ] && found path "$place"; then rm -r "$place"; fi
done
