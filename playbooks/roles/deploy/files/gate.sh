#!/bin/sh
# gate.sh URL SECONDS: asks five times a second for so long, and fails with the first answer that is an error, or does not come.
set -eu
ask() { curl --silent --show-error --globoff --noproxy '*' --max-time 10 --output /dev/null "$@"; }

# kube-proxy learns of new copies a moment after they are ready.
ask --retry 15 --retry-delay 1 --retry-connrefused "$1"
end=$(($(date +%s) + $2))
while ask --fail "$1"; do
  [ "$(date +%s)" -lt "$end" ] || exit 0
  sleep 0.2
done
exit 1
