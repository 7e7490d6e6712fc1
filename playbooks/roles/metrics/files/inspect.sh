#!/bin/sh
# inspect.sh ADDRESS NAME:PORT...: what there is of these programs on this host, and what is in their way, a line a thing. Changes nothing.
address=$1
shift
grep MemTotal /proc/meminfo
for program in curl docker openssl; do command -v $program >/dev/null || echo "lacks $program"; done
[ ! -d /etc/kplay-metrics/alertmanager ] || echo 'was server'
for program; do
  name=${program%:*} port=${program#*:}
  unit=/etc/systemd/system/kplay-$name.service
  # Any answer will do, also "who are you?".
  connections=$(curl -s --noproxy '*' -m 10 -o /dev/null -w '%{num_connects}' "http://$address:$port/") || echo "silent $name"
  [ ! -e "$unit" ] || echo "unit $name"
  [ "$connections" != 1 ] || grep -qsw "listen-address=$address:$port" "$unit" || echo "has another program on port $port, which is for $name"
done
