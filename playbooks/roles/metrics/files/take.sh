#!/bin/sh
# take.sh NAME ADDRESS SECONDS new|same: waits until Prometheus or Alertmanager is ready, and has it read files that are new. Some faults only the program
# itself finds: then it gets back the files that it last took.
name=$1 address=$2 patience=$3 files=$4
dir=/etc/kplay-metrics/$name

ask() { curl -sf --noproxy '*' -m 10 -K /etc/kplay-metrics/login "http://$address/$1"; }
is_ready() { ask -/ready >/dev/null; }
read_at() { ask metrics | grep "^${name}_config_last_reload_success_timestamp_seconds"; }
has_read() { now=$(read_at) && [ "$now" != "$before" ]; }
reload() { systemctl kill --signal=HUP "kplay-$name"; }
within() {
  end=$(($(date +%s) + $1))
  until $2; do
    [ "$(date +%s)" -lt $end ] || return
    sleep 1
  done
}
give_up() {
  echo "$name $1: journalctl -u kplay-$name" >&2
  [ "$files" = new ] && [ -d "$dir.taken" ] && cp -a "$dir.taken/." "$dir" && echo 'Restored the previous configuration' >&2 && reload
  exit 1
}

within "$patience" is_ready || give_up 'did not become ready'
[ "$files" = new ] || exit 0
before=$(read_at) && reload && within 30 has_read || give_up 'rejected its new configuration'
rm -rf "$dir.taken" && cp -a "$dir" "$dir.taken"
