#!/bin/sh
# etcd.sh PKI PROGRAM: how a program that a unit has started (etcd, or the API server that asks it) is set up for etcd, a flag a line. Its certificates are made
# known where kubeadm keeps them.
set -eu
pki=$1 program=$2
pid=$(pidof -s "$program") || { echo "$program is not running on this host" >&2; exit 1; }

# Flags come from the command line, or from the environment: --data-dir=…, ETCD_DATA_DIR=…
flag() {
  tr '\0' '\n' <"/proc/$pid/cmdline" | awk -v flag="$1" '
    $0 == "-" flag || $0 == "--" flag { getline; print; exit }
    match($0, "^--?" flag "=") { print substr($0, RLENGTH + 1); exit }' | grep . ||
    tr '\0' '\n' <"/proc/$pid/environ" | sed -n "s/^ETCD_$(echo "$1" | tr a-z- A-Z_)=//p"
}
# known FILE NAME: nothing that is there is touched.
known() {
  if [ -z "$1" ] || [ -e "$pki/$2" ]; then return; fi
  mkdir -p "$(dirname "$pki/$2")"
  ln -s "$1" "$pki/$2"
  echo "linked $pki/$2"
}

if [ "$program" = etcd ]; then
  unit=$(grep -m 1 -o '[^/]*[.]service$' "/proc/$pid/cgroup" || echo 'no unit')
  data=$(flag data-dir)
  if [ "$unit" != etcd.service ] || [ -z "$data" ]; then
    echo "etcd is started by $unit${data:+, with its data in $data}. kplay can adopt etcd only if the unit etcd.service runs it with --data-dir or ETCD_DATA_DIR" >&2
    exit 1
  fi
  path=$(readlink "/proc/$pid/exe")
  echo "folder ${path%/*}"
  echo "version $("$path" --version | sed -n 's/^etcd Version: //p')"
  echo "data $data"
  authority=$(flag trusted-ca-file)
  [ -z "$authority" ] && echo 'tls false' || echo 'tls true'
  known "$authority" etcd/ca.crt
  key=${authority%.*}-key.${authority##*.}
  [ ! -e "$key" ] || known "$key" etcd/ca.key
  for name in server healthcheck-client; do
    known "$(flag cert-file)" "etcd/$name.crt"
    known "$(flag key-file)" "etcd/$name.key"
  done
  known "$(flag peer-cert-file)" etcd/peer.crt
  known "$(flag peer-key-file)" etcd/peer.key
else
  known "$(flag etcd-cafile)" etcd/ca.crt
  known "$(flag etcd-certfile)" apiserver-etcd-client.crt
  known "$(flag etcd-keyfile)" apiserver-etcd-client.key
fi
