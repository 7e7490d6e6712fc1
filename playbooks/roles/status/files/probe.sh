#!/bin/sh
# look.sh ETCD API VIP PKI DATA COMPONENT...: what there is on this host, a line a thing. ETCD and API are URLs, or - where the host has neither, and
# DATA is etcd's folder. Changes nothing, and waits for nobody who hangs.
etcd=$1 api=$2 vip=$3 pki=$4 data=$5
shift 5
PATH=$PATH:/usr/local/bin
within() { timeout 4 "$@" 2>/dev/null; }

[ "$(id -u)" = 0 ] || echo "user $(id -un)"
command -v curl >/dev/null || echo 'lacks curl'
[ -z "$(within ip -4 -o address show to "$vip/32")" ] || echo 'holds the address'

# The fullest file system, by its blocks or its inodes.
for what in -k -i; do
  within df -P $what / /var /var/lib/docker /var/lib/containerd /var/lib/kubelet "$data"
done | awk '$5 ~ /%$/ && $6 ~ /^\// { print "disk", int($5), $6 }' | sort -k 2nr | head -n 1

# Over TLS etcd's peer port offers HTTP/2, and answers HTTP/1.1 only. A curl that does not know the option speaks nothing else.
http=--http1.1
curl $http --version >/dev/null 2>&1 || http=

# ask NAME OPTION...: the answer's status, 000 if there was none, and its body in one line.
ask() {
  name=$1
  shift
  answer=$(curl -sk --noproxy '*' $http -m 3 -w '\n%{http_code}' "$@" 2>/dev/null | tr '\n' ' ')
  echo "$name ${answer##* } ${answer% *}"
}
login() { [ ! -r "$pki/$1.key" ] || echo "--cert $pki/$1.crt --key $pki/$1.key"; }
if [ "$etcd" != - ]; then
  # Only root can tell, and only where the folder around it says that this is the place: other people's clusters have another one.
  [ "$(id -u)" != 0 ] || [ ! -d "${data%/*}" ] || [ -d "$data/member" ] || echo 'lost data'
  own=$(login etcd/healthcheck-client)
  ask etcd $own -d '{}' "$etcd/v3/maintenance/status" &
  ask health $own "$etcd/health" &
  # Where its peers ask, a member says who the members are even without a quorum. Each is asked: hosts that take no login may have one that is well.
  members=$(ask members $own "$(echo "$etcd" | sed 's/:2379$/:2380/')/members")
  echo "$members"
  for url in $(echo "$members" | grep -o '"clientURLs":\["[^"]*' | cut -d'"' -f4); do ask "peer $url" $own "$url/health" & done
fi
if [ "$api" != - ]; then
  ask ready $(login scheduler) "$api/readyz?verbose" &
  ask version $(login scheduler) "$api/version" &
fi

# How a component runs: `component NAME KIND STATE RESTARTS SECONDS`, the last since it was started.
units() {
  for name; do set -- "$@" "$name.service" && shift; done
  up=$(cut -d. -f1 /proc/uptime)
  within systemctl show -p Id,LoadState,ActiveState,SubState,NRestarts,ActiveEnterTimestampMonotonic "$@" | awk -F= -v up="$up" '
    function told() {
      state = is["ActiveState"] == "active" ? "running" : is["SubState"] == "auto-restart" ? "restarting" : is["ActiveState"]
      sub(/[.]service$/, "", is["Id"])
      if (is["LoadState"] == "loaded") print is["Id"], "unit", state, is["NRestarts"] + 0, int(up - is["ActiveEnterTimestampMonotonic"] / 1000000)
      split("", is)
    }
    /=/ { is[$1] = $2 }
    /^$/ { told() }
    END { told() }'
}
containers() {
  command -v docker >/dev/null || return
  # Of a Docker that is stopped, or hangs, nobody knows what it runs.
  within docker ps -q >/dev/null || {
    echo 'silent docker' >&3
    return
  }
  within docker inspect --type container -f '{{.Name}} {{.State.Status}} {{.RestartCount}} {{.State.StartedAt}}' "$@" |
    while read -r name state count at; do
      [ -n "$at" ] || continue
      at=$(date -u -d "$(echo "${at%%[.Z]*}" | tr T ' ')" +%s)
      echo "${name#/} container $state $count $(($(date +%s) - at))"
    done
}
began() { [ -s "$1" ] && date -u -d "$(head -c 19 "$1" | tr T ' ')" +%s 2>/dev/null; }
pods() {
  for name; do
    # A container that is started again writes the log of the next number. The kubelet removes them with the pod.
    log=$(ls -t /var/log/pods/kube-system_"$name"-*/"$name"/*.log 2>/dev/null | head -n 1)
    [ -n "$log" ] || [ -e "${pki%/pki}/manifests/$name.yaml" ] || continue
    count=$(basename "${log:-0}" .log)
    at=$(began "$log")
    state=exited
    [ "$count" = 0 ] || state=restarting
    # The number is of the pod's whole life, reboots included. One that fails again and again is started within five minutes.
    if before=$(began "${log%/*}/$((count - 1)).log") && [ $((${at:-0} - before)) -gt 360 ]; then count=1; fi
    for id in $(within ctr -n k8s.io containers ls -q "labels.\"io.kubernetes.container.name\"==$name"); do
      within ctr -n k8s.io tasks ls | grep -q "^$id .*RUNNING" && state=running
    done
    echo "$name pod $state $count $(($(date +%s) - ${at:-0}))"
  done
}
# What runs comes first: a unit that is left over, or a container of before, is not what is meant.
exec 3>&1
{ units "$@"; containers "$@"; pods "$@"; } | awk '
  { rank = $3 == "running" ? 3 : $3 == "restarting" ? 2 : 1 }
  rank > best[$1] || (rank == best[$1] && $4 > count[$1]) { best[$1] = rank; count[$1] = $4; line[$1] = $0 }
  END { for (name in line) print "component", line[name] }'
wait
