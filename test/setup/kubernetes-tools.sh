#!/usr/bin/env bash
# Installs what the modules of kubernetes.core need, and prints the directory: Python with the Kubernetes client, and Helm.
# The directory does not depend on the machine's Python, so a test can copy it to a host.
set -euo pipefail

# kubernetes.core 5 does not support Helm 4.
conda=(python=3.12 pip 'kubernetes-helm=3')
pip=(kubernetes==34.1.0 jsonpatch==1.33 PyYAML==6.0.3)

prefix=${KPLAY_CACHE:-/var/cache/kplay}/kubernetes-tools-$(echo "${conda[*]} ${pip[*]}" | sha256sum | cut -c 1-12)
if [ ! -e "$prefix/complete" ]; then
  rm -rf "$prefix"
  micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge "${conda[@]}" >&2
  "$prefix/bin/pip" install --quiet --disable-pip-version-check --root-user-action=ignore "${pip[@]}" >&2
  touch "$prefix/complete"
fi
echo "$prefix"
