#!/bin/sh
# inspect.sh ADDRESS STATUS_URL REDIS_PORT: how the registry of this host is, a line a thing. Changes nothing.
dir=/etc/kplay-registry
ask() { curl --silent --noproxy '*' --max-time 10 "$@"; }

awk '/^MemTotal:/ { print "memory", int($2 / 1024) }' /proc/meminfo
command -v docker >/dev/null || echo 'lacks docker'
[ -d $dir ] || exit 0

if [ -e $dir/served ]; then
  cat $dir/served
  volume=$(sed -n 's|^store /|/|p' $dir/served)
  [ -z "$volume" ] || timeout 20 ls "$volume/.kplay-registry" >/dev/null || echo 'lacks its volume'
fi
[ ! -s $dir/refused ] || echo closed
[ -z "$(ip -4 -o address show to "$1/32")" ] || echo 'has-vip'
for socket in /var/lib/kplay-registry/sockets/*; do
  ! ask --fail --output /dev/null --unix-socket "$socket" http://registry/ || echo "works ${socket##*/}"
done
! ask --output /dev/null "$2/read" || echo 'works haproxy-registry'
! echo QUIT | ask "telnet://127.0.0.1:$3" | grep -q OK || echo 'works redis-registry'
for file in "$dir"/mirror-*.yml; do
  [ ! -e "$file" ] || basename "$file" .yml
done
