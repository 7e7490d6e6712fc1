#!/bin/sh
# Usage: probe.sh ETCD API VIP PKI DATA COMPONENT...
# Prints the state of this host, one fact a line; src/cluster/health/parse-probe.ts reads it. ETCD and API are URLs, or - if the host
# runs no such component. DATA is etcd's data directory. Read-only, and every command that can hang has a timeout.
etcd=$1 api=$2 vip=$3 pki=$4 data=$5
shift 5
PATH=$PATH:/usr/local/bin
within() { timeout 4 "$@" 2>/dev/null; }

[ "$(id -u)" = 0 ] || echo "user $(id -un)"
command -v curl >/dev/null || echo 'curl-missing'
[ -z "$(within ip -4 -o address show to "$vip/32")" ] || echo 'has-vip'

# The fullest file system, by its blocks or its inodes.
for what in -k -i; do
  within df -P $what / /var /var/lib/docker /var/lib/containerd /var/lib/kubelet "$data"
done | awk '$5 ~ /%$/ && $6 ~ /^\// { print "disk", int($5), $6 }' | sort -k 2nr | head -n 1

# Over TLS, etcd's peer port offers HTTP/2 but serves only HTTP/1.1. A curl without this option uses HTTP/1.1 anyway.
http=--http1.1
curl $http --version >/dev/null 2>&1 || http=

# request NAME OPTION...: prints NAME, the HTTP status (000 without a response) and the body, on one line.
request() {
  name=$1
  shift
  answer=$(curl -sk --noproxy '*' $http -m 3 -w '\n%{http_code}' "$@" 2>/dev/null | tr '\n' ' ')
  echo "$name ${answer##* } ${answer% *}"
}
login() { [ ! -r "$pki/$1.key" ] || echo "--cert $pki/$1.crt --key $pki/$1.key"; }
if [ "$etcd" != - ]; then
  # Only root can check this, and only if the parent directory exists: adopted clusters keep their data elsewhere.
  [ "$(id -u)" != 0 ] || [ ! -d "${data%/*}" ] || [ -d "$data/member" ] || echo 'etcd-data-missing'
  own=$(login etcd/healthcheck-client)
  request etcd $own -d '{}' "$etcd/v3/maintenance/status" &
  request health $own "$etcd/health" &
  # The peer port lists the members even without a quorum. Probe each of them: a host that SSH cannot reach may run a healthy member.
  members=$(request members $own "$(echo "$etcd" | sed 's/:2379$/:2380/')/members")
  echo "$members"
  for url in $(echo "$members" | grep -o '"clientURLs":\["[^"]*' | cut -d'"' -f4); do request "peer $url" $own "$url/health" & done
fi
if [ "$api" != - ]; then
  request ready $(login scheduler) "$api/readyz?verbose" &
  request version $(login scheduler) "$api/version" &
fi

# Each component is reported as `component NAME KIND STATE RESTARTS UPTIME_SECONDS`.
units() {
  for name; do set -- "$@" "$name.service" && shift; done
  up=$(cut -d. -f1 /proc/uptime)
  within systemctl show -p Id,LoadState,ActiveState,SubState,NRestarts,ActiveEnterTimestampMonotonic "$@" | awk -F= -v up="$up" '
    function report() {
      state = is["ActiveState"] == "active" ? "running" : is["SubState"] == "auto-restart" ? "restarting" : is["ActiveState"]
      sub(/[.]service$/, "", is["Id"])
      if (is["LoadState"] == "loaded") print is["Id"], "unit", state, is["NRestarts"] + 0, int(up - is["ActiveEnterTimestampMonotonic"] / 1000000)
      split("", is)
    }
    /=/ { is[$1] = $2 }
    /^$/ { report() }
    END { report() }'
}
containers() {
  command -v docker >/dev/null || return
  # If Docker is stopped or hangs, the state of its containers is unknown.
  within docker ps -q >/dev/null || {
    echo 'docker-unresponsive' >&3
    return
  }
  within docker inspect --type container -f '{{.Name}} {{.State.Status}} {{.RestartCount}} {{.State.StartedAt}}' "$@" |
    while read -r name state count at; do
      [ -n "$at" ] || continue
      at=$(date -u -d "$(echo "${at%%[.Z]*}" | tr T ' ')" +%s)
      echo "${name#/} container $state $count $(($(date +%s) - at))"
    done
}
started_at() { [ -s "$1" ] && date -u -d "$(head -c 19 "$1" | tr T ' ')" +%s 2>/dev/null; }
pods() {
  for name; do
    # Each restart of a container starts a log with the next number. The kubelet removes the logs with the pod. cilium-agent's pod is called cilium.
    log=$(ls -t /var/log/pods/kube-system_"${name%-agent}"-*/"$name"/*.log 2>/dev/null | head -n 1)
    [ -n "$log" ] || [ -e "${pki%/pki}/manifests/$name.yaml" ] || continue
    count=$(basename "${log:-0}" .log)
    at=$(started_at "$log")
    state=exited
    [ "$count" = 0 ] || state=restarting
    # The count covers the pod's whole life, reboots included. A crash-looping container restarts within five minutes.
    if before=$(started_at "${log%/*}/$((count - 1)).log") && [ $((${at:-0} - before)) -gt 360 ]; then count=1; fi
    for id in $(within ctr -n k8s.io containers ls -q "labels.\"io.kubernetes.container.name\"==$name"); do
      within ctr -n k8s.io tasks ls | grep -q "^$id .*RUNNING" && state=running
    done
    echo "$name pod $state $count $(($(date +%s) - ${at:-0}))"
  done
}
# Prefer the instance that is running to a leftover unit or container of the same name.
exec 3>&1
{ units "$@"; containers "$@"; pods "$@"; } | awk '
  { rank = $3 == "running" ? 3 : $3 == "restarting" ? 2 : 1 }
  rank > best[$1] || (rank == best[$1] && $4 > count[$1]) { best[$1] = rank; count[$1] = $4; line[$1] = $0 }
  END { for (name in line) print "component", line[name] }'
wait
