#!/bin/sh
# Written by kplay. Runs the CNI plugin `bandwidth` with a burst of a tenth of a second. containerd always requests 512 MB, with which a
# pod exceeds its limit for minutes.
set -eu
config=$(cat)
for direction in Ingress Egress; do
  rate=$(printf %s "$config" | sed -n "s/.*\"${direction}Rate\":\([0-9]*\).*/\1/p")
  [ "${rate:-0}" -gt 0 ] || continue
  # In bits. A packet that is larger than the burst is never sent.
  burst=$((rate / 10))
  [ "$burst" -ge 262144 ] || burst=262144
  [ "$burst" -le 4294967295 ] || burst=4294967295
  config=$(printf %s "$config" | sed "s/\"${direction}Burst\":[0-9]*/\"${direction}Burst\":$burst/")
done
printf %s "$config" | "${0%/*}/bandwidth"
