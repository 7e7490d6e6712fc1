#!/usr/bin/env bash
# Takes down every lab that tests leave when they are killed: the shared one, those of `kplay test` beside it, the cluster's, and those in scratch
# directories. Do not run it while tests run.
set -uo pipefail
shopt -s nullglob
cd "$(dirname "$0")/../.."

shared=${KPLAY_LAB_DIR:-/var/lib/kplay-lab}
cluster=${KPLAY_CLUSTER_LAB:-/var/lib/kplay-cluster}
status=0
for lab in "$shared" "$shared"-test-* "$cluster" "${TMPDIR:-/tmp}"/kplay-test-*/*/lab{,-test-*}; do
  # Every lab records its network in this file, and is found by it.
  [ ! -f "$lab/network" ] || env -u KPLAY_LAB_NETWORK KPLAY_LAB_DIR="$lab" bin/kplay lab down || status=1
done
exit $status
