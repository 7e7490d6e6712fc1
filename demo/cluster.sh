#!/usr/bin/env bash
# Installs Kubernetes on six bare Debian 13 lab hosts as you would on real servers: `kplay init`, then site.yaml. The first run compiles
# Kubernetes for the lab's mirror, which takes half an hour on two CPUs. Requires the same as demo.sh, plus 4 GiB of memory.
set -euo pipefail
cd "$(dirname "$0")/.."
kplay=bin/kplay
export KPLAY_LAB_DIR=/var/lib/kplay-demo KPLAY_LAB_NETWORK=10.89.8.0/24
# The inventory is kept for later commands, and removed with the lab.
inventory=$KPLAY_LAB_DIR/demo-cluster

step() { printf '\n\033[1m── %s\033[0m\n' "$*"; }
shown() { printf '\033[2m$ %s\033[0m\n' "$*" >&2; "$@"; }

step "Boot six hosts, and a mirror of the upstream images and release files"
bash test/setup/prepare.sh lab
shown $kplay lab up 6 --kind debian13
mirror=$(shown $kplay lab mirror)

if [ ! -e "$inventory" ]; then
  step 'Inspect the hosts and write an inventory'
  shown $kplay init demo-cluster root@10.89.8.{11..16} --vip 10.89.8.100 --directory "$KPLAY_LAB_DIR" \
    --private-key "$KPLAY_LAB_DIR/id_ed25519" --ssh-common-args "-o UserKnownHostsFile=$KPLAY_LAB_DIR/known_hosts"
  step 'Add the mirror and the settings for container hosts'
  { echo "artifact_mirror=$mirror"; echo "artifact_ca=$KPLAY_LAB_DIR/mirror-ca.crt"; cat demo/containers.ini; } | tee -a "$inventory"
fi

step 'Install the cluster'
shown $kplay run -i "$inventory" site.yaml
step 'Run it again: nothing should change'
shown $kplay run -i "$inventory" site.yaml
step 'Show the cluster status'
shown $kplay status -i "$inventory"

cat <<END

  export KPLAY_LAB_DIR=$KPLAY_LAB_DIR KPLAY_LAB_NETWORK=$KPLAY_LAB_NETWORK
  bin/kplay kubeconfig -i $inventory > demo.conf
  bin/kplay lab ssh h1 kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes
  bin/kplay run -i $inventory drain.yaml -e node=h4    # and uncordon.yaml
  bin/kplay status -i $inventory
  bin/kplay lab down                                                    # remove the lab
END
