#!/usr/bin/env bash
# What a user does with real servers, on six bare Debian 13 hosts of this machine: `kplay init`, then site.yaml. The first time, the lab compiles
# Kubernetes for its mirror, which takes half an hour of two CPUs. Needs what demo.sh needs, and 4 GiB of memory.
set -euo pipefail
cd "$(dirname "$0")/.."
kplay=bin/kplay
export KPLAY_LAB_DIR=/var/lib/kplay-demo KPLAY_LAB_NETWORK=10.89.8.0/24
# It stays for the commands that come next, and goes with the lab.
inventory=$KPLAY_LAB_DIR/demo-cluster

step() { printf '\n\033[1m── %s\033[0m\n' "$*"; }
shown() { printf '\033[2m$ %s\033[0m\n' "$*" >&2; "$@"; }

step "Boot six hosts, and a mirror of upstream's images and release files"
bash test/setup/prepare.sh lab
shown $kplay lab up 6 --kind debian13
mirror=$(shown $kplay lab mirror)

if [ ! -e "$inventory" ]; then
  step 'Inspect the hosts and write an inventory'
  shown $kplay init demo-cluster root@10.89.8.{11..16} --vip 10.89.8.100 --directory "$KPLAY_LAB_DIR" \
    --private-key "$KPLAY_LAB_DIR/id_ed25519" --ssh-common-args "-o UserKnownHostsFile=$KPLAY_LAB_DIR/known_hosts"
  step 'Add the mirror, and what containers need'
  { echo "artifact_mirror=$mirror"; echo "artifact_ca=$KPLAY_LAB_DIR/mirror-ca.crt"; cat demo/containers.ini; } | tee -a "$inventory"
fi

step 'Install the cluster'
shown $kplay run -i "$inventory" site.yaml
step 'Run it again: nothing may change'
shown $kplay run -i "$inventory" site.yaml
step 'Show its state'
shown $kplay status -i "$inventory"

cat <<END

  export KPLAY_LAB_DIR=$KPLAY_LAB_DIR KPLAY_LAB_NETWORK=$KPLAY_LAB_NETWORK
  bin/kplay kubeconfig -i $inventory > demo.conf
  bin/kplay lab ssh h1 kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes
  bin/kplay run -i $inventory drain.yaml -e node=h4    # and uncordon.yaml
  bin/kplay status -i $inventory
  bin/kplay lab down                                                    # removes all of it
END
